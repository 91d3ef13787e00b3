"""Outages of PostgreSQL from which every daemon must recover by itself.

They run under load but apart from the random faults, since killing a stuck daemon would hide that it was stuck.
"""

import asyncio
import time
from contextlib import suppress

from postroom.errors import Unavailable
from storm.world import World

RECOVERY_LIMIT_S = 30


async def time_recoveries(world: World, limit_s: float) -> None:
    """Cause each outage, and record in the history how long the daemons take to recover."""
    await _await_recovery(world, "the random faults", limit_s)
    for outage in (world.postgres.black_hole, world.postgres.restart):
        world.log.note(f"PostgreSQL: {outage.__name__}")
        await asyncio.to_thread(outage)
        await _await_recovery(world, outage.__name__, limit_s)


async def _await_recovery(world: World, outage: str, limit_s: float) -> None:
    started = time.monotonic()
    with suppress(TimeoutError):
        async with asyncio.timeout(limit_s) as deadline:
            while not await _has_recovered(world):
                await asyncio.sleep(0.2)
    world.log.note("recovery", outage=outage, seconds=time.monotonic() - started, failed=deadline.expired())


async def _has_recovered(world: World) -> bool:
    """Check that every daemon has closed its dropped connections, reaches the database and reports ready."""
    if any(proxy.stalled for proxy in world.postgres.proxies):
        return False
    try:
        for daemon in world.daemons:
            async with world.connect(daemon) as client:
                await client.request("GET", "/v1/todos?limit=1")
                await client.request("GET", "/ready")
    except Unavailable:
        return False
    return True
