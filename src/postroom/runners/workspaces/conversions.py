"""Keep filters and line-ending attributes from changing files that nobody has edited.

A file that was committed before its attribute comes back from a checkout as another blob: an LFS pointer, say.
"""

import filecmp
import os
import time
from collections.abc import Collection
from contextlib import suppress
from pathlib import Path
from tempfile import TemporaryDirectory

from postroom.runners.workspaces.git import Git, GitError

_UNFILTERED = "!filter !ident !working-tree-encoding"
_LOSSLESS = [f":(exclude,attr:{_UNFILTERED} {text})" for text in ("!text !eol !crlf", "-text", "text=auto")]
_CLOCK_LAG_S = 0.02
"""File times come from a coarser clock."""


def settle(git: Git, index: Path) -> None:
    """Make any git trust that the files just checked out are unchanged, also one that lacks the filters.

    Git converts a file again if it is from the same second as the index, so that second has to pass.
    """
    second = int(index.stat().st_mtime)
    if any(_modified_at(git.folder / path) >= second for path in _converted(git)):
        time.sleep(min(max(second + 1 + _CLOCK_LAG_S - time.time(), 0), 1 + _CLOCK_LAG_S))
        os.utime(index)


def unedited(git: Git, paths: Collection[str]) -> set[str]:
    """Return those of these tracked files that are converted, and are just what a checkout would write."""
    same = set()
    if paths and (candidates := _converted(git).intersection(paths)):
        with TemporaryDirectory() as scratch:
            with suppress(GitError):  # a file that cannot be written counts as edited
                git("checkout-index", f"--prefix={scratch}/", "-z", "--stdin", stdin="\0".join(candidates))
            same = {path for path in candidates if _is_same(git.folder / path, Path(scratch, path))}
    return same


def _converted(git: Git) -> set[str]:
    return set(git.using(GIT_LITERAL_PATHSPECS="0").records("ls-files", "--", *_LOSSLESS))


def _modified_at(file: Path) -> float:
    return file.lstat().st_mtime if os.path.lexists(file) else 0


def _is_same(one: Path, other: Path) -> bool:
    return (
        all(file.is_file() and not file.is_symlink() for file in (one, other))
        and one.stat().st_mode & 0o100 == other.stat().st_mode & 0o100
        and filecmp.cmp(one, other, shallow=False)
    )
