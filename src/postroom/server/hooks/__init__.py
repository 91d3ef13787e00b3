"""Sessions of agent programs, as their lifecycle hooks report them."""
