"""Wait for `/ready`, which changes only with the next tick."""

import asyncio
from contextlib import suppress

from patience import PATIENCE_S
from postroom.errors import Unavailable


async def until_ready(agent, expected=True):
    async with asyncio.timeout(PATIENCE_S):
        while True:
            ready = False
            with suppress(Unavailable):
                ready = bool(await agent.request("GET", "/ready"))
            if ready == expected:
                return
            await asyncio.sleep(0.1)
