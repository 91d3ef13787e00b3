"""Which lines of its new files a diff shows. Forges take comments only on those."""

from collections.abc import Collection, Iterator
from typing import NamedTuple

from postroom.git.hunks import parse_patch
from postroom.git.raw_diff import read_raw_diff
from postroom.git.repository import Git


class OldPosition(NamedTuple):
    """Where a line was before the change."""

    path: str
    line: int | None
    """None for an added line."""


def shown_lines(git: Git, base: str, commit: str, paths: Collection[str]) -> dict[tuple[str, int], OldPosition]:
    """Return the added lines of these files and three lines around each change, by path and number."""
    shown: dict[tuple[str, int], OldPosition] = {}
    for path, change in read_raw_diff(git, "diff-tree", "-r", "--find-renames", base, commit).items():
        if path in paths:
            patch = git.read("diff-tree", "--unified=3", "--find-renames", base, commit, "--", change.old_path, path)
            shown |= {(path, new): OldPosition(change.old_path, old) for new, old in _number_lines(patch)}
    return shown


def _number_lines(patch: bytes) -> Iterator[tuple[int, int | None]]:
    """Yield the new number and any old number of each line that is not removed."""
    for file in parse_patch(patch.split(b"\n")[:-1]).values():
        for hunk, lines in file.hunks.items():
            old_numbers = iter(hunk.old)
            new_numbers = iter(hunk.new)
            for line in lines:
                old = None if line.startswith(b"+") else next(old_numbers)
                if not line.startswith(b"-"):
                    yield next(new_numbers), old
