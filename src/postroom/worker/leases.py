"""The todos that a worker holds, from the claim until the outcome is stored."""

import asyncio
import logging
import time
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field
from typing import Any, TypeVar

from postroom.client import Client, Todo
from postroom.errors import RateLimited, TooSlow, Unavailable, read_error
from postroom.worker.model import Outcome, Stats

T = TypeVar("T")
ErrorCallback = Callable[[BaseException, Todo | None], object]

BATCH = 500
"""The most todos in one claim, heartbeat or report."""
RETRY_S = 1.0

logger = logging.getLogger("postroom.worker")


@dataclass(eq=False, slots=True)
class Lease:
    """One claim of a todo. A worker may claim the same todo again before the report of the last claim returns."""

    todo: Todo
    claimed_at: float
    outcome: Outcome
    """What to report. It starts with only the ids, which means done without a result."""
    is_counted: bool
    """Whether the todo loses an attempt if the worker dies. A prefetched one does not, until its start is reported."""
    outcome_bytes: int = 0
    has_started: bool = False
    has_ended: bool = False
    in_thread: bool = False
    is_interrupted: bool = False

    @property
    def is_suspect(self) -> bool:
        """Whether an earlier lease has expired, so that the todo's handler may have killed a worker."""
        return any(attempt["outcome"] == "expired" for attempt in self.todo["attempts"])

    @property
    def is_last_attempt(self) -> bool:
        return bool(self.todo["attempt"] >= self.todo["max_attempts"])


@dataclass(kw_only=True)
class Leases:
    """The state that the stages of one run share."""

    client: Client
    lease_s: int
    stats: Stats
    on_error: ErrorCallback | None
    held: set[Lease] = field(default_factory=set)
    progress: asyncio.Event = field(default_factory=asyncio.Event)

    def add(self, todos: list[Todo], *, is_counted: bool) -> list[Lease]:
        """Start to track claimed todos."""
        now = time.monotonic()
        leases = [Lease(todo, now, {"id": todo["id"], "lease_id": todo["lease_id"]}, is_counted) for todo in todos]
        self.held.update(leases)
        self.stats.claimed += len(leases)
        return leases

    def lose(self, lease: Lease, refusal: dict[str, Any]) -> None:
        """Drop a lease whose heartbeat or outcome was refused."""
        lease.has_ended = True
        self.held.discard(lease)
        self.stats.lost += 1
        self.progress.set()
        logger.warning("%s", refusal["message"])
        self.notify(read_error(refusal), lease.todo)

    async def wait(self) -> None:
        """Wait until a handler ends, or a lease is no longer held."""
        self.progress.clear()
        await self.progress.wait()

    def notify(self, error: BaseException, todo: Todo | None) -> None:
        """Call the user's error callback."""
        if self.on_error:
            try:
                self.on_error(error, todo)
            except Exception:
                logger.exception("on_error failed")

    async def retrying(self, request: Callable[..., Awaitable[T]], *arguments: Any, **options: Any) -> T:
        """Repeat an idempotent request until the daemon or the database answers."""
        while True:
            try:
                return await request(*arguments, **options)
            except (Unavailable, RateLimited, TooSlow) as error:
                logger.warning("%s; trying again", error)
                self.notify(error, None)
                await asyncio.sleep(RETRY_S)
