"""Checking: two commits and a recipe go in, and one outcome and a report come out.

Begin at `check_change()` in `change/check.py`. Only `steps/` knows about todos, and nothing knows the daemon. The
other parts import the `api.py` of a folder, or one of the few small modules that `pyproject.toml` lists.
"""
