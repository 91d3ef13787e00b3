"""Packages from conda-forge, for the tools that a machine lacks. Begin at `store.py`."""
