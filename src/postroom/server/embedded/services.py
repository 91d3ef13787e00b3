"""The services of an embedded client, and their periodic upkeep."""

import asyncio
import logging
import re
import threading
import time
from collections.abc import AsyncGenerator
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING

from postroom.core import db
from postroom.core.auth.model import Caller
from postroom.core.auth.service import ADMIN
from postroom.core.db.release_0_1 import import_database
from postroom.core.db.schema import check_file
from postroom.core.fields import AGENT_NAME
from postroom.errors import Invalid, Unavailable
from postroom.queue.outbox.service import Outbox
from postroom.queue.todos.service import LONGEST_GAP_MS
from postroom.server.core_services import CoreServices
from postroom.unattended.issues.writeback import Writebacks

if TYPE_CHECKING:
    from postroom.queue.notifications.service import Notifications

TICK_S = 1.0
CLOSE_TIMEOUT_S = 10

logger = logging.getLogger(__name__)


class Services(CoreServices):
    """The core services, with the callers and the upkeep of a process that is no daemon."""

    def __init__(self, database: db.Database) -> None:
        super().__init__(database)
        self.clock_drift_s = _clock_drift_s()
        self.outbox = Outbox(self.todos, "embedded")
        self.writebacks = Writebacks(self.outbox)
        self.is_observing = False
        self.notifications: Notifications | None = None
        self.callers: dict[str, Caller] = {}
        self.calls: set[asyncio.Future[None]] = set()
        """The calls in progress."""

    async def identify(self, name: str) -> Caller:
        """Return the admin with this name. `Agents.identify` would also sweep for exited agents, a daemon's job."""
        if name not in self.callers:
            if not re.fullmatch(AGENT_NAME, name):
                raise Invalid(f"{name!r} cannot be the name of an agent", field="agent")
            await self.agents.register_run(name)
            self.callers[name] = Caller(name=name, role="admin", token=ADMIN)
        self.agents.saw(name)
        return self.callers[name]

    async def tick(self) -> None:
        """Expire leases and end delays, unless a daemon runs: its observers must see those transitions."""
        await self.agents.record_seen()
        await self._follow_writebacks()
        await self._follow_notify_targets()
        await self.checked_attempts.refresh()
        drift_s = _clock_drift_s()
        if await self.database.run("embedded.daemon_runs"):
            await self.queues.refresh()
        else:
            if abs(jump_ms := int(1000 * (drift_s - self.clock_drift_s))) > LONGEST_GAP_MS:
                await self.database.run("todos.move_leases", by_ms=jump_ms)
            await self.todos.tick(embedded=True)
            await self.messages.tick()
            await self.plan_upkeep.tick()
            await self.schedules.tick()
        self.clock_drift_s = drift_s

    async def _follow_writebacks(self) -> None:
        """Store the replies and publications that transitions cause, once any daemon has such a source."""
        await self.writebacks.tick()
        if self.writebacks.all() and not self.is_observing:
            from postroom.unattended.issues.observer import observe  # it imports the forges, which few programs need

            self.is_observing = True
            observe(self.outbox, self.writebacks)

    async def _follow_notify_targets(self) -> None:
        """Store the notifications that transitions cause, once any daemon has a target for them."""
        targets = await self.database.run("notifications.targets")
        if targets and not self.notifications:
            from postroom.queue.notifications.service import Notifications  # it imports the settings

            self.notifications = Notifications(self.outbox)
        if self.notifications:
            self.notifications.follow(targets)

    async def keep_ticking(self) -> None:
        """Tick until cancelled."""
        while True:
            await asyncio.sleep(TICK_S)
            try:
                await self.tick()
            except Unavailable as error:  # calls report the outage
                logger.info("upkeep failed: %s", error)
            except Exception:
                if threading.main_thread().is_alive():  # else the exiting interpreter has stopped the executors
                    logger.exception("upkeep failed")


async def open_services(url: str, pooler: bool) -> AsyncGenerator[Services, None]:
    """Yield the services after a first tick, so that even a short script sees expired leases and delays."""
    database = await _open_database(url, pooler)
    try:
        services = Services(database)
        await services.tick()
        ticking = asyncio.create_task(services.keep_ticking())
        try:
            yield services
        finally:
            ticking.cancel()
            database.signals.end()
            await asyncio.wait([ticking, *services.calls, *database.signals.undoing], timeout=CLOSE_TIMEOUT_S)
            with suppress(Unavailable):
                await services.agents.record_seen()
    finally:
        await database.close()


def _clock_drift_s() -> float:
    """Jumps when the machine was suspended or its clock was set, so that no worker could renew a lease in time."""
    return time.time() - time.monotonic()


async def _open_database(url: str, pooler: bool) -> db.Database:
    if not url.startswith("sqlite:///"):
        return await db.connect(url, pooler, importer=import_database)
    from postroom.server.embedded.sqlite import SharedSQLite

    path = Path(url.removeprefix("sqlite:///"))
    await asyncio.to_thread(check_file, path, import_database)
    return await SharedSQLite.connect(path)
