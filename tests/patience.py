"""How long a test waits for something that is sure to happen."""

PATIENCE_S = 180
"""Enough for a machine that is busy with other work. Only a failing test waits this long."""
