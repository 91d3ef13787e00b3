"""What a trial is asked, what it finds, and the record of one that has failed."""

import json
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path
from typing import Literal, NamedTuple

from postroom.runners.job import RunnerConfig

Verdict = Literal["proved", "unproved", "red", "blind", "no_setup", "no_check", "impossible"]
"""Best first. An `unproved` check passes, but was not seen to run broken code. A `blind` one passes on that."""


class Commands(NamedTuple):
    """Shell commands; empty where there is no good guess."""

    setup: str = ""
    check: str = ""


@dataclass(frozen=True, kw_only=True)
class Request:
    config: RunnerConfig
    search: Literal["none", "files", "agent"]
    """What may supply the commands that are still open: the project's files, or the agent program."""
    learns_hosts: bool
    adds_report: bool = False
    """Whether the check may be given the option for a test report, and an `only`."""


@dataclass(frozen=True, kw_only=True)
class Outcome:
    verdict: Verdict
    reason: str = ""
    output: str = ""
    """The end of the failed command's output."""
    setup: str = ""
    check: str = ""
    only: str = ""
    old_failures: list[str] = field(default_factory=list)
    """The tests that fail on the base. They do not keep a check from being proved."""
    from_project: list[str] = field(default_factory=list)
    """The settings that `.postroom.toml` has supplied."""
    reached: list[str] = field(default_factory=list)
    refused: list[str] = field(default_factory=list)

    @property
    def has_passed(self) -> bool:
        return self.verdict in ("proved", "unproved")


class Failure:
    """A runner's last trial, if it has failed. It counts until the commands are changed."""

    def __init__(self, data: Path, runner: str) -> None:
        self._file = data / "trials" / f"{runner}.json"

    def store(self, outcome: Outcome, written: Commands) -> None:
        """`written` are the commands in the runner's settings."""
        if outcome.has_passed or outcome.verdict == "no_check":
            self._file.unlink(missing_ok=True)
        else:
            self._file.parent.mkdir(parents=True, exist_ok=True)
            self._file.write_text(json.dumps([written, outcome.verdict, outcome.reason]))

    def reason(self, written: Commands) -> str | None:
        commands, _, reason = self._read()
        return reason if commands == written else None

    def settle(self) -> None:
        """A run has passed the check. That does not mend a check that cannot fail."""
        if self._read()[1] not in (None, "blind"):
            self._file.unlink(missing_ok=True)

    def _read(self) -> tuple[Commands | None, Verdict | None, str | None]:
        with suppress(OSError, ValueError):
            commands, verdict, reason = json.loads(self._file.read_text())
            return Commands(*commands), verdict, reason
        return None, None, None
