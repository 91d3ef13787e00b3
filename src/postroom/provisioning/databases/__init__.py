"""Give each agent and each check a copy of the user's database, and keep them from all others. Begin at `plan.py`."""
