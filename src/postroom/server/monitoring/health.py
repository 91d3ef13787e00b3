"""The tick, which runs the periodic work of all parts, and the readiness that follows from it."""

import asyncio
import logging
import time
from collections.abc import AsyncIterator, Awaitable, Callable, Sequence
from contextlib import asynccontextmanager, suppress

from postroom.core import metrics
from postroom.core.db import Database
from postroom.errors import Unavailable

TICK_S = 1.0
STALE_AFTER_S = 15.0
"""A daemon that has finished no tick for this long expires no leases, so it is not ready."""

logger = logging.getLogger(__name__)


class Ticker:
    """Calls each part once a second, and remembers how the last round went."""

    def __init__(self, db: Database, parts: Sequence[Callable[[], Awaitable[None]]]) -> None:
        self.db = db
        self.parts = parts
        self._lock = asyncio.Lock()
        self.error: str | None = None
        self.finished_at = time.monotonic()

    @property
    def fault(self) -> str | None:
        """Why the daemon is not ready. A full disk shows only in `db.fault`, since most ticks write nothing."""
        age = time.monotonic() - self.finished_at
        stale = f"periodic maintenance has not finished for {age:.0f} s" if age > STALE_AFTER_S else None
        return self.db.fault or self.error or stale

    @asynccontextmanager
    async def exclusive(self) -> AsyncIterator[None]:
        """Keep other rounds out, since no part expects to run beside itself. Raise Unavailable if one hangs."""
        try:
            async with asyncio.timeout(STALE_AFTER_S):
                await self._lock.acquire()
        except TimeoutError:
            raise Unavailable(f"periodic maintenance has not finished for {STALE_AFTER_S:.0f} s") from None
        try:
            yield
        finally:
            self._lock.release()

    async def run(self) -> None:
        """Tick until cancelled."""
        while True:
            await asyncio.sleep(TICK_S)
            with suppress(Unavailable):  # `fault` reports the round that hangs
                async with self.exclusive():
                    with metrics.TICK_SECONDS.time():
                        await self._tick()

    async def _tick(self) -> None:
        problem = None
        for part in self.parts:
            try:
                await part()
            except Unavailable as error:
                problem = str(error)
                if problem != self.error:  # an outage may last for hours
                    logger.warning("%s; trying again each second", problem)
                break
            except Exception:
                problem = "a maintenance task failed; the daemon's log has the traceback"
                logger.exception("a maintenance task failed; it runs again in a second")
        self.error, self.finished_at = problem, time.monotonic()
