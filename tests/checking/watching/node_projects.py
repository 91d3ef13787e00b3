"""Small projects for the real test runners of Node, and a way to run their commands watched."""

import json
import os
import subprocess
from dataclasses import dataclass
from pathlib import Path

import pytest

from patience import PATIENCE_S
from postroom.checking.coverage.escapes import read_escapes
from postroom.checking.testing.paths import Paths
from postroom.checking.watching.records import Recording, read_records
from postroom.checking.watching.watch import COVERAGE, WatchRequest, open_watch
from postroom.core.untrusted import UntrustedFolder
from postroom.sandbox.isolation import Area
from requirements import require
from system_packages import in_ci

MODULES = Path(os.environ.get("POSTROOM_TEST_NODE_MODULES") or Path(__file__).parents[2] / "node_runners/node_modules")


@dataclass(frozen=True)
class NodeRunner:
    name: str
    command: str
    header: str
    """What a test file needs for `describe`, `it`, `beforeEach`, `afterAll` and `require`."""
    bail: str = ""

    def test_file(self, body: str) -> str:
        return f"{self.header}\nconst assert = require('assert');\n{body}\n"


PATIENCE_MS = PATIENCE_S * 1000
VITEST = NodeRunner(
    "vitest",
    f"vitest run --testTimeout={PATIENCE_MS}",
    "import { describe, it, beforeEach, afterAll } from 'vitest';",
    "--bail=1",
)
JEST = NodeRunner("jest", f"jest --testTimeout={PATIENCE_MS}", "", "--bail --runInBand")
MOCHA = NodeRunner("mocha", f"mocha --timeout={PATIENCE_MS}", "const afterAll = after;", "--bail")
NODE = NodeRunner("node", "node --test", "const { describe, it, beforeEach, after: afterAll } = require('node:test');")
RUNNERS = [VITEST, JEST, MOCHA, NODE]


def each_runner(*runners: NodeRunner) -> pytest.MarkDecorator:
    return pytest.mark.parametrize("runner", runners or RUNNERS, ids=lambda runner: runner.name)


def write_project(root: Path, files: dict[str, str | dict]) -> None:
    """Write the files, those given as tables in JSON, and install the runners."""
    for name, content in ({"package.json": {}} | files).items():
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text(content if isinstance(content, str) else json.dumps(content))
    install(root)


def install(root: Path) -> None:
    """Link each package by itself, so that the runners' caches stay in the project."""
    require("npm")
    if not MODULES.is_dir():
        if in_ci():
            pytest.fail("the test runners of Node are not installed", pytrace=False)
        pytest.skip("the test runners of Node are not installed: make test-setup")
    (root / "node_modules").mkdir(exist_ok=True)
    for package in MODULES.iterdir():
        if not (root / "node_modules" / package.name).exists():
            (root / "node_modules" / package.name).symlink_to(package)


def environment(root: Path) -> dict[str, str]:
    return os.environ | {
        "PATH": f"{root / 'node_modules/.bin'}:{os.environ['PATH']}",
        "CI": "true",
        "NO_COLOR": "1",
        "npm_config_update_notifier": "false",
        "TURBO_TELEMETRY_DISABLED": "1",
        "TURBO_NO_UPDATE_NOTIFIER": "1",
    }


def run_plain(root: Path, command: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run(
        ["sh", "-c", command],
        cwd=root,
        env=environment(root),
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        timeout=PATIENCE_S,
    )


@dataclass
class Watched:
    code: int
    output: str
    recording: Recording | None
    lcov: list[str]
    problems: list[str]
    escapes: dict[str, str]

    @property
    def report(self):
        assert self.recording, self.output
        return self.recording.report

    @property
    def results(self) -> list[tuple[str, str, str]]:
        return sorted((case.file, case.function, case.outcome) for case in self.report.cases)

    def lines(self, file: Path) -> dict[int, str]:
        """Return "run", "partly" or "missed" for each line that the reports list."""
        counts: dict[int, dict[str, int]] = {}
        is_wanted = False
        for entry in self.lcov:
            kind, _, value = entry.partition(":")
            if kind == "SF":
                is_wanted = value == str(file)
            elif is_wanted and kind in ("DA", "BRDA"):
                line, *branch, count = value.split(",")
                of_line = counts.setdefault(int(line), {})
                of_line[",".join(branch)] = of_line.get(",".join(branch), 0) + int(count)
        return {
            line: "run" if all(of_line.values()) else "partly" if of_line[""] else "missed"
            for line, of_line in counts.items()
        }


def run_watched(root: Path, command: str, **request) -> Watched:
    tracked = [str(path.relative_to(root)) for pattern in ("*js", "*/*js") for path in root.glob(pattern)]
    with open_watch(WatchRequest(tracked=tracked, **request), area=Area(root, [root], []), directory="") as watch:
        done = run_plain(root, watch.prelude + command)
        print(done.stdout)
        reports = [report.read_text() for report in (watch.folder / COVERAGE).glob("*.lcov")]
        return Watched(
            code=done.returncode,
            output=done.stdout,
            recording=read_records(watch.folder, Paths(root, "", [])),
            lcov="".join(reports).splitlines(),
            problems=[problem.read_text() for problem in (watch.folder / COVERAGE).glob("*.problem")],
            escapes=read_escapes(UntrustedFolder(watch.folder), Paths(root, "", []), request.get("measure", [])),
        )
