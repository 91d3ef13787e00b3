"""Large responses wait on disk for their readers, so that many or slow ones cost no memory."""

from collections.abc import Iterator
from contextlib import closing, suppress
from tempfile import TemporaryFile
from typing import IO

from starlette.requests import Request
from starlette.responses import Response
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from postroom.core.http.limits import KIB
from postroom.core.streams import Delivery, current_delivery, write_json

SPOOLED_BYTES = 512 * KIB
CHUNK_BYTES = 64 * KIB
SPOOL = "postroom.spool"
"""The key of an ASGI message under which a `Spool` stands for the whole body."""


class Spool:
    """A body that moves to a temporary file as it grows. What a full disk does not take stays in memory."""

    def __init__(self) -> None:
        self.size = 0
        self.file: IO[bytes] | None = None
        self.tail = bytearray()
        """What follows the content of the file."""

    def write(self, data: bytes) -> None:
        """Append data. This is done on the event loop: bodies that waited for a thread would pile up in memory."""
        self.size += len(data)
        written = 0
        if self.size > SPOOLED_BYTES:
            with suppress(OSError):
                self.file = self.file or TemporaryFile(buffering=0)  # noqa: SIM115
                del self.tail[: self.file.write(self.tail)]
                if not self.tail:
                    written = self.file.write(data)
        self.tail += data[written:]

    def read(self) -> Iterator[bytes]:
        """Yield the body in chunks."""
        if self.file:
            self.file.seek(0)
            while chunk := self.file.read(CHUNK_BYTES):
                yield chunk
        for start in range(0, len(self.tail), CHUNK_BYTES):
            yield bytes(self.tail[start : start + CHUNK_BYTES])

    def close(self) -> None:
        """Delete the file."""
        if self.file:
            self.file.close()


class SpooledJson(Response):
    """A response that leaves the sending of its body to `SpoolResponses`."""

    def __init__(self, spool: Spool, status: int) -> None:
        super().__init__(None, status, {"content-length": str(spool.size)}, "application/json")
        self.spool = spool

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        await send({"type": "http.response.start", "status": self.status_code, "headers": self.raw_headers})
        await send({"type": "http.response.body", "more_body": True, SPOOL: self.spool})


async def spool_json(result: object, status: int) -> Response:
    """Write a streamed result to its end before anything is sent, so that a failure midway gets its own status."""
    spool = Spool()
    try:
        await write_json(result, spool.write)
    except BaseException:
        spool.close()
        raise
    if spool.size > SPOOLED_BYTES:
        return SpooledJson(spool, status)
    return Response(bytes(spool.tail), status, media_type="application/json")


class SpoolResponses:
    """ASGI middleware. It sends a large body only after the app has returned, and so has let go of it."""

    def __init__(self, app: ASGIApp) -> None:
        self.app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        spool: Spool | None = None

        async def hold_back(message: Message) -> None:
            nonlocal spool
            if SPOOL in message:
                spool = message[SPOOL]
            elif len(message.get("body", b"")) > SPOOLED_BYTES and not message.get("more_body"):
                spool = Spool()
                spool.write(message["body"])
            else:
                await send(message)

        delivery = Delivery()
        token = current_delivery.set(delivery)
        try:
            await self.app(scope, receive, hold_back)
        finally:
            current_delivery.reset(token)
        if spool:
            with closing(spool):
                is_sent = await _send_spool(spool, Request(scope, receive), send)
            if not is_sent and delivery.on_cut_off:
                delivery.on_cut_off()


async def _send_spool(spool: Spool, request: Request, send: Send) -> bool:
    """Return False if the connection ended before the last chunk. After that chunk, the client may have everything."""
    for chunk in spool.read():
        if await request.is_disconnected():
            return False
        await send({"type": "http.response.body", "body": chunk, "more_body": True})
    await send({"type": "http.response.body"})
    return True
