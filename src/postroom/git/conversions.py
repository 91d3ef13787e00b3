"""Keep filters and line-ending attributes from changing files that nobody has edited.

A file that was committed before its attribute comes back from a checkout as another blob: an LFS pointer, say.
"""

import os
import stat
import time
from collections.abc import Collection
from contextlib import suppress
from pathlib import Path

from postroom.core.scratch import ScratchFolder
from postroom.core.untrusted import UntrustedFolder
from postroom.git.repository import Git, GitError

_UNFILTERED = "!filter !ident !working-tree-encoding"
_LOSSLESS = [f":(exclude,attr:{_UNFILTERED} {text})" for text in ("!text !eol !crlf", "-text", "text=auto")]
_CHUNK_BYTES = 64 * 1024
_CLOCK_LAG_S = 0.02
"""File times come from a coarser clock."""


def settle(git: Git, index: Path) -> None:
    """Make any git trust that the files just checked out are unchanged, also one that lacks the filters.

    Git converts a file again if it is from the same second as the index, so that second has to pass.
    """
    second = int(index.stat().st_mtime)
    statuses = map(UntrustedFolder(git.folder).stat, _converted(git))
    if any(status and status.st_mtime >= second for status in statuses):
        time.sleep(min(max(second + 1 + _CLOCK_LAG_S - time.time(), 0), 1 + _CLOCK_LAG_S))
        os.utime(index)


def unedited(git: Git, paths: Collection[str]) -> set[str]:
    """Return those of these tracked files that are converted, and are just what a checkout would write."""
    if not paths:
        return set()
    candidates = _converted(git).intersection(paths)
    if not candidates:
        return set()
    with ScratchFolder("conversion") as scratch:
        with suppress(GitError):  # a file that cannot be written counts as edited
            git("checkout-index", f"--prefix={scratch}/", "-z", "--stdin", stdin="\0".join(candidates))
        current = UntrustedFolder(git.folder)
        fresh = UntrustedFolder(Path(scratch))
        return {path for path in candidates if _is_same(current, fresh, path)}


def _converted(git: Git) -> set[str]:
    """Return the tracked files that a checkout and a commit may change."""
    return set(git.using(GIT_LITERAL_PATHSPECS="0").records("ls-files", "--", *_LOSSLESS))


def _is_same(one: UntrustedFolder, other: UntrustedFolder, path: str) -> bool:
    """Whether both folders have a regular file there, with the same content and executable bit."""
    with suppress(OSError), one.open(path) as first, other.open(path) as second:
        if os.fstat(first.fileno()).st_mode & stat.S_IXUSR != os.fstat(second.fileno()).st_mode & stat.S_IXUSR:
            return False
        while chunk := first.read(_CHUNK_BYTES):
            if chunk != second.read(_CHUNK_BYTES):
                return False
        return not second.read(1)
    return False
