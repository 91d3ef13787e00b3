"""Record which lines of the requested files run in this process, as LCOV.

Each event names its own file, so threads and greenlets cannot mix up the lines of two files.
"""

from __future__ import annotations

import atexit
import os
import sys
import threading
from contextlib import suppress
from functools import lru_cache, partial
from types import CodeType

from . import COVERAGE, TYPE_CHECKING, bytecode
from .request import Request, find_original

if TYPE_CHECKING:
    from typing import Any

TOOL_ID = 4
"""One that `sys.monitoring` does not reserve, so that the project's own coverage can run beside it."""

_lines_run: dict[str, set[int]] = {}


def start() -> None:
    _lines_run.update({source: set() for source in Request().measure if source.endswith(".py")})
    if not _lines_run:
        return
    if hasattr(sys, "monitoring"):
        _monitor(sys.monitoring)
    else:
        _trace()
    atexit.register(_save)
    for name in ("_exit", "execv", "execve"):  # these end a process without `atexit`
        setattr(os, name, partial(_save_and_call, getattr(os, name)))


def patch(coverage: Any) -> None:
    """Get along with the project's own coverage.py. Before Python 3.12, only one of the two can trace."""
    from importlib.util import find_spec

    if hasattr(sys, "monitoring"):
        return
    if find_spec("greenlet"):
        _keep_tracing(coverage.Coverage)
    else:
        _copy_results(coverage.CoverageData)


def _keep_tracing(coverage_class: Any) -> None:
    """Displace its tracer. After a switch of greenlets, that credits lines to the wrong file, whatever its settings."""
    start_measuring = coverage_class.start

    def start_and_displace(measurement: Any) -> None:
        start_measuring(measurement)
        _trace()

    coverage_class.start = start_and_displace


def _copy_results(data_class: Any) -> None:
    add_lines = data_class.add_lines
    add_arcs = data_class.add_arcs

    def copy_lines(data: Any, lines: dict[str, Any]) -> None:
        for file in lines:
            _take_over(file, set(lines[file]))
        add_lines(data, lines)

    def copy_arcs(data: Any, arcs: dict[str, Any]) -> None:
        for file in arcs:
            _take_over(file, {line for arc in arcs[file] for line in arc if line > 0})
        add_arcs(data, arcs)

    data_class.add_lines = copy_lines
    data_class.add_arcs = copy_arcs


def _take_over(file: str, lines: set[int]) -> None:
    known = _lines_of(file)
    if known is not None:
        with suppress(OSError, SyntaxError, ValueError):
            known.update(lines - _find_unclear_lines(file))


def _monitor(monitoring: Any) -> None:
    cache = bytecode.InstructionCache()

    def on_start(code: CodeType, offset: int) -> Any:
        if _lines_of(code.co_filename) is not None:
            monitoring.set_local_events(TOOL_ID, code, monitoring.events.LINE | monitoring.events.BRANCH)
        return monitoring.DISABLE

    def on_line(code: CodeType, line: int) -> Any:
        lines = _lines_of(code.co_filename)
        if lines is not None and line not in lines and sys._getframe(1).f_lasti not in cache.of(code).stray:
            lines.add(line)
        return monitoring.DISABLE

    def on_branch(code: CodeType, source: int, destination: int) -> Any:
        """A stray jump that stays on its line causes no other event."""
        lines = _lines_of(code.co_filename)
        instructions = cache.of(code)
        line = instructions.lines.get(source)
        if lines is None or not line or line in lines:
            return monitoring.DISABLE
        if destination not in instructions.stray and instructions.lines.get(destination) == line:
            lines.add(line)
        return None

    monitoring.use_tool_id(TOOL_ID, "postroom")
    monitoring.register_callback(TOOL_ID, monitoring.events.PY_START, on_start)
    monitoring.register_callback(TOOL_ID, monitoring.events.LINE, on_line)
    monitoring.register_callback(TOOL_ID, monitoring.events.BRANCH, on_branch)
    monitoring.set_events(TOOL_ID, monitoring.events.PY_START)


def _trace() -> None:
    lines_of = _lines_of  # a module's names are cleared while Python exits
    cache = bytecode.InstructionCache()

    def on_call(frame: Any, event: str, argument: Any) -> Any:
        code = frame.f_code
        lines = lines_of(code.co_filename)
        if lines is None or cache.of(code).body <= lines:
            return None
        return on_line

    def on_line(frame: Any, event: str, argument: Any) -> Any:
        lines = lines_of(frame.f_code.co_filename)
        if event not in ("line", "opcode") or lines is None:
            return on_line
        if frame.f_lineno in lines:
            frame.f_trace_opcodes = False
        elif frame.f_lasti in cache.of(frame.f_code).stray:
            frame.f_trace_opcodes = True  # if it stays on its line, there is no other event
        elif frame.f_lineno:
            lines.add(frame.f_lineno)
        return on_line

    threading.settrace(on_call)
    sys.settrace(on_call)


@lru_cache(maxsize=None)  # noqa: UP033
def _lines_of(file: str) -> set[int] | None:
    """Return the set for a file's lines, or None if it is not measured. An installed copy counts if it is equal."""
    name = file.rpartition("/")[2]
    candidates = [source for source in _lines_run if source.endswith(f"/{name}")]
    with suppress(OSError):
        source = find_original(file, candidates) if candidates else ""
        if source and (source == file or _read(source) == _read(file)):
            return _lines_run[source]
    return None


def _save_and_call(function: Any, *arguments: Any, **options: Any) -> None:
    try:
        _save()
    finally:
        function(*arguments, **options)


def _save() -> None:
    """Write the lines that ran. The first process that ends also lists all that could have run."""
    for number, (source, lines) in enumerate(_lines_run.items()):
        with suppress(OSError, SyntaxError, ValueError):
            if lines:
                _write(os.urandom(8).hex(), source, set(lines), hits=1)
            if not os.path.exists(os.path.join(COVERAGE, f"{number}.lcov")):
                _write(str(number), source, _find_executable_lines(source), hits=0)


def _find_executable_lines(source: str) -> set[int]:
    lines = {line for code in bytecode.compile_all(_read(source), source) for line in bytecode.find_lines(code)}
    if "coverage" in sys.modules and not hasattr(sys, "monitoring"):
        return lines - _find_unclear_lines(source)
    return lines


@lru_cache(maxsize=None)  # noqa: UP033
def _find_unclear_lines(file: str) -> set[int]:
    """Return the lines that coverage.py records whether or not they run."""
    codes = bytecode.compile_all(_read(file), file)
    return {line for code in codes for line in bytecode.Instructions(code).unclear_lines}


def _write(name: str, source: str, lines: set[int], *, hits: int) -> None:
    entries = [f"SF:{source}", *(f"DA:{line},{hits}" for line in sorted(lines)), "end_of_record", ""]
    path = os.path.join(COVERAGE, name)
    unfinished = f"{path}-{os.getpid()}.part"
    with open(unfinished, "wb") as file:
        file.write(os.fsencode("\n".join(entries)))
    os.replace(unfinished, f"{path}.lcov")


def _read(path: str) -> bytes:
    with open(path, "rb") as file:
        return file.read()
