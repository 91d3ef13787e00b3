"""Read request bodies within their limits, without blocking the event loop."""

import asyncio
import gc
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import AsyncExitStack
from typing import TypeVar
from urllib.parse import parse_qsl

from fastapi import Request
from starlette.types import Receive, Scope

from postroom.core.http import limits
from postroom.core.http.services import services_of
from postroom.core.text import TooManyValues, count_values
from postroom.errors import Invalid, TooLarge, TooSlow

T = TypeVar("T")

MAX_BODY_S = 30.0
"""How long a body may take to arrive."""

_parsers = ThreadPoolExecutor(2, "parser")
"""More threads would only compete with the event loop for the GIL, and each keeps a heap of its own."""


class LimitedRequest(Request):
    """A request under admission control. Handle it inside `async with request.slots`."""

    def __init__(self, scope: Scope, receive: Receive) -> None:
        super().__init__(scope, receive)
        self.slots = AsyncExitStack()
        self.admission = services_of(self).admission

    async def admit_large_body(self) -> None:
        """Wait until there is room to buffer a large body."""
        await self.slots.enter_async_context(limits.slot(self.admission.buffering))

    async def read_json_body(self, limit: limits.Limit) -> bytes:
        """Return the unparsed body once there is room to parse it; raise TooLarge if it is over the limit."""
        body = await read_body(self, limit.bytes)
        if len(body) < min(limit.values, limits.LARGE_VALUES):  # too short to hold too many values
            return body
        try:
            values = await process(body, lambda: count_values(body, limit.values))
        except TooManyValues as error:
            raise TooLarge(f"the body has {error}") from None
        except UnicodeError as error:
            raise Invalid(f"the body is not usable JSON: {error}") from None
        if values > limits.LARGE_VALUES or len(body) > limits.LARGE_BYTES:
            await self.slots.enter_async_context(limits.slot(self.admission.parsing))
        if values > 10 * limits.LARGE_VALUES:
            gc.collect()  # reference cycles in the frameworks may still hold the previous large request
        return body


async def read_body(request: Request, most: int) -> bytes:
    """Return the raw body; raise TooLarge as soon as it is over `most` bytes, and TooSlow after 30 seconds."""
    too_large = f"the body is over {most} bytes"
    if int(request.headers.get("content-length", 0)) > most:
        raise TooLarge(too_large)
    chunks, size = [], 0
    try:
        async with asyncio.timeout(MAX_BODY_S):
            async for chunk in request.stream():
                chunks.append(chunk)
                size += len(chunk)
                if size > most:
                    raise TooLarge(too_large)
                if size - len(chunk) <= limits.LARGE_BYTES < size and isinstance(request, LimitedRequest):
                    await request.admit_large_body()
    except TimeoutError:
        raise TooSlow(f"the body took more than {MAX_BODY_S} s") from None
    return b"".join(chunks)


async def read_form(request: Request) -> dict[str, str]:
    """Return the fields of a URL-encoded form, with Unix line endings; raise ValueError if it is not UTF-8."""
    body = await read_body(request, limits.FORM.bytes)
    if body.count(b"&") >= limits.FORM.values:
        raise TooLarge(f"the form has more than {limits.FORM.values} fields")
    return dict(await process(body, lambda: parse_qsl(body.decode().replace("%0D%0A", "%0A"), keep_blank_values=True)))


async def process(body: bytes, work: Callable[[], T]) -> T:
    """Run CPU-bound work on a body: inline if the body is small, else in a thread."""
    if len(body) <= limits.DEFAULT.bytes:
        return work()
    return await asyncio.get_running_loop().run_in_executor(_parsers, work)
