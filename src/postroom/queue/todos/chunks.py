"""Load what a response still lacks of its todos, a bounded amount at a time."""

from collections.abc import Awaitable, Callable, Sequence
from typing import TypeVar

from postroom.core.db import Database
from postroom.core.inline import Turns
from postroom.core.streams import Stream
from postroom.queue.todos.dependencies import RESULTS_BYTES

Item = TypeVar("Item")
Loaded = TypeVar("Loaded")

CHUNK_BYTES = 4 * 1024 * 1024
UNMEASURED = 16
"""So few todos are loaded together without a statement that measures them first."""


class Chunks:
    """Divides a response by the stored sizes of its todos."""

    def __init__(self, db: Database) -> None:
        self.db = db
        self.loading = Turns(4)

    async def stream(
        self, items: list[Item], ids: Sequence[str | None], load: Callable[[list[Item]], Awaitable[list[Loaded]]]
    ) -> Stream[Loaded]:
        """Yield what `load` makes of each chunk. `ids` has each item's todo, or None if nothing is to be read of it.

        The items are taken out of their list, so that what has been added to them does not stay in memory.
        """
        lengths = await self._divide(ids) if items else []
        for length in lengths:
            chunk = items[:length]
            del items[:length]
            async with self.loading.take(is_needed=len(lengths) > 1):
                loaded = await load(chunk)
            del chunk
            yield loaded

    async def _divide(self, ids: Sequence[str | None]) -> list[int]:
        """Return the number of items in each chunk. The todo that crosses the limit is the last of its chunk."""
        if len(ids) - ids.count(None) <= UNMEASURED:
            return [len(ids)]
        sizes: dict[str | None, int] = dict(
            await self.db.run("todos.sizes", ids=set(ids) - {None}, budget=RESULTS_BYTES)
        )
        lengths = [0]
        size = 0
        for id in ids:
            if size >= CHUNK_BYTES:
                lengths.append(0)
                size = 0
            lengths[-1] += 1
            size += sizes.get(id, 0)
        return lengths
