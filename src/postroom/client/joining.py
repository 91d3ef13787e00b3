"""Join concurrent calls into batch requests."""

import asyncio
from collections import deque
from collections.abc import Awaitable, Callable, Sequence
from typing import Any, NamedTuple

from postroom.errors import PostroomError, Unauthenticated, Unavailable

MAX_CALLS = 100
MAX_BYTES = 512 * 1024
"""Within the limits of the batch routes, whatever the JSON holds."""
PATIENCE_S = 0.25
"""How long calls wait for the request before theirs, which may itself wait for a lock."""


class Call(NamedTuple):
    """A call that can be sent either way."""

    item: bytes
    """Its JSON in a batch."""
    send_alone: Callable[[], Awaitable[Any]]
    response: asyncio.Future[Any]


class Joiner:
    """Sends a call at once if no request is in flight, and otherwise with all others that arrive meanwhile.

    `send` returns a response or an error for each item. Calls must be idempotent: a refused batch is bisected.
    """

    def __init__(self, send: Callable[[list[bytes]], Awaitable[Sequence[Any]]]) -> None:
        self.send = send
        self.waiting: deque[Call] = deque()
        self.sending: set[asyncio.Task[None]] = set()
        self.latest: asyncio.Task[None] | None = None
        self.timer: asyncio.TimerHandle | None = None

    def submit(self, item: bytes, send_alone: Callable[[], Awaitable[Any]]) -> asyncio.Future[Any]:
        """Return the future response. Cancelling it withdraws the call, unless that has been sent."""
        loop = asyncio.get_running_loop()
        call = Call(item, send_alone, loop.create_future())
        self.waiting.append(call)
        if self.latest is None or self.latest.done():
            self._start()
        elif self.timer is None:
            self.timer = loop.call_later(PATIENCE_S, self._start)
        return call.response

    def _start(self) -> None:
        self.timer, self.latest = None, asyncio.create_task(self._drain())
        self.sending.add(self.latest)
        self.latest.add_done_callback(self.sending.discard)

    async def _drain(self) -> None:
        while self.latest is asyncio.current_task() and (batch := _take(self.waiting)):
            if self.timer:
                self.timer.cancel()
            self.timer = asyncio.get_running_loop().call_later(PATIENCE_S, self._start) if self.waiting else None
            await self._send(batch)

    async def _send(self, batch: list[Call]) -> None:
        half = len(batch) // 2
        responses: Sequence[Any]
        try:
            responses = await self.send([call.item for call in batch]) if half else [await batch[0].send_alone()]
        except Exception as error:
            if half and isinstance(error, PostroomError) and not isinstance(error, Unavailable | Unauthenticated):
                await asyncio.gather(self._send(batch[:half]), self._send(batch[half:]))
                return
            responses = [error] * len(batch)
        for call, response in zip(batch, responses, strict=True):
            _resolve(call, response)


def _take(calls: deque[Call]) -> list[Call]:
    batch: list[Call] = []
    size = 0
    while calls and len(batch) < MAX_CALLS and (not batch or size + len(calls[0].item) <= MAX_BYTES):
        call = calls.popleft()
        if not call.response.cancelled():
            batch.append(call)
            size += len(call.item)
    return batch


def _resolve(call: Call, response: Any) -> None:
    if call.response.done():
        return
    if isinstance(response, Exception):
        call.response.set_exception(response)
    else:
        call.response.set_result(response)
