"""Runs a command with its tools and services, apart from the user's files and network. Start at `shell.py`.

Every run loads this package, so it imports other libraries only where it uses them. See docs/checking/sandbox.md.
"""
