"""The time from a daemon's start to its first answer, for this checkout and for earlier releases."""

import sys
import time
from collections.abc import Collection
from pathlib import Path
from tempfile import TemporaryDirectory

from processes import serve
from results import Results
from testbed import CACHE, Testbed

WORKS = {"start": "start of the daemon, to its first answer"}
PYTHONS = {
    "daemon": sys.executable,
    "release-0.3": str(CACHE / "release-0.3/bin/python"),
    "release-0.5": str(CACHE / "release-0.5/bin/python"),
}
STARTS = 3
"""In each round."""


def measure(bed: Testbed, results: Results, systems: Collection[str]) -> None:
    """Let the versions take turns, each on a SQLite database that an earlier start has made."""
    with TemporaryDirectory(prefix="bench-") as folder:
        for number in range(1 + STARTS * bed.rounds):
            for name in [name for name in PYTHONS if name in systems]:
                started = time.perf_counter()
                with serve(Path(folder, name), python=PYTHONS[name], warm=False, HOME=folder):
                    if number:
                        results.add("start", name, 60 / (time.perf_counter() - started))
