"""The process that runs an agent program for one todo, keeps its claim, and reports how it ended.

It outlives the daemon. While that is away the agent works on, until its claim would be over.
"""

import json
import os
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from typing import Any, NamedTuple

from postroom.cli.connect import call
from postroom.errors import PostroomError, Unavailable
from postroom.runners.model import Report
from postroom.runners.programs import program_for

MAX_LOG = 64 * 1024 * 1024
BEAT_S = 5.0
GIT_S = 120
GRACE_S = 10.0
"""How long a program may take to end after SIGTERM."""
LAST_WORDS_S = 60.0
"""How long it may go on after its todo is done."""


class Job(NamedTuple):
    """What there is to know about a run."""

    id: str
    title: str
    task: str
    agent: str
    data: str
    worktree: str
    branch: str
    """Each attempt on the same todo goes on with it."""
    lease_s: int
    runner: dict[str, Any]
    """The settings of `[[runner]]`."""


def main(was_killed: bool) -> None:
    """Do the job on stdin, or only end what is left of it after the last supervisor was killed."""
    job = Job(**json.load(sys.stdin))
    file = Path(job.data, "runs", f"{job.id}.json")
    try:
        report = Report(outcome="failed", note="its supervisor was killed") if was_killed else _run(job)
    except (OSError, subprocess.TimeoutExpired) as error:
        report = Report(outcome="failed", note=str(error))
    _end_processes(job.id)
    os.truncate(1, min(MAX_LOG, os.fstat(1).st_size))
    try:
        if os.path.exists(job.worktree):
            report.branch = _save(job)
    except (OSError, subprocess.TimeoutExpired) as error:  # the next attempt finds the worktree
        report = Report(outcome="failed", note=f"{report.note}\n{error}", session=report.session)
    while file.exists() and _send(job, report) == "away":
        time.sleep(1)
    file.unlink(missing_ok=True)


def _run(job: Job) -> Report:
    """Run the program in a worktree, which an earlier attempt may have left."""
    settings = job.runner
    if not os.path.exists(job.worktree):
        if not _git(settings["repository"], "branch", "--list", job.branch):
            _git(settings["repository"], "branch", "--no-track", job.branch, settings["base"])
        _git(settings["repository"], "worktree", "add", "--quiet", job.worktree, job.branch)
    adapter = program_for(settings["program"], settings["arguments"])
    own = {"PWD": job.worktree, "POSTROOM_AGENT": job.agent, "POSTROOM_RUN": job.id, "POSTROOM_DATA": job.data}
    invocation = adapter.invocation(environment={**os.environ, **settings["environment"], **own})
    command, environment = invocation.command, invocation.environment
    with tempfile.TemporaryFile() as task:
        task.write(job.task.encode())
        task.seek(0)
        program = subprocess.Popen(command, cwd=job.worktree, env=environment, stdin=task, start_new_session=True)
    try:
        _watch(job, program)
    finally:
        with suppress(ProcessLookupError, PermissionError):
            os.killpg(program.pid, signal.SIGTERM)  # also those that were given another environment
    parser = adapter.parser()
    with Path(job.data, "runs", f"{job.id}.log").open(errors="replace") as log:
        for line in log:
            parser.feed(line)
    result = parser.finish(program.returncode)
    return Report(
        outcome="done" if result.succeeded and not result.denials else "failed",
        note=f"{result.advice}\n{result.note}".strip(),
        session=result.session,
        retry=not result.denials,
    )


def _watch(job: Job, program: subprocess.Popen[bytes]) -> None:
    """Keep the claim until the program ends; raise TimeoutError with the reason if it has to end."""
    start = beat_at = time.monotonic()
    lease_s = 0.9 * job.lease_s  # the rest is for ending it
    end_at, reason = start + lease_s, "the daemon was away for longer than a claim lasts"
    while program.poll() is None:
        time.sleep(0.1)
        now = time.monotonic()
        if now > beat_at:
            beat_at = now + min(lease_s / 3, BEAT_S)
            match _send(job):
                case "lost":
                    raise TimeoutError("its todo was taken back")
                case "claimed":
                    end_at = now + lease_s
                case "done":
                    beat_at, end_at, reason = float("inf"), now + LAST_WORDS_S, "it did not end"
        if now > end_at:
            raise TimeoutError(reason)
        if now > start + job.runner["time_limit_s"]:
            raise TimeoutError(f"it took longer than {job.runner['time_limit_s']} s")
        if os.fstat(1).st_size > MAX_LOG:
            raise TimeoutError(f"it wrote more than {MAX_LOG} bytes")


def _save(job: Job) -> str | None:
    """Commit what the agent has left, remove its worktree, and return the branch if there is anything new."""
    repository, base = job.runner["repository"], job.runner["base"]
    # The worktree also says where its git folder is, but the agent can write there.
    shared = _git(repository, "rev-parse", "--path-format=absolute", "--git-common-dir")
    folder = Path(shared, "worktrees", Path(job.worktree).name)
    (folder / "index.lock").unlink(missing_ok=True)  # of a git that was killed
    here = (job.worktree, f"--git-dir={folder}", f"--work-tree={job.worktree}")
    _git(*here, "add", "--all")
    if _git(*here, "diff", "--cached", "--name-only"):
        author = ("-c", f"user.name={job.agent}", "-c", f"user.email={job.agent}@postroom.localhost")
        _git(*here, *author, "commit", "--quiet", "--no-verify", "--no-gpg-sign", "-m", job.title)
    branch = _git(*here, "branch", "--show-current")
    if not branch:  # the agent was in the middle of a rebase, say
        _git(*here, "branch", "--force", job.branch, "HEAD")
    _git(repository, "worktree", "remove", job.worktree)
    if branch not in ("", job.branch):  # the agent has made or renamed one
        return branch
    if _git(repository, "rev-list", "-1", job.branch, "--not", base, f"--exclude={job.branch}", "--branches"):
        return job.branch
    _git(repository, "branch", "-D", job.branch)
    return None


def _git(folder: str, *words: str) -> str:
    """Return what git prints; raise OSError with its reason if it refuses."""
    command = ["git", "-C", folder, *words]
    done = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=GIT_S)
    if done.returncode:
        raise OSError(done.stderr.strip())
    return done.stdout.strip()


def _send(job: Job, report: Report | None = None) -> str:
    """Keep the claim, or report the end. Return the daemon's answer, `lost` if it refuses, or `away` if it cannot."""
    try:
        return str(call("POST", f"/v1/runs/{job.id}", report and report.model_dump()))
    except PostroomError as error:
        if type(error) in (Unavailable, PostroomError):  # the second one is a fault of the daemon
            return "away"
        print(error, flush=True)
        return "lost"


def _end_processes(run: str) -> None:
    """End everything that a run has started, wherever it went: each process has the run's id in its environment."""
    start = time.monotonic()
    while (left := list(_find_processes(f"POSTROOM_RUN={run}".encode()))) and time.monotonic() < start + 2 * GRACE_S:
        for pid in left:
            with suppress(ProcessLookupError):
                os.kill(pid, signal.SIGTERM if time.monotonic() < start + GRACE_S else signal.SIGKILL)
        time.sleep(0.1)


def _find_processes(mark: bytes) -> Iterator[int]:
    if sys.platform == "darwin":
        listed = subprocess.run(["ps", "axeww", "-o", "pid=,command="], capture_output=True, timeout=5).stdout
        yield from (int(line.split()[0]) for line in listed.splitlines() if mark in line)
    for file in Path("/proc").glob("[0-9]*/environ"):
        with suppress(OSError):  # it has ended, or is another user's
            if mark in file.read_bytes():
                yield int(file.parent.name)


if __name__ == "__main__":
    main(was_killed="lost" in sys.argv)
