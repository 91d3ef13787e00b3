"""The checker: a process beside one agent program, which alone has the check's command and the user's variables.

It follows the state that the daemon shows it, so a restart of the daemon loses nothing. It ends after the program,
once the last completion has its verdict.
"""

import logging
import os
import threading
import time
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from itertools import pairwise
from logging.handlers import RotatingFileHandler
from pathlib import Path

import psutil

from postroom.core.check_requests import Duties
from postroom.core.files import warn_on_error
from postroom.core.process import find_process, inspection_errors, read_directory
from postroom.core.repository import find_root
from postroom.errors import PostroomError, Unavailable
from postroom.git.repository import Repository
from postroom.provisioning.confinement import Confinement
from postroom.provisioning.templates import Templates
from postroom.sandbox.child_process import read_request
from postroom.sandbox.config import SandboxConfig
from postroom.terminal.checker.connection import Connection, is_daemon_away
from postroom.terminal.checker.execution.background import Jobs
from postroom.terminal.checker.execution.runner import CheckRunner
from postroom.terminal.checker.git_state.agent_folder import AgentFolder
from postroom.terminal.checker.handlers.completion import Answers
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
    """One thread waits for the daemon's duties, and the main one acts on the latest."""

    def __init__(self, launch: Launch) -> None:
        self._launch = launch
        self._home = Repository(launch.root)
        self._connection = Connection(launch)
        self._changed = threading.Event()
        self._duties = Duties(version="", requests=[], turn=0, is_in_turn=False, holds_todo=False)
        self._reached_at = time.monotonic()
        self._has_program_moved = False

        runner = CheckRunner(launch)
        self._jobs = Jobs(runner, on_end=self._changed.set)
        self._answers = Answers(launch, self._connection, self._jobs, find_folder=self._find_folder)
        self._turns = None
        if launch.checks_turns:
            self._turns = TurnChecks(self._connection, self._jobs, find_folder=self._find_folder)
        self._start = StartCheck(
            launch, self._connection, self._jobs, self._find_folder(launch.root), must_learn=runner.must_learn_hosts()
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
            self._jobs.close()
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
        self._answers.follow(duties.requests)
        wanted = list(self._answers.submissions.values())
        if self._turns:
            self._follow_aside(self._turns, partial(self._turns.follow, duties))
        self._follow_aside(self._start, self._start.follow)
        wanted += [aside.submission for aside in (self._turns, self._start) if aside and aside.submission]
        self._jobs.keep_only(wanted)

    def _follow_aside(self, aside: TurnChecks | StartCheck, follow: Callable[[], None]) -> None:
        try:
            follow()
        except Exception as error:  # the completions of todos still need this process
            if is_daemon_away(error):
                raise
            logger.exception("a turn or the starting commit is not checked")
            aside.submission = None

    def _find_folder(self, directory: str | None = None) -> AgentFolder:
        """Return the worktree from which the agent has called, or in which it works. No other clone counts."""
        secrets = self._launch.templates.secrets
        for candidate in (directory, self._find_program_directory()):
            if candidate and os.path.isabs(candidate):
                root = find_root(Path(candidate).resolve())  # outside any checkout it is "/", which has no name
                with warn_on_error(__name__, f"git cannot read {root}, so it does not count as a worktree"):
                    if root == self._home.folder or (root.name and Repository(root).git_dir == self._home.git_dir):
                        return AgentFolder(root, secrets)
        return AgentFolder(self._home.folder, secrets)

    def _find_program_directory(self) -> str | None:
        """Claude Code enters a worktree itself. Codex stays where it is, and starts its servers there."""
        program = find_process(self._launch.program)
        directory = read_directory(program.pid) if program else None
        if program is None or directory is None:
            return None
        if find_root(Path(directory)) != self._home.folder:
            self._has_program_moved = True
        if self._has_program_moved:
            return directory
        return _find_server_directory(program.pid) or directory


def _find_server_directory(pid: int) -> str | None:
    """Return where a program has started `postroom mcp`."""
    with suppress(*inspection_errors()):  # the program or a child has ended, or is another user's
        for child in psutil.Process(pid).children(recursive=True):
            with suppress(*inspection_errors()):
                if ("postroom", "mcp") in pairwise(map(os.path.basename, child.cmdline())):
                    return child.cwd()
    return None


if __name__ == "__main__":
    values = read_request()
    handler = RotatingFileHandler(values.pop("log"), maxBytes=MAX_LOG_BYTES, backupCount=1, encoding="utf-8")
    handler.setFormatter(RedactingFormatter(values["secrets"]))
    logging.basicConfig(handlers=[handler], level=logging.INFO)
    values["sandbox"] = SandboxConfig(**values["sandbox"])
    values["templates"] = Templates(**values["templates"])
    values["confinement"] = Confinement.from_json(values["confinement"])
    Checker(Launch(**values)).run()
