"""Read the output of git's diff commands with `--raw`."""

from typing import NamedTuple

from postroom.git.listings import TreeEntry
from postroom.git.repository import Git


class FileChange(NamedTuple):
    """How one file differs. On the side that lacks the file, its mode and id are all zeros."""

    status: str
    """One letter, such as A, D, M, R or T."""
    old: TreeEntry
    new: TreeEntry
    old_path: str
    """Differs from the new path only for a renamed or copied file."""


def read_raw_diff(git: Git, command: str, *arguments: str) -> dict[str, FileChange]:
    """Run a command such as `diff-tree`, and return the changes by their new paths."""
    changes = {}
    records = iter(git.records(command, "--raw", *arguments))
    for record in records:
        old_mode, new_mode, old_id, new_id, status = record.removeprefix(":").split()
        letter = status[0]  # a score may follow
        old_path = next(records)
        path = next(records) if letter in "RC" else old_path
        changes[path] = FileChange(letter, TreeEntry(old_mode, old_id), TreeEntry(new_mode, new_id), old_path)
    return changes
