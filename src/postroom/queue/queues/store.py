"""The statements of `queues.sql` as methods."""

from collections.abc import Collection
from dataclasses import replace

from postroom.core.db import Database, Transaction
from postroom.queue.queues.model import Queue, QueueChanges


class QueueStore:
    """The table `queues`, inside a transaction or outside."""

    def __init__(self, db: Database | Transaction) -> None:
        self.db = db

    async def add(self, names: Collection[str]) -> None:
        """Add the queues that are new or were removed."""
        await self.db.run("queues.add", rows=[{"name": name} for name in sorted(names)])

    async def read(self) -> dict[str, Queue]:
        """Return all queues by name, removed ones included."""
        queues = [Queue(*row) for row in await self.db.run("queues.list")]
        return {queue.name: replace(queue, paused=bool(queue.paused), removed=bool(queue.removed)) for queue in queues}

    async def update(self, name: str, changes: QueueChanges) -> None:
        """Update a queue's settings."""
        await self.db.run("queues.update", name=name, **vars(changes))

    async def remove(self, name: str) -> bool:
        """Mark a queue as removed and reset its settings. Return whether it exists."""
        return bool(await self.db.run("queues.remove", name=name))
