"""The interface through which onboarding prints and asks. `cli/terminal.py` implements this."""

import re
from collections.abc import Sequence
from contextlib import AbstractContextManager
from typing import Protocol

from postroom.verify.testing.commands import without_report

Rows = Sequence[tuple[str, str]]
"""Labels with their texts. An empty label continues the row above."""


def one_line(command: str) -> str:
    """Return a script in one line, without the option for a test report."""
    lines = re.sub(r"(\\|(?<=&&)|(?<=\|))\n", " ", without_report(command)).splitlines()
    return "; ".join(" ".join(line.split()) for line in lines if line.strip())


class Dialog(Protocol):
    """A conversation with the user."""

    yes: bool
    """Whether the user has agreed in advance to what was asked for."""
    may_ask: bool
    """Whether a person answers. Otherwise nothing optional is offered."""

    def say(self, text: str = "") -> None: ...

    def warn(self, text: str) -> None: ...

    def quote(self, text: str) -> None:
        """Show settings, commands or output line by line."""

    def show(self, title: str, rows: Rows) -> None: ...

    def confirm(self, question: str, *, default: bool) -> bool: ...

    def ask(self, question: str, *, default: str | None = None, choices: Sequence[str] = (), hide: bool = False) -> str:
        """Return what the user types."""

    def waiting(self, activity: str) -> AbstractContextManager[None]:
        """Return a context manager for something that may take a while."""

    def progress(self, kind: str, text: str) -> None:
        """Show the progress of a trial, while `waiting`."""
