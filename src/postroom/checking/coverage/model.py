"""What is known about each changed line."""

from dataclasses import dataclass, field
from typing import Literal, NamedTuple


class LineRange(NamedTuple):
    """Consecutive lines, counted from 1. Both ends belong to it."""

    first: int
    last: int


class Landmark(NamedTuple):
    """Something that a reader should not overlook among lines that were not seen to run."""

    line: int
    kind: Literal["function", "raise"]
    name: str
    """That of a function whose body starts there, or the keyword that raises an exception."""


@dataclass(frozen=True, kw_only=True)
class FileLines:
    """The added and modified lines of a file that is no test. Each is in exactly one of the first four lists."""

    path: str
    run: list[LineRange] = field(default_factory=list)
    not_run: list[LineRange] = field(default_factory=list)
    not_measured: list[LineRange] = field(default_factory=list)
    no_code: list[LineRange] = field(default_factory=list)
    """Blank lines, comments, documentation and generated files."""
    gaps: list[LineRange] = field(default_factory=list)
    """Where a whole function, or five lines of code in a row, did not run. A gap may span lines without code."""
    reason: str = ""
    """Why lines are not measured, as a short clause."""
    on_import: list[LineRange] = field(default_factory=list)
    """Those of `run` that are outside of any function. Importing the file runs them, so they show no test."""
    landmarks: list[Landmark] = field(default_factory=list)


def count_lines(ranges: list[LineRange]) -> int:
    return sum(last - first + 1 for first, last in ranges)
