"""Signals: how a change in one place wakes those who wait for it in another."""

import asyncio
import time
from collections import defaultdict
from collections.abc import Awaitable, Callable, Collection, Coroutine, Iterable, Iterator
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from typing import Any, NamedTuple, TypeVar

from postroom.core.db.tasks import wait_until_set
from postroom.errors import Unavailable

Found = TypeVar("Found", bound=Collection[object])
Undo = Callable[[Found], Awaitable[None]]

LOOK_AGAIN_S = 1.0
"""A signal can be lost when a daemon or connection ends, so those who wait also look by themselves."""
MOST_CHANGES = 10
"""Of more changes in one topic at once, others learn only that there were some."""
MAX_UNREAD = 1000
"""How many changes are kept for somebody who reads slowly. The oldest are dropped first."""

wait_guard: ContextVar[Callable[[], Awaitable[object]] | None] = ContextVar("wait_guard", default=None)
"""Called each time a long poll of the current request wakes, before it looks again. It raises to end the poll."""


class Change(NamedTuple):
    """What has changed: enough to wake those who wait for it, and to tell those who watch."""

    topic: str
    """`queue:NAME` if there may be work, `todos:NAME` for what else happens there, `agent:NAME` or `message:ID`."""
    id: str = ""
    """The todo, event or message, if it was one."""
    state: str = ""
    agent: str | None = None
    """Who works on it or gets it."""


class Signals:
    """Wakes those who wait for a topic."""

    def __init__(self) -> None:
        self.waiting: defaultdict[str, set[asyncio.Event]] = defaultdict(set)
        self.watching: set[asyncio.Queue[Change]] = set()
        self.undoing: set[asyncio.Task[None]] = set()
        self.ending = False
        self.published = 0
        """How many changes there were. What was read before is still true if this has stayed the same."""

    def publish(self, changes: Iterable[Change]) -> None:
        """Wake everybody who waits for one of these topics. Call it after the commit."""
        for change in changes:
            self.published += 1
            for topic in (change.topic, change.topic.partition(":")[0]):
                for event in self.waiting.get(topic, ()):
                    event.set()
            for watcher in self.watching:
                if watcher.full():
                    watcher.get_nowait()
                watcher.put_nowait(change)

    @contextmanager
    def listen(self, topics: Collection[str]) -> Iterator[asyncio.Event]:
        """Give an event that is set by each change in these topics. `agent` means all agents."""
        changed = asyncio.Event()
        for topic in topics:
            self.waiting[topic].add(changed)
        try:
            yield changed
        finally:
            for topic in topics:
                self.waiting[topic].discard(changed)
                if not self.waiting[topic]:
                    del self.waiting[topic]

    def awaits_work(self, besides: asyncio.Event) -> bool:
        """Say whether anybody else waits for a change in a queue."""
        return any(events - {besides} for topic, events in self.waiting.items() if topic.partition(":")[0] == "queue")

    @contextmanager
    def watch(self) -> Iterator[asyncio.Queue[Change]]:
        """Give a queue that gets every change from now on."""
        watcher: asyncio.Queue[Change] = asyncio.Queue(MAX_UNREAD)
        self.watching.add(watcher)
        try:
            yield watcher
        finally:
            self.watching.discard(watcher)

    def end(self) -> None:
        """Let nobody wait any longer, since the daemon ends."""
        self.ending = True
        Signals.publish(self, [Change(""), *map(Change, self.waiting)])  # the first one is for those who watch

    async def wait(
        self,
        look: Callable[[], Coroutine[Any, Any, Found]],
        topics: Collection[str],
        seconds: float,
        undo: Undo[Found] | None = None,
    ) -> Found:
        """Call `look` now and after each signal until it finds something, and return its last answer.

        If the caller is cancelled while `look` is at work, `undo` is called with what it found for nobody.
        """
        deadline = time.monotonic() + seconds
        with self.listen(topics) as changed:
            while True:
                changed.clear()
                found = await (self._find(look, undo) if undo else look())
                left = deadline - time.monotonic()
                if found or left <= 0 or self.ending:
                    return found
                await wait_until_set(changed, timeout_s=min(left, LOOK_AGAIN_S))
                if guard := wait_guard.get():
                    await guard()

    async def _find(self, look: Callable[[], Coroutine[Any, Any, Found]], undo: Undo[Found]) -> Found:
        looking = asyncio.create_task(look())
        try:
            return await asyncio.shield(looking)
        except asyncio.CancelledError:
            self.undo_later(_undo(looking, undo))
            raise

    def undo_later(self, undo: Coroutine[Any, Any, None]) -> None:
        """Give back in the background what was found for a caller that has been cancelled."""

        async def attempt() -> None:
            with suppress(Unavailable):  # then the leases of what was found run out
                await undo

        undoing = asyncio.create_task(attempt())
        self.undoing.add(undoing)
        undoing.add_done_callback(self.undoing.discard)


async def _undo(looking: asyncio.Task[Found], undo: Undo[Found]) -> None:
    if found := await looking:
        await undo(found)
