"""The interface of a program adapter, and the parsing that all adapters share."""

import re
import shlex
import sys
from abc import ABC, abstractmethod
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import ClassVar

from postroom.runners.programs.events import Event
from postroom.runners.programs.model import (
    NO_USAGE,
    Denial,
    Entry,
    EntryKind,
    Invocation,
    ModelApi,
    Result,
    Trouble,
    Usage,
)

MCP_COMMAND = [sys.executable, "-P", "-m", "postroom", "mcp"]
"""Postroom's MCP server. `-P` keeps the workspace's Python files from shadowing its imports."""
MCP_VARIABLES = ("POSTROOM_TOKEN", "POSTROOM_URL", "POSTROOM_AGENT", "POSTROOM_DATA", "POSTROOM_RUN")
"""The variables that the MCP server inherits from the program."""
MAX_TAIL = 2000
MAX_DENIALS = 10
MAX_TARGET = 200
COLOR = re.compile(r"\x1b\[[0-9;]*m")
SESSION_ID = re.compile(r"\w[\w.-]{0,199}", re.ASCII)


class Parser:
    """Follows the stdout and stderr of one invocation, holding no more than a few lines in memory."""

    def __init__(self, *, spent: Usage) -> None:
        self.session: str | None = None
        """The conversation's id, as soon as the program prints it."""
        self.trouble: Trouble | None = None
        """Set as soon as it is pointless to wait for the program."""
        self.usage = NO_USAGE
        """The usage of this invocation so far."""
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

    def feed(self, line: str) -> None:
        """Read one line of output, in any format."""
        if not ((event := Event.parse(line)) and self._read_event(event)):
            line = COLOR.sub("", line).rstrip("\r\n")
            self._tail = f"{self._tail}\n{line[-MAX_TAIL:]}"[-MAX_TAIL:]
            self._read_plain(line[:MAX_TAIL])

    def finish(self, exit_code: int) -> Result:
        """Return the result after the program has exited or was killed."""
        succeeded = self._has_succeeded(exit_code)
        note = self._success_note() if succeeded else f"{self._failure_note()}\nexit code {exit_code}"
        session_lost = self._session_lost and not succeeded
        denied = ", ".join(map(str, self._denials)) + (" and more (see the log)" if self._has_more_denials else "")
        return Result(
            succeeded=succeeded,
            note=note.strip(),
            session=None if session_lost else self.session,
            usage=self.usage,
            session_lost=session_lost,
            trouble=None if succeeded or session_lost else self.trouble or self._suspected,
            denials=tuple(self._denials),
            advice=f"permission denied for {denied}. To allow it, add: {self._allowing_setting()}" if denied else "",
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


class Program(ABC):
    """An agent program with a runner's arguments."""

    is_known: ClassVar[bool] = True
    """Whether the program gets Postroom's MCP tools and mail hook, reports its progress and can resume."""
    parser_class: ClassVar[type[Parser]]
    hosts: ClassVar[Sequence[str]] = ()
    """What a subscription needs in the sandbox."""
    unneeded_hosts: ClassVar[Sequence[str]] = ()
    """What the program asks for by itself, and can do without."""
    state_folders: ClassVar[Sequence[str]] = ()
    """The folders of the home with its login and conversations, which setup and check must not see."""
    login_variables: ClassVar[Sequence[str]] = ()
    """The variables with a subscription's token. Only the program gets them."""
    login_arguments: ClassVar[Sequence[str]] = ()

    def __init__(
        self,
        executable: str,
        arguments: Sequence[str],
        *,
        repository: str | None,
        attachments: str = "",
        is_sandboxed: bool = False,
    ) -> None:
        self.executable = executable
        self.arguments = list(arguments)
        self.repository = repository
        """The user's checkout, from which the workspace is cloned."""
        self.attachments = attachments
        """A folder outside the workspace that the agent must be able to read, or ""."""
        self.is_sandboxed = is_sandboxed
        """Whether it runs in Postroom's sandbox, where it may do everything."""

    @abstractmethod
    def invocation(self, *, environment: Mapping[str, str], session: str | None = None) -> Invocation:
        """Return how to start a conversation, or to resume `session`; raise ValueError for invalid settings.

        `environment` is the run's whole environment, including POSTROOM_TOKEN and POSTROOM_URL.
        """

    @abstractmethod
    def permissions(self) -> str:
        """Describe what the program may do without asking."""

    def suggest_arguments(self, check: str, setup: str = "") -> list[str]:
        """Return the arguments that let the program work without a sandbox: edit files, and use the project's tools."""
        return []

    def is_suggested(self, arguments: Sequence[str], check: str) -> bool:
        """Return whether the arguments are what release 0.3 suggested."""
        return list(arguments) == self.suggest_arguments(check)

    def has_login(self, variables: Mapping[str, str], folder: Path) -> bool:
        """Return whether the program can reach its model from the sandbox, whose `state_folders` are in `folder`."""
        return False

    def api_path(self, api: ModelApi) -> str:
        """Return what the program expects after a provider's default URL."""
        return ""

    def resume_command(self, session: str) -> str | None:
        """Return the shell command with which a person continues a conversation."""
        return None

    def parser(self, *, spent: Usage = NO_USAGE) -> Parser:
        """Return a parser for one invocation. `spent` is the sum of the resumed conversation's earlier usage."""
        return self.parser_class(spent=spent)

    def transcript(self, line: str) -> list[Entry]:
        """Return the readable entries for one log line: none for bookkeeping, the line itself if it is unknown."""
        event = Event.parse(line)
        entries = self._entries(event) if event else None
        if entries is None:
            return [Entry(EntryKind.PLAIN, COLOR.sub("", line).rstrip("\r\n"))]
        return [entry for entry in entries if entry.text or entry.tool]

    def _entries(self, event: Event) -> list[Entry] | None:
        """Return an event's transcript entries, or None if the event is unknown."""
        return None

    def _with_arguments(self, permissions: str) -> str:
        return f"{permissions}; {shlex.join(self.arguments)}" if self.arguments else permissions


def option_value(arguments: Sequence[str], *names: str) -> str | None:
    """Return the last value of an option, given as `--name value` or `--name=value`."""
    value, words = None, iter(arguments)
    for word in words:
        name, equals, attached = word.partition("=")
        if name in names:
            value = attached if equals else next(words, "")
    return value
