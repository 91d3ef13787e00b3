"""Join concurrent calls into batch requests."""

import asyncio
from collections import deque
from collections.abc import Awaitable, Callable, Sequence
from typing import Any, NamedTuple

from postroom.errors import PostroomError, Unauthenticated, Unavailable

MAX_CALLS = 100
MAX_BYTES = 512 * 1024
"""Within the limits of the batch routes, whatever the JSON holds."""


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
        self.sending: asyncio.Task[None] | None = None

    def submit(self, item: bytes, send_alone: Callable[[], Awaitable[Any]]) -> asyncio.Future[Any]:
        """Return the future response. Cancelling it withdraws the call, unless that has been sent."""
        loop = asyncio.get_running_loop()
        call = Call(item, send_alone, loop.create_future())
        self.waiting.append(call)
        if self.sending is None or self.sending.done():
            self.sending = loop.create_task(self._drain())
        return call.response

    async def _drain(self) -> None:
        while self.waiting:
            calls, self.waiting = self.waiting, deque()
            batch: list[Call] = []
            try:
                while batch := _take(calls):
                    await self._send(batch)
            except Exception as error:  # each further batch would wait for the same timeout
                for call in (*batch, *calls):
                    _resolve(call, error)

    async def _send(self, batch: list[Call]) -> None:
        half = len(batch) // 2
        try:
            responses = await self.send([call.item for call in batch]) if half else [await batch[0].send_alone()]
        except (Unavailable, Unauthenticated):
            raise
        except PostroomError as error:
            if half:
                await self._send(batch[:half])
                await self._send(batch[half:])
                return
            responses = [error]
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
