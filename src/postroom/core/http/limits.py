"""Request limits for each route, and admission control for large requests. docs/reference/http.md states them."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass

from postroom.errors import Unavailable

KIB = 1024
MIB = 1024 * KIB


@dataclass(frozen=True)
class Limit:
    """The largest body that a route parses."""

    bytes: int
    values: int
    """JSON keys and values at any depth, or the fields of a form. Parsing cost follows this count, not the bytes."""


DEFAULT = Limit(bytes=64 * KIB, values=10_000)
TEXT = Limit(bytes=16 * MIB, values=10_000)
PAYLOAD = Limit(bytes=8 * MIB, values=600_000)
"""Fits any 1 MiB payload: that has at most 524,288 values, and escapes make it up to six times as long."""
BULK = Limit(bytes=16 * MIB, values=1_000_000)
MCP = Limit(bytes=4 * MIB, values=PAYLOAD.values)
FORM = Limit(bytes=MIB, values=2000)
MAX_HEAD = 64 * KIB
"""The request line and all headers."""

ROUTES = {
    "/v1/todos": PAYLOAD,
    "/v1/todos/{id}": PAYLOAD,
    "/v1/schedules/{name}": PAYLOAD,
    "/v1/messages": PAYLOAD,
    "/swarm/send": PAYLOAD,
    "/v1/todos/batch": BULK,
    "/v1/plans": BULK,
    "/v1/plans/{id}/steps": BULK,
    "/v1/todos/heartbeats": Limit(bytes=4 * MIB, values=100_000),
    # These admit more than a todo may store, so that a long note is truncated and a large result gets its own error.
    "/v1/todos/outcomes": BULK,
    "/v1/todos/{id}/complete": BULK,
    "/v1/todos/{id}/fail": BULK,
    "/v1/todos/{id}/release": BULK,
    "/v1/todos/{id}/cancel": TEXT,
    "/v1/checkers/{id}/answers/{request_id}": PAYLOAD,
    "/v1/runs/{id}": TEXT,
    "/v1/runs/{id}/progress": TEXT,
    # Agent programs pass a tool's whole output to their hooks.
    "/v1/hooks/{client}/{event}": BULK,
}
"""The JSON routes that take more than `DEFAULT`."""

LARGE_BYTES = MIB
LARGE_VALUES = 20_000
ADMISSION_TIMEOUT_S = 20.0


class Admission:
    """Bounds a daemon's memory by queueing large requests. Ordinary requests never wait here."""

    def __init__(self) -> None:
        self.buffering = asyncio.Semaphore(2)
        """Held by API requests with over `LARGE_BYTES` of body."""
        self.parsing = asyncio.Semaphore(1)
        """Held from parsing to response by requests over `LARGE_BYTES` or `LARGE_VALUES`."""


@asynccontextmanager
async def slot(slots: asyncio.Semaphore) -> AsyncIterator[None]:
    """Hold a slot; raise Unavailable if none becomes free in time."""
    try:
        async with asyncio.timeout(ADMISSION_TIMEOUT_S):
            await slots.acquire()
    except TimeoutError:
        raise Unavailable("too many large requests are in progress", hint="retry the request") from None
    try:
        yield
    finally:
        slots.release()
