"""A load generator that costs far less CPU than the daemon that it measures."""

import asyncio
import re
import time
from collections.abc import Awaitable, Callable
from pathlib import Path
from typing import Any, Self

from pydantic_core import from_json, to_json

from postroom.core.address import ADMIN_TOKEN, SOCKET

MCP_HEADERS = "accept: application/json, text/event-stream\r\nmcp-protocol-version: 2025-11-25\r\n"
TIMEOUT_S = 300


class Connection:
    """One keep-alive HTTP connection to a daemon, with one request in flight."""

    def __init__(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter, identity: str) -> None:
        self.reader = reader
        self.writer = writer
        self.identity = identity

    @classmethod
    async def open(cls, data: Path, agent: str = "bench") -> Self:
        """Connect to the daemon with this data folder."""
        identity = f"authorization: Bearer {(data / ADMIN_TOKEN).read_text()}\r\npostroom-agent: {agent}\r\n"
        return cls(*await asyncio.open_unix_connection(data / SOCKET), identity)

    async def post(self, path: str, **values: Any) -> Any:
        """Call a route."""
        return await self.send(path, self.identity, to_json(values))

    async def call_tool(self, name: str, **arguments: Any) -> Any:
        """Call an MCP tool, and return its structured result."""
        call = {"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": {"name": name, "arguments": arguments}}
        result = (await self.send("/mcp", self.identity + MCP_HEADERS, to_json(call)))["result"]
        assert not result.get("isError"), result
        return result["structuredContent"]

    async def send(self, path: str, headers: str, body: bytes) -> Any:
        """Post a JSON body, and return the decoded response, which must be a success."""
        head = f"POST {path} HTTP/1.1\r\nhost: localhost\r\n{headers}content-type: application/json\r\n"
        self.writer.write(f"{head}content-length: {len(body)}\r\n\r\n".encode() + body)
        head = (await self.reader.readuntil(b"\r\n\r\n")).decode()
        [length] = re.findall(r"content-length: (\d+)", head)
        answer = from_json(await self.reader.readexactly(int(length)))
        assert " 20" in head[:12], answer
        return answer


async def repeat(work: Callable[[int], Awaitable[object]], callers: int, seconds: float) -> tuple[int, float]:
    """Call `work` in a closed loop for each caller, with the caller's number. Return the count and the elapsed time."""
    started = time.perf_counter()

    async def call(number: int) -> int:
        count = 0
        while time.perf_counter() < started + seconds:
            await work(number)
            count += 1
        return count

    async with asyncio.timeout(seconds + TIMEOUT_S):
        return sum(await asyncio.gather(*map(call, range(callers)))), time.perf_counter() - started


async def measure_rate(work: Callable[[int], Awaitable[object]], callers: int, seconds: float) -> float:
    """Return the calls per second of `repeat`."""
    count, elapsed_s = await repeat(work, callers, seconds)
    return count / elapsed_s
