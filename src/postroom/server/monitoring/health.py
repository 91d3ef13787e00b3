"""The tick, which runs the periodic work of all parts, and the readiness that follows from it."""

import asyncio
import logging
import time
from collections.abc import Awaitable, Callable, Sequence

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
        self.lock = asyncio.Lock()
        """Held during a round, since no part expects to run beside itself."""
        self.error: str | None = None
        self.finished_at = time.monotonic()

    @property
    def fault(self) -> str | None:
        """Why the daemon is not ready. A full disk shows only in `db.fault`, since most ticks write nothing."""
        age = time.monotonic() - self.finished_at
        stale = f"periodic maintenance has not finished for {age:.0f} s" if age > STALE_AFTER_S else None
        return self.db.fault or self.error or stale

    async def run(self) -> None:
        """Tick until cancelled."""
        while True:
            await asyncio.sleep(TICK_S)
            async with self.lock:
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
