"""Find the files that a setup depends on. It may build or copy sources, so the manifests are not enough.

The file system tells which files were read: under the usual `relatime`, the first read after a write is recorded.
"""

import os
import time
from collections.abc import Collection, Mapping
from contextlib import suppress
from pathlib import Path, PurePosixPath

from postroom.runners.verification.inventory import parents
from postroom.runners.workspaces.setups import is_input, is_manifest

_CLOCK_TICK_S = 0.02


class Reads:
    """Watches the files of a fresh checkout and their folders, from the moment it is made."""

    def __init__(self, root: Path, paths: Collection[str], *, probe: Path) -> None:
        """`probe` is a file that has just been written, on the same file system."""
        self._root = root
        watched = [*paths, *map(_as_folder, {"", *parents(paths)})]
        self._before = {path: _unread(root / path) for path in watched}
        probed_at = _unread(probe)
        time.sleep(_CLOCK_TICK_S)
        probe.read_bytes()
        self._is_recorded = probe.stat().st_atime_ns != probed_at

    def finish(self) -> list[str] | None:
        """Return the files and folders that were read, or None if the file system does not tell."""
        if not self._is_recorded:
            return None
        return [path for path, before in self._before.items() if _read_at(self._root / path) != before]


def affects_setup(
    changes: Mapping[str, str], *, folders: Collection[str] = (), read: Collection[str] | None, command: str
) -> bool:
    """Whether changes, as git's status letters by path, may change what a setup makes.

    A new file counts if setup has read its kind: a source in the same top folder or, in the root, with its suffix.
    The `folders` that come or go count if it has listed their parent, as when it looks for packages.
    """
    if read is None:
        return bool(changes)
    read, kinds = set(read), {_kind(path) for path in read if not (is_manifest(path) or path.endswith("/"))}
    return any(_as_folder(each.rpartition("/")[0]) in read for each in folders) or any(
        path in read or is_input(path, command) or (status == "A" and _kind(path) in kinds)
        for path, status in changes.items()
    )


def _as_folder(path: str) -> str:
    return f"{path or '.'}/"


def _kind(path: str) -> str:
    top, slash, _ = path.partition("/")
    return top + slash if slash else PurePosixPath(path).suffix


def _unread(file: Path) -> int:
    """Make sure that the next read is recorded, and return the time of the last."""
    status = file.lstat()
    if status.st_atime_ns <= status.st_mtime_ns:
        return status.st_atime_ns
    os.utime(file, ns=(status.st_mtime_ns, status.st_mtime_ns), follow_symlinks=False)
    return status.st_mtime_ns


def _read_at(file: Path) -> int | None:
    with suppress(OSError):
        return file.lstat().st_atime_ns
    return None
