"""Count the setups and test runs that a review comment causes, if the runner's reviewer has one finding."""

import asyncio
import json
import shlex
import sys
from collections import Counter
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest

import benchmark
import report
from checking.review.cents import TRUE, write
from postroom.unattended.runners.run_files import RunFiles
from postroom.unattended.runners.timeline import read_steps
from processes import client, serve
from testbed import serve_local_gitea
from unattended.issues.publishing.project import configure
from unattended.runners.oracle.project import IGNORED, SITE

LIMIT_S = 300
FIRST_TURN_S = benchmark.size(10, smoke=0)
"""Long enough for the base to be checked meanwhile, as it is during a real turn."""
INSTALL = (
    f"{Path(sys.executable).resolve()} -m venv --without-pip .venv"
    f" && echo {Path(pytest.__file__).parents[1]} > {SITE}/pytest.pth"
)
SETUPS = {"runs a package manager": INSTALL, "runs a script of the project": "sh install.sh"}
FILES = {
    ".gitignore": IGNORED,
    "install.sh": INSTALL,
    "pytest.ini": "[pytest]\naddopts = --disable-plugin-autoload\n",
    "cart.py": "def total(prices):\n    return round(sum(prices), 2)\n",
    "test_cart.py": "import cart\ndef test_sum(): assert cart.total([1, 2]) == 3\n",
}
FIRST_CHANGE = {
    "cart.py": "def total(prices):\n    return round(sum(prices or []), 2)\n",
    "test_none.py": "import cart\ndef test_none(): assert cart.total(None) == 0\n",
}
REGRESSION = {"cart.py": "def total(prices):\n    return sum(prices or ())\n"}
FIX = {"cart.py": "def total(prices):\n    return round(sum(prices or ()), 2)\n"}
AGENT = f"""\
case "$(cat)" in
  *"def test_cents"*) {write(FIX)};;
  *"Use a tuple"*) {write(REGRESSION)};;
  *) sleep {FIRST_TURN_S}; {write(FIRST_CHANGE)};;
esac
echo An empty cart costs nothing.
"""
ANSWER = json.dumps({"remarks": [{"text": "Cents are lost.", "test": "test_cents.py"}]})
REVIEWER = f"""\
grep -q round cart.py && echo NO REMARKS && exit
{write({"test_cents.py": TRUE})}
$(sed -n 's/^To try your tests on both sides, run: \\(.*\\) FILE.../\\1/p') test_cents.py >&2
echo {shlex.quote(ANSWER)}
"""
ABOUT = """\
A runner with a `reviewer` and the sandbox has opened a pull request on a local Gitea, and a person asks for a change.
The author's edit causes a regression. The reviewer tries one test for it, and reports it. The author fixes it. Both are
scripts. The table counts the steps of that run, in all workspaces.
"""


async def wait_for_push(data: Path, *, runs: int) -> dict:
    async with client(data, "boss") as boss, asyncio.timeout(LIMIT_S):
        await boss.request("POST", "/v1/sources/forge/poll")
        while True:
            listed = await boss.request("GET", "/v1/runs")
            if len(listed) == runs and listed[0]["work_state"] == "pushed":
                return listed[0]
            await asyncio.sleep(0.2)


async def wait_for_pull_request(hosted) -> None:
    async with asyncio.timeout(LIMIT_S):
        while not hosted.pulls():
            await asyncio.sleep(0.2)


def measure(data: Path, hosted, setup: str) -> list[str]:
    hosted.commit("main", FILES)
    runner = {"setup": setup, "check": ".venv/bin/python -m pytest", "arguments": ["-c", AGENT]}
    runner |= {"reviewer": "sh", "reviewer_arguments": ["-c", REVIEWER]}
    runner |= dict.fromkeys(("sandbox", "check_merge", "reuse_workspace"), True)
    configure(data, hosted, runner=runner, poll=True, repositories=[hosted.name], require_label=True)
    with serve(data):
        hosted.label(hosted.open_issue())
        asyncio.run(wait_for_push(data, runs=1))
        asyncio.run(wait_for_pull_request(hosted))
        hosted.review(hosted.pulls()[0].ref, "Use a tuple.")
        run = asyncio.run(wait_for_push(data, runs=2))
    assert "review_fixed" in {finding["kind"] for finding in run["evidence"]}, run
    steps = read_steps(RunFiles(data, run["id"]).timeline)
    kinds = Counter(step.name.split()[0] for step in steps)
    return [str(kinds["setup"]), str(kinds["check"])]


def main() -> None:
    benchmark.create_parser(__doc__).parse_args()
    rows = [["the setup", "setups", "test runs"]]
    with serve_local_gitea() as server:
        for name, setup in benchmark.cases(SETUPS).items():
            with TemporaryDirectory(prefix="postroom-", ignore_cleanup_errors=True) as folder:
                rows.append([name, *measure(Path(folder), server.create_repository(), setup)])
    report.publish("round", "A review comment with one finding", f"{ABOUT}\n{report.to_markdown(rows)}")


if __name__ == "__main__":
    main()
