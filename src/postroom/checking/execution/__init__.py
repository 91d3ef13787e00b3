"""Runs a recipe on one commit, repeats a failure, and stores the results."""
