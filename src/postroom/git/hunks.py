"""Parse the hunks of a patch that git has written."""

import re
from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import NamedTuple

_INDEX = re.compile(rb"index (\w+)\.\.(\w+)")
_HUNK = re.compile(rb"@@ -(\d+)(?:,(\d+))? \+(\d+)(?:,(\d+))? @@")
_SIGNS = (b"+", b"-", b" ", b"")
"""How the lines of a hunk begin. With `diff.suppressBlankEmpty`, an unchanged empty line has no sign."""


class Hunk(NamedTuple):
    """Lines, and those that replace them. An empty range starts at the line that follows."""

    old: range
    new: range


@dataclass
class FilePatch:
    """The difference between two blobs."""

    hunks: dict[Hunk, list[bytes]] = field(default_factory=dict)
    """Each with its lines, which begin with their signs."""
    is_binary: bool = False


def parse_patch(lines: Iterable[bytes], *, keep_lines: bool = True) -> dict[tuple[str, str], FilePatch]:
    """Return the patch for each pair of an old and a new blob. Their ids are whole only with `--full-index`.

    File names are not read, since a patch quotes them. `raw_diff.py` gives the blobs of each path.
    """
    patches = {}
    patch = FilePatch()
    hunk_lines: list[bytes] = []
    for line in lines:
        if match := _INDEX.match(line):
            patch = FilePatch()
            patches[match[1].decode(), match[2].decode()] = patch
        elif match := _HUNK.match(line):
            hunk = Hunk(_to_range(match[1], match[2]), _to_range(match[3], match[4]))
            hunk_lines = []
            patch.hunks[hunk] = hunk_lines
        elif line.startswith(b"Binary files "):
            patch.is_binary = True
        elif keep_lines and patch.hunks and line[:1] in _SIGNS:  # before the first hunk, `+++` names the file
            hunk_lines.append(line)
    return patches


def _to_range(start: bytes, count: bytes | None) -> range:
    length = int(count or 1)
    first = int(start) if length else int(start) + 1
    return range(first, first + length)
