"""Creating and draining jobs, with the same workloads and checks for every work queue."""

import asyncio
import gc
from collections.abc import Collection
from dataclasses import replace

import benchmark
import page_latency
from load import TIMEOUT_S
from peers import CONCURRENCY, Setting, System
from rates import Results
from systems import SYSTEMS
from testbed import Testbed, count

WORKS = {
    "drain": "drain, no-op jobs",
    "drain-10ms": "drain, 10 ms jobs",
    "create-batch": "create, 1,000 at once",
    "create-1": "create, 1 caller",
    "create-16": f"create, {CONCURRENCY} callers",
}
"""The drains come first, because the other workloads leave their jobs in the queue."""
FULL_TABLE = {"full-table": "drain beside 1,000,000 finished todos"}


async def measure(bed: Testbed, results: Results, works: Collection[str], systems: Collection[str]) -> None:
    """Choose each system's settings, then let the systems take turns, each time with a new database."""
    names = [name for name in SYSTEMS if name in systems]
    best = {(work, name): await calibrate(bed, results, work, name) for name in names for work in works}
    for _ in range(bed.rounds):
        for name in names:
            kind, engine = SYSTEMS[name]
            with bed.database(engine) as url:
                async with kind(bed, url) as system:
                    for work in [each for each in works if each in (kind.works or works)]:
                        results.add(work, name, await run(system, work, best[work, name]))


async def calibrate(bed: Testbed, results: Results, work: str, name: str) -> Setting:
    """Try each setting on a workload of half the size, and return the fastest."""
    kind, engine = SYSTEMS[name]
    if work not in kind.settings:
        return {}
    if benchmark.IS_SMOKE and work != "drain-10ms":  # one workload shows that the calibration works
        return kind.settings[work][0]
    trials = results.trials[work, name]
    for setting in kind.settings[work]:
        with bed.database(engine) as url:
            async with kind(replace(bed, jobs=bed.jobs // 2, seconds=bed.seconds / 2), url) as system:
                trials.append((await run(system, work, setting), setting))
    trials.sort(key=lambda trial: -trial[0])
    return trials[0][1]


async def run(system: System, work: str, setting: Setting) -> float:
    """Return the jobs per second of one workload, after checking its effect in the database."""
    bed, before = system.bed, count(system.url, system.unfinished)
    jobs = bed.jobs // max(system.slowness, 10 if work == "drain-10ms" else 1)
    gc.collect()
    async with asyncio.timeout(TIMEOUT_S):
        if work.startswith("drain"):
            await system.time_batches(jobs)
            drained = await system.time_drain(jobs, 0.01 if work == "drain-10ms" else 0, setting)
            assert sorted(drained.numbers) == list(range(jobs)), "not every job ran exactly once"
            assert drained.most_running <= CONCURRENCY, f"{drained.most_running} jobs ran at once"
            elapsed_s, added = drained.elapsed_s, 0
        elif work == "create-batch":
            elapsed_s, added = await system.time_batches(jobs), jobs
        else:
            callers = 1 if work == "create-1" else CONCURRENCY
            jobs, elapsed_s = await system.time_creates(callers, bed.seconds / 2, setting)
            added = jobs
    assert count(system.url, system.unfinished) == before + added, f"{work}: not everything was committed"
    return jobs / elapsed_s


async def measure_full_table(bed: Testbed, results: Results) -> None:
    """Drain a long queue in an empty table and in a full one, which gets no maintenance after it was filled."""
    kind, engine = SYSTEMS["embedded"]

    async def drain(url: str, name: str) -> None:
        async with kind(replace(bed, jobs=5 * bed.jobs), url) as system:
            results.add("full-table", name, await run(system, "drain", {}))

    with bed.database(engine) as full:
        await page_latency.fill(full)
        for number in range(bed.rounds):
            with bed.database(engine) as empty:
                await drain(empty, "empty")
            await drain(full, "full, later rounds" if number else "full, first round")
