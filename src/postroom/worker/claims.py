"""Decides when a worker claims, and how many todos."""

import asyncio
import secrets
import time
from collections.abc import Sequence
from contextlib import suppress

from postroom.errors import PostroomError
from postroom.worker.leases import BATCH, Leases
from postroom.worker.slots import STALE_S, Slots

WAIT_S = 20.0
"""How long a claim waits for work."""
PREFETCH_S = 0.2
"""How much work is prefetched, at the recent throughput."""
MAX_UNREPORTED = 2 * BATCH
"""Claims pause while more outcomes than this wait to be sent, since a crash would repeat that work."""
RECOVERY_TIMEOUT_S = 5.0


class Claims:
    """Claims a todo for each free slot, and more while handlers are fast and the queues have a backlog."""

    def __init__(self, leases: Leases, slots: Slots, *, queues: str | Sequence[str], prefetch: int | None) -> None:
        self.leases = leases
        self.slots = slots
        self.queues = queues
        self.max_prefetch = 2 * BATCH if prefetch is None else prefetch
        self.unanswered: set[str] = set()
        """The keys of the claims in flight."""
        self.may_overlap = prefetch is None and slots.concurrency > 1
        """Two claims at once keep the database busy during decoding, but may swap the order of their todos."""
        self.ahead = 0
        """How many todos to prefetch."""

    async def run(self, until_empty: bool) -> None:
        """Claim until cancelled; with `until_empty`, until a claim finds nothing although no todo is held."""
        try:
            async with asyncio.TaskGroup() as tasks:
                await self._keep_claiming(tasks, until_empty)
        except ExceptionGroup as errors:
            raise errors.exceptions[0] from None

    async def _keep_claiming(self, tasks: asyncio.TaskGroup, until_empty: bool) -> None:
        slots, leases = self.slots, self.leases
        second: asyncio.Task[None] | None = None
        while not slots.is_stopping:
            started, handled, held = time.monotonic(), slots.handled, len(leases.held)
            # A long poll never prefetches: earlier todos say little about those that arrive after a pause.
            limit = min(max(slots.free, self.ahead), slots.free + self.max_prefetch, BATCH)
            count = await self._claim(limit, wait_s=0 if until_empty or self.ahead else WAIT_S)
            if not count:
                slots.fast_streak = 0
                if second:  # the claim may have skipped rows that the other one had locked
                    await second
                    second, held = None, 0
                elif until_empty and not held:
                    return
            slots.low_water = min(count, self.max_prefetch) // 2
            await self._wait_for_room()
            while until_empty and not count and 0 < held <= len(leases.held):  # those may create or unblock more
                await leases.wait()
            throughput = (slots.handled - handled) / (time.monotonic() - started)
            self.ahead = 1 + int(throughput * PREFETCH_S) if slots.is_fast else 0
            if self.may_overlap and count == BATCH and self.ahead >= 2 * BATCH and (not second or second.done()):
                second = tasks.create_task(self._claim_alongside())

    async def _claim_alongside(self) -> None:
        while self.slots.is_fast and self.ahead >= 2 * BATCH and await self._claim(BATCH) == BATCH:
            await self._wait_for_room()

    async def recover(self) -> None:
        """Repeat the cancelled claims by their keys. A response may have been on its way, with todos to release."""
        with suppress(PostroomError, TimeoutError):  # then their leases expire
            async with asyncio.timeout(RECOVERY_TIMEOUT_S):
                for key in self.unanswered:
                    client, lease_s = self.leases.client, self.leases.lease_s
                    self.slots.add(await client.claim_next(self.queues, lease_s=lease_s, claim_key=key))

    async def _claim(self, limit: int, wait_s: float = 0) -> int:
        leases, key = self.leases, secrets.token_urlsafe(9)
        self.unanswered.add(key)
        is_prefetch = limit > self.slots.free
        todos = await leases.retrying(
            leases.client.claim_next,
            self.queues,
            limit=limit,
            wait_s=wait_s,
            lease_s=leases.lease_s,
            claim_key=key,
            prefetch=is_prefetch,
        )
        self.unanswered.remove(key)
        self.slots.add(todos, is_prefetch=is_prefetch)
        return len(todos)

    async def _wait_for_room(self) -> None:
        stale = asyncio.get_running_loop().call_later(STALE_S, self.slots.release_ready)
        try:
            while not self._has_room():
                await self.leases.wait()
        finally:
            stale.cancel()

    def _has_room(self) -> bool:
        slots = self.slots
        if slots.alone or slots.lease_checks or len(slots.reports.unsent) > MAX_UNREPORTED:
            return False
        return slots.free > 0 or (self.max_prefetch > 0 and slots.is_fast and len(slots.ready) <= slots.low_water)
