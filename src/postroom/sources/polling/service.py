"""When repositories are polled, and by which daemon."""

import asyncio
import logging
import time
from collections import defaultdict
from contextlib import suppress

from postroom.core.auth.model import Caller
from postroom.core.db import Database
from postroom.errors import Invalid, Unavailable
from postroom.sources.polling.model import PollState
from postroom.sources.polling.poller import Poller
from postroom.sources.polling.store import LEASE_S, PollStore
from postroom.sources.service import Webhooks
from postroom.sources.settings import Source

LOOK_AGAIN_S = 10.0
"""How soon the scheduler notices what other daemons did, or that the machine has slept."""
RETRY_S = 1.0
EARLY_S = 0.5
"""A round includes the repositories that are due within this time."""

logger = logging.getLogger(__name__)


class Polling:
    """Polls sources concurrently, and the repositories of one source in turn, as forges ask."""

    def __init__(self, db: Database, webhooks: Webhooks, daemon: str) -> None:
        self.webhooks = webhooks
        self.store = PollStore(db, daemon)
        self.poller = Poller(store=self.store, webhooks=webhooks)
        self.watchers = self.poller.watchers
        self._registered: dict[str, Source] = {}
        self._locks: defaultdict[str, asyncio.Lock] = defaultdict(asyncio.Lock)
        self._changed = asyncio.Event()
        webhooks.wake_poller = self.wake

    async def run(self) -> None:
        """Poll what is due, until cancelled."""
        async with asyncio.TaskGroup() as rounds:
            while True:
                self._changed.clear()
                waits: dict[str, float] = {}
                try:
                    waits = await self._waits()
                except Unavailable:
                    pass  # the tick reports it
                except Exception:
                    logger.exception("cannot read the polling schedule")
                for name in [name for name, wait_s in waits.items() if wait_s <= 0]:
                    rounds.create_task(self._round_in_background(name))
                with suppress(TimeoutError):
                    async with asyncio.timeout(min([LOOK_AGAIN_S, *(wait for wait in waits.values() if wait > 0)])):
                        await self._changed.wait()

    async def tick(self) -> None:
        """Wake the scheduler if the settings have changed."""
        if any(self._registered.get(name) is not source for name, source in self._sources().items()):
            self._changed.set()

    async def wake(self, source: Source, repository: str) -> None:
        """Poll a repository soon, because a webhook has reported a change."""
        await self.store.wake(source.name, repository)
        self._changed.set()

    async def request(self, caller: Caller, name: str) -> None:
        """Make a source's repositories due. A pause that the forge demanded still holds."""
        caller.check_admin()
        await self._make_due(name)
        self._changed.set()

    async def poll_now(self, name: str) -> None:
        """Poll each repository of a source once, unless the source is paused or another daemon is polling it."""
        async with self._locks[name]:
            await self._make_due(name)
            await self._round(name)
        self._changed.set()

    async def states(self, caller: Caller) -> list[PollState]:
        """Return the health of the repositories in this daemon's settings."""
        caller.check_admin()
        sources = self._sources()
        states = await self.store.states() if sources else []
        return [each for each in states if each.source in sources and sources[each.source].polls(each.repository)]

    def _sources(self) -> dict[str, Source]:
        return {name: source for name, source in self.webhooks.sources.items() if source.poll}

    async def _make_due(self, name: str) -> None:
        source = self.webhooks.source(name)
        if not source.poll:
            raise Invalid(f"the source {name} does not poll", hint="set poll = true in its settings")
        await self.store.make_due(name, source.repositories)
        self._registered[name] = source

    async def _waits(self) -> dict[str, float]:
        """Return the seconds until each idle source is due. A restart or new settings may be the fix for a failure."""
        sources = {name: source for name, source in self._sources().items() if not self._locks[name].locked()}
        for name, source in sources.items():
            if self._registered.get(name) is not source:
                await self.store.make_due(name, source.repositories)
                self._registered[name] = source
        waits = await self.store.waits() if sources else {}
        return {
            name: min(waits[name][each.lower()] for each in source.repositories) for name, source in sources.items()
        }

    async def _round_in_background(self, name: str) -> None:
        async with self._locks[name]:
            try:
                await self._round(name)
            except Unavailable:  # the tick reports it
                await asyncio.sleep(RETRY_S)
            except Exception:
                logger.exception("polling %s failed", name)
                await asyncio.sleep(LEASE_S)
        self._changed.set()

    async def _round(self, name: str) -> None:
        """Poll the due repositories of a source under its lease."""
        if not await self.store.acquire(name):
            return
        heartbeat = asyncio.create_task(self._renew(name))
        try:
            started, source = time.monotonic(), self._registered[name]
            spellings = {each.lower(): each for each in source.repositories}
            waits = (await self.store.waits())[name]
            for repository in [spellings[key] for key in waits if key in spellings and waits[key] <= EARLY_S]:
                is_current = self.webhooks.sources.get(name) is source
                if not (is_current and await self.poller.poll(source, repository, round_started=started)):
                    break
        finally:
            heartbeat.cancel()
        await self.store.release(name)

    async def _renew(self, name: str) -> None:
        while True:
            await asyncio.sleep(LEASE_S / 3)
            with suppress(Unavailable):
                await self.store.acquire(name)
