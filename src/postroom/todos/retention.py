"""Delete finished todos after their queue's retention."""

import time

from postroom.db import Database, Transaction
from postroom.queues.model import KEEP_DEAD_S, KEEP_DONE_S
from postroom.queues.service import Queues

BATCH = 1000
DUTY_CYCLE = 0.005
"""Where retentions differ, the search steps over the todos that are kept longer. It gets this share of the time."""


class Retention:
    """Safe to run on several daemons at once."""

    def __init__(self, db: Database, queues: Queues) -> None:
        self.db = db
        self.queues = queues
        self.paused_until = 0.0

    async def sweep(self) -> None:
        """Delete one batch."""
        if (started := time.monotonic()) < self.paused_until:
            return
        expired: dict[str, int] = dict(await self.db.run("retention.expired", limit=BATCH))
        retentions = {(queue.keep_done_s, queue.keep_dead_s) for queue in self.queues.known.values()}
        if len(expired) < BATCH and retentions - {(KEEP_DONE_S, KEEP_DEAD_S)}:
            self.paused_until = started + (time.monotonic() - started) / DUTY_CYCLE

        async def delete(tx: Transaction) -> None:
            await tx.run("dependencies.lock", ids=list(expired))
            await tx.run("retention.delete", ids=list(expired), updated_at=max(expired.values()))

        if expired:
            await self.db.transaction(delete)
