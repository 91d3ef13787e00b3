"""Measure how long `make test` takes once its packages are installed."""

import argparse
import re
import subprocess
import time

import report

TIMEOUT_S = 3600


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--write", action="store_true", help="write the result into docs/internals/performance.md")
    options = parser.parse_args()
    started = time.monotonic()
    command = ["env", "-u", "PYTHONPATH", "make", "test", "ARGS="]
    result = subprocess.run(command, stdout=subprocess.PIPE, text=True, timeout=TIMEOUT_S)
    minutes = (time.monotonic() - started) / 60
    if result.returncode:
        raise SystemExit(result.stdout)
    passed = int(re.findall(r"(\d+) passed", result.stdout)[-1])
    text = f"`make test` runs {passed:,} tests in {minutes:.1f} minutes, once its packages are installed."
    print(text)
    if options.write:
        report.write("The test suite", "make bench NAME=tests ARGS=--write", text)


if __name__ == "__main__":
    main()
