"""Large responses wait on disk for their readers, so that many or slow ones cost no memory."""

from contextlib import ExitStack, suppress
from tempfile import TemporaryFile
from typing import IO

from starlette.types import ASGIApp, Message, Receive, Scope, Send

from postroom.core.http.limits import KIB

SPOOLED_BYTES = 512 * KIB
CHUNK_BYTES = 64 * KIB


class SpoolResponses:
    """ASGI middleware. It sends a large body only after the app has returned, and so has let go of it."""

    def __init__(self, app: ASGIApp) -> None:
        self.app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        file: IO[bytes] | None = None

        async def spool(message: Message) -> None:
            nonlocal file
            if len(message.get("body", b"")) > SPOOLED_BYTES and not message.get("more_body"):
                with suppress(OSError):  # with a full disk, the body is sent from memory
                    file = _store(message["body"])
                    return
            await send(message)

        await self.app(scope, receive, spool)
        if file:
            with file:
                while chunk := file.read(CHUNK_BYTES):
                    await send({"type": "http.response.body", "body": chunk, "more_body": True})
            await send({"type": "http.response.body"})


def _store(body: bytes) -> IO[bytes]:
    """Write on the event loop: bodies that waited for a thread would pile up in memory."""
    with ExitStack() as unless_stored:
        file = unless_stored.enter_context(TemporaryFile())
        file.write(body)
        file.seek(0)
        unless_stored.pop_all()
        return file
