"""The statements of `polling.sql` as methods."""

from collections.abc import Iterable
from typing import Any

from postroom.core.db import Change, Database, Transaction
from postroom.forges.errors import ForgeError
from postroom.forges.model import Changes, Quota
from postroom.queue.todos.transitions import TodoTransaction
from postroom.sources.polling.model import PollState, Position

LEASE_S = 60
WAKE_GAP_MS = 1000
"""The least time between a poll and the next one that a webhook asks for."""
TOPIC = "poll"


async def wake_poller(tx: TodoTransaction, source: str, repository: str) -> None:
    """Ask for an early poll of a healthy repository, by whichever daemon has the source."""
    await tx.run("polling.wake", source=source, repository=repository.lower(), gap_ms=WAKE_GAP_MS)
    tx.changes.append(Change(TOPIC))


class PollStore:
    """The tables `polls` and `poll_leases`, as the daemon named `holder` uses them."""

    def __init__(self, db: Database | Transaction, holder: str) -> None:
        self.db = db
        self.holder = holder

    async def make_due(self, source: str, repositories: Iterable[str]) -> None:
        """Add repositories, or skip the rest of their interval or backoff."""
        await self.db.run("polling.add_source", source=source)
        await self.db.run("polling.make_due", source=source, rows=[{"name": name.lower()} for name in repositories])

    async def waits(self) -> dict[str, dict[str, float]]:
        """Return the seconds until each poll by source and repository, the most overdue first."""
        found: dict[str, dict[str, float]] = {}
        for source, repository, *waits_ms in await self.db.run("polling.waits", holder=self.holder):
            found.setdefault(source, {})[repository] = max(waits_ms) / 1000
        return found

    async def acquire(self, source: str) -> bool:
        """Take or renew the lease on a source that is not paused."""
        return bool(await self.db.run("polling.acquire", source=source, holder=self.holder, lease_ms=1000 * LEASE_S))

    async def release(self, source: str) -> None:
        """Give up the lease."""
        await self.db.run("polling.release", source=source, holder=self.holder)

    async def pause(self, source: str, wait_s: float) -> None:
        """Let no daemon poll a source for a while."""
        await self.db.run("polling.pause", source=source, wait_ms=int(1000 * wait_s))

    async def position(self, source: str, repository: str) -> Position:
        """Return where the next poll of a repository starts."""
        key = {"source": source, "repository": repository.lower()}
        [(cursor, failures, wakes, has_error)] = await self.db.run("polling.position", **key)
        return Position(**key, cursor=cursor, failures=failures, wakes=wakes, has_error=bool(has_error))

    async def advance(
        self, start: Position, changes: Changes, *, wait_s: float, quota: Quota | None, warning: ForgeError | None
    ) -> bool:
        """Store the new cursor. Return False if another daemon has taken over."""
        outcome = _outcome(start, warning, quota, wait_s)
        rows = await self.db.run(
            "polling.advance",
            **outcome,
            holder=self.holder,
            old_cursor=start.cursor,
            cursor=changes.cursor,
            more=changes.more,
            wakes=start.wakes,
            gap_ms=min(WAKE_GAP_MS, outcome["wait_ms"]),
        )
        return bool(rows)

    async def fail(self, start: Position, error: ForgeError, *, wait_s: float, quota: Quota | None) -> None:
        """Record a failed poll. The cursor stays."""
        await self.db.run("polling.fail", **_outcome(start, error, quota, wait_s))

    async def states(self) -> list[PollState]:
        """Return every repository that was ever polled."""
        return [PollState(*row) for row in await self.db.run("polling.states")]


def _outcome(start: Position, error: ForgeError | None, quota: Quota | None, wait_s: float) -> dict[str, Any]:
    return {
        "source": start.source,
        "repository": start.repository,
        "wait_ms": int(1000 * wait_s),
        "error": error and str(error),
        "fix": (error and error.hint) or None,
        "quota_remaining": quota and quota.remaining,
        "quota_limit": quota and quota.limit,
    }
