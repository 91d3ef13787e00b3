"""Storage: named SQL statements on SQLite or PostgreSQL."""

from pathlib import Path

from postroom.db.batch import Batch
from postroom.db.engine import Database, Row, Transaction, UniqueViolation
from postroom.db.signals import MOST_CHANGES, Change, Signals

__all__ = ["MOST_CHANGES", "Batch", "Change", "Database", "Row", "Signals", "Transaction", "UniqueViolation", "connect"]


async def connect(url: str, pooler: bool = False) -> Database:
    """Open `sqlite:///file` or `postgresql://…` and bring its tables up to date."""
    if url.startswith("sqlite:///"):
        from postroom.db.sqlite import SQLite

        return await SQLite.connect(Path(url.removeprefix("sqlite:///")))
    from postroom.db.postgres import PostgreSQL

    return await PostgreSQL.connect(url, pooler)
