"""Compare two commits or trees, within a limit."""

from pathlib import Path
from typing import NamedTuple

from postroom.runners.workspaces.git import Git

MAX_DIFF_BYTES = 1024 * 1024
DIFF_TIMEOUT_S = 20.0


class Diff(NamedTuple):
    patch: str
    """Untrusted text: escape it before showing it."""
    truncated: bool


def diff(repository: str | Path, base: str, commit: str, *, limit: int = MAX_DIFF_BYTES) -> Diff:
    """Compare two commits, usually `base_commit` and `commit` of a save. At most `limit` bytes are read."""
    return compare(Git(repository), base, commit, limit)


def compare(git: Git, old: str, new: str, limit: int) -> Diff:
    options = ("--patch", "--find-renames", "--no-ext-diff", "--no-textconv", "--end-of-options")
    patch = git.read("diff-tree", *options, old, new, "--", limit=limit + 1, timeout_s=DIFF_TIMEOUT_S)
    return Diff(patch=patch[:limit].decode(errors="replace"), truncated=len(patch) > limit)
