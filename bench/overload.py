"""Measure latency under large requests, malformed requests and slow clients: `make bench NAME=overload`."""

import asyncio
import json
import math
import multiprocessing
import os
import random
import resource
import signal
import socket
import sys
import time
from collections.abc import Awaitable, Callable, Iterator
from contextlib import suppress
from pathlib import Path
from statistics import quantiles
from subprocess import Popen
from tempfile import TemporaryDirectory
from typing import Any, NamedTuple

import benchmark
import large_requests
import report
import stored_data
from postroom.client import Client
from postroom.core.address import SOCKET, TERMINAL_SOCKET
from processes import client, free_port, serve

ABOUT = """\
An agent creates, claims and finishes todos. Meanwhile {:,} MCP connections are opened and dropped at random moments,
{:,} clients send or read a byte now and then, and others write noise and malformed requests to all ports and sockets.
This load is applied twice, and the table shows the daemon during the first time and after each. Tasks are the daemon's
asyncio tasks, apart from those that run from its start.
"""
MOST_LEFT = {"memory (MiB)": 10, "descriptors": 5, "tasks": 5, "lines in the log": 10}
"""What may be more after the second visit than before the first. For memory: than after the first."""
VISITS = 2
STARTUP = """
import asyncio, gc, os, resource, signal
resource.setrlimit(resource.RLIMIT_NOFILE, (1024, resource.getrlimit(resource.RLIMIT_NOFILE)[1]))
def count(*_):
    tasks = [each for each in gc.get_objects() if isinstance(each, asyncio.Task) and not each.done()]
    with open("{folder}/new", "w") as file:
        file.write(str(len(tasks)))
    os.rename("{folder}/new", "{folder}/tasks")
signal.signal(signal.SIGUSR1, count)
os.dup2(os.open("{folder}/log", os.O_CREAT | os.O_WRONLY | os.O_APPEND), 2)
"""
"""Lets the daemon begin with as few files as in most shells, count its tasks when it is asked, and log into a file."""


class Plan(NamedTuple):
    """What strangers do, and where."""

    seconds: int
    drops: int
    slow: int
    folder: Path
    port: int
    hooks_port: int
    token: str = ""


def request(method: str, path: str, body: Any = None, token: str = "") -> bytes:
    """Return an HTTP request."""
    content = b"" if body is None else json.dumps(body).encode()
    kinds = "content-type: application/json\r\naccept: application/json, text/event-stream"
    headers = f"host: localhost\r\ncontent-length: {len(content)}\r\nauthorization: Bearer {token}\r\n{kinds}"
    return f"{method} {path} HTTP/1.1\r\n{headers}\r\n\r\n".encode() + content


def call(tool: str, token: str, **arguments: Any) -> bytes:
    """Return the request that calls an MCP tool."""
    params = {"name": tool, "arguments": arguments}
    return request("POST", "/mcp", {"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": params}, token)


def mutate(sample: bytes) -> bytes:
    """Return a sample with a few accidents, or noise."""
    line = bytearray(sample)
    for _ in range(random.randint(1, 4)):
        start, end = sorted(random.choices(range(len(line) + 1), k=2))
        noise = [b"", b"\r\n", b"\0", b'"', b"\xff", b"-1", b"\\ud800", b"9" * 400, b"[" * 5000, random.randbytes(20)]
        line[start:end] = random.choice([*noise, line[start:end] * 50])
    return random.choice([bytes(line)] * 4 + [random.randbytes(1000)])


async def exchange(address: Path | int, sent: bytes, wait_s: float) -> None:
    """Write on a connection of its own, read for a moment, and leave."""
    with suppress(OSError, TimeoutError):
        if isinstance(address, int):
            reader, writer = await asyncio.open_connection("127.0.0.1", address)
        else:
            reader, writer = await asyncio.open_unix_connection(address)
        try:
            writer.write(sent)
            await asyncio.wait_for(reader.read(65536), wait_s)
        finally:
            random.choice([writer.close, writer.transport.abort])()


async def babble(plan: Plan, end: float) -> None:
    """Write lines that were meant otherwise, and wait a moment for an answer."""
    todo = {"queue": "noise", "title": "x", "payload": {"a": [1, 2.5, None]}}
    calls = [request("POST", "/v1/todos", todo, plan.token), call("create_for", plan.token, **todo)]
    calls += [request("GET", "/v1/todos?limit=5&state=done", None, plan.token), request("GET", "/todos")]
    wake = {"protocol": "0.1", "client_id": "a", "idempotency_key": "b", "target_repo": "c", "body": "d"}
    lines = [json.dumps({"op": op, **wake}).encode() + b"\n" for op in ("ping", "send", "history", "register")]
    places: list[tuple[Path | int, list[bytes]]] = [(plan.port, calls), (plan.folder / SOCKET, calls)]
    places += [(plan.folder / TERMINAL_SOCKET, lines), (plan.hooks_port, [request("POST", "/hooks/github", todo)])]
    while time.monotonic() < end:
        address, samples = random.choice(places)
        await exchange(address, mutate(random.choice(samples)), 0.2)


async def drop(plan: Plan, numbers: Iterator[int]) -> None:
    """Open connections for MCP, and leave at some moment: before, while or after a request is sent or answered."""
    for number in numbers:
        whole = call("claim_next", plan.token, queues=["noise"], wait_s=random.choice([0, 50]))
        sent = random.choice([0, 10, whole.index(b"\r\n\r\n") + 4, len(whole) - 10, *[len(whole)] * 3])
        await exchange((plan.port, plan.folder / SOCKET)[number % 2], whole[:sent], random.choice([0.001, 0.05]))


async def dawdle(plan: Plan, number: int, end: float) -> None:
    """Send a request or read a long answer byte by byte, and come again when the daemon has had enough."""
    loop, whole, reads = asyncio.get_running_loop(), request("POST", "/hooks/github", "x" * 1000), number % 4 == 0
    while time.monotonic() < end:
        with suppress(OSError), socket.socket() as connection:
            connection.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 1024)
            connection.setblocking(False)
            await loop.sock_connect(connection, ("127.0.0.1", (plan.port, plan.hooks_port)[number % 2]))
            sent = random.choice([0, whole.index(b"\r\n\r\n") + 4])
            await loop.sock_sendall(connection, request("GET", "/openapi.json") if reads else whole[:sent])
            for place in range(sent, len(whole)):
                await asyncio.sleep(random.uniform(0.5, 1.5))
                if time.monotonic() > end or (reads and not await loop.sock_recv(connection, 1)):
                    break
                if not reads:
                    await loop.sock_sendall(connection, whole[place : place + 1])
        await asyncio.sleep(0.1)


def visit(plan: Plan) -> None:
    """Be all strangers at once, in a process of their own."""
    _, most = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))

    async def run() -> None:
        end, numbers = time.monotonic() + plan.seconds, iter(range(plan.drops))
        async with asyncio.TaskGroup() as group:
            for number in range(plan.slow):
                group.create_task(dawdle(plan, number, end))
            for _ in range(20):
                group.create_task(babble(plan, end))
                group.create_task(drop(plan, numbers))

    asyncio.run(run())


async def work(agent: Client, goes_on: Callable[[], bool]) -> list[float]:
    """Create, claim and finish todos one after the other, and return how long each answer took, in milliseconds."""
    times = []

    async def timed(answer: Awaitable[Any]) -> Any:
        start = time.perf_counter()
        result = await answer
        times.append(1000 * (time.perf_counter() - start))
        return result

    while goes_on():
        await timed(agent.create("work", "x"))
        [todo] = await timed(agent.claim_next(["work"]))
        assert await timed(agent.finish([{"id": todo["id"], "lease_id": todo["lease_id"]}])) == [None]
        await asyncio.sleep(0.01)
    return times


async def measure(daemon: Popen[bytes], folder: Path, after_s: float) -> dict[str, float]:
    """Return what the daemon needs after some seconds."""
    await asyncio.sleep(after_s)
    (folder / "tasks").unlink(missing_ok=True)
    daemon.send_signal(signal.SIGUSR1)
    while not (folder / "tasks").exists():
        await asyncio.sleep(0.01)
    return {
        "memory (MiB)": int(Path(f"/proc/{daemon.pid}/status").read_text().partition("VmRSS:")[2].split()[0]) / 1024,
        "descriptors": len(os.listdir(f"/proc/{daemon.pid}/fd")),
        "tasks": int((folder / "tasks").read_text()),
        "lines in the log": len((folder / "log").read_text().splitlines()),
    }


def has_more(before: dict[str, float], now: dict[str, float]) -> list[str]:
    """Return of what the daemon still has too much."""
    return [name for name, most in MOST_LEFT.items() if now[name] > before[name] + most]


def find_leaks(figures: list[dict[str, float]]) -> list[str]:
    """Return of what the daemon has too much at the end of a `run`."""
    before, _, after_first, *_, after_last = figures
    return has_more(before | {"memory (MiB)": after_first["memory (MiB)"]}, after_last)


async def run(plan: Plan) -> list[dict[str, float]]:
    """Return all figures before the strangers, during their first visit, and after each."""
    folder, figures = plan.folder, list[dict[str, float]]()
    (folder / "sitecustomize.py").write_text(STARTUP.format(folder=folder))
    (folder / "postroom.toml").write_text('[[source]]\nname = "github"\nprovider = "github"\nsecrets = ["secret"]\n')
    ports = {"POSTROOM_PORT": str(plan.port), "POSTROOM_HOOKS_PORT": str(plan.hooks_port)}
    with serve(folder, PYTHONPATH=str(folder), **ports) as daemon:
        async with client(folder, "worker") as agent:
            token = (await agent.request("POST", "/v1/tokens", {"name": "noise", "queues": ["noise"]}))["token"]
            await agent.http.post("/mcp", json={})  # waits for the tools, whose memory is no leak

            async def note(length: float, goes_on: Callable[[], bool] = lambda: False) -> None:
                end = time.monotonic() + length
                working = work(agent, lambda: time.monotonic() < end or goes_on())
                times, state = await asyncio.gather(working, measure(daemon, folder, length * 0.8))
                cuts = quantiles(times, n=20)
                answers = {"answers": len(times), "p50 (ms)": cuts[9], "p95 (ms)": cuts[18], "longest (ms)": max(times)}
                figures.append(answers | state)

            await note(plan.seconds / 4)
            idle = figures[0] | {"memory (MiB)": math.inf}
            for number in range(VISITS):
                strangers = multiprocessing.get_context("spawn").Process(
                    target=visit, args=(plan._replace(token=token),)
                )
                strangers.start()
                await note(plan.seconds, strangers.is_alive)
                assert strangers.exitcode == 0
                if number:
                    figures.pop()
                deadline = time.monotonic() + 60  # the last connections are accepted when their clients have left
                while has_more(idle, at_rest := await measure(daemon, folder, 1)) and time.monotonic() < deadline:
                    pass
                await note(plan.seconds / 4)
                figures[-1]["tasks"] = min(figures[-1]["tasks"], at_rest["tasks"])  # the worker's requests are no leak
    return figures


def report_visits(seconds: int, drops: int, slow: int) -> list[str]:
    """Publish an ordinary client's latency and the daemon's resource use, and return what has leaked."""
    with TemporaryDirectory(prefix="postroom-") as folder:
        figures = asyncio.run(run(Plan(seconds, drops, slow, Path(folder), free_port(), free_port())))
        log = (Path(folder) / "log").read_text()
    rows = [f"| {name} | {' | '.join(f'{each[name]:,.0f}' for each in figures)} |" for name in figures[0]]
    table = "\n".join(["| | before | during |" + " after |" * VISITS, "| --- |" + " --: |" * len(figures), *rows])
    print(log[-5000:])
    report.publish("overload", "Malformed requests and slow clients", f"{ABOUT.format(drops, slow)}\n{table}")
    return find_leaks(figures)


def main() -> None:
    parser = benchmark.create_parser(__doc__)
    parser.add_argument("--seconds", type=int, default=benchmark.size(60, smoke=1), help="duration of the load")
    parser.add_argument("--drops", type=int, default=benchmark.size(10_000, smoke=10), help="dropped MCP connections")
    parser.add_argument("--slow", type=int, default=benchmark.size(1000, smoke=4), help="clients that go byte by byte")
    only = parser.add_mutually_exclusive_group()
    only.add_argument("--only-large", action="store_true", help="measure only the large requests")
    only.add_argument("--only-stored", action="store_true", help="measure only the reads of large stored data")
    options = parser.parse_args()
    problems = []
    if not options.only_stored:
        table = asyncio.run(large_requests.measure())
        report.publish("overload", "Large requests", f"{large_requests.ABOUT}\n{table}")
    if not options.only_large:
        table = asyncio.run(stored_data.measure())
        report.publish("overload", "Large stored data", f"{stored_data.ABOUT}\n{table}")
        if stored_data.FAILED in table:
            problems.append("a request for stored data has failed")
    if not (options.only_large or options.only_stored):
        leaks = report_visits(options.seconds, options.drops, options.slow)
        if leaks and not options.smoke:  # so short a load does not reach the daemon's steady state
            problems.append(f"too much is left: {', '.join(leaks)}")
    if problems:
        sys.exit("; ".join(problems))


if __name__ == "__main__":
    main()
