"""Check the work of one todo, for agents in a terminal and for runs alike. Begin at `check.py`."""
