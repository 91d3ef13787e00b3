"""Compare the queue's throughput with that of release 0.5, in one run."""

import argparse
import json
import logging
import subprocess
import sys
from collections import defaultdict
from statistics import median

import uvloop

import report
from postgres import serve_postgres
from releases import released_python
from speed import TITLES, measure_throughput
from testbed import Testbed

RELEASE = "0.5.0"
SYSTEMS = {"embedded", "daemon", "embedded-sqlite", "daemon-sqlite", "sync-sqlite"}
WORKS = TITLES.keys() - {"full-table", "start"}
ROUND_TIMEOUT_S = 1200
ABOUT = """\
The workloads and systems are those of [Throughput](#throughput). Each version uses its own client and daemon, with
today's dependencies. They take turns for {rounds} rounds. Rates are medians per second.
A ratio above 1 means that this version is faster. The range of the rounds' ratios shows the noise.
The daemon's start is compared under [Throughput](#throughput).
"""

Rates = dict[tuple[str, str], list[float]]


def print_round(server: str) -> None:
    """Measure each workload once with the Postroom that this Python has installed."""
    logging.disable(logging.WARNING)
    bed = Testbed(server=server, rounds=1, jobs=20_000, seconds=2)
    results = uvloop.run(measure_throughput(bed, WORKS, SYSTEMS))
    print(json.dumps([[work, system, median(rates)] for (work, system), rates in results.rates.items()]))


def measure(rounds: int) -> tuple[Rates, Rates]:
    """Return the rates of this checkout and of the release."""
    current: Rates = defaultdict(list)
    released: Rates = defaultdict(list)
    versions = [(sys.executable, current), (released_python(RELEASE), released)]
    with serve_postgres() as server:
        for _ in range(rounds):
            versions.reverse()
            for python, rates in versions:
                command = [python, "-W", "ignore", __file__, "--server", server]
                output = subprocess.check_output(command, timeout=ROUND_TIMEOUT_S)
                for work, system, rate in json.loads(output.splitlines()[-1]):  # the daemons print too
                    rates[work, system].append(rate)
    return current, released


def describe(current: Rates, released: Rates) -> str:
    rows = [["workload", "system", "this version", RELEASE, "ratio", "range"]]
    for (work, system), new_rates in current.items():
        old_rates = released[work, system]
        ratios = [new / old for new, old in zip(new_rates, old_rates, strict=True)]
        rates = [f"{median(new_rates):,.0f}", f"{median(old_rates):,.0f}"]
        rows.append([TITLES[work], system, *rates, f"{median(ratios):.2f}", f"{min(ratios):.2f} to {max(ratios):.2f}"])
    return report.to_markdown(rows)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--write", action="store_true", help="write the results into docs/internals/performance.md")
    parser.add_argument("--server", help=argparse.SUPPRESS)
    options = parser.parse_args()
    if options.server:
        print_round(options.server)
        return
    text = f"{ABOUT.format(rounds=options.rounds)}\n{describe(*measure(options.rounds))}"
    print(text)
    if options.write:
        report.write("Compared with release 0.5", "make bench NAME=release ARGS=--write", text)


if __name__ == "__main__":
    main()
