"""Measure lines from Python 3.12 on. `sys.monitoring` changes no code, and costs nothing once a line has run."""

from __future__ import annotations

import sys
from types import CodeType

from . import TYPE_CHECKING, bytecode
from .lines import Report

if TYPE_CHECKING:
    from typing import Any

TOOL_ID = 4
"""One that is not reserved, so that the project's own coverage can run beside it."""


def start(report: Report, monitoring: Any) -> None:
    cache = bytecode.InstructionCache()

    def on_start(code: CodeType, offset: int) -> Any:
        if report.lines_of(code.co_filename) is not None:
            monitoring.set_local_events(TOOL_ID, code, monitoring.events.LINE | monitoring.events.BRANCH)
        return monitoring.DISABLE

    def on_line(code: CodeType, line: int) -> Any:
        lines = report.lines_of(code.co_filename)
        if lines is not None and lines.lacks(line) and sys._getframe(1).f_lasti not in cache.of(code).stray:
            lines.add(line)
        return monitoring.DISABLE

    def on_branch(code: CodeType, source: int, destination: int) -> Any:
        """A stray jump that stays on its line causes no other event."""
        lines = report.lines_of(code.co_filename)
        instructions = cache.of(code)
        line = instructions.lines.get(source)
        if lines is None or not line or not lines.lacks(line):
            return monitoring.DISABLE
        if destination not in instructions.stray and instructions.lines.get(destination) == line:
            lines.add(line)
        return None

    monitoring.use_tool_id(TOOL_ID, "postroom")
    monitoring.register_callback(TOOL_ID, monitoring.events.PY_START, on_start)
    monitoring.register_callback(TOOL_ID, monitoring.events.LINE, on_line)
    monitoring.register_callback(TOOL_ID, monitoring.events.BRANCH, on_branch)
    monitoring.set_events(TOOL_ID, monitoring.events.PY_START)
