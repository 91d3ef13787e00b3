"""The copy of a user's clone in which `verify --local` and the checkers run the tests. Begin at `copy.py`."""
