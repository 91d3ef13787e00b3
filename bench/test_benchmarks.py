"""Every benchmark works at its smallest size: `make test-benchmarks`.

They inherit pytest's environment, in which `serve()` forks daemons instead of importing Postroom for each.
"""

import os
import re
import subprocess
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[1]
TIMEOUT_S = 600


def make_bench(*arguments, **options):
    """Keep the flags of an outer make, and of pytest's workers, from the benchmark."""
    variables = {name: value for name, value in os.environ.items() if not name.startswith(("MAKE", "PYTEST_XDIST"))}
    command = ["make", "bench", *arguments]
    return subprocess.run(command, cwd=ROOT, env=variables, text=True, timeout=TIMEOUT_S, **options)


def list_benchmarks():
    lines = make_bench("NAME=list", capture_output=True).stdout.splitlines()
    assert lines
    return [line.split()[0] for line in lines]


@pytest.mark.slow
@pytest.mark.parametrize("name", list_benchmarks())
def test_a_benchmark_works(name, tmp_path):
    log = tmp_path / "log"
    with log.open("w") as file:  # a pipe would stay open for as long as any supervisor lives
        result = make_bench(f"NAME={name}", "ARGS=--smoke", stdout=file, stderr=file)
    output = log.read_text()
    if skipped := re.search("^Skipped: (.+)", output, re.MULTILINE):  # by `require` or `released_python`
        pytest.skip(skipped[1])
    assert result.returncode == 0, output
