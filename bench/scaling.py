"""How daemons on one PostgreSQL do while the table `todos` grows: `make bench NAME=scaling`."""

import asyncio
import time
from collections.abc import Sequence
from contextlib import ExitStack
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory
from typing import NamedTuple

import psycopg
import uvloop

import benchmark
import report
from load import Connection, measure_rate
from page_latency import tidy
from postroom.core.db import connect
from postroom.queue.queues.service import Queues
from postroom.queue.todos.retention import Retention
from processes import serve
from report import to_markdown
from testbed import execute, serve_local_postgres

CALLERS = 18
"""How many requests are under way at a time, with all daemons together."""
SECONDS = benchmark.size(4, smoke=0.1)
ROUNDS = benchmark.size(5, smoke=1)
DAEMONS = benchmark.size([1, 2, 3], smoke=[2])
ABOUT = (
    f"{CALLERS} HTTP clients send one todo per request, for {SECONDS} seconds per figure. Clients, daemons and "
    "PostgreSQL share the machine."
)
DAY_MS = 86_400_000
FILL = """
    insert into todos (id, queue, title, kind, payload, priority, state, attempt, max_attempts, owner, lease_id,
                       created_by, created_at, updated_at, claimed_at, completed_at)
    select 'td_01900000-0000-7000-8000-' || lpad(i::text, 12, '0'), 'q' || mod(i, 20), 'acme/shop#' || i, 'issues',
           '{"url": "https://github.com/acme/shop/issues/' || i || '"}', 0, 'done', 1, 5, 'anna',
           'ls_01900000-0000-7000-8000-' || lpad(i::text, 12, '0'), 'source:github', ended, ended, ended, ended
    from generate_series(%(first)s::bigint, %(last)s) as i,
         lateral (select %(now)s - 14 * %(day)s * (%(last)s - i) / (%(last)s - %(first)s) as ended) as times
"""
"""What was done in the last 14 days, which is how long finished todos are kept."""


class Work(NamedTuple):
    creates_per_s: float
    claims_per_s: float
    claim_p95_ms: float

    def cells(self) -> list[str]:
        return [f"{self.creates_per_s:,.0f}", f"{self.claims_per_s:,.0f}", f"{self.claim_p95_ms:.0f} ms"]


async def measure_work(daemons: Sequence[Path]) -> Work:
    connections = [await Connection.open(daemons[number % len(daemons)]) for number in range(CALLERS)]
    claims_ms: list[float] = []

    async def create(caller: int) -> None:
        await connections[caller].post("/v1/todos", queue="q1", title="Fix the login test")

    async def claim_and_complete(caller: int) -> None:
        connection, started = connections[caller], time.perf_counter()
        [todo] = (await connection.post("/v1/todos/claim", queues=["q1"]))["todos"]
        claims_ms.append(1000 * (time.perf_counter() - started))
        await connection.post(f"/v1/todos/{todo['id']}/complete", lease_id=todo["lease_id"])

    spare = [{"queue": "q1", "title": "So that no claim finds the queue empty"}] * 500
    await connections[0].post("/v1/todos/batch", todos=spare)
    rates = [await measure_rate(work, CALLERS, SECONDS) for work in (create, claim_and_complete)]
    for connection in connections:
        connection.writer.close()
    return Work(*rates, claim_p95_ms=sorted(claims_ms)[len(claims_ms) * 95 // 100])


def compare_with_new_database(url: str, folder: Path) -> list[float]:
    """Return each round's claim rate on this database, divided by that on a new one."""
    execute(url, "create database fresh")
    full, fresh = folder / "full", folder / "fresh"
    ratios = []
    with serve(full, POSTROOM_DATABASE=url), serve(fresh, POSTROOM_DATABASE=url.replace("/postgres?", "/fresh?")):
        for _ in range(ROUNDS):
            on_full = uvloop.run(measure_work([full]))
            on_fresh = uvloop.run(measure_work([fresh]))
            ratios.append(on_full.claims_per_s / on_fresh.claims_per_s)
    return ratios


async def measure_clean_up(url: str) -> str:
    """Return how long it takes to delete the 1,000 todos that a daemon deletes each second, if they are old."""
    database, times_ms = await connect(url), []
    database.clock_offset_ms = 7 * DAY_MS
    for _ in range(3):
        started = time.perf_counter()
        await Retention(database, Queues(database)).sweep()
        times_ms.append(1000 * (time.perf_counter() - started))
    await database.close()
    return f"{median(times_ms):.0f} ms"


def fill(url: str, first: int, last: int) -> str:
    """Add finished todos, and return the size of their table with its indexes."""
    with psycopg.connect(url, autocommit=True) as connection:
        connection.execute(FILL, {"first": first, "last": last, "now": int(time.time() * 1000), "day": DAY_MS})
        connection.execute("insert into queues (name) select 'q' || generate_series(0, 19) on conflict do nothing")
        tidy(url)
        [(size,)] = connection.execute("select pg_size_pretty(pg_total_relation_size('todos'))").fetchall()
    return str(size)


def main() -> None:
    """Measure with 10,000 finished todos, ten times as many, and so on. The default size needs 10 GB of disk."""
    parser = benchmark.create_parser(__doc__)
    parser.add_argument("--most", type=int, default=benchmark.size(10_000_000, smoke=10_000), help="finished todos")
    most = parser.parse_args().most
    work = [["finished todos", "daemons", "creates/s", "claims and completions/s", "claim latency, p95"]]
    table = [["finished todos", "on disk", "daemon startup, with its MCP tools", "deleting 1,000 expired todos"]]
    with TemporaryDirectory(prefix="scaling-") as folder, serve_local_postgres() as url:
        count = 0
        asyncio.run(measure_clean_up(url))  # this also creates the tables
        data = [Path(folder, str(number)) for number in range(3)]
        for each in data:
            each.mkdir()
        while count < most:
            first, count = count + 1, max(10_000, 10 * count)
            size, started_s = fill(url, first, count), []
            for number in DAEMONS:
                with ExitStack() as daemons:
                    for each in data[:number]:
                        started = time.perf_counter()
                        daemons.enter_context(serve(each, POSTROOM_DATABASE=url))
                        started_s.append(time.perf_counter() - started)
                    work.append([f"{count:,}", str(number), *uvloop.run(measure_work(data[:number])).cells()])
            table.append([f"{count:,}", size, f"{median(started_s):.1f} s", asyncio.run(measure_clean_up(url))])
            print("\t".join(table[-1]), *("\t".join(row) for row in work[-len(DAEMONS) :]), sep="\n", flush=True)
        ratios = compare_with_new_database(url, Path(folder))
    comparison = (
        "The rows are measured minutes apart, so they also reflect the machine's varying speed. "
        f"In {ROUNDS} alternating rounds, the claim rate with {count:,} finished todos is {median(ratios):.2f} times "
        f"that on a new database ({min(ratios):.2f} to {max(ratios):.2f})."
    )
    tables = f"{ABOUT}\n\n{to_markdown(work)}\n\n{comparison}\n\n{to_markdown(table)}"
    report.publish("scaling", "Retention and several daemons", tables)


if __name__ == "__main__":
    main()
