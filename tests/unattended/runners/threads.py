"""A launcher that runs the real supervisor in a thread of the test's process, which saves an interpreter's start."""

import fcntl
from concurrent.futures import ThreadPoolExecutor
from functools import partial

from patience import PATIENCE_S
from postroom.core.address import ADMIN_TOKEN, SOCKET, Daemon
from postroom.core.request import call_with_headers
from postroom.core.version import VERSION, VERSION_HEADER
from postroom.errors import NotFound
from postroom.unattended.runners.job import Job
from postroom.unattended.runners.run_files import RunFiles
from postroom.unattended.runners.supervisor import supervise


class ThreadLauncher:
    """Unlike a process, a thread cannot be killed, and it adopts no orphans. Tests of that are journeys."""

    def __init__(self):
        self._pool = ThreadPoolExecutor(max_workers=32, thread_name_prefix="supervisor")
        self._runs = {}
        self._is_closing = False

    def __call__(self, data, run_id, environment):
        if run_id not in self._runs:
            self._runs[run_id] = self._pool.submit(self._supervise, data, run_id, environment())

    def close(self):
        """End the unfinished runs, and raise what a supervisor has raised."""
        self._is_closing = True
        self._pool.shutdown(wait=False)
        for run in self._runs.values():
            run.result(PATIENCE_S)

    def _supervise(self, data, run_id, environment):
        files = RunFiles(data, run_id)
        daemon = Daemon(f"unix:{data / SOCKET}", (data / ADMIN_TOKEN).read_text())
        connection = partial(self._post, daemon)
        with files.job.open() as lock, files.log.open("ab", buffering=0) as log:
            fcntl.flock(lock, fcntl.LOCK_EX)
            job = Job.read(files.job)
            supervise(job, environment, log=log, connection=connection, was_killed=False, daemon_version=VERSION)

    def _post(self, daemon, path, body):
        if self._is_closing:
            raise NotFound("the test has ended")
        return call_with_headers(daemon, {VERSION_HEADER: VERSION}, "POST", path, body, {})
