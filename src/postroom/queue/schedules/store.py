"""The statements of `schedules.sql` as methods."""

from collections.abc import Sequence
from typing import Any

from pydantic_core import from_json

from postroom.core.auth.model import matches_queue
from postroom.core.db import Database, Transaction
from postroom.queue.schedules.model import Definition, Stored


class ScheduleStore:
    """The table `schedules`, inside a transaction or outside."""

    def __init__(self, db: Database | Transaction) -> None:
        self.db = db

    async def now(self) -> int:
        """Return the database's time, which all daemons share."""
        [(now,)] = await self.db.run("schedules.now")
        return int(now)

    async def select(self, statement: str, **values: Any) -> list[Stored]:
        """Load the schedules that a statement names. After a lock, this sees all that its last holder has done."""
        return await self.load([name for (name,) in await self.db.run(f"schedules.{statement}", **values)])

    async def load(self, names: Sequence[str]) -> list[Stored]:
        """Return the schedules with these names."""
        found = []
        for name, definition, *rest, queues in await self.db.run("schedules.load", names=names):
            stored = Stored(name, Definition.model_validate_json(definition), *rest)
            if queues and not matches_queue(from_json(queues), stored.definition.queue):
                stored.is_revoked = True
            found.append(stored)
        return found

    async def save_progress(self, schedules: Sequence[Stored]) -> None:
        """Store the next, last and skipped runs."""
        await self.db.run("schedules.save_progress", rows=[vars(each) | {"definition": None} for each in schedules])
