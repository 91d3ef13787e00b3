"""Which lines of its new files a diff shows. Forges take comments only on those."""

import re
from collections.abc import Collection
from typing import NamedTuple

from postroom.git.repository import Git

_HUNK = re.compile(rb"@@ -(\d+)(?:,(\d+))? \+(\d+)(?:,(\d+))? @@")


class Hunk(NamedTuple):
    """Lines, and those that replace them. An empty range starts at the line that follows."""

    old: range
    new: range


class OldPosition(NamedTuple):
    """Where a line was before the change."""

    path: str
    line: int | None
    """None for an added line."""


def parse_hunk(line: bytes) -> Hunk | None:
    """Return the hunk that a line of a patch begins, if any."""
    match = _HUNK.match(line)
    return Hunk(_to_range(match[1], match[2]), _to_range(match[3], match[4])) if match else None


def _to_range(start: bytes, count: bytes | None) -> range:
    length = int(count or 1)
    first = int(start) if length else int(start) + 1
    return range(first, first + length)


def shown_lines(git: Git, base: str, commit: str, paths: Collection[str]) -> dict[tuple[str, int], OldPosition]:
    """Return the added lines of these files and three lines around each change, by path and number."""
    shown: dict[tuple[str, int], OldPosition] = {}
    records = iter(git.records("diff-tree", "-r", "--find-renames", "--name-status", base, commit))
    for status in records:
        old_path = next(records)
        path = next(records) if status.startswith("R") else old_path
        if path in paths:
            patch = git.read("diff-tree", "--unified=3", "--find-renames", base, commit, "--", old_path, path)
            shown |= {(path, new): OldPosition(old_path, old) for new, old in _old_numbers(patch).items()}
    return shown


def _old_numbers(patch: bytes) -> dict[int, int | None]:
    numbers: dict[int, int | None] = {}
    old = 0
    new = 0  # stays so in the header, and in a file without lines
    for line in patch.split(b"\n")[:-1]:
        if hunk := parse_hunk(line):
            old = hunk.old.start
            new = hunk.new.start if hunk.new else 0
        elif line.startswith(b"-"):
            old += 1
        elif new and line.startswith(b"+"):
            numbers[new] = None
            new += 1
        elif new and line[:1] in (b" ", b""):  # `diff.suppressBlankEmpty` drops the blank
            numbers[new] = old
            old += 1
            new += 1
    return numbers
