"""Schedules: todos that are created by time."""
