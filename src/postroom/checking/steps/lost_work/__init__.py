"""Observes whether a commit still has the work of the steps before it. Begin at `EarlierWork` in `work.py`."""
