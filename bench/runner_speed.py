"""What runners and blocked todos cost, measured over HTTP: `make bench NAME=runners`."""

import asyncio
import subprocess
import time
from collections import defaultdict
from contextlib import AsyncExitStack
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory
from typing import Any

import psycopg
import uvloop

import benchmark
import report
from load import Connection
from page_latency import tidy
from postroom.client import Client
from processes import client, serve
from report import to_markdown
from testbed import serve_local_postgres

CLAIMERS = 4
TURN_S = benchmark.size(1, smoke=0.1)
"""A daemon's turn is one tick long, so that it includes the periodic work."""
BACKLOG = benchmark.size(3000, smoke=20)
"""Claimable todos at the start of a turn."""
STARTS = benchmark.size(9, smoke=1)
RUNNER = """
[[runner]]
name = "limited"
sandbox = false
queues = ["limits"]
program = "{data}/codex"
fallback = [{{ program = "sh", arguments = ["{data}/program"] }}]
repository = "{data}/shop"
setup = "sleep 1"
runs_an_hour = 1000
"""
LIMITED = """#!/bin/sh
echo half > cart
touch "$(dirname "$0")/limited"
echo '{"type": "turn.failed", "error": {"message": "usage limit"}}'
"""


def create_database(data: Path, server: str | None) -> str:
    """Create a data folder and an empty database, on SQLite unless there is a server. Return the database's URL."""
    data.mkdir(parents=True)
    if not server:
        return f"sqlite:///{data}/bench.db"
    with psycopg.connect(server, autocommit=True) as connection:
        connection.execute(f"create database {data.name}".encode())
    return server.replace("/postgres?", f"/{data.name}?")


async def create(admin: Client, count: int, **more: Any) -> None:
    """Create todos in the queue that is measured."""
    for first in range(0, count, 1000):
        todos = [{"queue": "work", "title": "Fix the login test", **more}] * min(1000, count - first)
        await admin.request("POST", "/v1/todos/batch", {"todos": todos})


async def block(admin: Client, count: int) -> None:
    """Create todos that wait for an answer."""
    await create(admin, count)
    while todos := await admin.claim_next(["work"], limit=500):
        question = {"outcome": "asked", "note": "Which one?"}
        await admin.finish([{"id": todo["id"], "lease_id": todo["lease_id"], **question} for todo in todos])


async def take_turn(data: Path) -> tuple[int, float]:
    """Claim and complete single todos. Return how many, and their rate."""
    count, started = 0, time.perf_counter()

    async def work() -> None:
        nonlocal count
        connection = await Connection.open(data)
        while time.perf_counter() < started + TURN_S and count < BACKLOG:
            count += 1
            [todo] = (await connection.post("/v1/todos/claim", queues=["work"]))["todos"]
            await connection.post(f"/v1/todos/{todo['id']}/complete", lease_id=todo["lease_id"])
        connection.writer.close()

    await asyncio.gather(*(work() for _ in range(CLAIMERS)))
    return count, count / (time.perf_counter() - started)


async def measure_claims(folder: Path, server: str | None, *, blocked: int, rounds: int) -> dict[str, float]:
    """Return the plain rate, and the other cases' ratios to it. Each case has its own daemon and database."""
    rates: defaultdict[str, list[float]] = defaultdict(list)
    async with AsyncExitStack() as stack:
        admins, urls = {}, []
        for case in ("blocked", "plain", "subject"):
            urls.append(create_database(folder / case, server))
            stack.enter_context(serve(folder / case, POSTROOM_DATABASE=urls[-1]))
            admins[case] = await stack.enter_async_context(client(folder / case, "bench"))
        await block(admins["blocked"], blocked)
        await create(admins["subject"], blocked // 10 + 1, subject="busy")
        [_] = await admins["subject"].claim_next(["work"], limit=2)
        for admin in admins.values():
            await create(admin, BACKLOG)
        for url in urls if server else ():  # or the ratio depends on when autovacuum removes the set-up's dead rows
            tidy(url)
        for _ in range(rounds):
            for case, admin in admins.items():
                count, rate = await take_turn(folder / case)
                rates[case].append(rate)
                await create(admin, count)
    ratios = {case: median(a / b for a, b in zip(rates[case], rates["plain"], strict=True)) for case in rates}
    return ratios | {"plain": median(rates["plain"])}


async def time_handover(admin: Client, data: Path) -> float:
    """Return the milliseconds from a program's limit error to the start of the next program."""
    marker = data / "started"
    (data / "program").write_text(f": > {marker}")
    await admin.request("POST", "/v1/runners/limited/resume")
    todo = await admin.create("limits", "Fix it")
    async with asyncio.timeout(60):
        while (await admin.get(todo["id"]))["state"] != "done":
            await asyncio.sleep(0.2)
    elapsed_ms = (marker.stat().st_mtime_ns - (data / "limited").stat().st_mtime_ns) / 1e6
    marker.unlink()
    return elapsed_ms


async def measure_runs(data: Path, server: str | None) -> dict[str, float]:
    """Return the time in ms for a change of program."""
    url = create_database(data, server)
    git = ["git", "-C", str(data), "-c", "user.name=bench", "-c", "user.email=bench@localhost"]
    for command in ("init --quiet shop", "-C shop commit --quiet --allow-empty --message=first"):
        await asyncio.to_thread(subprocess.run, [*git, *command.split()], check=True, timeout=10)
    (data / "postroom.toml").write_text(RUNNER.format(data=data))
    (data / "codex").write_text(LIMITED)
    (data / "codex").chmod(0o700)
    with serve(data, POSTROOM_DATABASE=url):
        async with client(data, "bench") as admin:
            return {"handover": median([await time_handover(admin, data) for _ in range(STARTS)])}


def describe(found: dict[str, dict[str, float]], blocked: int) -> str:
    """Return the results by engine as a table, with the method."""
    rows = [["measurement", *found]]
    for key, name, digits in (
        ("handover", "usage limit to running fallback (ms)", 0),
        ("plain", "plain claim and complete (todos/s)", 0),
        ("blocked", f"ratio beside {blocked:,} blocked todos", 2),
        ("subject", f"ratio beside {blocked // 10:,} todos of a busy subject", 2),
    ):
        values = [each[key] for each in found.values()]
        rows.append([name, *(f"{value:,.{digits}f}" for value in values)])
    return (
        f"{to_markdown(rows)}\n\nAll requests go through the daemon. A fallback's start is the median of {STARTS} "
        "runs in an empty repository, and includes saving the first program's work. "
        f"{CLAIMERS} clients claim single todos; the blocked todos wait for answers in the same "
        "queue. PostgreSQL is vacuumed once after the set-up. Ratios are medians of interleaved rounds."
    )


def main() -> None:
    parser = benchmark.create_parser(__doc__, rounds=7)
    parser.add_argument("--blocked", type=int, default=benchmark.size(100_000, smoke=10), help="blocked todos")
    options = parser.parse_args()
    found = {}
    with TemporaryDirectory(prefix="bench-", ignore_cleanup_errors=True) as folder, serve_local_postgres() as postgres:
        for engine, server in (("SQLite", None), ("PostgreSQL", postgres)):
            found[engine] = uvloop.run(measure_runs(Path(folder, engine, "runs"), server))
            claims = measure_claims(Path(folder, engine), server, blocked=options.blocked, rounds=options.rounds)
            found[engine] |= uvloop.run(claims)
    report.publish("runners", "Fallbacks and blocked todos", describe(found, options.blocked))


if __name__ == "__main__":
    main()
