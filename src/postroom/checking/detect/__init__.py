"""Prove setup and check in a real workspace, before a runner relies on them. See docs/checking/setup.md."""
