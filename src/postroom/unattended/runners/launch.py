"""Start supervisor processes, and delete the files of old runs."""

import fcntl
import json
import os
import shutil
import time
from collections.abc import Callable
from contextlib import suppress
from dataclasses import asdict
from pathlib import Path

from postroom.core.caller import SESSIONS
from postroom.core.version import VERSION
from postroom.sandbox.config import Environment
from postroom.unattended.runners.fork_server import Descriptors, ForkServer
from postroom.unattended.runners.run_files import RunFiles

KEEP_S = 14 * 86_400

Launcher = Callable[[Path, str, Callable[[], Environment]], None]
"""Has a run executed, as `ensure_supervisor` does. It is called in a thread, repeatedly until the run has ended."""

_supervisors = ForkServer("postroom.unattended.runners.supervisor")


def ensure_supervisor(data: Path, run_id: str, environment: Callable[[], Environment]) -> None:
    """Start a run's supervisor unless it has one. The supervisor inherits the lock on the job file."""
    files = RunFiles(data, run_id)
    with suppress(FileNotFoundError, BlockingIOError, BrokenPipeError), files.job.open() as job:
        fcntl.flock(job, fcntl.LOCK_EX | fcntl.LOCK_NB)
        files.job.stat()  # the last holder of the lock may have finished
        arguments = [run_id, f"version={VERSION}"]
        if files.started.exists():  # an earlier supervisor was killed
            arguments.append("lost")
        variables = supervisor_variables() | {"POSTROOM_DATA": str(data)}
        read_end, write_end = os.pipe()
        with open(write_end, "w") as pipe:
            with open(read_end) as stdin, files.log.open("ab") as log:
                descriptors = Descriptors(input=stdin.fileno(), output=log.fileno(), lock=job.fileno())
                _supervisors.fork(arguments, descriptors, variables)
            json.dump(asdict(environment()), pipe)


def supervisor_variables() -> dict[str, str]:
    """Return the daemon's variables. Unlike a run, its supervisor keeps the credentials that `git fetch` may need."""
    return {key: os.environ[key] for key in os.environ if not key.startswith(("POSTROOM_", *SESSIONS))}


def delete_old_files(data: Path) -> None:
    """Delete logs and images after 14 days. The log of a run that has not reported is kept."""
    for log in data.glob("runs/*.log"):
        files = RunFiles(data, log.stem)
        with suppress(FileNotFoundError):
            if log.stat().st_mtime < time.time() - KEEP_S and not files.job.exists():
                shutil.rmtree(files.images, ignore_errors=True)
                shutil.rmtree(files.screenshots, ignore_errors=True)
                shutil.rmtree(files.requests, ignore_errors=True)
                files.task.unlink(missing_ok=True)
                files.sections.unlink(missing_ok=True)
                files.timeline.unlink(missing_ok=True)
                log.unlink()
