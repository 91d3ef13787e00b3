"""Runs the two senders of Postroom's own messages, the waker and the news."""

import asyncio
import logging
import time

from postroom.core.db import Database
from postroom.queue.todos.news import News
from postroom.queue.waking.service import Waker

HEAD_START_S = 0.05
"""For those who wait in a claim: they take a new todo without a notice."""
PAUSE_FACTOR = 100
MAX_PAUSE_S = 0.5
"""Changes are gathered for a multiple of the time that the last round took, which bounds its share of the CPU."""

logger = logging.getLogger(__name__)


class Notices:
    """Keeps the notices up to date."""

    def __init__(self, db: Database) -> None:
        self.db = db
        self.news = News(db)
        self.waker = Waker(db)

    async def run(self) -> None:
        """Wake agents when a todo or an agent has changed, until cancelled."""
        with self.db.signals.listen(["queue", "todos", "agent"]) as changed:
            while await changed.wait():
                if self.db.signals.awaits_work(besides=changed):
                    await asyncio.sleep(HEAD_START_S)
                changed.clear()
                started_at = time.monotonic()
                try:
                    await self.waker.reconcile()
                except Exception as error:
                    logger.info("notices wait for the next tick: %s", error)
                await asyncio.sleep(min(PAUSE_FACTOR * (time.monotonic() - started_at), MAX_PAUSE_S))

    async def tick(self) -> None:
        """Send what is due, and withdraw what is no longer true."""
        await self.news.send()
        await self.waker.reconcile()
