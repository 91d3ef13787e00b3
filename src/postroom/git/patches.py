"""Compare two commits or trees, within a limit."""

from typing import NamedTuple

from postroom.git.repository import Git

DIFF_TIMEOUT_S = 20.0
MAX_SHOWN_BYTES = 256 * 1024
"""How much of a diff a page shows."""


class Diff(NamedTuple):
    """A patch, and whether it was cut at the limit."""

    patch: str
    """Untrusted text: escape it before showing it."""
    truncated: bool


def compare(git: Git, old: str, new: str, limit: int) -> Diff:
    options = ("--patch", "--find-renames", "--no-ext-diff", "--no-textconv", "--end-of-options")
    patch = git.read("diff-tree", *options, old, new, "--", limit=limit + 1, timeout_s=DIFF_TIMEOUT_S)
    return Diff(patch=patch[:limit].decode(errors="replace"), truncated=len(patch) > limit)
