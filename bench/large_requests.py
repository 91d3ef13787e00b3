"""Measure how long other clients wait during the largest requests, with the daemon's memory capped."""

import asyncio
import json
import resource
import socket
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from tempfile import TemporaryDirectory
from time import perf_counter

import benchmark
from postroom.core.address import ADMIN_TOKEN, SOCKET
from processes import client, serve

MEMORY_CAP = 512_000_000
SHRINK = benchmark.size(1, smoke=1000)
"""Each request has this many times fewer values than its name says."""
ABOUT = """\
One client creates todos in a loop while another sends each request below. The daemon runs on SQLite with its data
segment (`RLIMIT_DATA`) capped at 512 MB. Peak RSS is cumulative.
"""


def cases() -> Iterator[tuple[str, str, object, int]]:
    """Yield a name, a path, a body and how many copies to send at once."""
    todo = {"queue": "large", "title": "x"}

    def keys(count: int) -> dict[str, int]:
        return {f"{number:x}": 0 for number in range(count // SHRINK)}

    def many(value: object, count: int) -> list[object]:
        return [value] * (count // SHRINK)

    def tool(**arguments: object) -> object:
        params = {"name": "create_for", "arguments": todo | arguments}
        return {"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": params}

    yield "16 MB of `[{},…]`", "/v1/todos", many({}, 5_300_000), 1
    yield "16 MB of `[{},…]`, 20 at once", "/v1/todos/batch", many({}, 5_300_000), 20
    yield "1.3 million unknown keys", "/v1/todos/batch", keys(1_300_000), 1
    yield "499,000 unknown keys, 8 at once", "/v1/todos/batch", keys(499_000), 8
    yield "1 MiB payload of `[{},…]`", "/v1/todos", todo | {"payload": many({}, 349_000)}, 1
    yield "1 MiB payload of `[{},…]`", "/mcp", tool(payload=many({}, 349_000)), 1
    yield "299,000 unknown keys", "/mcp", tool(**keys(299_000)), 1
    yield "1,000 todos, 15 MB", "/v1/todos/batch", {"todos": many(todo | {"payload": ["x" * 27] * 500}, 1000)}, 1
    yield "10,000 outcomes", "/v1/todos/outcomes", {"outcomes": many({"id": "td_1", "lease_id": "x"}, 10_000)}, 1
    yield "result of 999,000 lists", "/v1/todos/td_1/complete", {"lease_id": "x", "result": many([], 999_000)}, 1
    output = "x\n" * (5_000_000 // SHRINK)
    yield "15 MB of tool output", "/v1/hooks/claude/PostToolUse", {"session_id": "s", "out": output}, 1


def post(folder: Path, path: str, body: bytes) -> str:
    """Send a request, and return the status of its response."""
    head = (
        f"POST {path} HTTP/1.1\r\nhost: localhost\r\nauthorization: Bearer {(folder / ADMIN_TOKEN).read_text()}\r\n"
        f"content-type: application/json\r\naccept: application/json\r\ncontent-length: {len(body)}\r\n\r\n"
    )
    with socket.socket(socket.AF_UNIX) as connection:
        connection.settimeout(60)
        connection.connect(str(folder / SOCKET))
        connection.sendall(head.encode())
        connection.sendall(body)
        return connection.recv(12)[9:].decode()


def cpu_ms(pid: int) -> int:
    """Return a process's CPU time, which unlike wall time hardly depends on the machine's load."""
    user, system = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[11:13]
    return 10 * (int(user) + int(system))


async def measure() -> str:
    """Return the results as a Markdown table."""
    asyncio.get_running_loop().set_default_executor(ThreadPoolExecutor(20))
    rows = [
        "| request | route | status | longest wait (ms) | in daemon CPU time (ms) | peak RSS (MiB) |",
        "| --- | --- | --- | --: | --: | --: |",
    ]
    with TemporaryDirectory(prefix="postroom-") as name, serve(folder := Path(name)) as daemon:
        resource.prlimit(daemon.pid, resource.RLIMIT_DATA, (MEMORY_CAP, MEMORY_CAP))
        async with client(folder, "worker") as agent:
            await agent.create("work", "warm-up")
            for title, path, value, copies in cases():
                body, longest, busiest = json.dumps(value, separators=(",", ":")).encode(), 0.0, 0
                sending = asyncio.gather(*(asyncio.to_thread(post, folder, path, body) for _ in range(copies)))
                while not sending.done():
                    start, cpu = perf_counter(), cpu_ms(daemon.pid)
                    await agent.create("work", "x")
                    longest = max(longest, perf_counter() - start)
                    busiest = max(busiest, cpu_ms(daemon.pid) - cpu)
                    await asyncio.sleep(0.01)
                peak = int(Path(f"/proc/{daemon.pid}/status").read_text().partition("VmHWM:")[2].split()[0]) // 1024
                statuses = ", ".join(sorted(set(await sending)))
                rows.append(f"| {title} | `{path}` | {statuses} | {1000 * longest:,.0f} | {busiest} | {peak} |")
    return "\n".join(rows)
