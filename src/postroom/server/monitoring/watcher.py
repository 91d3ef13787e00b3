"""Notify of the status problems that no transition announces."""

import asyncio
import logging

from postroom.core.auth.model import Caller
from postroom.core.db.tasks import logging_errors
from postroom.core.problem import Problem
from postroom.queue.notifications.model import Item, excerpt
from postroom.queue.notifications.service import Notifications
from postroom.queue.queues.model import OUTBOX
from postroom.queue.todos.transitions import TodoTransaction
from postroom.server.monitoring.status import Monitor

INTERVAL_S = 5
STUCK_AFTER_MS = 300_000
FORGET_AFTER_MS = 120_000
"""A problem that returns sooner is the same one. Some problems are visible to only one of several daemons."""
REPEAT_AFTER_MS = 3_600_000
"""The same for a notified problem. A paused runner looks healthy during each retry, which can take many minutes."""
ANNOUNCED = ("dead", "held", "approval", "answer", "pull_request")
"""The kinds of problem that are notified in the transaction that causes them."""
OPERATOR = Caller(name="admin", role="admin", token="admin")

logger = logging.getLogger(__name__)


class ProblemWatcher:
    """Reads the status every few seconds while any target is configured."""

    def __init__(self, notifications: Notifications, monitor: Monitor) -> None:
        self.notifications = notifications
        self.monitor = monitor

    async def run(self) -> None:
        """Watch until cancelled."""
        while True:
            with logging_errors(logger, "cannot check for problems to notify"):
                await self.check()
            await asyncio.sleep(INTERVAL_S)

    async def check(self) -> None:
        """Record the current problems, and notify of those that are due."""
        await self.notifications.check_targets()
        if not self.notifications.targets:
            return
        problems = (await self.monitor.status(OPERATOR)).problems
        items = {self._key(each): _describe(each) for each in problems if each.kind not in ANNOUNCED}
        rows = [{"key": key, "after_ms": STUCK_AFTER_MS if items[key].event == "stuck" else 0} for key in sorted(items)]

        async def notify(tx: TodoTransaction) -> None:
            await tx.run("notifications.see", rows=rows)
            due = await tx.run("notifications.take_due", rows=rows)
            await self.notifications.add(tx, [items[key] for (key,) in due])
            await tx.run("notifications.forget", after_ms=FORGET_AFTER_MS, notified_after_ms=REPEAT_AFTER_MS)

        await self.monitor.todos.transaction(notify)

    def _key(self, problem: Problem) -> str:
        """Identify a problem. A pause for another cause is a new one."""
        key = f"{problem.kind}:{problem.name}"
        for runner in self.monitor.runners.list_runners():
            if key == f"runner:{runner.runner}" and runner.pause and not runner.fault:
                return f"{key}:{runner.pause.cause}"
        return key


def _describe(problem: Problem) -> Item:
    return Item(
        event="runner" if problem.kind == "runner" else "stuck",
        headline=excerpt(problem.what, 120),
        detail=excerpt(problem.why or "", 300),
        path=f"/todos/{problem.todo_id}" if problem.todo_id else "/",
        queue=problem.name if problem.kind == "work" and problem.name != OUTBOX else None,
    )
