"""What the background tasks that use the database share: how they wait, outlive an error, and end."""

import asyncio
import logging
from collections.abc import Collection, Iterator
from contextlib import contextmanager, suppress

from postroom.errors import Unavailable

ROUNDS = 3
ROUND_S = 6.0
"""Longer than any task's clean-up, which the next cancellation would interrupt. Deliveries take up to 5 s."""


async def wait_until_set(event: asyncio.Event, *, timeout_s: float) -> None:
    """Return when an event is set or the time is over. `wait_for` of Python 3.11 may lose a cancellation."""
    with suppress(TimeoutError):
        async with asyncio.timeout(timeout_s):
            await event.wait()


@contextmanager
def logging_errors(logger: logging.Logger, message: str) -> Iterator[None]:
    """Log an error of the block instead of raising it. An outage is not logged, since the tick reports it."""
    try:
        yield
    except Unavailable:
        pass
    except Exception:
        logger.exception(message)


async def stop_tasks(tasks: Collection[asyncio.Task[None]]) -> None:
    """Cancel tasks until they end, for a limited time. A library may swallow a cancellation, as `wait_for` can."""
    running = set(tasks)
    for _ in range(ROUNDS):
        for task in running:
            task.cancel()
        if running:
            _, running = await asyncio.wait(running, timeout=ROUND_S)
