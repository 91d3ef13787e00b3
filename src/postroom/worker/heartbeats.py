"""Renews a worker's leases from a thread, since a handler may block the worker's event loop."""

import asyncio
import threading
from collections.abc import AsyncIterator, Callable
from concurrent.futures import Future
from contextlib import aclosing, asynccontextmanager
from typing import Any

from postroom.worker.leases import BATCH, RETRY_S, Lease, Leases, logger

CLOSE_TIMEOUT_S = 1.0


@asynccontextmanager
async def heartbeats(leases: Leases, on_lost: Callable[[Lease, dict[str, Any]], None]) -> AsyncIterator[None]:
    """Renew all leases every third of their duration. `on_lost` is called in the caller's event loop."""
    loop, client = asyncio.get_running_loop(), leases.client.clone()  # which connects at its first call
    stop: Future[None] = Future()
    stopped: Future[None] = Future()

    async def renew_all() -> None:
        held = list(leases.held)
        running = {lease for lease in held if lease.has_started and not lease.has_ended and not lease.is_counted}
        await renew(list(running), started=True)
        await renew([lease for lease in held if lease not in running], started=False)

    async def renew(held: list[Lease], *, started: bool) -> None:
        for first in range(0, len(held), BATCH):
            batch = held[first : first + BATCH]
            refusals = await client.heartbeat([lease.outcome for lease in batch], leases.lease_s, started=started)
            for lease, refusal in zip(batch, refusals, strict=True):
                if refusal and not stop.done():
                    loop.call_soon_threadsafe(on_lost, lease, refusal)

    async def keep_renewing() -> None:
        stopping = asyncio.wrap_future(stop)
        pause_s = interval_s = leases.lease_s / 3
        async with aclosing(client):
            while not (await asyncio.wait([stopping], timeout=pause_s))[0]:
                try:
                    await renew_all()
                    pause_s = interval_s
                except Exception as error:
                    logger.warning("a heartbeat failed: %s; trying again", error)
                    pause_s = min(interval_s, RETRY_S)
        stopped.set_result(None)

    threading.Thread(target=asyncio.run, args=[keep_renewing()], name="postroom-heartbeat", daemon=True).start()
    try:
        yield
    finally:
        stop.set_result(None)
        await asyncio.wait([asyncio.wrap_future(stopped)], timeout=CLOSE_TIMEOUT_S)
