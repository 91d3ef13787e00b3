"""A supervisor's connection to the daemon: it renews the lease, reports progress and fetches the agent's proposals."""

import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import asdict
from typing import Any

from postroom.errors import PostroomError, Unavailable
from postroom.unattended.runners.job import Job
from postroom.unattended.runners.progress import Directive
from postroom.unattended.runners.supervision.journal import Journal

INTERVAL_S = 2.0
RETRY_S = 0.5

Connection = Callable[[str, dict[str, Any]], Any]
"""Posts a body to a path of the daemon. It returns the answer, or raises a PostroomError."""


class Heartbeat:
    """Contacts the daemon from a thread, so that neither a slow fetch nor a hanging daemon holds up the other."""

    def __init__(self, job: Job, journal: Journal, connection: Connection) -> None:
        self.directive = Directive(claim="claimed")
        self._job = job
        self._journal = journal
        self._connection = connection
        self._renewed_at = time.monotonic()
        self._sending = threading.Lock()

    @contextmanager
    def beating(self) -> Iterator[None]:
        """Renew the lease until the block ends."""
        stopped = threading.Event()
        thread = threading.Thread(target=self._beat_until, args=[stopped], daemon=True)
        thread.start()
        try:
            yield
        finally:
            stopped.set()
            thread.join()

    @property
    def interruption(self) -> str | None:
        """Why the run's processes must end now."""
        if self.directive.claim == "lost":
            return "its todo was taken back"
        if time.monotonic() > self._renewed_at + 0.9 * self._job.lease_s:  # the rest is for ending them
            return "the daemon did not answer in time to renew the todo's lease"
        return None

    def synchronize(self) -> Directive:
        """Return a current directive, and wait for the daemon if it is away."""
        while not self._beat():
            if not self._job.files.job.exists():
                self.directive = Directive(claim="lost")
                break
            time.sleep(RETRY_S)
        return self.directive

    def report(self, report: dict[str, Any]) -> None:
        """Send the final report until the daemon answers, or the data folder is gone."""
        while self._job.files.job.exists():
            try:
                self._post("", report)
                return
            except Unavailable:
                time.sleep(RETRY_S)

    def _beat_until(self, stopped: threading.Event) -> None:
        while not stopped.wait(min(self._job.lease_s / 4, INTERVAL_S)):
            self._beat()

    def _beat(self) -> bool:
        """Send the observations, and return whether the daemon has answered."""
        with self._sending:
            sent_at = time.monotonic()
            try:
                answer = self._post("/progress", asdict(self._journal.observations))
            except Unavailable:
                return False
            self.directive = Directive(**answer) if answer else Directive(claim="lost")
            self._renewed_at = sent_at
            return True

    def _post(self, path: str, body: dict[str, Any]) -> Any:
        """Return the answer, or None for a refusal; raise Unavailable if a retry may succeed."""
        # A daemon of another version must be able to read why this run ends, although it lacks some fields.
        values = {name: value for name, value in body.items() if value not in (None, [])}
        try:
            return self._connection(f"/v1/runs/{self._job.id}{path}", values)
        except PostroomError as error:
            if type(error) in (Unavailable, PostroomError):  # the base class stands for status 500
                raise Unavailable(str(error)) from error
            self._journal.announce(str(error))
            return None
