"""Measure Postroom's share of a run in a repository of 40,000 files, beside plain git."""

import asyncio
import os
import subprocess
import time
from datetime import datetime
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory
from typing import NamedTuple

import benchmark
import report
from postroom.client import Client
from processes import client, serve

FILES = benchmark.size(40_000, smoke=10)
ABOUT = f"""\
The repository has {FILES:,} generated files of 1 kB in 800 folders. *Git* is `git worktree add`, an edit, `git add -A`
and `git commit`. A run goes through a real daemon and supervisor. Its agent edits one file, and its setup and check
do next to nothing, so all the time is Postroom's. The clock starts when the todo is created, and a whole run lasts
until the daemon has recorded its end. Measuring or deleting the workspace comes after that, and is not counted, nor is
`git worktree remove`. Figures are medians of {{rounds}} rounds, each of which measures every row.
"""
RUNNER = """
[[runner]]
name = "{name}"
sandbox = false
queues = ["{name}"]
program = "sh"
arguments = ["-c", "date +%s.%N > {folder}/started; date +%N >> src/0/0.txt"]
repository = "{folder}/shop"
setup = "mkdir node_modules; touch node_modules/left-pad"
check = "true"
reuse_workspace = {reuse}
"""


class Times(NamedTuple):
    to_agent: float
    whole: float


def make_repository(folder: Path) -> None:
    subprocess.run(["git", "init", "--quiet", "--initial-branch=main", folder], check=True)
    stream = ["commit refs/heads/main\ncommitter dev <dev@shop> 0 +0000\ndata 5\nfirst"]
    for number in range(FILES):
        text = f"This is a line of the file {number:05}.\n" * 30
        stream.append(f"M 644 inline src/{number % 800}/{number}.txt\ndata {len(text)}\n{text}")
    subprocess.run(["git", "fast-import", "--quiet"], input="\n".join(stream), text=True, cwd=folder, check=True)


def flush_disk() -> None:
    """Keep earlier writes out of a measurement. That takes long beside other jobs, so a smoke run skips it."""
    if not benchmark.IS_SMOKE:
        os.sync()


def time_git(repository: Path, name: str) -> float:
    script = f"""git worktree add -q -b {name} ../{name}; cd ../{name}; echo x >> src/0/0.txt
        git add -A; git -c user.name=dev -c user.email=dev@shop commit -qm Edit"""
    flush_disk()
    started_at = time.time()
    subprocess.run(["sh", "-ec", script], cwd=repository, check=True)
    return time.time() - started_at


async def time_run(admin: Client, folder: Path, *, queue: str, subject: str) -> Times:
    flush_disk()
    started_at = time.time()
    body = {"queue": queue, "title": "Edit", "subject": subject}
    id = (await admin.request("POST", "/v1/todos", body))["todo"]["id"]
    async with asyncio.timeout(300):
        while not (folder / "started").exists() or any(folder.glob("data/runs/*.json")):
            await asyncio.sleep(0.05)
    [run] = await admin.request("GET", f"/v1/runs?todo_id={id}")
    assert (run["outcome"], run["changed"], run["warnings"]) == ("done", True, []), run
    reached_at = float((folder / "started").read_text())
    (folder / "started").unlink()
    return Times(reached_at - started_at, datetime.fromisoformat(run["ended_at"]).timestamp() - started_at)


async def measure(folder: Path, rounds: int) -> list[list[float]]:
    make_repository(folder / "shop")
    (data := folder / "data").mkdir()
    runners = [
        RUNNER.format(name=name, folder=folder, reuse=reuse) for name, reuse in (("warm", "true"), ("cold", "false"))
    ]
    (data / "postroom.toml").write_text("".join(runners))
    rows = []
    with serve(data):
        async with client(data, "") as admin:
            for number in range(rounds):
                git = time_git(folder / "shop", f"plain-{number}")
                first = await time_run(admin, folder, queue="warm", subject=f"warm-{number}")
                follow_up = await time_run(admin, folder, queue="warm", subject=f"warm-{number}")
                cold = await time_run(admin, folder, queue="cold", subject=f"cold-{number}")
                rows.append([git, follow_up.to_agent, first.whole, cold.whole])
                print(*(f"{seconds:.2f}" for seconds in rows[-1]), flush=True)
    return rows


def main() -> None:
    rounds = benchmark.create_parser(__doc__, rounds=3).parse_args().rounds
    with TemporaryDirectory(prefix="postroom-", ignore_cleanup_errors=True) as folder:
        git, *times = map(median, zip(*asyncio.run(measure(Path(folder), rounds)), strict=True))
    names = ("A follow-up reaches its agent", "A whole first run", "The same without `reuse_workspace`")
    rows = [["", "seconds", "ratio to git"], ["Git", f"{git:.2f}", "1"]]
    rows += [[name, f"{seconds:.2f}", f"{seconds / git:.2f}"] for name, seconds in zip(names, times, strict=True)]
    table = report.to_markdown(rows)
    text = f"{ABOUT.format(rounds=rounds)}\n{table}"
    report.publish("workspaces", "Workspaces", text)


if __name__ == "__main__":
    main()
