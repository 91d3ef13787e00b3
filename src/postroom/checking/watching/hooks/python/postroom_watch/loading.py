"""Measure lines before Python 3.12: import the measured files with probes, and notice if one runs without them."""

from __future__ import annotations

import os
import sys
from contextlib import suppress
from importlib.machinery import SourceFileLoader

from . import COVERAGE, TYPE_CHECKING, escapes
from .lines import UNCOMPILABLE, Lines, Report, read
from .probes import Probe, ProbedTree
from .request import Request

if TYPE_CHECKING:
    from typing import Any


def start(report: Report) -> None:
    tracer = _Tracer()

    def on_audit(event: str, arguments: Any) -> None:
        if event == "exec":
            code = arguments[0]
            lines = report.lines_of(getattr(code, "co_filename", ""))
            if lines and not any(isinstance(constant, Probe) for constant in code.co_consts):
                tracer.add(code.co_filename, lines)

    if hasattr(sys, "addaudithook"):
        SourceFileLoader.get_code = _GetCode(report)  # type: ignore[method-assign, assignment]
        sys.addaudithook(on_audit)
    else:  # Python 3.7
        for lines in filter(None, map(report.lines_of, report.sources)):
            tracer.add(lines.source, lines)


class _GetCode:
    """Stands in for the method that reads and writes `.pyc` files. Unlike a wrapper, it is in no traceback."""

    def __init__(self, report: Report) -> None:
        self._report = report
        self._original = SourceFileLoader.get_code
        # Older ones jump past some `break` and `continue`. With probes, coverage.py would see those lines run.
        self._yields_to_coverage = sys.version_info < (3, 10) and not Request().only_measures

    def __get__(self, loader: Any, owner: Any = None) -> Any:
        is_plain = type(loader) is SourceFileLoader  # a subclass may compile in its own way
        lines = self._report.lines_of(str(loader.path)) if is_plain else None
        if lines and self._yields_to_coverage and "coverage" in sys.modules:
            with suppress(OSError), open(os.path.join(COVERAGE, "python.problem"), "wb") as file:
                file.write(b"measuring would change the project's own coverage")
        elif lines:
            with suppress(*UNCOMPILABLE):
                content = read(loader.path)
                if b"numba" not in content:  # it translates bytecode, and rejects a probe
                    loader.source_to_code(content, loader.path)  # gives the usual warnings, which may be errors
                    code = ProbedTree(content, loader.path).to_code(lines)
                    return lambda fullname: code
        return self._original.__get__(loader, owner)


class _Tracer:
    """Records statements in files without probes, such as scripts. It gives way to any other trace function."""

    def __init__(self) -> None:
        self._files: dict[str, tuple[Lines, set[int]]] = {}

    def add(self, file: str, lines: Lines) -> None:
        if file in self._files:
            return
        with suppress(*UNCOMPILABLE):
            statement_lines = ProbedTree(read(file), file).statement_lines
            self._files[file] = (lines, statement_lines)
            if statement_lines and sys.gettrace() is None:
                sys.settrace(self._trace)
        escapes.note("unmeasured", lines.source)

    def _trace(self, frame: Any, event: str, argument: Any) -> Any:
        traced = self._files.get(frame.f_code.co_filename)
        if not traced:
            return None
        lines, statement_lines = traced
        if event == "line" and frame.f_lineno in statement_lines:
            lines.add(frame.f_lineno)
        return self._trace
