"""Large responses wait on disk for their readers."""

import asyncio
import errno
import io
import tracemalloc

from fastapi import Response

from postroom.core.http import spool
from postroom.core.http.limits import MIB
from postroom.core.http.spool import SpoolResponses


async def large(scope, receive, send):
    await Response(b"x" * 8 * MIB)(scope, receive, send)


async def read(app):
    """Return the size of a response's body, and the most memory that was in use while a part of it was sent."""
    sizes, used = [], []

    async def send(message):
        if message["type"] == "http.response.body":
            sizes.append(len(message.get("body", b"")))
            used.append(tracemalloc.get_traced_memory()[0])

    tracemalloc.start()
    try:
        await app({"type": "http"}, asyncio.Event().wait, send)
    finally:
        tracemalloc.stop()
    return sum(sizes), max(used)


async def test_a_large_response_is_not_in_memory_while_it_is_read():
    size, used = await read(SpoolResponses(large))
    assert size == 8 * MIB
    assert used < 2 * MIB


async def test_with_a_full_disk_a_response_is_sent_from_memory(monkeypatch):
    def refuse(**_):
        raise OSError(errno.ENOSPC, "No space left on device")

    monkeypatch.setattr(spool, "TemporaryFile", refuse)
    size, _ = await read(SpoolResponses(large))
    assert size == 8 * MIB


def test_a_disk_that_fills_up_and_recovers_leaves_the_body_whole(monkeypatch):
    class Disk(io.BytesIO):
        room = 5

        def write(self, data):
            if data and self.tell() >= self.room:
                raise OSError(errno.ENOSPC, "No space left on device")
            return super().write(data[: self.room - self.tell()])

    disk = Disk()
    monkeypatch.setattr(spool, "TemporaryFile", lambda **_: disk)
    monkeypatch.setattr(spool, "SPOOLED_BYTES", 3)
    body = spool.Spool()
    for data in (b"abc", b"def", b"ghi"):
        body.write(data)
    disk.room = 7
    body.write(b"jkl")
    assert list(body.read()) == [b"abcdefg", b"hijkl"]
