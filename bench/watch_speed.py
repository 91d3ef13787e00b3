"""Measure what the hooks, and their coverage, add to a run of the tests."""

import argparse
import json
import os
import statistics
import subprocess
import sys
import time
from pathlib import Path
from tempfile import TemporaryDirectory

import report
from postroom.core.untrusted import UntrustedFolder
from postroom.verify.check_command import Instrument
from postroom.verify.coverage.formats import CoverageReader
from postroom.verify.coverage.measuring import read_watched
from postroom.verify.testing.paths import Paths
from verify.watching.project import VARIABLES, Project

FILES = 10
TESTS = 50
UV = Path(sys.executable).with_name("uv")
NODE_RUNNERS = {
    "Vitest": ("vitest@3", "npx vitest run --globals"),
    "Jest": ("jest@30", "npx jest"),
    "Mocha": ("mocha@11", "npx mocha"),
    "node --test": ("", "node --test"),
}
ABOUT = f"""\
Each project has {FILES} modules, each with {TESTS} tests that call a small function in a loop. *Plain* is the command
in a shell. The other columns are ratios to that, and include preparing the hooks and reading their records. Coverage
measures one module. Each figure is the median of alternating rounds.
"""


def write_python_project(project: Project, python: str) -> tuple[str, str]:
    source = "def add(a, b):\n    return a + b\ndef total(count):\n    result = 0\n"
    source += "    for number in range(count):\n        result = add(result, number)\n    return result\n"
    for module in range(FILES):
        tests = "".join(f"def test_{number}():\n    assert total(10_000)\n" for number in range(TESTS))
        project.write({f"part{module}.py": source, f"test_{module}.py": f"from part{module} import total\n{tests}"})
    variables = os.environ | {"UV_SYSTEM_CERTS": "true", "VIRTUAL_ENV": ".venv"}
    for arguments in (["venv", "--python", python], ["pip", "install", "--compile-bytecode", "pytest"]):
        subprocess.run([UV, "--quiet", *arguments], cwd=project.root, env=variables, check=True, timeout=300)
    return ".venv/bin/pytest -q", "part0.py"


def write_node_project(project: Project, package: str, command: str) -> tuple[str, str]:
    source = "function add(a, b) {\n  return `${a}${b}`.length\n}\nfunction total(count) {\n  let result = 0\n"
    source += "  for (let number = 0; number < count; number++) {\n    result += add(result, number)\n  }\n"
    source += "  return result\n}\n"
    is_module = "vitest" in package
    source += "export { total }\n" if is_module else "module.exports = { total }\n"
    for module in range(FILES):
        path = f"'../part{module}.js'"
        tests = f"import {{ total }} from {path}\n" if is_module else f"const {{ total }} = require({path})\n"
        if not package:
            tests += "const { it } = require('node:test')\n"
        tests += "".join(f"it('adds {number}', () => {{ total(10000) }})\n" for number in range(TESTS))
        project.write({f"part{module}.js": source, f"test/part{module}.test.js": tests})
    project.write({"package.json": json.dumps({"private": True})})
    if package:
        subprocess.run(["npm", "install", "--silent", package], cwd=project.root, check=True, timeout=300)
    return command, "part0.js"


def measure(project: Project, command: str, source: str, rounds: int) -> list[float]:
    def read(watch: Path) -> object:
        reader = CoverageReader(Paths(project.root, "", project.tracked), {source: 99}, {})
        return read_watched(reader, UntrustedFolder(watch))

    def run_plain() -> None:
        variables = os.environ | VARIABLES
        subprocess.run(command, shell=True, cwd=project.root, env=variables, capture_output=True, check=True)

    def run_watched() -> None:
        assert len(project.run(command, is_quiet=True).report.cases) == FILES * TESTS

    def run_measured() -> None:
        instrument = Instrument([source], lambda script, _: script, read)
        assert project.run(command, is_quiet=True, instrument=instrument).coverage.run[source]

    run_plain()  # fills the runner's caches
    samples = []
    for _ in range(rounds):
        times = []
        for run in (run_plain, run_watched, run_measured):
            started = time.monotonic()
            run()
            times.append(time.monotonic() - started)
        plain, watched, measured = times
        samples.append([plain, watched / plain, measured / plain])
    return [statistics.median(column) for column in zip(*samples, strict=True)]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--python", nargs="+", default=["3.11", "3.13"], help="versions or paths, as uv takes them")
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--write", action="store_true", help="write the results into docs/internals/performance.md")
    options = parser.parse_args()
    writers = {f"pytest, Python {python}": (write_python_project, python) for python in options.python}
    writers |= {name: (write_node_project, *arguments) for name, arguments in NODE_RUNNERS.items()}
    rows = [["runner", "plain, seconds", "watched", "with coverage"]]
    for name, (write, *arguments) in writers.items():
        with TemporaryDirectory(prefix="postroom-") as folder:
            project = Project(Path(folder))
            figures = measure(project, *write(project, *arguments), options.rounds)
        rows.append([name, *(f"{figure:.2f}" for figure in figures)])
    text = f"{ABOUT}\n{report.to_markdown(rows)}"
    print(text)
    if options.write:
        report.write("Watching the tests", "make bench NAME=watch ARGS=--write", text)


if __name__ == "__main__":
    main()
