"""Runs the user's command on submitted files, and remembers what earlier runs have shown. Begin at `runner.py`."""
