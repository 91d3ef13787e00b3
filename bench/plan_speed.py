"""The speed of dependencies, schedules and the edit hook: `make bench NAME=plans`."""

import asyncio
import subprocess
import sys
import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from statistics import median
from tempfile import TemporaryDirectory

import click
import uvloop

import edit_hook
import report
from postgres import serve_postgres
from postroom import Client, NewTodo, Todo, Worker
from processes import client
from testbed import Engine, RunningDaemon, Testbed, cpu_s

IDLE_S = 30
METHOD = f"""\
All calls go through a daemon. The time to unblock is the median of 9 completions. One client creates a chain and then
completes its steps. The schedules are not due, and their cost is the CPU time that they add to an idle daemon in
{IDLE_S} s. For the drain rate, the two versions take turns for 9 rounds of 10,000 todos.
"""


@asynccontextmanager
async def running(bed: Testbed, engine: Engine, **environment: str) -> AsyncIterator[tuple[Client, RunningDaemon]]:
    with bed.database(engine) as url, bed.daemon(url, **environment) as daemon:
        async with client(daemon.data, "bench") as postroom:
            yield postroom, daemon


async def fan_out(bed: Testbed, engine: Engine) -> float:
    times = []
    async with running(bed, engine) as (postroom, _):
        for _ in range(9):
            first = await postroom.claim(await postroom.create("q", "first"))
            await postroom.create_many([NewTodo("q", "next", after=first)] * 1000)
            started = time.perf_counter()
            await postroom.complete(first)
            times.append(1000 * (time.perf_counter() - started))
            assert not (await postroom.list_todos(state="blocked")).todos
    return median(times)


async def chain(bed: Testbed, engine: Engine) -> float:
    async def seconds(length: int) -> float:
        async with running(bed, engine) as (postroom, _):
            steps = {str(n): NewTodo("q", str(n), after=str(n - 1) if n else None) for n in range(length)}
            started = time.perf_counter()
            await postroom.create_plan("chain", steps)
            for ref in steps:
                [todo] = await postroom.claim_next("q", limit=2)
                assert todo.title == ref
                await postroom.complete(todo)
            print(f"a chain of {length:,} on {engine}: {(elapsed := time.perf_counter() - started):.1f} s")
            return elapsed

    before, long, after = [await seconds(length) for length in (1000, 10_000, 1000)]
    return long / ((before + after) / 2)


async def schedules(bed: Testbed, engine: Engine) -> float:
    async with running(bed, engine) as (postroom, full), running(bed, engine) as (_, empty):
        for first in range(0, 10_000, 50):
            names = map(str, range(first, first + 50))
            await asyncio.gather(*(postroom.set_schedule(name, "q", name, cron="0 3 29 2 *") for name in names))
        before = {each: cpu_s(each.pid) for each in (full, empty)}
        await asyncio.sleep(IDLE_S)
        with_them, without = (100 * (cpu_s(each.pid) - used) / IDLE_S for each, used in before.items())
    print(f"idle on {engine}: {with_them:.2f} % with 10,000 schedules, {without:.2f} % without")
    return with_them - without


async def drain(bed: Testbed, engine: Engine) -> float:
    async def handle(todo: Todo) -> None:
        pass

    async def seconds(postroom: Client) -> float:
        for _ in range(10):
            await postroom.create_many([NewTodo("q", "job", payload={"number": 1})] * 1000)
        started = time.perf_counter()
        assert (await Worker(postroom, "q", handle, concurrency=16).run(until_empty=True)).completed == 10_000
        return time.perf_counter() - started

    with TemporaryDirectory(prefix="bench-") as folder:
        first = "$(git log --format=%H -- src/postroom/db/migrations/020_dependencies.sql | tail -1)"
        subprocess.run(f"git archive {first}^ src | tar -x -C {folder}", shell=True, check=True, timeout=60)
        async with running(bed, engine) as (now, _), running(bed, engine, PYTHONPATH=f"{folder}/src") as (before, _):
            assert "after" not in await before.create("other", "The old daemon lacks this field")
            return median([await seconds(before) / await seconds(now) for _ in range(9)])


async def hook(bed: Testbed, engine: Engine) -> float:
    with bed.database(engine) as url:
        return await asyncio.to_thread(edit_hook.measure_p95_ms, url)


TITLES = {
    fan_out: "completion that unblocks 1,000 dependents (ms)",
    chain: "chain of 10,000 steps / chain of 1,000",
    schedules: "10,000 schedules (% of a core)",
    drain: "drain rate / that of the last commit without dependencies",
    hook: "edit hook beside 1,000 reservations (ms, p95)",
}


@click.command()
@click.argument("parts", nargs=-1, type=click.Choice([measure.__name__ for measure in TITLES]))
@click.option("--write", is_flag=True, help="Write the results into docs/internals/performance.md.")
def main(parts: tuple[str, ...], write: bool) -> None:
    """Measure the given parts, or all."""
    rows = [["measurement", "SQLite", "PostgreSQL"]]
    with serve_postgres() as server:
        bed = Testbed(server=server, rounds=0, jobs=0, seconds=0)
        for measure, title in TITLES.items():
            if measure.__name__ in parts or not parts:
                values = [uvloop.run(measure(bed, engine)) for engine in ("sqlite", "postgresql")]
                shown = [f"{value:.{2 if value < 2 else 1}f}" for value in values]
                rows.append([title, *shown])
    print(text := f"{report.to_markdown(rows)}\n\n{METHOD}")
    if write:
        report.write(
            "Plans, schedules and reservations", f"make bench NAME=plans ARGS='{' '.join(sys.argv[1:])}'", text
        )


if __name__ == "__main__":
    main()
