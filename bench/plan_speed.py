"""The speed of dependencies, schedules and the edit hook: `make bench NAME=plans`."""

import asyncio
import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from statistics import median

import uvloop

import benchmark
import edit_hook
import report
from postroom import Client, NewTodo
from processes import client
from testbed import Engine, RunningDaemon, Testbed, cpu_s, serve_local_postgres

IDLE_S = benchmark.size(30, smoke=0.1)
COMPLETIONS = benchmark.size(9, smoke=1)
DEPENDENTS = benchmark.size(1000, smoke=2)
SHORT_CHAIN = benchmark.size(1000, smoke=2)
SCHEDULES = benchmark.size(10_000, smoke=50)
METHOD = f"""\
All calls go through a daemon. The time to unblock is the median of {COMPLETIONS} completions. One client creates a
chain and then completes its steps. The schedules are not due, and their cost is the CPU time that they add to an idle
daemon in {IDLE_S} s.
"""


@asynccontextmanager
async def running(bed: Testbed, engine: Engine) -> AsyncIterator[tuple[Client, RunningDaemon]]:
    with bed.database(engine) as url, bed.daemon(url) as daemon:
        async with client(daemon.data, "bench") as postroom:
            yield postroom, daemon


async def fan_out(bed: Testbed, engine: Engine) -> float:
    times = []
    async with running(bed, engine) as (postroom, _):
        for _ in range(COMPLETIONS):
            first = await postroom.claim(await postroom.create("q", "first"))
            await postroom.create_many([NewTodo("q", "next", after=first)] * DEPENDENTS)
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

    before, long, after = [await seconds(length) for length in (SHORT_CHAIN, 10 * SHORT_CHAIN, SHORT_CHAIN)]
    return long / ((before + after) / 2)


async def schedules(bed: Testbed, engine: Engine) -> float:
    async with running(bed, engine) as (postroom, full), running(bed, engine) as (_, empty):
        for first in range(0, SCHEDULES, 50):
            names = map(str, range(first, first + 50))
            await asyncio.gather(*(postroom.set_schedule(name, "q", name, cron="0 3 29 2 *") for name in names))
        before = {each: cpu_s(each.pid) for each in (full, empty)}
        await asyncio.sleep(IDLE_S)
        with_them, without = (100 * (cpu_s(each.pid) - used) / IDLE_S for each, used in before.items())
    print(f"idle on {engine}: {with_them:.2f} % with 10,000 schedules, {without:.2f} % without")
    return with_them - without


async def hook(bed: Testbed, engine: Engine) -> float:
    with bed.database(engine) as url:
        return await asyncio.to_thread(edit_hook.measure_p95_ms, url)


TITLES = {
    fan_out: "completion that unblocks 1,000 dependents (ms)",
    chain: "chain of 10,000 steps / chain of 1,000",
    schedules: "10,000 schedules (% of a core)",
    hook: "edit hook beside 1,000 reservations (ms, p95)",
}


def main() -> None:
    parser = benchmark.create_parser(__doc__)
    benchmark.add_parts(parser, [measure.__name__ for measure in TITLES])
    options = parser.parse_args()
    if options.write and len(options.parts) < len(TITLES):
        parser.error("--write needs all parts, since a table comes from one run")
    rows = [["measurement", "SQLite", "PostgreSQL"]]
    with serve_local_postgres() as server:
        bed = Testbed(server=server, rounds=0, jobs=0, seconds=0)
        for measure, title in TITLES.items():
            if measure.__name__ in options.parts:
                values = [uvloop.run(measure(bed, engine)) for engine in ("sqlite", "postgresql")]
                shown = [f"{value:.{2 if value < 2 else 1}f}" for value in values]
                rows.append([title, *shown])
    report.publish("plans", "Plans, schedules and reservations", f"{METHOD}\n{report.to_markdown(rows)}")


if __name__ == "__main__":
    main()
