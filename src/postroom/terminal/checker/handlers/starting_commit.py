"""Run the check on the files with which an agent starts, so that a bad command is found before any work is done."""

import os
import time
from dataclasses import replace

from postroom.checking.outcome import Outcome
from postroom.core.files import warn_on_error
from postroom.core.redaction import Redactor
from postroom.core.text import printable
from postroom.provisioning.refusals import NEEDS_DOCKER
from postroom.terminal.checker.connection import Connection
from postroom.terminal.checker.execution.background import BackgroundChecks
from postroom.terminal.checker.execution.past_verdicts import has_verdict_on
from postroom.terminal.checker.execution.runner import Result
from postroom.terminal.checker.git_state.agent_folder import AgentFolder
from postroom.terminal.checker.git_state.submission import Submission
from postroom.terminal.checker.launch import sandbox_consent
from postroom.terminal.checker.launch.start import Launch

FIRST_PAUSE_S = 2.0
LONGEST_PAUSE_S = 60.0


class StartCheck:
    """The check of the commit on which an agent is launched.

    Its verdict stays in the history, where claims find it, and where it sets the time limit of later runs.
    Without a verdict, the daemon lets further todos wait. The run is then repeated until there is one.
    """

    def __init__(
        self, launch: Launch, connection: Connection, checks: BackgroundChecks, folder: AgentFolder, *, must_learn: bool
    ) -> None:
        """With `must_learn`, the run takes place even if its verdict is known."""
        self._launch = launch
        self._connection = connection
        self._checks = checks
        self._folder = folder
        self._is_reported = False
        self._refusals: list[str] = []
        self._pause_s = FIRST_PAUSE_S
        self._started_at = time.monotonic()
        self._repeat_at: float | None = None
        self.submission: Submission | None = None
        """What is being checked."""
        if launch.checks_start and (must_learn or not has_verdict_on(launch, folder.git, launch.head)):
            self.submission = replace(folder.submit_start(launch.head), is_users=launch.has_users_files)

    def follow(self) -> None:
        """Take the next step. Raise Unavailable while the daemon is away."""
        if self._repeat_at and time.monotonic() > self._repeat_at:
            has_problem = self._connection.await_duties("", 0).has_problem  # any agent's verdict ends it
            self._repeat_at = None
            if has_problem:
                self._begin(self._folder.read_files().commit)
        if self.submission and (result := self._checks.result_of(self.submission)):
            self._finish(self.submission, result)

    def _begin(self, commit: str) -> None:
        self.submission = self._folder.submit_start(commit)
        self._started_at = time.monotonic()

    def _finish(self, submission: Submission, result: Result) -> None:
        if submission.is_users:
            self._refusals = result.refusals
        refusals = self._refusals or result.refusals
        if NEEDS_DOCKER in refusals and submission.is_users:
            sandbox_consent.note_need_of_docker(self._folder.git)
        if result.outcome is not Outcome.NO_VERDICT or result.lacks_tests:
            sentences = list(result.refusals)
            if result.learned_hosts:
                sentences.insert(
                    0,
                    f"Your tests contact {', '.join(result.learned_hosts)}, so the sandbox allows that in later checks",
                )
            notice = ". ".join(sentences)
            self._connection.record_problem(None, notice=notice or None)
            if notice:
                self._write_to_terminal(notice)
            self.submission = None
            return
        if not self._is_reported:
            files = self._folder.read_files().commit
            if submission.commit == self._launch.head != files:  # the tests may need uncommitted files
                self._begin(files)
                return
            problem = ". ".join([result.obstacle, *refusals])
            self._connection.record_problem(problem)
            self._is_reported = True
            command = self._launch.shown_command
            self._write_to_terminal(f"`{command}` gives no verdict, so todos wait: {problem}. See `postroom status`")
        self.submission = None
        now = time.monotonic()
        if not result.was_cut_off:
            self._repeat_at = now + max(self._pause_s, now - self._started_at)
        self._pause_s = min(2 * self._pause_s, LONGEST_PAUSE_S)

    def _write_to_terminal(self, text: str) -> None:
        launch = self._launch
        if not launch.terminal:
            return
        line = printable(Redactor(launch.secrets).text(f"postroom: {text}."))
        with warn_on_error(__name__, "cannot write to the agent's terminal"):
            descriptor = os.open(launch.terminal, os.O_WRONLY | os.O_NOCTTY | os.O_NONBLOCK)
            with open(descriptor, "wb", buffering=0) as terminal:
                terminal.write(f"\r\n{line}\r\n".encode())
