"""Bring the status comments at the front of a queue up to date when what they wait for changes."""

import math
import time
from typing import NamedTuple

from postroom.queue.todos.model import Todo
from postroom.unattended.issues.ledger.store import Ledger
from postroom.unattended.issues.ledger.subject_status import status_of
from postroom.unattended.issues.ledger.waits import Waits, is_shared
from postroom.unattended.issues.notices.replies import Replies
from postroom.unattended.issues.origin import Origin, origin_of
from postroom.unattended.issues.writeback import Writebacks
from postroom.unattended.runners.status.obstacles import Obstacle

CHECK_EVERY_S = 20
LINGER_S = 300
"""How long a cause must be gone before the comments drop it. A limit often lets one run start, and is back."""


class _Notice(NamedTuple):
    """The words that a comment was last given for a shared cause, or none, and when they last held."""

    words: str
    held_at: float


class WaitNotices:
    """Refreshes the comments that no transition does. A refresh that changes no text makes no request."""

    def __init__(self, *, waits: Waits, writebacks: Writebacks, replies: Replies) -> None:
        self._waits = waits
        self._todos = waits.todos
        self._writebacks = writebacks
        self._replies = replies
        self._obstacles: dict[str, list[Obstacle]] = {}
        self._checked_at = -math.inf
        self._notices: dict[Origin, _Notice] = {}

    async def tick(self) -> None:
        now = time.monotonic()
        obstacles = self._waits.obstacles.by_queue()
        if obstacles == self._obstacles and now < self._checked_at + CHECK_EVERY_S:
            return
        current = await self._read_fronts(list(obstacles))
        for origin in self._notices.keys() - current.keys():  # it has started, or urgent work has overtaken it
            if self._notices[origin].words:
                await self._refresh(origin)
            del self._notices[origin]
        for origin, words in current.items():
            notice = self._notices.get(origin)
            if notice and notice.words and not words and now < notice.held_at + LINGER_S:
                continue
            if not notice or notice.words != words:
                await self._refresh(origin)
            self._notices[origin] = _Notice(words, now)
        self._obstacles = obstacles
        self._checked_at = now

    async def _read_fronts(self, queues: list[str]) -> dict[Origin, str]:
        """Return the issues at the front of these queues, with the words for any shared cause."""
        writebacks = {writeback.name: writeback for writeback in self._writebacks.all() if writeback.replies}
        if not writebacks:
            return {}
        fronts = {}
        for queue in queues:
            for todo in await self._waits.front(queue):
                writeback = writebacks.get(todo.source or "")
                if writeback and (origin := origin_of(writeback, todo)):
                    fronts[origin] = await self._describe(todo)
        return fronts

    async def _describe(self, todo: Todo) -> str:
        entry = await Ledger(self._todos.db).get(todo.thread)
        status = await self._waits.explain(status_of([todo], [], [], entry), entry)
        return status.waits_for + status.summary if is_shared(status.wait_cause) else ""

    async def _refresh(self, origin: Origin) -> None:
        await self._todos.transaction(lambda tx: self._replies.refresh(tx, origin))
