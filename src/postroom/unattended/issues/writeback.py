"""What Postroom writes back to each source. The daemons of a database share that in the table `outlets`."""

import asyncio
from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass
from typing import TYPE_CHECKING

from postroom.queue.outbox.service import Outbox
from postroom.queue.todos.transitions import TodoTransaction

if TYPE_CHECKING:  # an embedded client imports this module, and has no settings
    from postroom.sources.settings import Source


@dataclass(frozen=True)
class Writeback:
    """Whether one source gets pull requests and replies. Unlike the source's settings, it has no secrets."""

    name: str
    provider: str
    publish: bool
    replies: bool
    responds: bool
    settings: str = "{}"
    """The source's `team_settings`, for a machine that joins."""


class Writebacks:
    """The `Writeback` of each source that any daemon has.

    A process's own settings come first. An embedded client has no `sources`.
    """

    def __init__(self, outbox: Outbox, *, sources: Callable[[], Mapping[str, "Source"]] | None = None) -> None:
        self._outbox = outbox
        self._sources = sources
        self._ticking = asyncio.Lock()
        self._announced: list[Writeback] | None = None
        self._stored: dict[str, Writeback] = {}
        self._settings: Mapping[str, Source] | None = None
        self._local: dict[str, Writeback] = {}

    def get(self, name: str | None) -> Writeback | None:
        return self._local_writebacks().get(name or "") or self._stored.get(name or "")

    def all(self) -> Collection[Writeback]:
        return (self._stored | self._local_writebacks()).values()

    async def tick(self) -> None:
        """Store this daemon's writebacks if they have changed, and read those of the others."""
        async with self._ticking:  # a run's start ticks too
            await self._exchange()

    async def _exchange(self) -> None:
        active = [
            writeback
            for writeback in self._local_writebacks().values()
            if writeback.publish or writeback.replies or writeback.responds
        ]

        async def announce(tx: TodoTransaction) -> None:
            await tx.run("issues.forget_outlets", daemon=self._outbox.daemon)
            await tx.run("issues.add_outlets", daemon=self._outbox.daemon, rows=active)

        if self._sources and active != self._announced:
            await self._outbox.todos.transaction(announce)
            self._announced = active
        rows = await self._outbox.db.run("issues.outlets")
        self._stored = {
            name: Writeback(name, provider, bool(publish), bool(replies), bool(responds))
            for name, provider, publish, replies, responds in rows
        }

    def _local_writebacks(self) -> dict[str, Writeback]:
        if not self._sources:
            return {}
        settings = self._sources()
        if settings is not self._settings:
            self._settings = settings
            self._local = {
                name: Writeback(
                    name, source.provider, source.publish, source.replies, source.responds, source.team_settings
                )
                for name, source in settings.items()
            }
        return self._local
