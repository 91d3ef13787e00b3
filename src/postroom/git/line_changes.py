"""Read which lines many changes add and remove, with two calls of git."""

import re
from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import NamedTuple

from postroom.core.files import decode
from postroom.git.hunks import FilePatch, Hunk, parse_patch
from postroom.git.listings import TreeEntry
from postroom.git.raw_diff import COMPARE_PAIRS, list_pairs, read_raw_diffs
from postroom.git.repository import Git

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
    options = ("--unified=0", "--full-index")
    with git.using(GIT_DIFF_OPTS="").stream(*COMPARE_PAIRS, *options, stdin=list_pairs(changes)) as output:
        edits = {blobs: _list_edits(patch) for blobs, patch in parse_patch(output).items()}
    return [
        {path: FileEdits(file.old, file.new, edits.get((file.old.id, file.new.id), [])) for path, file in diff.items()}
        for diff in read_raw_diffs(git, changes)
    ]


def _list_edits(patch: FilePatch) -> list[Edit]:
    edits = []
    for hunk, lines in patch.hunks.items():
        removed = count_lines(decode(line[1:], errors="replace") for line in lines if line.startswith(b"-"))
        added = count_lines(decode(line[1:], errors="replace") for line in lines if line.startswith(b"+"))
        if removed != added:
            edits.append(Edit(hunk, removed - added, added - removed))
    return edits
