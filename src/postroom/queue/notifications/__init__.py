"""Notifications for people, sent with Apprise through the outbox."""
