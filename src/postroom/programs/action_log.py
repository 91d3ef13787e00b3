"""Show what an agent does while somebody waits for it."""

from collections.abc import Callable

from postroom.programs.base import Program
from postroom.programs.model import EntryKind
from postroom.sandbox.model import Log


class ActionLog(Log):
    """Shows the tool calls in a program's output."""

    def __init__(self, program: Program, show: Callable[[str], None]) -> None:
        self._program = program
        self._show = show

    def write(self, text: str) -> None:
        for line in text.split("\n"):
            for entry in self._program.transcript(line):
                if entry.kind is EntryKind.TOOL_CALL:
                    self._show(f"{entry.tool} {entry.text[:200]}")
