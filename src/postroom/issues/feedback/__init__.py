"""Turns reviews, failed checks and conflicts on our pull requests into follow-ups, and ends work on a merge."""
