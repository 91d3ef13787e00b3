"""Sends a worker's outcomes in batches."""

import asyncio
import json
from collections import deque
from collections.abc import Callable

from postroom.client import encode
from postroom.errors import Invalid, TooLarge
from postroom.worker.leases import BATCH, Lease, Leases, logger
from postroom.worker.model import Outcome

BATCH_BYTES = 1024 * 1024
"""The most bytes of results and notes in one report. A larger outcome is sent alone."""
PATIENCE_S = 1.0
"""How long outcomes wait for the report before theirs, in which one todo may wait for a lock."""
MAX_SENDING = 4
LINGER_S = 0.02
"""How long outcomes accumulate while prefetched todos keep the handlers busy."""


class Reports:
    """The outcomes that are not stored yet."""

    def __init__(self, leases: Leases) -> None:
        self.leases = leases
        self.unsent: deque[Lease] = deque()
        self.wakeup = asyncio.Event()

    def add(self, lease: Lease, details: Outcome | None = None) -> None:
        """Queue the first outcome of a lease. Without details, the todo is done and has no result."""
        if lease.has_ended:
            return
        if details:
            encoded = encode(details)
            lease.outcome |= json.loads(encoded)  # a copy, since the handler may change its result later
            lease.outcome_bytes = len(encoded)
        lease.has_ended = True
        if not self.unsent:
            self.wakeup.set()
        self.unsent.append(lease)

    async def run(self, expects_more: Callable[[], bool]) -> None:
        """Keep sending the outcomes that have accumulated since the last request."""
        try:
            async with asyncio.TaskGroup() as tasks:
                await self._keep_sending(tasks, expects_more)
        except ExceptionGroup as errors:
            raise errors.exceptions[0] from None

    async def _keep_sending(self, tasks: asyncio.TaskGroup, expects_more: Callable[[], bool]) -> None:
        unsent, sending = self.unsent, set[asyncio.Task[None]]()
        while True:
            while not unsent:
                self.wakeup.clear()
                await self.wakeup.wait()
            if len(unsent) < BATCH // 4 and expects_more():
                await asyncio.sleep(LINGER_S)
            batch = [unsent.popleft()]
            size = batch[0].outcome_bytes
            while unsent and len(batch) < BATCH and (size := size + unsent[0].outcome_bytes) <= BATCH_BYTES:
                batch.append(unsent.popleft())
            sending.add(latest := tasks.create_task(self._send(batch)))
            if (
                len(sending) > 1 or len(unsent) < BATCH
            ):  # else the next full report is prepared while this one is stored
                await asyncio.wait([latest], timeout=PATIENCE_S)
            while len(sending := {each for each in sending if not each.done()}) >= MAX_SENDING:
                await asyncio.wait(sending, return_when=asyncio.FIRST_COMPLETED)

    async def _send(self, batch: list[Lease]) -> None:
        """Send outcomes. A refused batch is bisected, so that one bad outcome does not affect the others."""
        try:
            await self._store(batch)
        except (Invalid, TooLarge) as error:
            if half := len(batch) // 2:
                await self._send(batch[:half])
                await self._send(batch[half:])
                return
            [lease] = batch
            logger.warning("the outcome of todo %s was refused: %s", lease.outcome["id"], error)
            self.leases.notify(error, lease.todo)
            ids = {key: lease.outcome[key] for key in ("id", "lease_id")}
            # Another attempt would repeat the handler's work, and return the same.
            lease.outcome = ids | {"outcome": "failed", "note": f"its result was refused: {error}", "retry": False}
            await self._store(batch)

    async def _store(self, batch: list[Lease]) -> None:
        leases, stats = self.leases, self.leases.stats
        refusals = await leases.retrying(leases.client.finish, [lease.outcome for lease in batch])
        for lease, refusal in zip(batch, refusals, strict=True):
            if refusal:
                leases.lose(lease, refusal)
            elif "outcome" not in lease.outcome:
                stats.completed += 1
            elif lease.outcome["outcome"] == "failed":
                stats.failed += 1
            else:
                stats.released += 1
        leases.held.difference_update(batch)
        leases.progress.set()
