"""Runs checks in threads, for as long as somebody wants their results."""

import logging
import threading
from collections.abc import Callable, Collection

from postroom.core.check_requests import CheckProgress
from postroom.sandbox.cleanup import GRACE_S
from postroom.sandbox.model import Interrupted
from postroom.terminal.checker.execution.runner import CheckRunner, Result
from postroom.terminal.checker.git_state.submission import Submission

logger = logging.getLogger(__name__)


class _CheckThread(threading.Thread):
    def __init__(self, runner: CheckRunner, submission: Submission, on_end: Callable[[], None]) -> None:
        super().__init__(daemon=True)
        self._runner = runner
        self._submission = submission
        self._on_end = on_end
        self.cancelled = threading.Event()
        self.progress: CheckProgress | None = None
        self.result: Result | None = None
        self.error: Exception | None = None

    def run(self) -> None:
        try:
            self.result = self._runner.run(self._submission, self.cancelled.is_set, self._show)
        except Interrupted:
            logger.info("The check of %.7s was withdrawn", self._submission.commit)
        except Exception as error:  # the agent must not wait for ever
            self.error = error
        self._on_end()

    def _show(self, progress: CheckProgress) -> None:
        """Is called again and again during a wait, which ends here if the check is withdrawn."""
        if self.cancelled.is_set():
            raise Interrupted("the check was withdrawn")
        if progress != self.progress:
            self.progress = progress
            logger.info("The check of %.7s %s", self._submission.commit, progress.describe())


class BackgroundChecks:
    """The checks that are running or have ended, one for each submission. Requests for the same files share one."""

    def __init__(self, runner: CheckRunner, *, on_end: Callable[[], None]) -> None:
        self._runner = runner
        self._on_end = on_end
        self._threads: dict[object, _CheckThread] = {}
        self._ending: list[_CheckThread] = []

    def result_of(self, submission: Submission) -> Result | None:
        """Return None while the check runs. The first call starts it. If Postroom itself fails, raise that error."""
        if submission.is_untouched:
            return Result()
        if submission.key not in self._threads:
            self._threads[submission.key] = _CheckThread(self._runner, submission, self._on_end)
            self._threads[submission.key].start()
        thread = self._threads[submission.key]
        if thread.error:
            raise thread.error
        return thread.result

    def progress_of(self, submission: Submission) -> CheckProgress | None:
        return self._threads[submission.key].progress

    def keep_only(self, submissions: Collection[Submission]) -> None:
        """End the other checks, and forget their results."""
        for key in self._threads.keys() - {submission.key for submission in submissions}:
            thread = self._threads.pop(key)
            thread.cancelled.set()
            self._ending.append(thread)
        self._ending = [thread for thread in self._ending if thread.is_alive()]

    def close(self) -> None:
        """End all checks, and wait until their commands are gone."""
        self.keep_only([])
        for thread in self._ending:
            thread.join(3 * GRACE_S)
