"""Private package registries: the proxy adds the user's login to downloads. Begin at `access.py`."""
