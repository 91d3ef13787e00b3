"""Whether the current work may wait for a lock in the database."""

from contextvars import ContextVar

is_joined = ContextVar("is_joined", default=False)
"""Whether the work serves several calls. Then it raises Contended instead of waiting for a lock."""
