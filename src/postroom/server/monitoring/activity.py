"""What agents did in the last twelve hours, for people who look at it again and again."""

from typing import NamedTuple

from postroom.core.db import Database

SPAN_MS = 90_000
"""Work that ended within one span is shown as one. `activity.sql` has this number too."""
KEPT_MS = 12 * 3_600_000


class Work(NamedTuple):
    """What an agent finished, or failed to, within one span of time."""

    agent: str
    span: int
    """How many spans after 1970 it ended."""
    outcome: str
    """done or failed."""
    attempts: int
    began_at: int
    ended_at: int


class Running(NamedTuple):
    """A todo that somebody works on."""

    agent: str
    id: str
    title: str
    claimed_at: int


class Activity:
    """Keeps what cannot change any more in memory, so that only the newest part is read."""

    def __init__(self, db: Database) -> None:
        self.db = db
        self.works: dict[tuple[str, int, str], Work] = {}
        self.read_until = 0

    async def ended(self, now: int) -> list[Work]:
        """Return what has ended in the last twelve hours, in the order of time."""
        since = max(self.read_until, now - KEPT_MS) // SPAN_MS * SPAN_MS
        works = [Work(*row) for row in await self.db.run("activity.ended", since=since)]
        kept = {key: work for key, work in self.works.items() if now - KEPT_MS < work.ended_at < since}
        self.works = kept | {work[:3]: work for work in works}
        self.read_until = now - SPAN_MS  # what ended a moment ago may not be committed yet
        return sorted(self.works.values(), key=lambda work: work.ended_at)

    async def running(self) -> list[Running]:
        """Return the newest todo of each agent that works on one."""
        return [Running(*row) for row in await self.db.run("activity.running")]
