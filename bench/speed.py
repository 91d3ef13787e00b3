"""Throughput beside other work queues and earlier releases, and latency: `make bench`."""

import asyncio
import logging
import sys
from pathlib import Path
from tempfile import TemporaryDirectory

import click
import uvloop

import latency
import page_latency
import report
import single_requests
import start
import throughput
from postgres import serve_postgres
from report import to_markdown
from results import Results
from systems import SYSTEMS
from testbed import Testbed

TITLES = throughput.WORKS | throughput.FULL_TABLE | single_requests.WORKS | start.WORKS
NAMES = list(SYSTEMS | single_requests.PYTHONS | start.PYTHONS)


def measure_latency(bed: Testbed) -> str:
    """Measure how long people and agents wait, with a daemon on each engine."""
    found: dict[str, dict[str, float]] = {"SQLite": {}, "PostgreSQL": {}}
    for engine, times in found.items():
        for measure in (latency.measure, page_latency.measure):
            with TemporaryDirectory(prefix="bench-") as folder, bed.database(engine.lower()) as url:
                times |= asyncio.run(measure(Path(folder), url))
    rows = [["median in ms, unless stated", *found]]
    for name in (*latency.MEASURED, *page_latency.MEASURED):
        values = [times[name] for times in found.values()]
        shown = [f"{value:,.{int(value < 20)}f}" for value in values]
        rows.append([name, *shown])
    return to_markdown(rows)


async def measure_throughput(bed: Testbed, works: set[str], systems: set[str]) -> Results:
    """Measure the selected workloads on the selected systems."""
    results = Results()
    if selected := [work for work in throughput.WORKS if work in works]:
        await throughput.measure(bed, results, selected, systems)
    if selected := [work for work in single_requests.WORKS if work in works]:
        await single_requests.measure(bed, results, selected, systems)
    if "start" in works:
        start.measure(bed, results, systems)
    if "full-table" in works and "embedded" in systems:
        await throughput.measure_full_table(bed, results)
    return results


def describe(bed: Testbed, results: Results, *, with_chart: bool) -> str:
    """Return the throughput section."""
    parts = [
        results.describe_rates("jobs/s", throughput.WORKS),
        "![Throughput by system](../images/performance.svg)" if with_chart else "",
        results.describe_rates("operations/s", single_requests.WORKS),
        results.describe_rates("jobs/s, embedded", throughput.FULL_TABLE),
        results.describe_rates("starts/min", start.WORKS),
        results.describe_ratios(TITLES),
        f"The daemon's peak RSS under these loads is {max(bed.peaks_mb):.0f} MB." if bed.peaks_mb else "",
    ]
    return "\n\n".join(filter(None, parts))


@click.command(context_settings={"show_default": True})
@click.argument("sections", nargs=-1, type=click.Choice(["latency", "throughput", *TITLES]))
@click.option("-s", "--system", "systems", multiple=True, type=click.Choice(NAMES), help="Measure only these systems.")
@click.option("--rounds", default=3, type=click.IntRange(1), help="Number of interleaved rounds.")
@click.option("--jobs", default=20_000, type=click.IntRange(200), help="No-op jobs in each drain.")
@click.option("--seconds", default=2.0, type=click.FloatRange(0.1), help="Duration of request loads; creates get half.")
@click.option("--queues", is_flag=True, help="The same as the section `throughput`.")
@click.option("--write", is_flag=True, help="Write the results into docs/internals/performance.md, with a chart.")
def main(
    sections: tuple[str, ...],
    systems: tuple[str, ...],
    rounds: int,
    jobs: int,
    seconds: float,
    queues: bool,
    write: bool,
) -> None:
    """Measure the given sections, or all. `throughput` stands for every section but `latency`.

    For one comparison: drain -s embedded -s pgqueuer
    """
    works = {*sections, *(["throughput"] if queues else [])} or {"latency", "throughput"}
    if write and (systems or works & TITLES.keys()):
        raise click.UsageError("--write needs all of `throughput` or `latency`, since a table comes from one run")
    if "throughput" in works:
        works |= TITLES.keys()

    def show(section: str, text: str) -> None:
        print(f"\n{section}\n\n{text}", flush=True)
        if write:
            report.write(section, f"make bench ARGS='{' '.join(sys.argv[1:])}'", text)

    logging.disable(logging.WARNING)
    with serve_postgres() as server:
        bed = Testbed(server=server, rounds=rounds, jobs=jobs, seconds=seconds)
        if works & TITLES.keys():
            results = uvloop.run(measure_throughput(bed, works, set(systems or NAMES)))
            print(f"\n{results.describe_settings(TITLES)}")
            show("Throughput", describe(bed, results, with_chart=write))
            if write:
                results.draw(TITLES, report.DOCS / "images/performance.svg")
        if "latency" in works:
            show("Latency", measure_latency(bed))


if __name__ == "__main__":
    main()
