"""Starts a checker, and asks the user first where needed. `postroom run` waits for these imports, so keep them few."""
