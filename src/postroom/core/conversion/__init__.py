"""Converts a settings file of releases 0.1 to 0.9, which has no `format`, to the current format."""
