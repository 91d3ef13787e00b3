"""Measure the time from the agent's last word to the pull request, as a multiple of one check."""

import asyncio
import subprocess
import time
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple
from urllib.parse import urlsplit

import benchmark
import report
from processes import client, serve
from standins.forges.web import Reply
from standins.forges.web import serve as serve_web
from testbed import serve_local_gitea
from unattended.issues.publishing.project import configure
from unattended.runners.oracle.project import IGNORED, INSTALL, SITE

FILES = benchmark.size(20, smoke=2)
CASES = ["Cold", "Warm", "A line is not run", "A follow-up to the docs"]
CHECK = ".venv/bin/pytest --junitxml={report}"
AGENT = """\
sleep {work_s}
echo 'PRICES["new"] = {number}' >> cart.py
test {number} -lt 4 || printf 'if not PRICES:\\n    print("empty")\\n' >> cart.py
sed 's/"old"/"new"/; s/== 1/== {number}/; s/_0/_new/' tests/test_0.py > tests/test_new.py
sed -i 's/== 1/== 1, "price {number}"/' tests/test_1.py
date +%s.%N
"""
ABOUT = """\
The clock runs from the end of the agent's turn to the open pull request on a local Gitea. The check is pytest on
{files} test files of equal duration, and takes {check_s:.1f} s alone; the column "checks" gives multiples of that time.
Each change has a fix, a new test file and an edited one. The settings `only` and `coverage` are in use.
The setup runs a script of the project, not only a package manager, so it is repeated for each change.

*Cold* is a runner's first issue. For a *warm* issue, the workspaces exist and the base branch's result is stored.
In the sandbox, the agent works on the first issue long enough for the base branch to be checked meanwhile.
The *follow-up* answers a review with one sentence in the README, and ends when that is pushed.
"""


class Measurement(NamedTuple):
    seconds: float
    setups: int
    """How often setup ran in the check workspace."""


def make_files(check_s: float) -> dict[str, str]:
    test = 'import time, cart\n\ndef test_{}():\n    time.sleep({})\n    assert cart.PRICES.get("old") == 1\n'
    return {
        ".gitignore": IGNORED,
        "install.sh": INSTALL.format(packages=SITE),
        "requirements.txt": "package=1\n",
        "pytest.ini": "[pytest]\naddopts = --disable-plugin-autoload\npythonpath = .\n",
        "cart.py": 'PRICES = {"old": 1}\n',
    } | {f"tests/test_{each}.py": test.format(each, check_s / FILES) for each in range(FILES)}


def time_check(clone: Path) -> float:
    subprocess.run(["sh", "install.sh"], cwd=clone, check=True)
    started = time.monotonic()
    subprocess.run(CHECK.format(report="report.xml"), shell=True, cwd=clone, check=True, capture_output=True)
    return time.monotonic() - started


async def time_issue(data: Path, hosted, setups: list[str], *, work_s: float, limit_s: float) -> Measurement:
    setups.clear()
    before = len(hosted.pulls())
    (data / "agent").write_text(AGENT.format(number=before + 2, work_s=work_s))
    hosted.label(hosted.open_issue())
    async with client(data, "boss") as boss, asyncio.timeout(limit_s):
        await boss.request("POST", "/v1/sources/forge/poll")
        while len(hosted.pulls()) == before:
            await asyncio.sleep(0.1)
        opened_at = time.time()
        [run, *_] = await boss.request("GET", "/v1/runs")
    kinds = {each["kind"] for each in run["evidence"]}
    assert ("single_lines_not_run" if before == 2 else "lines_on_import") in kinds, run
    assert run["rounds"] == 1, run
    assert {"check_passes", "fails_without_fix", "removed_lines"} <= kinds, run
    return Measurement(opened_at - float(run["summary"]), sum(each != run["workspace"] for each in setups))


async def time_follow_up(data: Path, hosted, setups: list[str], *, limit_s: float) -> Measurement:
    setups.clear()
    (data / "agent").write_text("echo 'Prices are in euros.' >> README.md; date +%s.%N")
    async with client(data, "boss") as boss, asyncio.timeout(limit_s):
        [earlier, *_] = await boss.request("GET", "/v1/runs")
        hosted.review(hosted.pulls()[-1].ref, "Name the currency in the README.")
        await boss.request("POST", "/v1/sources/forge/poll")
        run = earlier
        while run["id"] == earlier["id"] or run["work_state"] != "pushed":
            await asyncio.sleep(0.1)
            [run, *_] = await boss.request("GET", "/v1/runs")
    return Measurement(time.time() - float(run["summary"]), sum(each != run["workspace"] for each in setups))


def measure(data: Path, hosted, *, sandbox: bool, check_s: float) -> list[Measurement]:
    """Take a new runner through three issues and a follow-up. Each setup reports its folder to a local server."""
    setups: list[str] = []
    with serve_web(lambda request: setups.append(request.path) or Reply(200, b"")) as url:
        runner = {"setup": f"curl -s --noproxy 127.0.0.1 {url}$PWD && sh install.sh", "check": CHECK}
        runner |= {"only": f"{CHECK} {{files}}", "sandbox": sandbox}
        runner |= {"allow_hosts": [urlsplit(url).netloc], "environment": {"PIP_INDEX_URL": url}} if sandbox else {}
        runner["coverage"] = "postroom-coverage-py {coverage} {tests}"
        data.mkdir()
        configure(data, hosted, runner=runner, poll=True, repositories=[hosted.name], require_label=True)
        first_turn_s = check_s + 10 if sandbox and not benchmark.IS_SMOKE else 0
        with serve(data):
            issues = [
                asyncio.run(time_issue(data, hosted, setups, work_s=work_s, limit_s=120 + 10 * check_s))
                for work_s in (first_turn_s, 0, 0)
            ]
            return [*issues, asyncio.run(time_follow_up(data, hosted, setups, limit_s=120 + 10 * check_s))]


def main() -> None:
    parser = benchmark.create_parser(__doc__)
    parser.add_argument("--check-s", type=float, default=benchmark.size(30, smoke=0), help="the duration of the check")
    options = parser.parse_args()
    places = benchmark.cases({"sandbox": True, "no sandbox": False})
    measured = {}
    with serve_local_gitea() as server, TemporaryDirectory(prefix="postroom-", ignore_cleanup_errors=True) as folder:
        repositories = {place: server.create_repository() for place in places}
        for hosted in repositories.values():
            hosted.commit("main", make_files(options.check_s))
        check_s = time_check(repositories["sandbox"].clone(Path(folder, "clone")))
        for place, sandbox in places.items():
            data = Path(folder, "boxed" if sandbox else "plain")
            measured[place] = measure(data, repositories[place], sandbox=sandbox, check_s=check_s)
    rows = [["", "seconds", "checks", "setups in the check workspaces"]]
    for position, case in enumerate(CASES):
        for place in places:
            seconds, setups = measured[place][position]
            rows.append([f"{case}, {place}", f"{seconds:.1f}", f"{seconds / check_s:.2f}", str(setups)])
    heading = "From the agent's turn to the pull request"
    method = ABOUT.format(files=FILES, check_s=check_s)
    report.publish_on_page("verdict", heading, report.to_markdown(rows), method=method)


if __name__ == "__main__":
    main()
