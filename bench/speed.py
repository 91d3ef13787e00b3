"""Postroom beside other work queues, and how long people and agents wait for it: `make bench`."""

import asyncio
import json
import logging
import subprocess
import sys
import time
from collections import defaultdict
from collections.abc import Callable, Sequence
from contextlib import AbstractAsyncContextManager
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory

import click
import psycopg
import uvloop

import latency
import page_latency
import peers
import report
from peers import CONNECTIONS, System
from postgres import serve_postgres

Open = Callable[[str], AbstractAsyncContextManager[System]]
SYSTEMS: dict[str, tuple[str, Open | None, int]] = {
    "Postroom": ("postgresql", peers.postroom, 1),
    "pgqueuer": ("postgresql", peers.pgqueuer, 2),
    "graphile-worker": ("postgresql", None, 1),
    "procrastinate": ("postgresql", peers.procrastinate, 10),
    "Postroom, SQLite": ("sqlite", peers.postroom, 1),
    "huey": ("sqlite", peers.huey, 5),
}
"""Where each one keeps its jobs, how it is opened, and its share of the jobs: a tenth for the slowest."""
MANY = "create, batches of 1,000"
LONG = {"drain a long queue": 1, "drain a long queue of large todos": page_latency.PAYLOAD}
"""The payload of each. The finished todos that they are also measured beside are large."""
FULL = " with 1,000,000 retained"
GOALS = [
    (("create, concurrency 16", "Postroom"), ("create, concurrency 16", "pgqueuer"), 4),
    *(
        ((work, "Postroom"), (work, peer), least)
        for peer, least in (("graphile-worker", 1.3), ("pgqueuer", 4))
        for work in ("drain, concurrency 4", "drain, concurrency 16")
    ),
    (("drain, concurrency 4", "Postroom, SQLite"), ("drain, concurrency 4", "huey"), 8),
    *(((work + FULL, "Postroom"), (work, "Postroom"), 0.9) for work in LONG),
]
"""How many times as fast one cell of the table should be as another one."""
REACHED = {True: "yes", False: "**no**"}


class Rates:
    """Jobs a second, by work and system. Each round adds one figure."""

    def __init__(self, server: str, folder: Path, jobs: int) -> None:
        self.server = server
        self.folder = folder
        self.jobs = jobs
        self.found: defaultdict[str, defaultdict[str, list[float]]] = defaultdict(lambda: defaultdict(list))
        self.databases = 0

    def database(self, engine: str) -> str:
        """Return the URL of an empty database."""
        self.databases += 1
        if engine == "sqlite":
            return f"sqlite:///{self.folder}/{self.databases}.db"
        with psycopg.connect(self.server, autocommit=True) as connection:
            connection.execute(f"create database bench_{self.databases}".encode())
        return self.server.replace("/postgres?", f"/bench_{self.databases}?")

    async def measure(self, rounds: int) -> None:
        """Let all systems take turns."""
        full = {work: self.database("postgresql") for work in LONG}
        for url in full.values():
            await page_latency.fill(url)
        for _ in range(rounds):
            for name, (engine, open_system, share) in SYSTEMS.items():
                if open_system:
                    async with open_system(self.database(engine)) as system:
                        for slots in (4, CONNECTIONS):
                            await self.drain(f"drain, concurrency {slots}", name, system, slots, self.jobs // share)
                        for callers in (1, CONNECTIONS):
                            rate = await latency.measure_rate(system.create, callers, self.jobs / 10_000)
                            self.found[f"create, concurrency {callers}"][name].append(rate)
                else:
                    self.measure_graphile(name)
            for work, payload in LONG.items():
                for beside, url in (("", self.database("postgresql")), (FULL, full[work])):
                    page_latency.tidy(full[work])  # else each round would also pay for the ones before it
                    async with peers.postroom(url, payload) as system:
                        await self.drain(work + beside, "Postroom", system, CONNECTIONS, 5 * self.jobs)

    async def drain(self, work: str, name: str, system: System, slots: int, jobs: int) -> None:
        """Measure how fast jobs are created together, and done."""
        started = time.perf_counter()
        for first in range(0, jobs, 1000):
            await system.create_many(min(1000, jobs - first))
        created = time.perf_counter()
        await system.drain(slots, jobs)
        if jobs <= self.jobs:  # the peers have no long queues
            self.found[MANY][name].append(jobs / (created - started))
        self.found[work][name].append(jobs / (time.perf_counter() - created))

    def measure_graphile(self, name: str) -> None:
        """Let graphile-worker work in a process of its own."""
        for slots in (4, CONNECTIONS):
            command = ["node", "graphile.js", self.database("postgresql"), str(slots), str(self.jobs)]
            best = json.loads(subprocess.run(command, cwd=peers.CACHE, stdout=subprocess.PIPE, check=True).stdout)
            self.found[MANY][name].append(best["create"])
            self.found[f"drain, concurrency {slots}"][name].append(best["drain"])

    def describe(self) -> str:
        """Return the medians, and whether the goals were reached."""
        rates = [["jobs/s", *SYSTEMS]]
        for work, found in sorted(self.found.items()):
            rates.append([work, *(f"{median(found[name]):,.0f}" if name in found else "" for name in SYSTEMS)])
        goals = [["throughput ratio", "baseline", "target (min)", "measured", "met"]]
        for (work, name), (other_work, other), least in GOALS:
            rounds = zip(self.found[work][name], self.found[other_work][other], strict=True)
            times = median(rate / other_rate for rate, other_rate in rounds)
            than = other_work if other == name else other
            goals.append([f"{work}: {name}", than, str(least), f"{times:.2f}", REACHED[times >= least]])
        return f"{to_markdown(rates)}\n\n![Throughput by system](performance.svg)\n\n{to_markdown(goals)}"

    def draw(self, file: Path) -> None:
        """Draw the medians, in a grey that can be read on light and dark pages."""
        from matplotlib import rcParams
        from matplotlib.figure import Figure

        grey = "#808080"
        rcParams.update({"svg.fonttype": "none", "svg.hashsalt": "", "text.color": grey, "ytick.color": grey})
        figure = Figure(figsize=(9, 5), layout="constrained")
        works = (MANY, "create, concurrency 1", "create, concurrency 16", "drain, concurrency 16")
        for axes, work in zip(figure.subplots(2, 2).flat, works, strict=True):
            rates = {name: median(found) for name, found in reversed(self.found[work].items())}
            colours = ["#2f81f7" if "Postroom" in name else grey for name in rates]
            axes.bar_label(axes.barh(list(rates), list(rates.values()), color=colours), fmt=" {:,.0f}")
            axes.set(title=f"{work}: jobs/s", xticks=[], frame_on=False)
            axes.margins(x=0.2)
        figure.savefig(file, transparent=True, metadata={"Date": None})


def measure_waits(rates: Rates) -> str:
    """Measure how long people and agents wait, with a daemon on each engine."""
    found: dict[str, dict[str, float]] = {"SQLite": {}, "PostgreSQL": {}}
    for engine, times in found.items():
        folder = rates.folder / engine
        folder.mkdir()
        for measure in (latency.measure, page_latency.measure):
            times |= asyncio.run(measure(folder, rates.database(engine.lower())))
    rows = [["median in ms, unless stated", *found, "target (max)", "met"]]
    for name, most in (latency.GOALS_MS | page_latency.GOALS_MS).items():
        values = [times[name] for times in found.values()]
        goal = [str(most), REACHED[max(values) <= most]] if most else ["", ""]
        rows.append([name, *(f"{value:,.{int(value < 20)}f}" for value in values), *goal])
    return to_markdown(rows)


def to_markdown(rows: Sequence[Sequence[str]]) -> str:
    """Return a table whose first row names its columns."""
    head, *others = (f"| {' | '.join(row)} |" for row in rows)
    return "\n".join([head, "| --- |" + " ---: |" * (len(rows[0]) - 1), *others])


@click.command()
@click.option("--write", is_flag=True, help="Write the results into docs/performance.md, with a chart.")
@click.option("--rounds", default=3, show_default=True, help="Number of interleaved rounds.")
@click.option("--jobs", default=20_000, show_default=True, help="Jobs per measurement; use several thousand.")
@click.option("--queues", is_flag=True, help="Measure throughput only.")
def main(write: bool, rounds: int, jobs: int, queues: bool) -> None:
    """Measure everything, in 12 minutes on a machine with two cores that does nothing else.

    For a first look in a minute: --queues --rounds 1 --jobs 4000
    """
    logging.disable(logging.WARNING)
    with TemporaryDirectory(prefix="bench-") as folder, serve_postgres() as server:
        rates = Rates(server, Path(folder), jobs)
        texts = {} if queues else {"Latency": measure_waits(rates)}
        uvloop.run(rates.measure(rounds))
    texts["Throughput"] = rates.describe()
    for section, text in texts.items():
        print(f"\n{section}\n\n{text}")
        if write:
            report.write("performance", section, f"make bench ARGS='{' '.join(sys.argv[1:])}'", text)
    if write:
        rates.draw(report.DOCS / "performance.svg")


if __name__ == "__main__":
    main()
