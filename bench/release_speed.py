"""Compare the queue's throughput with that of the last release, in one run."""

import argparse
import json
import logging
import subprocess
import sys
from collections import defaultdict
from statistics import median

import uvloop

import benchmark
import report
from releases import released_python
from speed import TITLES, measure_throughput
from testbed import Testbed, serve_local_postgres

RELEASE = "0.9.0"
ALL_SYSTEMS = {"embedded", "daemon", "embedded-sqlite", "daemon-sqlite", "sync-sqlite"}
SYSTEMS = benchmark.size(ALL_SYSTEMS, smoke={"daemon", "sync-sqlite"})
JOBS = benchmark.size(20_000, smoke=200)
SECONDS = benchmark.size(2, smoke=0.05)
WORKS = TITLES.keys() - {"full-table"}
ROUND_TIMEOUT_S = 1200
ABOUT = """\
The workloads and systems are those of [the queue's benchmark](queue.md). Each version uses its own client and daemon,
with today's dependencies. They take turns for {rounds} rounds. A figure is the median of the rounds' ratios of
throughput, so above 1 this version is faster. Their range shows the noise, and a row counts as slower if all of that
range is below 1.
"""

Rates = dict[tuple[str, str], list[float]]


def print_round(server: str) -> None:
    """Measure each workload once with the Postroom that this Python has installed."""
    logging.disable(logging.WARNING)
    bed = Testbed(server=server, rounds=1, jobs=JOBS, seconds=SECONDS)
    results = uvloop.run(measure_throughput(bed, WORKS, SYSTEMS))
    print(json.dumps([[work, system, median(rates)] for (work, system), rates in results.rates.items()]))


def measure(rounds: int) -> tuple[Rates, Rates]:
    """Return the rates of this checkout and of the release."""
    current: Rates = defaultdict(list)
    released: Rates = defaultdict(list)
    versions = [(sys.executable, current), (released_python(RELEASE), released)]
    with serve_local_postgres() as server:
        for _ in range(rounds):
            versions.reverse()
            for python, rates in versions:
                command = [python, "-W", "ignore", __file__, "--server", server, *sys.argv[1:]]
                output = subprocess.check_output(command, timeout=ROUND_TIMEOUT_S)
                for work, system, rate in json.loads(output.splitlines()[-1]):  # the daemons print too
                    rates[work, system].append(rate)
    return current, released


def describe(current: Rates, released: Rates) -> str:
    rows = [["workload", "system", f"ratio to {RELEASE}", "range"]]
    slower = []
    for (work, system), new_rates in current.items():
        old_rates = released[work, system]
        ratios = [new / old for new, old in zip(new_rates, old_rates, strict=True)]
        rows.append([TITLES[work], system, f"{median(ratios):.2f}", f"{min(ratios):.2f} to {max(ratios):.2f}"])
        if max(ratios) < 1:
            slower.append(f"{TITLES[work]} ({system})")
    return f"{report.to_markdown(rows)}\n\nSlower in every round: {'; '.join(slower) or 'none'}."


def main() -> None:
    parser = benchmark.create_parser(__doc__, rounds=7)
    parser.add_argument("--server", help=argparse.SUPPRESS)
    options = parser.parse_args()
    if options.server:
        print_round(options.server)
        return
    text = f"{ABOUT.format(rounds=options.rounds)}\n{describe(*measure(options.rounds))}"
    report.publish("release", "The queue", text)


if __name__ == "__main__":
    main()
