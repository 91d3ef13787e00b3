"""An HTTP server on loopback that can also cut a connection instead of answering."""

import asyncio
import json
from dataclasses import dataclass
from typing import Any, Self
from urllib.parse import parse_qsl, urlsplit


@dataclass
class Request:
    """A request as it came in. Names of headers are in lower case."""

    method: str
    path: str
    query: dict[str, str]
    headers: dict[str, str]
    body: bytes


class Cut(Exception):
    """Closes the connection without an answer."""


class Server:
    """Answers each request with the status and the JSON value that `answer` returns."""

    extra_headers = ""
    """Raw lines, each ending in CRLF, that are added to every response."""

    async def answer(self, request: Request) -> tuple[int, Any]:
        """To be written by each stand-in."""
        raise NotImplementedError

    async def __aenter__(self) -> Self:
        self.connections: set[asyncio.Task[None]] = set()
        self.server = await asyncio.start_server(self._serve, "127.0.0.1", 0, backlog=1000)
        self.url = f"http://127.0.0.1:{self.server.sockets[0].getsockname()[1]}"
        return self

    async def __aexit__(self, *_: object) -> None:
        self.server.close()
        for connection in list(self.connections):
            connection.cancel()
        await asyncio.gather(*self.connections, return_exceptions=True)

    async def _serve(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        task = asyncio.current_task()
        assert task
        self.connections.add(task)
        try:
            while True:
                status, value = await self.answer(await _read(reader))
                body = b"" if value is None else json.dumps(value).encode()
                head = f"HTTP/1.1 {status} x\r\n{self.extra_headers}content-length: {len(body)}\r\n\r\n"
                writer.write(head.encode() + body)
                await writer.drain()
        except (Cut, ConnectionError, asyncio.IncompleteReadError, asyncio.CancelledError):
            pass
        finally:
            self.connections.discard(task)
            writer.close()


async def _read(reader: asyncio.StreamReader) -> Request:
    first, *lines = (await reader.readuntil(b"\r\n\r\n")).decode().split("\r\n")
    method, target, _ = first.split()
    pairs = (line.partition(": ") for line in lines if line)
    headers = {name.lower(): value for name, _, value in pairs}
    url = urlsplit(target)
    body = await reader.readexactly(int(headers.get("content-length", 0)))
    return Request(method, url.path, dict(parse_qsl(url.query)), headers, body)
