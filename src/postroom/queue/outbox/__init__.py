"""The transactional outbox: outside effects are stored with their cause and performed at least once."""
