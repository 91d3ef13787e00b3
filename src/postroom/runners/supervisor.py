"""The process that executes one run, saves its work and reports how it ended.

It outlives the daemon. While the daemon is away the agent works on, until its lease would expire.
"""

import errno
import json
import os
import shutil
import sys
from contextlib import nullcontext, suppress
from dataclasses import asdict, replace
from pathlib import Path
from typing import Any

from postroom.core.address import data_folder
from postroom.runners.job import MIN_FREE_BYTES, Environment, Job, RunFiles
from postroom.runners.programs import TroubleKind
from postroom.runners.supervision.processes import end_processes
from postroom.runners.supervision.steps import Interrupted, Steps
from postroom.runners.supervision.workflow import Verdict, obstructed, work
from postroom.runners.workspaces import disk


def main(run_id: str, *, was_killed: bool) -> None:
    """Execute a job, or finish what a killed supervisor has left of it."""
    files = RunFiles(data_folder(), run_id)
    steps = Steps(Job.read(files.job), Environment(**json.load(sys.stdin)))
    if files.report.exists():
        report = json.loads(files.report.read_text())
        vars(steps.seen).update({key: report[key] for key in vars(steps.seen).keys() & report.keys()})
        steps.heartbeat.start()
    else:
        steps.heartbeat.start()
        report = _build_report(steps, _recover(steps) if was_killed or not steps.job.token else _execute(steps))
        with suppress(OSError):  # a full disk must not hold up the report
            files.write_report(report)
    if not steps.has_unsaved_work:  # otherwise the next attempt saves it
        steps.warn(disk.release(steps.job, steps.workspace, is_handed_over=bool(report.get("pause"))))
    steps.heartbeat.report(report | {"warnings": steps.seen.warnings})
    try:
        for warning in disk.trim(steps.job):  # after the report, since nobody should wait for it
            print(f"[postroom] {warning}")
    finally:
        for file in (files.job, files.report, files.started):
            file.unlink(missing_ok=True)


def _execute(steps: Steps) -> Verdict:
    try:
        steps.job.files.started.touch()
        with disk.Caches(Path(steps.job.data), steps.job.runner).in_use() if steps.job.sandbox else nullcontext():
            return work(steps)
    except (Interrupted, OSError) as error:
        return _failure(error)


def _recover(steps: Steps) -> Verdict:
    end_processes(steps.job.id)
    steps.has_unsaved_work = steps.workspace.exists()
    if not steps.job.token:
        return Verdict(outcome="released", note="an upgrade of Postroom interrupted its run")
    return Verdict(outcome="failed", note="its supervisor was killed")


def _build_report(steps: Steps, verdict: Verdict) -> dict[str, Any]:
    """Save what is left, and blame a full disk for any failure."""
    if steps.has_unsaved_work:
        try:
            steps.save()
        except (OSError, ValueError) as error:  # a power failure may have damaged the workspace's state file
            steps.warn([f"The work could not be saved, and stays in {steps.job.workspace}: {error}"])
    with suppress(OSError):
        if (verdict.outcome == "failed" or verdict.pause) and shutil.disk_usage(steps.job.data).free < MIN_FREE_BYTES:
            verdict = obstructed(f"disk full at {steps.job.data}", TroubleKind.DISK_FULL, output=verdict.note)
    pause = verdict.pause and replace(verdict.pause, reason=steps.redactor.text(verdict.pause.reason))
    return asdict(steps.seen) | asdict(replace(verdict, note=steps.redactor.text(verdict.note), pause=pause))


def _failure(error: Exception) -> Verdict:
    if any(os.strerror(number) in str(error) for number in (errno.ENOSPC, errno.EDQUOT)):  # git gives no errno
        return obstructed("disk full", TroubleKind.DISK_FULL, output=str(error))
    return Verdict(outcome="failed", note=str(error))


if __name__ == "__main__":
    main(sys.argv[1], was_killed="lost" in sys.argv)
