"""Queues and their settings. The todos in them belong to `todos`."""
