"""Throughput beside other work queues, and latency: `make bench`."""

import asyncio
import logging
from pathlib import Path
from tempfile import TemporaryDirectory

import uvloop

import benchmark
import latency
import page_latency
import report
import single_requests
import throughput
from rates import Results
from report import to_markdown
from systems import SYSTEMS
from testbed import Testbed, serve_local_postgres

TITLES = throughput.WORKS | throughput.FULL_TABLE | single_requests.WORKS
THROUGHPUT_METHOD = """\
Each system but the floor is used through its public interface, with the fastest settings of a calibration. An operation
counts once it is on disk. The systems take turns, each on a new database, with one worker process and at most 16
running jobs. A drain has {jobs:,} no-op jobs, or a tenth as many of 10 ms; the slowest peers get fewer. A figure is the
median of {rounds} rounds, ± half the range.
"""
LATENCY_METHOD = f"""\
Each figure comes from {latency.TIMES} calls, {latency.NOTICES} webhooks or {page_latency.TIMES} requests for a page.
A command's time includes the start of its process. opencode is a stand-in, and tmux is real.
"""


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
    if "daemon" in systems and (selected := [work for work in single_requests.WORKS if work in works]):
        await single_requests.measure(bed, results, selected)
    if "full-table" in works and "embedded" in systems:
        await throughput.measure_full_table(bed, results)
    return results


def publish_throughput(bed: Testbed, results: Results) -> None:
    """Put the comparison on the performance page, and the figures without a peer beside the benchmark."""
    comparison = [
        results.describe_rates("jobs/s", throughput.WORKS),
        "![Throughput by system](../images/performance.svg)",
        results.describe_ratios(throughput.WORKS),
    ]
    method = THROUGHPUT_METHOD.format(jobs=bed.jobs, rounds=bed.rounds)
    report.publish_on_page("queue", "Throughput", "\n\n".join(comparison), method=method)
    report.save(report.CHART, results.draw(TITLES))
    others = [
        results.describe_rates("operations/s", single_requests.WORKS),
        results.describe_rates("jobs/s, embedded", throughput.FULL_TABLE),
        results.describe_ratios(throughput.FULL_TABLE),
        "These drains have five times as many jobs as those on the performance page, so their rates differ.",
        f"The daemon's peak RSS under all loads of this benchmark is {max(bed.peaks_mb):.0f} MB.",
    ]
    report.publish("queue", "Single requests, and a full table", "\n\n".join(others))


def main() -> None:
    parser = benchmark.create_parser(__doc__, rounds=3)
    parser.epilog = "`throughput` stands for every part but `latency`. One comparison: drain -s embedded -s pgqueuer"
    benchmark.add_parts(parser, ["latency", "throughput", *TITLES])
    parser.add_argument("-s", "--system", dest="systems", action="append", choices=SYSTEMS, help="measure only these")
    parser.add_argument("--jobs", type=int, default=benchmark.size(20_000, smoke=200), help="no-op jobs in each drain")
    parser.add_argument("--seconds", type=float, default=benchmark.size(2, smoke=0.05), help="of each request load")
    options = parser.parse_args()
    if options.jobs < 200 or options.seconds <= 0:
        parser.error("--jobs must be at least 200, and --seconds above 0")
    works = set(TITLES) if "throughput" in options.parts else TITLES.keys() & options.parts
    is_whole = works == TITLES.keys() and not options.systems
    if options.write and works and not is_whole:
        parser.error("--write needs all of `throughput` or `latency`, since a table comes from one run")

    logging.disable(logging.WARNING)
    with serve_local_postgres() as server:
        bed = Testbed(server=server, rounds=options.rounds, jobs=options.jobs, seconds=options.seconds)
        results = uvloop.run(measure_throughput(bed, works, set(options.systems or SYSTEMS)))
        print(f"\n{results.describe_settings(TITLES)}")
        if is_whole:
            publish_throughput(bed, results)
        else:
            print(results.describe_rates("per second", TITLES), results.describe_ratios(TITLES), sep="\n\n")
        if "latency" in options.parts:
            report.publish_on_page("queue", "Latency", measure_latency(bed), method=LATENCY_METHOD)


if __name__ == "__main__":
    main()
