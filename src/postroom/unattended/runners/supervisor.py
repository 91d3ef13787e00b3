"""The process that executes one run, saves its work and reports how it ended, whatever goes wrong.

It outlives the daemon. While the daemon is away the agent works on, until its lease would expire.
"""

import json
import math
import shutil
import sys
import traceback
from contextlib import nullcontext, suppress
from dataclasses import asdict, fields, replace
from functools import partial
from pathlib import Path
from typing import Any, BinaryIO

from postroom.core.address import data_folder
from postroom.core.file_locks import locked
from postroom.core.files import FULL_DISK, MIN_FREE_BYTES
from postroom.core.redaction import Redactor
from postroom.core.version import call_internal, find_mismatch
from postroom.programs import TroubleKind, program_for
from postroom.programs.turn import read_own_budget
from postroom.sandbox.cleanup import adopt_orphans, end_processes
from postroom.sandbox.config import Environment
from postroom.sandbox.kinds import isolation_for
from postroom.sandbox.model import Interrupted
from postroom.unattended.runners import fork_server
from postroom.unattended.runners.job import Job
from postroom.unattended.runners.process_markers import marker_of, side_marker_of
from postroom.unattended.runners.run_files import RunFiles
from postroom.unattended.runners.supervision.heartbeat import Connection, Heartbeat
from postroom.unattended.runners.supervision.journal import Journal
from postroom.unattended.runners.supervision.person import Terminal
from postroom.unattended.runners.supervision.state_machine import Verdict, obstructed
from postroom.unattended.runners.supervision.steps import Steps
from postroom.unattended.runners.timeline import Timeline
from postroom.unattended.runners.workspaces import disk
from postroom.unattended.runners.workspaces.free_space import make_room


def main(run_id: str, *, was_killed: bool, daemon_version: str | None) -> None:
    """Supervise a run as a process of its own, with the environment on stdin and the log as stdout."""
    job = Job.read(RunFiles(data_folder(), run_id).job)
    environment = Environment(**json.load(sys.stdin))
    if not isolation_for(job.config.sandbox_config).contains_processes:
        adopt_orphans()
    with open(sys.stdout.fileno(), "wb", buffering=0, closefd=False) as log:
        connection = partial(call_internal, "POST")
        supervise(
            job, environment, log=log, connection=connection, was_killed=was_killed, daemon_version=daemon_version
        )


def supervise(
    job: Job,
    environment: Environment,
    *,
    log: BinaryIO,
    connection: Connection,
    was_killed: bool,
    daemon_version: str | None,
) -> None:
    """Execute a job, or finish what a killed supervisor has left of it."""
    files = job.files
    terminal = Terminal(job.take) if job.take else None
    redactor = Redactor(environment.secrets)
    timeline = Timeline(files.timeline, redactor)
    journal = Journal(job.config.runner, redactor, log, timeline, terminal.say if terminal else None)
    journal.redactor.learn({job.token: "the run's token"})
    heartbeat = Heartbeat(job, journal, connection)
    report = _read_report(files)
    _restore_observations(journal, _read_usage(files) | report)
    with heartbeat.beating():
        try:
            steps = Steps(job, environment, journal, heartbeat, terminal)
            has_made_room = False
            if not report:
                is_interrupted = was_killed or not job.token  # a job of release 0.2 has no token
                verdict = _recover(steps) if is_interrupted else _execute(steps, journal, daemon_version)
                verdict = _blame_disk(job, verdict)
                has_made_room = _make_room_after(verdict, job, journal)
                if has_made_room and not job.take:  # a person's run pauses nothing
                    verdict = Verdict(outcome="released", note="the disk was full, so idle workspaces were removed")
                _save_remaining_work(steps, journal)
                report = _build_report(journal, verdict)
                with suppress(OSError):  # a full disk must not hold up the report
                    files.write_report(report)
            if has_made_room and not steps.has_unsaved_work:
                journal.warn(steps.workspace.remove())  # or two todos could evict each other without ever pausing
            elif not steps.has_unsaved_work:  # otherwise the next attempt saves it
                journal.warn(disk.release(job, steps.workspace, is_handed_over=bool(report.get("pause"))))
        except Exception as error:
            verdict = _verdict_for_error(error, journal)
            report = report or _build_report(journal, _blame_disk(job, verdict))
    heartbeat.report(report | {"warnings": journal.observations.warnings})
    if terminal:
        terminal.close()
    try:
        for warning in disk.trim(job):  # after the report, since nobody should wait for it
            journal.announce(warning)
    finally:
        for file in (files.job, files.report, files.usage, files.started):
            file.unlink(missing_ok=True)


def _read_report(files: RunFiles) -> dict[str, Any]:
    with suppress(FileNotFoundError):
        return dict(json.loads(files.report.read_text()))
    return {}


def _read_usage(files: RunFiles) -> dict[str, Any]:
    with suppress(FileNotFoundError, ValueError):  # a power failure may leave it empty
        return dict(json.loads(files.usage.read_text()))
    return {}


def _restore_observations(journal: Journal, report: dict[str, Any]) -> None:
    """Take over the observations in the report of a killed supervisor, so that heartbeats do not erase them."""
    for field in fields(journal.observations):
        if field.name in report:
            setattr(journal.observations, field.name, report[field.name])


def _execute(steps: Steps, journal: Journal, daemon_version: str | None) -> Verdict:
    if mismatch := find_mismatch(daemon_version, they="the daemon", we="the installed code"):
        resume = f"postroom runner resume {steps.job.config.runner}"
        return obstructed(mismatch, advice=f"Restart the daemon, and then run `{resume}`.")
    try:
        config = steps.job.config
        isolation = isolation_for(config.sandbox_config)
        steps.job.files.started.touch()
        _await_expired_runs(steps.job)
        caches = disk.Caches(Path(config.data), config.runner)
        with caches.in_use() if isolation.has_own_home else nullcontext():
            return steps.work()
    except Exception as error:
        journal.timeline.close()
        return _verdict_for_error(error, journal)


def _await_expired_runs(job: Job) -> None:
    """Wait for the subject's earlier supervisors. On a machine that was suspended, one may still use the workspace."""
    for run_id in job.start.expired_runs:
        with suppress(FileNotFoundError), locked(RunFiles(Path(job.config.data), run_id).job):
            _end_processes_of(run_id)


def _end_processes_of(run_id: str) -> None:
    end_processes(marker_of(run_id))
    end_processes(side_marker_of(run_id))


def _recover(steps: Steps) -> Verdict:
    """End the processes of a run whose supervisor is gone, and return its verdict."""
    _end_processes_of(steps.job.id)
    steps.has_unsaved_work = steps.workspace.exists() and not steps.job.start.is_review
    if not steps.job.token:
        return Verdict(outcome="released", note="an upgrade of Postroom interrupted its run")
    config = steps.job.config
    if read_own_budget(program_for(config.program, config.arguments, protocol=config.protocol)) < math.inf:
        return Verdict(outcome="failed", note="its supervisor was killed, and its budget may be used up", retry=False)
    return Verdict(outcome="failed", note="its supervisor was killed")


def _save_remaining_work(steps: Steps, journal: Journal) -> None:
    if steps.has_unsaved_work:
        try:
            steps.save()
        except Exception as error:  # an agent or a power failure may have damaged the workspace
            journal.warn([f"The work could not be saved, and stays in {steps.job.workspace}: {error}"])


def _blame_disk(job: Job, verdict: Verdict) -> Verdict:
    """If the disk is full, blame that for any failure. A setup may have deleted its files after it ran out of space."""
    data = job.config.data
    if verdict.outcome != "failed" and not verdict.pause:
        return verdict
    has_not_started = verdict.pause and verdict.pause.cause in (TroubleKind.CONFIGURATION, "broken_base")
    is_full = has_not_started and any(message.lower() in verdict.note.lower() for message in FULL_DISK)
    with suppress(OSError):
        is_full = is_full or shutil.disk_usage(data).free < MIN_FREE_BYTES
    return obstructed(f"disk full at {data}", TroubleKind.DISK_FULL, output=verdict.note) if is_full else verdict


def _make_room_after(verdict: Verdict, job: Job, journal: Journal) -> bool:
    """If a full disk has stopped the run, remove idle workspaces. Return whether there were any."""
    if not (verdict.outcome == "released" and verdict.pause and verdict.pause.cause == TroubleKind.DISK_FULL):
        return False
    freed = make_room(Path(job.config.data), has_run_out=True)
    for warning in freed.warnings:  # they are about other subjects, so only the log gets them
        with suppress(OSError):
            journal.announce(warning)
    return bool(freed.workspaces)


def _build_report(journal: Journal, verdict: Verdict) -> dict[str, Any]:
    """Return the report for the daemon, without secrets."""
    redact = journal.redactor.text
    verdict = replace(verdict, note=redact(verdict.note))
    if pause := verdict.pause:
        verdict = replace(verdict, pause=replace(pause, reason=redact(pause.reason)))
    return asdict(journal.observations) | asdict(verdict)


def _verdict_for_error(error: Exception, journal: Journal) -> Verdict:
    if any(message in str(error) for message in FULL_DISK):  # git gives no errno
        return obstructed("disk full", TroubleKind.DISK_FULL, output=str(error))
    if isinstance(error, Interrupted | OSError):
        return Verdict(outcome="failed", note=str(error))
    with suppress(OSError):
        trace = "".join(traceback.format_exception(error)).strip()
        journal.announce(f"an error of Postroom\n{trace}")
    return Verdict(outcome="failed", note=f"Postroom had an internal error; the run's log has the details\n{error!r}")


if __name__ == "__main__":
    run_id, *flags = fork_server.serve()
    version = next((flag.removeprefix("version=") for flag in flags if flag.startswith("version=")), None)
    main(run_id, was_killed="lost" in flags, daemon_version=version)
