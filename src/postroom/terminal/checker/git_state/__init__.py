"""Reads and commits the files in an agent's folder, and moves a team member's worktree. Begin at `agent_folder.py`."""
