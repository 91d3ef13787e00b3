"""Storage: named SQL statements on SQLite or PostgreSQL."""

import asyncio
from pathlib import Path

from postroom.db.batch import Batch
from postroom.db.engine import Database, Row, Transaction, UniqueViolation
from postroom.db.schema import Importer, check_file
from postroom.db.signals import MOST_CHANGES, Change, Signals

__all__ = ["MOST_CHANGES", "Batch", "Change", "Database", "Row", "Signals", "Transaction", "UniqueViolation", "connect"]


async def connect(url: str, pooler: bool = False, *, importer: Importer | None = None) -> Database:
    """Open `sqlite:///file` or `postgresql://…` and bring its tables up to date."""
    if url.startswith("sqlite:///"):
        from postroom.db.sqlite import SQLite

        path = Path(url.removeprefix("sqlite:///"))
        await asyncio.to_thread(check_file, path, importer)
        return await SQLite.connect(path)
    from postroom.db.postgres import PostgreSQL

    return await PostgreSQL.connect(url, pooler, importer)
