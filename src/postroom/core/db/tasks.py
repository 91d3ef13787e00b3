"""End background tasks that use the database."""

import asyncio
from collections.abc import Collection

ROUNDS = 3
ROUND_S = 6.0
"""Longer than any task's clean-up, which the next cancellation would interrupt. Deliveries take up to 5 s."""


async def stop_tasks(tasks: Collection[asyncio.Task[None]]) -> None:
    """Cancel tasks until they end, for a limited time. A library may swallow a cancellation, as `wait_for` can."""
    running = set(tasks)
    for _ in range(ROUNDS):
        for task in running:
            task.cancel()
        if running:
            _, running = await asyncio.wait(running, timeout=ROUND_S)
