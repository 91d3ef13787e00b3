"""Keep a large folder in a wanted state, without reading all of it each time."""

import json
import os
import posixpath
import stat
import subprocess
from contextlib import suppress
from pathlib import Path

from postroom.core.files import write_atomically
from postroom.core.untrusted import UntrustedFolder

Versions = dict[str, dict[str, int]]
"""For each folder's relative path, the names in it, each with a number that stands for its content."""
FOLDER = 0
"""The version of any folder."""
_FIND_TIMEOUT_S = 300


class Mirror:
    """Knows which version of each file a folder has, and notices what others have written there.

    To update it, call `prune`, write the missing files and `note` each, and then `seal` it.
    """

    def __init__(self, root: Path, record: Path) -> None:
        self._root = root
        self._files = UntrustedFolder(root)
        self._record = record
        self._marker = record.with_suffix(".time")
        self._versions: Versions = {}
        self._stamps: Versions = {}
        self._sealed_at_ns = 0
        """What has not been written since then is as the stamps say. So an outdated record does no harm."""
        self._is_sealed = False
        with suppress(OSError, ValueError):  # without a record, everything is copied again
            self._versions, self._stamps, self._sealed_at_ns = json.loads(record.read_bytes())

    def prune(self, wanted: Versions) -> list[str]:
        """Delete all that is not as wanted, make the folders, and return the files that are missing."""
        self._is_sealed = False
        self._files.make_folder("")
        touched = self._find_touched_folders()
        missing = []
        for folder in sorted(wanted):
            if folder not in touched and self._versions.get(folder) == wanted[folder]:
                continue
            self._prune_folder(folder, wanted[folder])
            for name in wanted[folder].keys() - self._stamps[folder].keys():
                path = posixpath.join(folder, name)
                if wanted[folder][name] == FOLDER:
                    os.mkdir(f"{self._root}/{path}")
                    self.note(path, FOLDER)
                    touched.add(path)
                else:
                    missing.append(path)
        for folder in self._versions.keys() - wanted.keys():
            del self._versions[folder]
            del self._stamps[folder]
        return missing

    def note(self, path: str, version: int) -> None:
        folder, _, name = path.rpartition("/")
        self._stamps[folder][name] = stamp(os.lstat(f"{self._root}/{path}"))
        self._versions[folder][name] = version

    def seal(self) -> None:
        self._sealed_at_ns = self._read_clock()
        self._is_sealed = True

    def is_intact(self, path: str, status: os.stat_result) -> bool:
        folder, _, name = path.rpartition("/")
        return self._stamps[folder].get(name) == stamp(status)

    def save(self) -> None:
        """Let the next process use the folder. After an unfinished update, the last record stays."""
        if self._is_sealed:
            write_atomically(self._record, json.dumps([self._versions, self._stamps, self._sealed_at_ns]))

    def _prune_folder(self, folder: str, wanted: dict[str, int]) -> None:
        versions = self._versions.get(folder, {})
        stamps = self._stamps.get(folder, {})
        kept = []
        for name, status in list_folder(f"{self._root}/{folder}").items():
            if stamps.get(name) == stamp(status) and versions.get(name) == wanted.get(name):
                kept.append(name)
            else:
                self._files.delete(posixpath.join(folder, name))
        self._versions[folder] = {name: versions[name] for name in kept}
        self._stamps[folder] = {name: stamps[name] for name in kept}

    def _find_touched_folders(self) -> set[str]:
        """Ask `find`, which is quicker than Python. In doubt, every folder counts as touched."""
        if not 0 < self._sealed_at_ns <= self._read_clock():
            return set(self._versions)
        just_before = self._sealed_at_ns - 1  # a later write may fall into the same tick of the clock
        os.utime(self._marker, ns=(just_before, just_before))
        command = ["find", ".", "-cnewer", str(self._marker), "-print0"]
        try:
            search = subprocess.run(command, cwd=self._root, capture_output=True, timeout=_FIND_TIMEOUT_S, check=True)
        except (OSError, subprocess.SubprocessError):  # BusyBox lacks the option, or a test has locked a folder
            return set(self._versions)
        paths = {path[len("./") :] for path in os.fsdecode(search.stdout).split("\0")}
        return paths | {posixpath.dirname(path) for path in paths}

    def _read_clock(self) -> int:
        """Return the file system's time, which may not be that of this process."""
        self._marker.touch()
        return self._marker.stat().st_mtime_ns


def stamp(status: os.stat_result) -> int:
    """Return a number that changes when a file does, or when a folder is replaced.

    A new hard link changes a file's ctime too, as when uv or pnpm install elsewhere.
    """
    if stat.S_ISDIR(status.st_mode):
        return hash((status.st_mode, status.st_ino))
    changed_at = status.st_ctime_ns if status.st_nlink == 1 else 0
    return hash((status.st_mode, status.st_ino, status.st_size, status.st_mtime_ns, changed_at))


def list_folder(path: str) -> dict[str, os.stat_result]:
    """Return the status of a trusted folder's entries. That is much quicker than through an `UntrustedFolder`."""
    statuses = {}
    descriptor = os.open(path, os.O_RDONLY | os.O_DIRECTORY)
    try:
        for name in os.listdir(descriptor):
            try:  # noqa: SIM105
                statuses[name] = os.lstat(name, dir_fd=descriptor)
            except FileNotFoundError:  # another program has just removed it
                pass
    finally:
        os.close(descriptor)
    return statuses


def add_path(versions: Versions, path: str, version: int) -> None:
    """Enter a file or folder, and the folders above it."""
    folder, _, name = path.rpartition("/")
    if folder and folder not in versions:
        add_path(versions, folder, FOLDER)
    versions.setdefault(folder, {})[name] = version
    if version == FOLDER:
        versions.setdefault(path, {})


def version_of(versions: Versions, path: str) -> int:
    folder, _, name = path.rpartition("/")
    return versions[folder][name]
