"""`Client.stream` of 0.1."""

import asyncio
import json
import time
from collections.abc import AsyncGenerator
from contextlib import suppress
from dataclasses import dataclass

from postroom.client import Client
from postroom.compat.python.errors import from_dict
from postroom.compat.python.extend import given
from postroom.compat.python.records import Record
from postroom.compat.python.requests import PREFIX
from postroom.errors import Unavailable

LAGGED = "lagged"
RECONNECT_S = 1.0


class Happening(Record):
    queue = mailbox = who = None
    words, about = "", ()


@dataclass(frozen=True)
class HappeningFilter:
    queues: tuple[str, ...] = ()
    mailboxes: tuple[str, ...] = ()
    whats: tuple[str, ...] = ()
    id: str | None = None


async def follow(client: Client, wanted: HappeningFilter) -> AsyncGenerator[Happening, None]:
    """Yield changes until the client is closed. Each connection starts with `lagged`, since some may be missing."""
    import httpx2

    query = given(queue=wanted.queues, mailbox=wanted.mailboxes, what=wanted.whats, id=wanted.id)
    async with client.clone() as own:
        while not client._transport.pools.is_closed:
            with suppress(httpx2.TransportError):
                async with own.http.stream("GET", f"{PREFIX}/stream", params=query) as response:
                    if response.is_client_error:
                        raise from_dict(json.loads(await response.aread())["error"])
                    if response.is_success:
                        yield Happening(at=time.time_ns() // 1_000_000, what=LAGGED, id="")
                    rest = b""
                    async for chunk in response.aiter_bytes():  # `aiter_lines` would also split at U+2028 in a title
                        if client._transport.pools.is_closed:
                            break
                        *lines, rest = (rest + chunk).split(b"\n")
                        for line in lines:
                            if line.startswith(b"data:"):
                                yield Happening.of(json.loads(line.removeprefix(b"data:")))
            await asyncio.sleep(RECONNECT_S)
    raise Unavailable("the client is closed")
