"""Keep the hooks' files out of the project's own coverage.py, where they would count towards a threshold."""

from __future__ import annotations

from typing import Any

from . import HOOKS


def patch(coverage: Any) -> None:
    add_lines = coverage.CoverageData.add_lines
    add_arcs = coverage.CoverageData.add_arcs
    coverage.CoverageData.add_lines = lambda data, line_data: add_lines(data, _without_hooks(line_data))
    coverage.CoverageData.add_arcs = lambda data, arc_data: add_arcs(data, _without_hooks(arc_data))


def _without_hooks(by_file: dict[str, Any]) -> dict[str, Any]:
    return {file: value for file, value in by_file.items() if not str(file).startswith(HOOKS)}
