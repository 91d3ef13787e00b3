"""Signals between the daemons that share a PostgreSQL database, by LISTEN and NOTIFY."""

import asyncio
import logging
import time
from collections import defaultdict
from collections.abc import Iterable

import psycopg
from psycopg_pool import AsyncConnectionPool
from pydantic_core import from_json, to_json

from postroom.core.db.connections import Connection, connect_options
from postroom.core.db.signals import MOST_CHANGES, Change, Signals
from postroom.core.db.tasks import stop_tasks, wait_until_set
from postroom.core.ids import new_id

FLUSH_TIMEOUT_S = 1
PING_INTERVAL_S = 5
NOTIFY_PAUSE_S = 0.01
"""How long the signals of a busy moment are gathered, so that a topic is sent once."""
MAX_PAUSE_S = 0.05
"""Under sustained load the pause grows to this, since each notification costs as much as a create."""

logger = logging.getLogger(__name__)


class PostgresSignals(Signals):
    """Signals that reach the waiting in every daemon on this database."""

    def __init__(self, url: str, pool: AsyncConnectionPool[Connection]) -> None:
        super().__init__()
        self.url = url
        self.pool = pool
        self.name = new_id("db")
        """By which this process knows its own notifications."""
        self.unsent: defaultdict[str, list[Change]] = defaultdict(list)
        self.has_unsent = asyncio.Event()
        self.all_sent = asyncio.Event()
        self.all_sent.set()
        self.tasks: list[asyncio.Task[None]] = []

    def start(self, listens: bool) -> None:
        """Begin to exchange signals with other daemons."""
        self.tasks = [asyncio.create_task(work()) for work in (self._send, self._receive)[: 1 + listens]]

    def publish(self, changes: Iterable[Change]) -> None:
        changes = list(changes)
        super().publish(changes)
        for change in changes:
            self.unsent[change.topic].append(change)
        if changes:
            self.has_unsent.set()
            self.all_sent.clear()

    async def close(self) -> None:
        if self.tasks:  # the last signals of a short script wake the workers
            await wait_until_set(self.all_sent, timeout_s=FLUSH_TIMEOUT_S)
        await stop_tasks(self.tasks)

    async def _send(self) -> None:
        pause_s = sent_at = 0.0
        while True:
            await self.has_unsent.wait()
            is_busy = time.monotonic() - sent_at < NOTIFY_PAUSE_S
            await asyncio.sleep(pause_s := min(2 * pause_s, MAX_PAUSE_S) if is_busy else NOTIFY_PAUSE_S)
            sent_at = time.monotonic()
            unsent, self.unsent = self.unsent, defaultdict(list)
            self.has_unsent.clear()
            few = [changes if len(changes) <= MOST_CHANGES else [Change(topic)] for topic, changes in unsent.items()]
            try:
                async with self.pool.connection() as connection:
                    await connection.execute(
                        "select pg_notify('postroom', payload) from unnest(%s::text[]) payload",
                        [[to_json([self.name, *changes]).decode() for changes in few]],
                    )
            except psycopg.Error as error:
                logger.info("could not signal other daemons: %s", error)
            if not self.unsent:
                self.all_sent.set()

    async def _receive(self) -> None:
        while True:
            try:
                async with await Connection.connect(self.url, autocommit=True, **connect_options(self.url)) as listener:
                    await self._listen(listener)
            except psycopg.Error as error:
                logger.info("cannot hear other daemons, trying again: %s", error)
            await asyncio.sleep(1)

    async def _listen(self, connection: Connection) -> None:
        await connection.execute("listen postroom")
        while True:
            async for notification in connection.notifies(timeout=PING_INTERVAL_S):
                sender, *changes = from_json(notification.payload)
                if sender != self.name:
                    super().publish(Change(*change) for change in changes)
            await connection.ping()  # a dropped connection looks like a quiet one
