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
    settings: str = "{}"
    """The source's `team_settings`, for a machine that joins."""


class Outlets:
    """The sources that any daemon writes back to.

    A process's own settings come first. An embedded client has no `sources`.
    """

    def __init__(self, outbox: Outbox, *, sources: Callable[[], Mapping[str, "Source"]] | None = None) -> None:
        self._outbox = outbox
        self._sources = sources
        self._ticking = asyncio.Lock()
        self._announced: list[Outlet] | None = None
        self._stored: dict[str, Outlet] = {}
        self._settings: Mapping[str, Source] | None = None
        self._local: dict[str, Outlet] = {}

    def get(self, name: str | None) -> Outlet | None:
        return self._local_outlets().get(name or "") or self._stored.get(name or "")

    def all(self) -> Collection[Outlet]:
        return (self._stored | self._local_outlets()).values()

    async def tick(self) -> None:
        """Store this daemon's outlets if they have changed, and read those of the others."""
        async with self._ticking:  # a run's start ticks too
            await self._exchange()

    async def _exchange(self) -> None:
        active = [
            outlet for outlet in self._local_outlets().values() if outlet.publish or outlet.replies or outlet.responds
        ]

        async def announce(tx: TodoTransaction) -> None:
            await tx.run("issues.forget_outlets", daemon=self._outbox.daemon)
            await tx.run("issues.add_outlets", daemon=self._outbox.daemon, rows=active)

        if self._sources and active != self._announced:
            await self._outbox.todos.transaction(announce)
            self._announced = active
        rows = await self._outbox.db.run("issues.outlets")
        self._stored = {
            name: Outlet(name, provider, bool(publish), bool(replies), bool(responds))
            for name, provider, publish, replies, responds in rows
        }

    def _local_outlets(self) -> dict[str, Outlet]:
        if not self._sources:
            return {}
        settings = self._sources()
        if settings is not self._settings:
            self._settings = settings
            self._local = {
                name: Outlet(
                    name, source.provider, source.publish, source.replies, source.responds, source.team_settings
                )
                for name, source in settings.items()
            }
        return self._local
