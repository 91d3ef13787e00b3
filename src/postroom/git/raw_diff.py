"""Read the output of git's diff commands with `--raw`."""

from collections.abc import Iterable
from typing import NamedTuple

from postroom.git.listings import TreeEntry
from postroom.git.repository import Git

COMPARE_PAIRS = ("diff-tree", "--stdin", "--always", "-r", "--no-renames")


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
    [changes] = _parse(git.records(command, "--raw", *arguments))
    return changes


def read_raw_diffs(git: Git, pairs: Iterable[tuple[str, str]], *options: str) -> list[dict[str, FileChange]]:
    """Return the changes for each pair of an old and a new commit id, with one call of git. None is a rename."""
    output = git(*COMPARE_PAIRS, "--raw", "-z", *options, stdin=list_pairs(pairs))
    return _parse(output.split("\0")[:-1])[1:]


def list_pairs(pairs: Iterable[tuple[str, str]]) -> str:
    """Return the input of `COMPARE_PAIRS`."""
    return "".join(f"{new} {old}\n" for old, new in pairs)


def _parse(output: list[str]) -> list[dict[str, FileChange]]:
    """Return the changes before the first commit id, and then those after each commit id."""
    diffs: list[dict[str, FileChange]] = [{}]
    records = iter(output)
    for record in records:
        if not record.startswith(":"):
            diffs.append({})
            continue
        old_mode, new_mode, old_id, new_id, status = record.removeprefix(":").split()
        letter = status[0]  # a score may follow
        old_path = next(records)
        path = next(records) if letter in "RC" else old_path
        diffs[-1][path] = FileChange(letter, TreeEntry(old_mode, old_id), TreeEntry(new_mode, new_id), old_path)
    return diffs
