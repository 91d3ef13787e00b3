"""Measure `postroom team start` for a new team, after a crash and for a further task, and the claims of a member."""

import os
import shutil
import statistics
import subprocess
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory

import benchmark
import report
from done_speed import PACKAGES, make_clone, open_team
from terminal.checker.support import COMMIT, Agent, Team
from terminal.team.office import Office
from unattended.runners.repositories import sh

NAMES = ("lead", "ann", "bob")
POLL_S = 0.005
FILES = benchmark.size(5000, smoke=50)
ABOUT = """\
The project has {packages} MB of dependencies in ignored files, and its check ends at once. The agent program is a
stand-in that starts in a few milliseconds, and is connected already. The time ends when the last program has started,
and is the median of {rounds} rounds. A new team starts beside a running daemon. Before the team is restored, tmux, the
daemon and all agents are killed, so that time includes the daemon's start.
"""
ABOUT_TASKS = """\
The repository has {files:,} files and no remote, so nothing is fetched. A task's time lasts from the command's start
until the idle lead has its notice. The two plans between which the member's worktree moves differ in 100 files. Each
figure is the median of {rounds} rounds.
"""


@contextmanager
def open_office() -> Iterator[Office]:
    with TemporaryDirectory(prefix="postroom-") as folder:
        home = Path(folder).resolve()
        make_clone(home / "shop", PACKAGES, tests_s=0, old_failures=0)
        office = Office(home, home / "shop")
        try:
            office.run("setup", "claude")
            office.run("serve", "--background")
            office.tmux("new-session", "-d", "cat")
            yield office
        finally:
            office.close()


def time_until_started(office: Office, names: tuple[str, ...], command: list[str]) -> float:
    files = [office.home / f"{name}.launches" for name in names]
    for file in files:
        file.unlink(missing_ok=True)
    os.sync()  # the last copy would slow this one
    started = time.monotonic()
    with subprocess.Popen(
        command,
        cwd=office.shop,
        env=office.variables,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.DEVNULL,
        stderr=subprocess.DEVNULL,
    ) as process:
        while not all(file.exists() for file in files):
            assert not process.poll(), f"{command} has failed"
            time.sleep(POLL_S)
        return time.monotonic() - started


def measure_round() -> tuple[float, float, float]:
    with open_office() as office:
        postroom = shutil.which("postroom", path=office.variables["PATH"])
        run = [postroom, "run", "--yes", "--name", "solo", "--worktree", "--check", "true", "--", "claude"]
        one_s = time_until_started(office, ("solo",), ["tmux", "new-session", "-d", *run])
        start = [postroom, "team", "start", "--yes", "--lead", "claude", "--check", "true"]
        team_s = time_until_started(office, NAMES, start)
        office.crash()
        return one_s, team_s, time_until_started(office, NAMES, [postroom, "team", "start"])


def time_task(office: Office, number: int) -> float:
    heard = len(office.prompts("lead"))
    started = time.monotonic()
    with office.begin("team", "start", f"Task {number}") as process:
        while len(office.prompts("lead")) == heard:
            assert not process.poll(), "team start has failed"
            time.sleep(POLL_S)
        task_s = time.monotonic() - started
        process.communicate()
    office.run("plan", "cancel", office.ask("plan", "show")["id"])
    return task_s


def time_claim(team: Team, agent: Agent, key: str) -> float:
    sh(team.clone, f"for number in $(seq 100); do echo {key} > files/$number; done; {COMMIT}")
    _, step = team.plan("--key", key, step=[])
    started = time.monotonic()
    agent.claim(step)
    claim_s = time.monotonic() - started
    agent.do(f"postroom todo release {step}")
    return claim_s


def describe_tasks(rounds: int) -> str:
    add_files = f"mkdir files; for number in $(seq {FILES}); do echo $number > files/$number; done; {COMMIT}"
    with open_office() as office:
        sh(office.shop, add_files)
        office.run("team", "start", "--yes", "--lead", "claude", "--check", "true")
        office.hears("lead", "no task yet")
        task_s = statistics.median(time_task(office, number) for number in range(rounds))
    with open_team(packages=0, tests_s=0) as team:
        sh(team.clone, add_files)
        agents = [team.start("plain", "--worktree", check="true"), team.start_member("member", check="true")]
        times = [[time_claim(team, agent, f"{agent.name}-{number}") for agent in agents] for number in range(rounds)]
    plain_s, moved_s = map(statistics.median, zip(*times, strict=True))
    rows = [
        ["what", "time, in s", "ratio"],
        ["A further task reaches the running lead", f"{task_s:.2f}", ""],
        ["`postroom todo claim` in a worktree that stays where it is", f"{plain_s:.2f}", "1.00"],
        ["`postroom todo claim` by a member, whose worktree moves", f"{moved_s:.2f}", f"{moved_s / plain_s:.2f}"],
    ]
    return f"{ABOUT_TASKS.format(files=FILES, rounds=rounds)}\n{report.to_markdown(rows)}"


def main() -> None:
    rounds = benchmark.create_parser(__doc__, rounds=5).parse_args().rounds
    one_s, team_s, restore_s = map(statistics.median, zip(*(measure_round() for _ in range(rounds)), strict=True))
    rows = [
        ["command", "time, in s", "ratio"],
        ["One `postroom run --worktree --check`", f"{one_s:.2f}", "1.00"],
        ["`postroom team start`, for three new agents", f"{team_s:.2f}", f"{team_s / one_s:.2f}"],
        ["`postroom team start`, after a crash", f"{restore_s:.2f}", ""],
    ]
    about = ABOUT.format(packages=PACKAGES, rounds=rounds)
    report.publish("panes", "Starting and restoring a team", f"{about}\n{report.to_markdown(rows)}")
    report.publish("panes", "Further tasks", describe_tasks(rounds))


if __name__ == "__main__":
    main()
