"""The statements of `feedback.sql` as methods."""

from collections.abc import Iterable

from postroom.core.db import Database, Transaction
from postroom.issues.feedback.model import FEEDBACK, LiveTodo
from postroom.issues.publishing.model import REPAIR, OwnPull


class FeedbackStore:
    """What was handled on one pull request, and the work on its subject."""

    def __init__(self, db: Database | Transaction, pull: OwnPull) -> None:
        self._db, self._pull = db, pull
        self._key = {"source": pull.source, "repository": pull.repository.lower(), "number": pull.number}

    async def seen(self) -> set[str]:
        return {key for (key,) in await self._db.run("feedback.seen", **self._key)}

    async def see(self, keys: Iterable[str]) -> set[str]:
        """Record keys as handled, and return those that are new."""
        rows = [{"key": key} for key in sorted(set(keys))]
        return {key for (key,) in await self._db.run("feedback.see", **self._key, rows=rows)}

    async def live(self) -> list[LiveTodo]:
        rows = await self._db.run("feedback.live", subject=self._pull.subject)
        return [
            LiveTodo(
                id=id,
                kind=kind,
                is_effect=bool(is_effect),
                is_waiting_repair=kind == REPAIR and bool(is_unclaimed),
                created_at=created_at,
                asked_at=asked_at,
            )
            for id, kind, is_effect, is_unclaimed, created_at, asked_at in rows
        ]

    async def count_today(self) -> int:
        """Count the follow-ups for reviews and comments that started in the last 24 hours."""
        [(count,)] = await self._db.run("feedback.count_today", subject=self._pull.subject, kind=FEEDBACK)
        return int(count)

    async def routing(self) -> tuple[str | None, int | None]:
        """Return the assignee and priority of the todo that was published last."""
        [(assignee, priority)] = await self._db.run("feedback.routing", id=self._pull.todo_id) or [(None, None)]
        return assignee, priority


async def find_number(db: Database, *, source: str, repository: str, commit: str) -> int | None:
    """Return the number of our pull request whose head a commit once was."""
    rows = await db.run("feedback.find_number", source=source, repository=repository.lower(), key=commit)
    return rows[0][0] if rows else None
