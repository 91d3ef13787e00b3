"""Wakes idle agents while there are todos that they can claim."""
