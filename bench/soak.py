"""Do the work of six hours in twenty minutes, and check that resource use does not grow: `make bench NAME=soak`."""

import asyncio
import os
import sys
import time
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

import psycopg

import benchmark
import report
from storm.__main__ import ENGINES
from storm.clients import BACKLOG
from storm.world import World
from testbed import count

MIB = 2**20
MAX_BACKLOG = 300
PARTS = 12
"""The number of samples."""
METHOD = (
    "Sizes are peaks. The number of requests is no measure of speed, since other jobs may share the machine. "
    "The database's size follows the rate of requests, so a busy machine needs a core set aside with `taskset`."
)


class Sample(NamedTuple):
    """What one daemon and its database need. Sizes are in MiB."""

    minute: float
    requests: int
    memory: float
    descriptors: int
    database: float
    log: float
    """The write-ahead log."""


def measure(world: World, minute: float) -> Sample:
    """Look at the first daemon, and count the requests since the last look."""
    requests = 0
    for file in (world.folder / "history").glob("*.jsonl"):
        requests += file.read_bytes().count(b'"request"')
        os.truncate(file, 0)  # the history of so much work would fill the disk
    process = Path(f"/proc/{world.daemons[0].process.pid}")
    memory = int((process / "statm").read_text().split()[1]) * os.sysconf("SC_PAGE_SIZE")
    if world.postgres:
        with psycopg.connect(world.postgres.url) as connection:
            sizes = "select pg_database_size('postgres'), (select sum(size) from pg_ls_waldir())"
            [(database, log)] = connection.execute(sizes).fetchall()
    else:
        file = world.folder / "daemon-0/postroom.db"
        database, log = file.stat().st_size, file.with_name("postroom.db-wal").stat().st_size
    descriptors = len(list((process / "fd").iterdir()))
    return Sample(minute, requests, memory / MIB, descriptors, database / MIB, float(log) / MIB)


def find_growth(samples: list[Sample]) -> list[str]:
    """Return what needed a fifth more in the last third of the time than in the second one."""
    second, last = samples[PARTS // 3 : PARTS * 2 // 3], samples[PARTS * 2 // 3 :]
    return [
        name
        for place, name in enumerate(Sample._fields[2:], 2)
        if max(sample[place] for sample in last) > 1.2 * max(sample[place] for sample in second)
    ]


async def hold_back(world: World, seconds: float) -> None:
    """For this long, pause the creators whenever the others fall behind: a backlog is growth, but no leak."""
    url, flag = (
        world.postgres.url if world.postgres else f"sqlite:///{world.folder}/daemon-0/postroom.db",
        world.folder / BACKLOG,
    )
    end = time.monotonic() + seconds
    while (left := end - time.monotonic()) > 0:
        await asyncio.sleep(min(left, 3))
        if await asyncio.to_thread(count, url, "todos where state = 'pending' and available_at is null") > MAX_BACKLOG:
            flag.touch()
        else:
            flag.unlink(missing_ok=True)


async def soak(folder: Path, engine: str, seconds: float) -> list[Sample]:
    """Let everybody work for this time, and return samples from equal parts of it."""
    samples = []
    async with World(folder, engine, 1, STORM_KEEP_MS="60000").run() as world:
        for part in range(1, PARTS + 1):
            await hold_back(world, seconds / PARTS)
            samples.append(measure(world, part * seconds / PARTS / 60))
            print(samples[-1], flush=True)
    return samples


def report_soak(engine: str, seconds: float) -> bool:
    """Run the storm's workload without faults and with one-minute retention. Return whether resource use is flat."""
    with TemporaryDirectory(prefix="soak-") as folder:
        samples = asyncio.run(soak(Path(folder), engine, seconds))
    _, requests, *sizes = zip(*samples, strict=True)
    totals = (seconds / 60, sum(requests), *map(max, sizes))
    row = f"| {' | '.join(f'{value:,.0f}' for value in totals)} |"
    head = "| minutes | requests | memory (MiB) | descriptors | database (MiB) | write-ahead log (MiB) |"
    grown = ", ".join(find_growth(samples))
    text = "\n".join([head, "| --: " * len(Sample._fields) + "|", row, "", f"Growth: {grown or 'none'}. {METHOD}"])
    report.publish("soak", f"A soak on {ENGINES[engine]}", text)
    return not grown


def main() -> None:
    parser = benchmark.create_parser(__doc__)
    parser.add_argument("--engine", choices=ENGINES, help="default: one after the other")
    parser.add_argument("--seconds", type=float, default=benchmark.size(1200, smoke=0.1), help="for each engine")
    options = parser.parse_args()
    engines = [options.engine] if options.engine else benchmark.cases(ENGINES)
    are_flat = [report_soak(engine, options.seconds) for engine in engines]
    if not all(are_flat) and not options.smoke:  # everything grows in the first seconds
        sys.exit("resource use has grown")


if __name__ == "__main__":
    main()
