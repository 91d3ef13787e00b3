"""`--check-turns`: check the turns in which an agent has changed files without a todo."""

from collections.abc import Callable

from postroom.checking.outcome import Outcome
from postroom.core.check_requests import Duties, Start
from postroom.terminal.checker.connection import Connection
from postroom.terminal.checker.execution.background import BackgroundChecks
from postroom.terminal.checker.git_state.agent_folder import AgentFolder
from postroom.terminal.checker.git_state.submission import Submission
from postroom.terminal.checker.handlers.replies import describe_failure


class TurnChecks:
    """Compares the end of each turn with its beginning, so the agent is not blamed for what its person has edited."""

    def __init__(
        self, connection: Connection, checks: BackgroundChecks, *, find_folder: Callable[..., AgentFolder]
    ) -> None:
        self._connection = connection
        self._checks = checks
        self._find_folder = find_folder
        self._turn = 0
        self._is_in_turn = False
        self._before: Start | None = None
        """The files that the next check compares with. None before the first turn, and during one with a todo."""
        self.submission: Submission | None = None
        """What is being checked."""

    def follow(self, duties: Duties) -> None:
        """Take the next step for the agent's present turn."""
        if duties.turn != self._turn:
            self._begin_turn(duties.turn)
        if duties.holds_todo or any(request.todo_id for request in duties.requests):
            self._before = None
            self.submission = None
        if self._is_in_turn:
            folder = self._find_folder()
            if self._before and self._before.directory != str(folder.root):  # it has entered or left a worktree
                self._before = folder.read_files()
            if not duties.is_in_turn:
                self._end_turn(folder)
        if self.submission:
            self._report(self.submission)

    def _begin_turn(self, turn: int) -> None:
        """The work of a turn whose check has not finished is checked with this one's, unless a person has edited.

        A turn whose beginning or end was not seen is not checked, since a person may have edited before or after it.
        """
        unfinished = self.submission
        self._turn = turn
        self._is_in_turn = True
        self.submission = None
        earlier = self._before
        self._before = None  # in case the files cannot be read
        folder = self._find_folder()
        files = folder.read_files()
        is_untouched = unfinished and folder.git.tree_of(files.commit) == unfinished.tree
        self._before = earlier if is_untouched else files

    def _end_turn(self, folder: AgentFolder) -> None:
        self._is_in_turn = False
        files = folder.read_files()
        if self._before and folder.git.tree_of(self._before.commit) != folder.git.tree_of(files.commit):
            self.submission = folder.submit_turn(self._before, files)
        else:
            self._before = files

    def _report(self, submission: Submission) -> None:
        result = self._checks.result_of(submission)
        if result is None:
            return
        folder = self._find_folder(str(submission.root))
        files = folder.read_files()
        if result.outcome is Outcome.FAILED and folder.git.tree_of(files.commit) == submission.tree:
            text = describe_failure(result, f"the files in {submission.root}")
            self._connection.mail_turn_failure(self._turn, text)
        self.submission = None
        self._before = files
