"""The clean checkout in which checks run, and the rules for when its setup can be reused."""
