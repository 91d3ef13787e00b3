"""Read which lines many changes add and remove, with two calls of git."""

import re
from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import NamedTuple

from postroom.core.files import decode
from postroom.git.diff_lines import Hunk, parse_hunk
from postroom.git.listings import TreeEntry
from postroom.git.repository import Git

_DIFF = ("diff-tree", "--stdin", "--always", "-r", "--no-renames")
_INDEX = re.compile(rb"index (\w+)\.\.(\w+)")
_WORD = re.compile(r"\w")


class Edit(NamedTuple):
    """One place in a file, and the lines that go and come there, as `count_lines` gives them."""

    hunk: Hunk
    removed: Counter[str]
    added: Counter[str]


@dataclass(frozen=True)
class FileEdits:
    """How one file differs. On the side that lacks the file, its mode and id are all zeros."""

    old: TreeEntry
    new: TreeEntry
    edits: list[Edit]
    """Empty for a binary file, and if only the mode, white space or punctuation differ."""

    @cached_property
    def removed(self) -> Counter[str]:
        return Counter(line for edit in self.edits for line in edit.removed.elements())

    @cached_property
    def added(self) -> Counter[str]:
        return Counter(line for edit in self.edits for line in edit.added.elements())


LineChanges = dict[str, FileEdits]
"""By path. A renamed file is deleted and added."""


def count_lines(lines: Iterable[str]) -> Counter[str]:
    """Count lines whatever their white space is. Those without a word are left out, since every change has them."""
    return Counter(" ".join(line.split()) for line in lines if _WORD.search(line))


def read_line_changes(git: Git, changes: Sequence[tuple[str, str]]) -> list[LineChanges]:
    """Return the differences for each pair of an old and a new commit, which are given by their ids."""
    if not changes:
        return []
    stdin = "".join(f"{new} {old}\n" for old, new in changes)
    edits = _read_edits(git, stdin)
    results: list[LineChanges] = []
    records = iter(git(*_DIFF, "--raw", "-z", stdin=stdin).split("\0")[:-1])
    for record in records:
        if not record.startswith(":"):  # the id of the next commit
            results.append({})
            continue
        old_mode, new_mode, old_id, new_id, _ = record.removeprefix(":").split()
        file = FileEdits(TreeEntry(old_mode, old_id), TreeEntry(new_mode, new_id), edits.get((old_id, new_id), []))
        results[-1][next(records)] = file
    return results


def _read_edits(git: Git, stdin: str) -> dict[tuple[str, str], list[Edit]]:
    """Return the edits between each pair of blobs."""
    edits: dict[tuple[str, str], list[Edit]] = {}
    of_file: list[Edit] = []
    with git.using(GIT_DIFF_OPTS="").stream(*_DIFF, "--unified=0", "--full-index", stdin=stdin) as patch:
        lines = (line for line in patch if not line.startswith(b"\\"))  # "No newline at end of file"
        for line in lines:
            if match := _INDEX.match(line):
                of_file = []
                edits[match[1].decode(), match[2].decode()] = of_file
            elif hunk := parse_hunk(line):
                removed = count_lines([decode(next(lines, b"")[1:], errors="replace") for _ in hunk.old])
                added = count_lines([decode(next(lines, b"")[1:], errors="replace") for _ in hunk.new])
                if removed != added:
                    of_file.append(Edit(hunk, removed - added, added - removed))
    return edits
