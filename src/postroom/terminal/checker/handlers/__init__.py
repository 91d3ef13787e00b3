"""What a checker does at each event: `claim.py`, `completion.py`, `turn.py` and `starting_commit.py`."""
