"""Measure whether commands take more than ten times as long for ten times the work."""

import json
import re
import time
from collections.abc import Callable
from dataclasses import asdict
from datetime import UTC, datetime
from typing import Any

import benchmark
import report
from done_speed import CHECK, open_team, time_script
from postroom.core.address import ADMIN_TOKEN, SOCKET, Daemon
from postroom.core.request import call_with_headers
from postroom.git.repository import Repository
from postroom.terminal.team import record
from postroom.terminal.worktrees.plan_start import choose_start
from postroom.terminal.worktrees.worktree import provide_worktree
from standins.forges.github import GitHubServer
from terminal.checker.support import COMMIT, Agent, Team, do_step
from terminal.publishing.test_story import connect
from unattended.runners.repositories import sh

FACTORS = benchmark.size([1, 10], smoke=[1])
RECORDS_PER_STEP = 200
ABOUT = f"""\
Each figure is one call, beside a running daemon. The agent is a shell that `postroom run` has started,
and its check is pytest, with tests that end at once. Each file has 20 lines, of which 5 are the same in all files, and
every tenth has a test. In the worktrees, each agent has made one commit, which is merged. The agent's conversation
has {RECORDS_PER_STEP} records for each step. The forge is a stand-in for GitHub without a delay.
"""


def write_modules(agent: Agent, folder: str, count: int) -> None:
    (agent.folder / folder).mkdir()
    for number in range(count):
        name = f"{folder}_{number}"
        lines = [f"import {module}" for module in ("cart", "json", "os", "re", "time")]
        lines += [f"{name}_{line} = {line}" for line in range(15)]
        if number % 10 == 0:
            lines += [f"def test_{name}():", f"    assert {name}_0 == cart.total()"]
            name = f"test_{name}"
        (agent.folder / folder / f"{name}.py").write_text("\n".join([*lines, ""]))


def start_agent(team: Team) -> Agent:
    return team.await_start(team.start("ann", "--worktree", check=CHECK))


def time_command(team: Team, *words: str) -> float:
    started = time.monotonic()
    team.run(*words)
    return time.monotonic() - started


def post(team: Team, path: str, body: dict[str, Any]) -> Any:
    daemon = Daemon(f"unix:{team.data / SOCKET}", (team.data / ADMIN_TOKEN).read_text(), "ann")
    return call_with_headers(daemon, {}, "POST", path, body, {})


def time_move(team: Team, files: int) -> float:
    ann = start_agent(team)
    _, add, move = team.plan(add=[], move=["add"])
    ann.claim(add)
    write_modules(ann, "old", files)
    ann.do(f"{COMMIT}; postroom todo complete {add}")
    ann.claim(move)
    ann.do(f"git mv old new; {COMMIT}")
    return time_script(ann, f"postroom todo complete {move}")


def time_lossy_merge(team: Team, files: int) -> float:
    ann = start_agent(team)
    _, left, right, merge = team.plan(left=[], right=[], merge=["left", "right"])
    ann.claim(left)
    write_modules(ann, "left", files)
    ann.do(f"{COMMIT}; postroom todo complete {left}; git branch left; git reset -q --hard main")
    do_step(ann, right, f"echo right > right.txt; {COMMIT}")
    ann.claim(merge)
    ann.do("git merge -q --no-edit -s ours left")
    started = time.monotonic()
    refusal = ann.is_sent_back(merge)
    assert "is lost" in refusal, refusal
    return time.monotonic() - started


def time_clean(team: Team, worktrees: int) -> float:
    clone = Repository(team.clone)
    names = [f"agent{number}" for number in range(worktrees)]
    for name in names:
        worktree = provide_worktree(clone, name, say=lambda _: None)
        sh(worktree.folder, f"echo {name} > {name}.txt; {COMMIT}")
        sh(team.clone, f"git merge -q --no-edit agent/{name}")
    clean_s = time_command(team, "team", "clean", "--yes")
    assert not sh(team.clone, "git branch --list 'agent/*'")
    return clean_s


def time_assigned_steps(team: Team, count: int) -> float:
    (team.data / "teams").mkdir(exist_ok=True)
    options = record.TeamOptions(commands=[], check="true", env=[], prepare=None, directory="/")
    for number in range(count):
        members = [record.Member(name=f"{name}-{number + 2}") for name in ("lead", "ann", "bob")]
        other = record.Team(id=f"{number:016}", clone="/", options=options, queue=f"team-{number}", members=members)
        (team.data / f"teams/{other.id}.json").write_text(json.dumps(asdict(other)))
    steps = [{"title": f"Step {number}", "assignee": "ann"} for number in range(count)]
    started = time.monotonic()
    plan = post(team, "/v1/plans", {"title": "Gift cards", "queue": "team-0", "steps": steps})
    assert plan["steps"][0]["assignee"] == "ann-2"
    return time.monotonic() - started


def time_spending(team: Team, count: int) -> float:
    ann = team.start("ann", check="")
    steps = [{"title": f"Step {number}"} for number in range(count)]
    start = asdict(choose_start(Repository(team.clone), None).start)
    plan = post(team, "/v1/plans", {"title": "Gift cards", "queue": "inbox", "steps": steps, "start": start})
    *others, last = [step["id"] for step in plan["steps"]]
    for id in others:
        lease = post(team, f"/v1/todos/{id}/claim", {})["lease_id"]
        post(team, f"/v1/todos/{id}/complete", {"lease_id": lease})
    ann.claim(last)
    now = datetime.now(UTC).isoformat()
    ann.complete(last)
    entries = [{"type": "user", "cwd": str(team.clone)}]
    for number in range(RECORDS_PER_STEP * count):
        message = {"id": f"msg_{number}", "usage": {"input_tokens": 1, "output_tokens": 1}}
        entries.append({"type": "assistant", "timestamp": now, "message": message})
    folder = team.data.parent / ".claude/projects" / re.sub("[^A-Za-z0-9]", "-", str(team.clone))
    folder.mkdir(parents=True)
    (folder / "one.jsonl").write_text("".join(f"{json.dumps(entry)}\n" for entry in entries))
    started = time.monotonic()
    assert " tokens" in team.run("plan", "show", plan["id"])
    return time.monotonic() - started


def time_revise(team: Team, comments: int) -> float:
    with GitHubServer.serve() as server:
        hosted = server.create_repository()
        team.variables = connect(team, hosted)
        lead = team.start_member("lead", check=CHECK)
        _, step = team.plan(tax=[])
        do_step(lead, step, f"echo Has tax. > tax.txt; {COMMIT}")
        team.run("plan", "publish", "--yes")
        [pull] = hosted.pulls()
        for number in range(comments):
            hosted.comment(pull.ref, f"Add fee {number}")
        return time_command(team, "plan", "revise")


CASES: list[tuple[str, int, Callable[[Team, int], float]]] = [
    ("`todo complete`, for a step that moves the files of an earlier one", 100, time_move),
    ("`todo complete`, for a merge that loses the files of a step", 300, time_lossy_merge),
    ("`team clean --yes`, by the number of worktrees", 20, time_clean),
    ("`POST /v1/plans`, with as many assigned steps as the machine has teams", 20, time_assigned_steps),
    ("`plan show`, with the tokens of that many steps", 10, time_spending),
    ("`plan revise`, by the number of comments on the pull request", 20, time_revise),
]


def measure(case: Callable[[Team, int], float], size: int) -> float:
    with open_team(packages=0, tests_s=0) as team:
        return case(team, size)


def main() -> None:
    benchmark.create_parser(__doc__).parse_args()
    rows = [["command", "usual size", "time, in s", "at ten times the size, in s", "ratio"]]
    for name, usual, case in CASES:
        size = benchmark.size(usual, smoke=1)
        times = [measure(case, factor * size) for factor in FACTORS]
        rows.append([name, f"{size:,}", f"{times[0]:.2f}", f"{times[-1]:.2f}", f"{times[-1] / times[0]:.1f}"])
    report.publish("growth", "Ten times the work", f"{ABOUT}\n{report.to_markdown(rows)}")


if __name__ == "__main__":
    main()
