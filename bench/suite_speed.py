"""Measure how long `make test` takes once its packages are installed."""

import re
import subprocess
import time

import benchmark
import report

TIMEOUT_S = 3600
PYTEST_ARGUMENTS = benchmark.size("", smoke="-n 0 tests/core/http/test_spool.py")


def main() -> None:
    benchmark.create_parser(__doc__).parse_args()
    started = time.monotonic()
    command = ["env", "-u", "PYTHONPATH", "make", "test", f"ARGS={PYTEST_ARGUMENTS}"]
    result = subprocess.run(command, stdout=subprocess.PIPE, text=True, timeout=TIMEOUT_S)
    minutes = (time.monotonic() - started) / 60
    if result.returncode:
        raise SystemExit(result.stdout)
    passed = int(re.findall(r"(\d+) passed", result.stdout)[-1])
    text = f"`make test` runs {passed:,} tests in {minutes:.1f} minutes, once its packages are installed."
    report.publish("tests", "The test suite", text)


if __name__ == "__main__":
    main()
