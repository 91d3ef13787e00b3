"""When repositories are polled, and by which daemon."""

import asyncio
import logging
import time
from collections import defaultdict
from contextlib import suppress

from postroom.core.auth.model import Caller
from postroom.core.db.tasks import logging_errors, wait_until_set
from postroom.errors import Invalid, Unavailable
from postroom.queue.todos.service import Todos
from postroom.sources.owner import IssueOwner
from postroom.sources.polling.model import PollState
from postroom.sources.polling.poller import Poller
from postroom.sources.polling.store import LEASE_S, TOPIC, PollStore
from postroom.sources.registry import Sources
from postroom.sources.settings import Source

LOOK_AGAIN_S = 10.0
"""How soon the scheduler notices what other daemons did, or that the machine has slept."""
RETRY_S = 1.0
EARLY_S = 0.5
"""A round includes the repositories that are due within this time."""

logger = logging.getLogger(__name__)


class Polling:
    """Polls sources concurrently, and the repositories of one source in turn, as forges ask.

    A repository that only sends webhooks takes part once it has an issue to reconcile: webhooks get lost, and none
    reports a conflict.
    """

    def __init__(self, *, todos: Todos, sources: Sources, issues: IssueOwner, daemon: str) -> None:
        self.sources = sources
        self.store = PollStore(todos.db, daemon)
        self.poller = Poller(store=self.store, todos=todos, sources=sources, issues=issues)
        self._signals = todos.db.signals
        self._registered: dict[str, Source] = {}
        self._locks: defaultdict[str, asyncio.Lock] = defaultdict(asyncio.Lock)
        self._changed = asyncio.Event()

    async def run(self) -> None:
        """Poll what is due, until cancelled."""
        async with asyncio.TaskGroup() as rounds:
            while True:
                with self._signals.listen([TOPIC]) as self._changed:
                    waits: dict[str, float] = {}
                    with logging_errors(logger, "cannot read the polling schedule"):
                        waits = await self._waits()
                    for name in [name for name, wait_s in waits.items() if wait_s <= 0]:
                        rounds.create_task(self._round_in_background(name))
                    timeout_s = min([LOOK_AGAIN_S, *(wait for wait in waits.values() if wait > 0)])
                    await wait_until_set(self._changed, timeout_s=timeout_s)

    async def tick(self) -> None:
        """Wake the scheduler if the settings have changed."""
        if any(self._registered.get(name) is not source for name, source in self._sources().items()):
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
        states = [each for each in states if each.source in sources]
        return [each for each in states if each.error or sources[each.source].polls(each.repository)]

    def _sources(self) -> dict[str, Source]:
        return {name: source for name, source in self.sources.all.items() if source.is_tracker and source.is_followed}

    async def _make_due(self, name: str) -> None:
        source = self.sources.get(name)
        if name not in self._sources():
            raise Invalid(f"the source {name} does not poll", hint="set poll = true in its settings")
        known = (await self.store.waits()).get(name, {})
        await self.store.make_due(name, sorted({*known, *_spellings(source)}))
        self._registered[name] = source

    async def _waits(self) -> dict[str, float]:
        """Return the seconds until each idle source is due. A restart or new settings may be the fix for a failure."""
        sources = {name: source for name, source in self._sources().items() if not self._locks[name].locked()}
        for name, source in sources.items():
            if self._registered.get(name) is not source and name in self._sources():
                await self._make_due(name)
        waits = await self.store.waits() if sources else {}
        return {name: min(waits[name].values()) for name in sources if name in waits}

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
            spellings, waits = _spellings(source), (await self.store.waits()).get(name, {})
            for repository in [spellings.get(key, key) for key, wait_s in waits.items() if wait_s <= EARLY_S]:
                is_current = self.sources.all.get(name) is source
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


def _spellings(source: Source) -> dict[str, str]:
    """Return the polled repositories by their stored names."""
    return {each.lower(): each for each in source.polled}
