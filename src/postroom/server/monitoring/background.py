"""The daemon's background tasks, and which of them have died."""

import asyncio
import logging
from collections.abc import Awaitable, Callable, Mapping

from postroom.core.db.tasks import stop_tasks

Work = Callable[[], Awaitable[None]]

logger = logging.getLogger(__name__)


class Background:
    """Each task handles the errors that it expects. One that dies is not restarted, since its state is unknown."""

    def __init__(self) -> None:
        self._tasks: list[asyncio.Task[None]] = []
        self._dead: list[str] = []
        self._stopping = False

    @property
    def fault(self) -> str | None:
        """Why the daemon is not ready."""
        if not self._dead:
            return None
        return f"background work has stopped ({', '.join(self._dead)}); see the daemon's log, and restart the daemon"

    def start(self, works: Mapping[str, Work]) -> None:
        """Run each function in a task of this name."""
        self._tasks += [asyncio.create_task(self._watch(name, work), name=name) for name, work in works.items()]

    async def stop(self) -> None:
        """Cancel all tasks, and wait for them."""
        self._stopping = True
        await stop_tasks(self._tasks)

    async def _watch(self, name: str, work: Work) -> None:
        try:
            await work()
        except (Exception, asyncio.CancelledError) as error:
            if self._stopping and isinstance(error, asyncio.CancelledError):
                raise
            logger.exception("background work has stopped: %s", name)
            self._dead.append(name)
