"""Which sources are written back to, as far as any daemon on this database has said."""

import asyncio
from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass
from typing import TYPE_CHECKING

from postroom.queue.outbox.service import Outbox
from postroom.queue.todos.transitions import TodoTransaction

if TYPE_CHECKING:  # an embedded client imports this module, and has no settings
    from postroom.sources.settings import Source


@dataclass(frozen=True)
class Outlet:
    """What a transition needs to know of a source. It has no secrets."""

    name: str
    provider: str
    publish: bool
    replies: bool
    responds: bool


class Outlets:
    """A process's own settings come first. An embedded client has no `sources`."""

    def __init__(self, outbox: Outbox, *, sources: Callable[[], Mapping[str, "Source"]] | None = None) -> None:
        self._outbox, self._sources = outbox, sources
        self._ticking = asyncio.Lock()
        self._announced: list[Outlet] | None = None
        self._stored: dict[str, Outlet] = {}
        self._settings: Mapping[str, Source] | None = None
        self._own: dict[str, Outlet] = {}

    def get(self, name: str | None) -> Outlet | None:
        return self._own_outlets().get(name or "") or self._stored.get(name or "")

    def all(self) -> Collection[Outlet]:
        return (self._stored | self._own_outlets()).values()

    async def tick(self) -> None:
        """Store this daemon's outlets if they have changed, and read those of the others."""
        async with self._ticking:  # a run's start ticks too
            await self._exchange()

    async def _exchange(self) -> None:
        own = [each for each in self._own_outlets().values() if each.publish or each.replies or each.responds]

        async def announce(tx: TodoTransaction) -> None:
            await tx.run("issues.forget_outlets", daemon=self._outbox.daemon)
            await tx.run("issues.add_outlets", daemon=self._outbox.daemon, rows=own)

        if self._sources and own != self._announced:
            await self._outbox.todos.transaction(announce)
            self._announced = own
        rows = await self._outbox.db.run("issues.outlets")
        self._stored = {name: Outlet(name, provider, *map(bool, flags)) for name, provider, *flags in rows}

    def _own_outlets(self) -> dict[str, Outlet]:
        if self._sources and (settings := self._sources()) is not self._settings:
            self._settings = settings
            self._own = {
                name: Outlet(name, each.provider, each.publish, each.replies, bool(each.respond_to))
                for name, each in settings.items()
            }
        return self._own
