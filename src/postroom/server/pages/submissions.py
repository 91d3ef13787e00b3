"""Lets a form that is sent twice act once: the second request gets the response to the first.

Each drawing of a form has another `nonce`. A session is valid on one daemon only, so that daemon's memory is enough.
"""

import asyncio
import hashlib
from collections.abc import AsyncIterator, Callable, Coroutine, Mapping
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from typing import Any

from fastapi import Request
from fastapi.responses import Response

from postroom.core.http.lazy import LazyRoute
from postroom.errors import Conflict

MAX_REMEMBERED = 1000
WAIT_S = 60
"""How long the second request waits for the first."""


@dataclass
class _Submission:
    lock: asyncio.Lock = field(default_factory=asyncio.Lock)
    response: Response | None = None
    """None until the form is accepted. One that was refused can be sent again."""


class _AlreadyAccepted(Exception):
    def __init__(self, response: Response) -> None:
        self.response = response


class Submissions:
    """The forms that were sent last."""

    def __init__(self) -> None:
        self._by_key: dict[str, _Submission] = {}

    @asynccontextmanager
    async def once(self, request: Request, key: str) -> AsyncIterator[None]:
        """Enter the block, unless a request with this key has been accepted. The route must be a `PageRoute`."""
        submission = self._by_key.setdefault(key, _Submission())
        if len(self._by_key) > MAX_REMEMBERED:
            del self._by_key[next(iter(self._by_key))]
        try:
            await asyncio.wait_for(submission.lock.acquire(), WAIT_S)
        except TimeoutError:
            raise Conflict("this form was sent before, and that request has not finished yet") from None
        try:
            if submission.response is not None:
                raise _AlreadyAccepted(submission.response)
            request.state.submission = submission
            yield
        finally:
            submission.lock.release()


class PageRoute(LazyRoute):
    """Remembers the response to a form, and repeats it."""

    def get_route_handler(self) -> Callable[[Request], Coroutine[Any, Any, Response]]:
        handle = super().get_route_handler()

        async def handle_once(request: Request) -> Response:
            try:
                response = await handle(request)
            except _AlreadyAccepted as earlier:
                return earlier.response
            if response.status_code < 400 and hasattr(request.state, "submission"):
                request.state.submission.response = response
            return response

        return handle_once


def key_of(address: str, fields: Mapping[str, str]) -> str:
    """Return what is the same only if the same drawing of a form is sent with the same content."""
    return hashlib.sha256(repr((address, sorted(fields.items()))).encode()).hexdigest()[:32]
