"""Measure what the hooks, and their coverage, add to a run of the tests."""

import json
import os
import statistics
import subprocess
import sys
import time
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory

import benchmark
import report
from checking.watching.project import VARIABLES, Project
from postroom.checking.coverage.formats import CoverageReader
from postroom.checking.coverage.measuring import read_watched
from postroom.checking.model import Instrument
from postroom.checking.testing.paths import Paths
from postroom.checking.watching.servers import OtherServers
from postroom.core.untrusted import UntrustedFolder

FILES = benchmark.size(10, smoke=1)
TESTS = benchmark.size(50, smoke=1)
UV = Path(sys.executable).with_name("uv")
NODE_RUNNERS = {
    "Vitest": (
        "vitest@3 @vitest/coverage-v8@3",
        "npx vitest run --globals",
        "npx vitest run --globals --coverage --coverage.include=part0.js --coverage.reporter=lcovonly",
    ),
    "Jest": ("jest@30", "npx jest", "npx jest --coverage --collectCoverageFrom=part0.js --coverageReporters=lcovonly"),
    "Mocha": ("mocha@11 c8@10", "npx mocha", "npx c8 --include=part0.js --reporter=lcovonly mocha"),
    "node --test": ("", "node --test", "node --test --experimental-test-coverage"),
}
"""The packages, the command, and the peer's command."""
PYTHONS = benchmark.size(["3.11", "3.13"], smoke=[sys.executable])
MEASURED_NODE_RUNNERS = benchmark.size(list(NODE_RUNNERS), smoke=["node --test"])
PYTHON_CONNECTION = """import socket
def test_connection():
    with socket.create_server(("127.0.0.1", 0)) as server:
        socket.create_connection(server.getsockname()).close()
"""
NODE_CONNECTION = """it('connects', () => new Promise((resolve) => {
  const server = net.createServer((socket) => socket.end()).listen(0, '127.0.0.1', () => {
    net.connect(server.address().port, '127.0.0.1').resume().on('close', () => server.close(resolve))
  })
}))
"""
ABOUT = f"""\
Each project has {FILES} modules, each with {TESTS} tests that call a small function in a loop. *Plain* is the command
in a shell. Three columns are ratios to that, and include preparing the hooks and reading their records. Coverage
measures one module, and its peer is coverage.py or the runner's usual tool. The tests do nothing but call functions,
which is the worst case for the probes that Python needs before 3.12. *Connections* is the ratio of a watched run that
also looks for the servers of other checkouts, as in a local check, to one that does not. One test of each module
makes a connection.
"""


def write_python_project(project: Project, python: str) -> tuple[str, str, str]:
    source = "def add(a, b):\n    return a + b\ndef total(count):\n    result = 0\n"
    source += "    for number in range(count):\n        result = add(result, number)\n    return result\n"
    for module in range(FILES):
        tests = "".join(f"def test_{number}():\n    assert total(10_000)\n" for number in range(TESTS))
        tests += PYTHON_CONNECTION
        project.write({f"part{module}.py": source, f"test_{module}.py": f"from part{module} import total\n{tests}"})
    variables = os.environ | {"UV_SYSTEM_CERTS": "true", "VIRTUAL_ENV": ".venv"}
    for arguments in (["venv", "--python", python], ["pip", "install", "--compile-bytecode", "pytest", "coverage"]):
        subprocess.run([UV, "--quiet", *arguments], cwd=project.root, env=variables, check=True, timeout=300)
    return ".venv/bin/pytest -q", ".venv/bin/coverage run --include=part0.py -m pytest -q", "part0.py"


def write_node_project(project: Project, packages: str, command: str, peer: str) -> tuple[str, str, str]:
    source = "function add(a, b) {\n  return `${a}${b}`.length\n}\nfunction total(count) {\n  let result = 0\n"
    source += "  for (let number = 0; number < count; number++) {\n    result += add(result, number)\n  }\n"
    source += "  return result\n}\n"
    is_module = "vitest" in packages
    source += "export { total }\n" if is_module else "module.exports = { total }\n"
    for module in range(FILES):
        path = f"'../part{module}.js'"
        tests = f"import {{ total }} from {path}\n" if is_module else f"const {{ total }} = require({path})\n"
        if not packages:
            tests += "const { it } = require('node:test')\n"
        tests += "".join(f"it('adds {number}', () => {{ total(10000) }})\n" for number in range(TESTS))
        tests += "import net from 'net'\n" if is_module else "const net = require('net')\n"
        tests += NODE_CONNECTION
        project.write({f"part{module}.js": source, f"test/part{module}.test.js": tests})
    project.write({"package.json": json.dumps({"private": True})})
    if packages:
        subprocess.run(["npm", "install", "--silent", *packages.split()], cwd=project.root, check=True, timeout=300)
    return command, peer, "part0.js"


def measure(project: Project, command: str, peer: str, source: str, rounds: int) -> list[str]:
    def read(watch: Path) -> object:
        reader = CoverageReader(Paths(project.root, "", project.tracked), {source: 99}, {})
        return read_watched(reader, UntrustedFolder(watch))

    def run_plain(script: str = command) -> None:
        variables = os.environ | VARIABLES
        subprocess.run(
            script, shell=True, cwd=project.root, env=variables, capture_output=True, check=True, timeout=300
        )

    def run_watched(servers: OtherServers | None = None) -> None:
        assert len(project.run(command, is_quiet=True, servers=servers).report.cases) == FILES * (TESTS + 1)

    def run_measured() -> None:
        instrument = Instrument([source], lambda script, _: script, read)
        assert project.run(command, is_quiet=True, instrument=instrument).coverage.run[source]

    run_plain()  # fills the runner's caches
    run_local = partial(run_watched, OtherServers([Path.cwd()], own=project.root))
    runs = [run_plain, run_watched, run_local, run_measured, partial(run_plain, peer)]
    times = {run: [] for run in runs}
    for _ in range(rounds):
        for run in runs:
            started = time.monotonic()
            run()
            times[run].append(time.monotonic() - started)
        runs.reverse()
    local = times.pop(run_local)
    plain, *others = times.values()
    ratios = [describe_ratios(other, plain) for other in others]
    return [f"{statistics.median(plain):.2f}", *ratios, describe_ratios(local, times[run_watched])]


def describe_ratios(times: list[float], plain: list[float]) -> str:
    ratios = [time_s / plain_s for time_s, plain_s in zip(times, plain, strict=True)]
    return f"{statistics.median(ratios):.2f} ({min(ratios):.2f} to {max(ratios):.2f})"


def main() -> None:
    parser = benchmark.create_parser(__doc__, rounds=7)
    parser.add_argument("--python", nargs="+", default=PYTHONS, help="versions or paths, as uv takes them")
    options = parser.parse_args()
    writers = {f"pytest, Python {python}": (write_python_project, python) for python in options.python}
    writers |= {name: (write_node_project, *NODE_RUNNERS[name]) for name in MEASURED_NODE_RUNNERS}
    rows = [["runner", "plain, seconds", "watched", "with coverage", "peer's coverage", "connections"]]
    for name, (write, *arguments) in writers.items():
        with TemporaryDirectory(prefix="postroom-") as folder:
            project = Project(Path(folder))
            figures = measure(project, *write(project, *arguments), options.rounds)
        rows.append([name, *figures])
    method = f"Each figure is the median of {options.rounds} alternating rounds, with its range."
    text = f"{ABOUT}{method}\n\n{report.to_markdown(rows)}"
    report.publish("watch", "Watching the tests", text)


if __name__ == "__main__":
    main()
