"""Polls forges, and turns their changes into the same events as webhooks do."""
