"""The checker: a process beside one agent program, which alone has the check's command and the user's variables.

It follows the state that the daemon shows it, so a restart of the daemon loses nothing. It ends after the program,
once the last completion has its verdict.
"""

import logging
import threading
import time
from collections.abc import Callable, Sequence
from contextlib import suppress
from functools import partial
from logging.handlers import RotatingFileHandler

from postroom.core.check_requests import CheckRequest, Duties
from postroom.core.process import find_process
from postroom.errors import PostroomError, Unavailable
from postroom.provisioning.confinement import Confinement
from postroom.provisioning.templates import Templates
from postroom.sandbox.child_process import read_request
from postroom.sandbox.config import SandboxConfig
from postroom.terminal.checker.connection import Connection, is_daemon_away
from postroom.terminal.checker.execution.background import BackgroundChecks
from postroom.terminal.checker.execution.runner import CheckRunner
from postroom.terminal.checker.git_state.folder_finder import FolderFinder
from postroom.terminal.checker.handlers.claim import ClaimHandler
from postroom.terminal.checker.handlers.completion import CompletionHandler
from postroom.terminal.checker.handlers.starting_commit import StartCheck
from postroom.terminal.checker.handlers.turn import TurnChecks
from postroom.terminal.checker.launch.start import Launch
from postroom.terminal.checker.redaction import RedactingFormatter

POLL_S = 20
PAUSE_S = 0.5
MAX_LOG_BYTES = 1024 * 1024
MAX_OUTAGE_S = 600
"""How long a verdict waits for the daemon after the agent has ended."""

logger = logging.getLogger(__name__)


class Checker:
    """The main loop. One thread waits for the daemon's duties, and the main one acts on the latest."""

    def __init__(self, launch: Launch) -> None:
        self._launch = launch
        self._connection = Connection(launch)
        self._changed = threading.Event()
        self._duties = Duties(version="", requests=[], turn=0, is_in_turn=False, holds_todo=False)
        self._reached_at = time.monotonic()
        self._answered: set[str] = set()
        """The requests that the daemon still shows, although they have been answered."""

        connection = self._connection
        runner = CheckRunner(launch)
        find_folder = FolderFinder(launch).find
        self._checks = BackgroundChecks(runner, on_end=self._changed.set)
        self._claims = ClaimHandler(launch, connection, find_folder=find_folder)
        self._completions = CompletionHandler(launch, connection, self._checks, find_folder=find_folder)
        self._turns = TurnChecks(connection, self._checks, find_folder=find_folder) if launch.checks_turns else None
        self._start = StartCheck(
            launch, connection, self._checks, find_folder(launch.root), must_learn=runner.must_learn_hosts()
        )

    def run(self) -> None:
        listener = threading.Thread(target=self._listen, daemon=True)
        listener.start()
        try:
            while listener.is_alive() and (find_process(self._launch.program) or self._owes_verdict()):
                self._changed.wait(PAUSE_S)
                self._changed.clear()
                with suppress(Unavailable):  # each step is repeated until the daemon has its result
                    self._follow(self._duties)
        finally:
            self._checks.close()
        with suppress(PostroomError):  # the daemon also notices that this process has ended
            self._connection.unregister()

    def _listen(self) -> None:
        """Ends if the daemon no longer knows this checker or its token, or is of another version."""
        while True:
            try:
                self._duties = self._connection.await_duties(self._duties.version, POLL_S)
                self._reached_at = time.monotonic()
                self._changed.set()
            except Unavailable:
                time.sleep(PAUSE_S)
            except PostroomError as refusal:
                logger.error("the daemon has refused this checker: %s", refusal)
                return

    def _owes_verdict(self) -> bool:
        """The program may have proposed a completion in its last moment."""
        duties = self._duties
        try:
            duties = self._connection.await_duties("", 0)
        except Unavailable:
            if time.monotonic() > self._reached_at + MAX_OUTAGE_S:
                return False
        return any(request.kind == "completion" for request in duties.requests)

    def _follow(self, duties: Duties) -> None:
        """Take the next step for each duty, and end the checks whose results nobody wants any more."""
        self._answer(duties.requests)
        wanted = list(self._completions.submissions.values())
        if self._turns:
            self._follow_aside(self._turns, partial(self._turns.follow, duties))
        self._follow_aside(self._start, self._start.follow)
        wanted += [aside.submission for aside in (self._turns, self._start) if aside and aside.submission]
        self._checks.keep_only(wanted)

    def _answer(self, requests: Sequence[CheckRequest]) -> None:
        ids = {request.id for request in requests}
        self._answered &= ids
        self._completions.keep_only(ids)
        for request in requests:
            if request.id in self._answered:
                continue
            if request.kind == "start":
                self._claims.record_start(request)
                self._answered.add(request.id)
            elif self._completions.try_to_answer(request):
                self._answered.add(request.id)

    def _follow_aside(self, aside: TurnChecks | StartCheck, follow: Callable[[], None]) -> None:
        try:
            follow()
        except Exception as error:  # the completions of todos still need this process
            if is_daemon_away(error):
                raise
            logger.exception("a turn or the starting commit is not checked")
            aside.submission = None


if __name__ == "__main__":
    values = read_request()
    handler = RotatingFileHandler(values.pop("log"), maxBytes=MAX_LOG_BYTES, backupCount=1, encoding="utf-8")
    handler.setFormatter(RedactingFormatter(values["secrets"]))
    logging.basicConfig(handlers=[handler], level=logging.INFO)
    values["sandbox"] = SandboxConfig(**values["sandbox"])
    values["templates"] = Templates(**values["templates"])
    values["confinement"] = Confinement.from_json(values["confinement"])
    Checker(Launch(**values)).run()
