"""An agent reviews a change, and Postroom runs its tests on both sides. Begin at `session.py`."""
