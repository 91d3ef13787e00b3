"""Delete finished todos after their queue's retention."""

import time
from collections.abc import Awaitable, Callable, Sequence

from postroom.core.db import Database, Transaction
from postroom.queue.queues.model import KEEP_DEAD_S, KEEP_DONE_S
from postroom.queue.queues.service import Queues

BATCH = 1000
DUTY_CYCLE = 0.005
"""A search that has to step over todos that are kept longer gets this share of the time."""


class Retention:
    """Safe to run on several daemons at once."""

    def __init__(self, db: Database, queues: Queues) -> None:
        self.db = db
        self.queues = queues
        self.paused_until = 0.0
        self.before_delete: list[Callable[[Transaction, Sequence[str]], Awaitable[None]]] = []
        """Called in the transaction with the expired todos. A few of them may stay after all."""

    async def sweep(self) -> None:
        """Delete one batch."""
        if (started := time.monotonic()) < self.paused_until:
            return
        expired = await self._find_expired(BATCH)
        inherited = await self._find_inherited() if expired else None
        if inherited and not inherited.isdisjoint(expired):
            found = await self._find_expired(BATCH + len(inherited))
            expired = dict([(id, at) for id, at in found.items() if id not in inherited][:BATCH])
        retentions = {(queue.keep_done_s, queue.keep_dead_s) for queue in self.queues.known.values()}
        if len(expired) < BATCH and (inherited is not None or retentions - {(KEEP_DONE_S, KEEP_DEAD_S)}):
            self.paused_until = started + (time.monotonic() - started) / DUTY_CYCLE

        async def delete(tx: Transaction) -> None:
            await tx.run("dependencies.lock", ids=list(expired))
            for handle in self.before_delete:
                await handle(tx, list(expired))
            await tx.run("retention.delete", ids=list(expired), updated_at=max(expired.values()))

        if expired := expired and {
            id: expired[id] for (id,) in await self.db.run("retention.first", ids=list(expired))
        }:
            await self.db.transaction(delete)

    async def _find_expired(self, limit: int) -> dict[str, int]:
        return dict(await self.db.run("retention.expired", limit=limit))

    async def _find_inherited(self) -> set[str] | None:
        """Return None if no search was needed."""
        if not await self.db.run("retention.any_inherited"):
            return None
        return {id for (id,) in await self.db.run("retention.inherited")}
