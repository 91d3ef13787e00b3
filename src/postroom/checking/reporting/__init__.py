"""Renders findings as Markdown and as plain text. `summary.py` chooses and orders the lines for both."""
