"""The part of parsing a program's output that all adapters share."""

import math
import os
import re
import time
from collections.abc import Iterable
from typing import ClassVar

from postroom.core.exits import describe_exit
from postroom.core.untrusted import UntrustedFolder
from postroom.programs.events import Event
from postroom.programs.model import NO_USAGE, Denial, ProgramResult, Trouble, Usage

ADVICE = "To allow it, extend the runner's settings by:"
MAX_TAIL = 2000
MAX_DENIALS = 10
MAX_TARGET = 200
MAX_REMEMBERED_REQUESTS = 10_000
ESTIMATE_MARGIN = 1.1
"""An estimate misses the request that was under way, and those that a program makes on the side."""
COLOR = re.compile(r"\x1b\[[0-9;]*m")
SESSION_ID = re.compile(r"\w[\w.-]{0,199}", re.ASCII)


class RequestTally:
    """Adds up requests to the model. Each may be seen several times, and counts with its highest values."""

    def __init__(self) -> None:
        self.total = NO_USAGE
        self._seen: dict[str, Usage] = {}

    def observe(self, id: str, usage: Usage) -> None:
        earlier = self._seen.get(id, NO_USAGE)
        self._seen[id] = earlier.at_least(usage)
        self.total += self._seen[id] - earlier
        if len(self._seen) > MAX_REMEMBERED_REQUESTS:
            del self._seen[next(iter(self._seen))]


class Parser:
    """Follows the stdout and stderr of one invocation, holding no more than a few lines in memory."""

    sessions_folder: ClassVar[str] = ""
    """Where the program's own folder has the files for `find_session_files`, if its output lacks some usage."""

    def __init__(self, *, spent: Usage) -> None:
        self.session: str | None = None
        """The conversation's id, as soon as the program prints it."""
        self.trouble: Trouble | None = None
        """Set as soon as it is pointless to wait for the program."""
        self.usage = NO_USAGE
        """The usage of this invocation so far."""
        self.budget_usd = math.inf
        """The cost at which the program stops by itself, and so the most that an estimate can be."""
        self.counts_from = time.time()
        """Earlier records in the session's files are accounted for."""
        self.awaits_model = False
        """Whether the program is known to run no tool, so that only the model can keep it silent."""
        self._priced_tokens = 0
        self._spent = spent
        self._suspected: Trouble | None = None
        """Trouble that the program may overcome by retrying. It counts if no answer from the model follows."""
        self._turn_ended = False
        self._session_lost = False
        self._message = ""
        self._error = ""
        self._tail = ""
        self._denials: list[Denial] = []
        self._has_more_denials = False

    @property
    def owes_cost(self) -> bool:
        """Whether the model has answered since the program last reported its cost."""
        return self.usage.input_tokens > self._priced_tokens

    def feed(self, line: str) -> None:
        """Read one line of output, in any format."""
        event = Event.parse(line)
        earlier_usd = self.usage.cost_usd
        if event and self._read_event(event):
            if self.usage.cost_usd != earlier_usd:
                self._priced_tokens = self.usage.input_tokens
            return
        line = COLOR.sub("", line).rstrip("\r\n")
        self._tail = f"{self._tail}\n{line[-MAX_TAIL:]}"[-MAX_TAIL:]
        self._read_plain(line[:MAX_TAIL])

    def find_session_files(self, folder: UntrustedFolder) -> Iterable[tuple[str, os.stat_result]]:
        """Return the path and status of the files that may record the session or its subagents."""
        return ()

    def read_record(self, record: Event, path: str) -> None:
        """Update the usage from a new line in one of those files. It must never fall."""

    def finish(self, exit_code: int) -> ProgramResult:
        """Return the result after the program has exited or was killed."""
        succeeded = self._has_succeeded(exit_code)
        note = self._success_note() if succeeded else f"{self._failure_note()}\n{describe_exit(exit_code)}"
        session_lost = self._session_lost and not succeeded
        denied = ", ".join(map(str, self._denials))
        if self._has_more_denials:
            denied += " and more (see the log)"
        return ProgramResult(
            succeeded=succeeded,
            note=note.strip(),
            session=None if session_lost else self.session,
            usage=self.usage,
            session_lost=session_lost,
            trouble=None if succeeded or session_lost else self.trouble or self._suspected,
            denials=tuple(self._denials),
            advice=f"permission denied for {denied}. {ADVICE} {self._allowing_setting()}" if denied else "",
            last_message=self._message,
        )

    def _read_event(self, event: Event) -> bool:
        """Update the state from an event, and return whether its type is known."""
        return False

    def _read_plain(self, line: str) -> None:
        """Update the state from a line that is not an event."""

    def _allowing_setting(self) -> str:
        """Return the runner setting that allows the denied calls."""
        return ""

    def _has_succeeded(self, exit_code: int) -> bool:
        """Go by the closing event: Claude Code exits with 0 when interrupted, Codex when a hook drops its prompt."""
        return self._turn_ended

    def _success_note(self) -> str:
        return self._message

    def _failure_note(self) -> str:
        return self._error or f"the program ended without a recognizable result\n{self._message}{self._tail}".strip()

    def _set_session(self, id: Event) -> None:
        if self.session is None and SESSION_ID.fullmatch(id.text):  # the id becomes a command-line argument
            self.session = id.text

    def _deny(self, denial: Denial) -> None:
        if len(denial.target) > MAX_TARGET:
            denial = Denial(tool=denial.tool, target=f"{denial.target[:MAX_TARGET]}…")
        if denial in self._denials:
            return
        if len(self._denials) < MAX_DENIALS:
            self._denials.append(denial)
        else:
            self._has_more_denials = True
