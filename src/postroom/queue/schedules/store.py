"""The statements of `schedules.sql` as methods."""

from collections.abc import Sequence
from typing import Any

from pydantic_core import from_json

from postroom.core.auth.model import matches_queue
from postroom.core.db import Database, Transaction
from postroom.queue.schedules.model import Definition, ScheduleFilter, Stored

LISTED_AT_ONCE = 10


class ScheduleStore:
    """The table `schedules`, inside a transaction or outside."""

    def __init__(self, db: Database | Transaction) -> None:
        self.db = db

    async def now(self) -> int:
        """Return the database's time, which all daemons share."""
        [(now,)] = await self.db.run("schedules.now")
        return int(now)

    async def lock(self, statement: str, **values: Any) -> list[Stored]:
        """Load the schedules that a statement locks. This sees all that their last holders have done."""
        return await self.load_locked([name for (name,) in await self.db.run(f"schedules.{statement}", **values)])

    async def load_locked(self, names: Sequence[str]) -> list[Stored]:
        """Load schedules that this transaction has locked, and forget their finished todos."""
        await self.db.run("schedules.prune_series", names=names)
        return await self.load(names)

    async def page(self, wanted: ScheduleFilter) -> list[Stored]:
        """Return schedules without their payloads, of which only a few are in memory at a time."""
        names = [name for (name,) in await self.db.run("schedules.list", cursor=wanted.cursor, limit=wanted.limit)]
        found = []
        for first in range(0, len(names), LISTED_AT_ONCE):
            for stored in await self.load(names[first : first + LISTED_AT_ONCE]):
                stored.definition.payload = None
                found.append(stored)
        return found

    async def load(self, names: Sequence[str]) -> list[Stored]:
        """Return the schedules with these names."""
        found = []
        for name, definition, *rest, backlog, size, queues in await self.db.run("schedules.load", names=names):
            stored = Stored(name, Definition.model_validate_json(definition), *rest)
            stored.backlog, stored.size = from_json(backlog or "[]"), size
            if queues and not matches_queue(from_json(queues), stored.definition.queue):
                stored.is_revoked = True
            found.append(stored)
        return found

    async def save_progress(self, schedules: Sequence[Stored]) -> None:
        """Store the next, last and skipped runs."""
        await self.db.run("schedules.save_progress", rows=[vars(each) | {"definition": None} for each in schedules])
