"""Find the files that a setup depends on. It may build or copy sources, so the manifests are not enough.

The file system tells which files were read: under the usual `relatime`, the first read after a write is recorded.
"""

import os
import time
from collections.abc import Collection
from pathlib import Path

from postroom.checking.inventory import parents
from postroom.core.untrusted import UntrustedFolder

CLOCK_TICK_S = 0.02
"""File times come from a coarse clock."""
GIT = ".git"
"""Counts as read if git was asked about the commit."""
_GIT_FILES = ("index", "objects/info/alternates")
"""Git reads one of these to list or read a commit's files, without touching them in the checkout."""
_PROBE = "HEAD"


class ReadWatcher:
    """Records which tracked files are read, and which of their folders are listed, from its creation on."""

    def __init__(self, root: Path, tracked: Collection[str], *, git_dir: Path) -> None:
        self._checkout = UntrustedFolder(root)
        self._git_dir = UntrustedFolder(git_dir)
        self._checkout_times = _reset_access_times(self._checkout, {"", *parents(tracked), *tracked})
        self._git_times = _reset_access_times(self._git_dir, _GIT_FILES)
        probe_time = _reset_access_times(self._git_dir, [_PROBE])
        time.sleep(CLOCK_TICK_S)
        if self._git_dir.is_file(_PROBE):
            self._git_dir.read(_PROBE, 1)
        self._has_access_times = bool(_list_accessed(self._git_dir, probe_time))

    def finish(self) -> list[str] | None:
        """Return the paths that were read, with "" for the root, or None if the file system does not tell."""
        if not self._has_access_times:
            return None
        paths = _list_accessed(self._checkout, self._checkout_times)
        return [*paths, GIT] if _list_accessed(self._git_dir, self._git_times) else paths


def _reset_access_times(folder: UntrustedFolder, paths: Collection[str]) -> dict[str, int]:
    """Make sure that the next read of each path is recorded, and return the access times."""
    times = {}
    for path, status in folder.stat_all(paths).items():
        times[path] = min(status.st_atime_ns, status.st_mtime_ns)
        if status.st_atime_ns > status.st_mtime_ns:
            os.utime(folder.root / path, ns=(times[path], status.st_mtime_ns), follow_symlinks=False)
    return times


def _list_accessed(folder: UntrustedFolder, times: dict[str, int]) -> list[str]:
    statuses = folder.stat_all(times)
    return [path for path in times if path not in statuses or statuses[path].st_atime_ns != times[path]]
