"""Gives a worktree, or a check's copy of the user's clone, what its commands need besides the tracked files.

That is the installed packages (`installed.py`), variables (`templates.py`, `variables.py`), `ports.py`, `databases/`
and a sandbox (`confinement.py`).
"""
