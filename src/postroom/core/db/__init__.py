"""Storage: named SQL statements on SQLite or PostgreSQL."""

import asyncio
from pathlib import Path

from postroom.core.db.batch import Batch
from postroom.core.db.engine import Database, Row, Transaction, UniqueViolation
from postroom.core.db.schema import Importer, check_file
from postroom.core.db.signals import MOST_CHANGES, Change, Signals

__all__ = ["MOST_CHANGES", "Batch", "Change", "Database", "Row", "Signals", "Transaction", "UniqueViolation", "connect"]


async def connect(url: str, pooler: bool = False, *, importer: Importer | None = None) -> Database:
    """Open `sqlite:///file` or `postgresql://…` and bring its tables up to date."""
    if url.startswith("sqlite:///"):
        from postroom.core.db.sqlite import SQLite

        path = Path(url.removeprefix("sqlite:///"))
        await asyncio.to_thread(check_file, path, importer)
        return await SQLite.connect(path)
    from postroom.core.db.postgres import PostgreSQL

    return await PostgreSQL.connect(url, pooler, importer)
