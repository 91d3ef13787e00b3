"""Keep dependency caches as the base branch has left them, so that no change can pass a file to another."""

import json
import stat
from collections.abc import Collection
from contextlib import suppress
from pathlib import Path

from postroom.checking import inventory
from postroom.checking.inventory import Inventory
from postroom.core.untrusted import UntrustedFolder

COLD_CACHE_BYTES = 10 * 1024 * 1024
"""If a change has added so much to the caches, it pays to let the base fill them."""


class BaseCache:
    """The cache `folders` below `root`, with a backup in `store`, which no command can reach."""

    def __init__(self, root: UntrustedFolder, folders: Collection[str], *, store: Path) -> None:
        self._root = root
        self._folders = folders
        self._store = UntrustedFolder(store)
        self._backup = UntrustedFolder(store / "files")
        self._saved: Inventory = {}
        """The stamps that the entries below `root` have while they equal their backup."""
        with suppress(OSError, ValueError), self._store.open("stamps.json") as file:  # or the caches start empty
            self._saved = json.load(file)
        self._cold_marker = store.with_name("caches-are-cold")
        self._last_base_file = store.with_name("last-checked-base")

    def wants_base_check(self, commit: str, *, starts_cold: bool) -> bool:
        """Return whether the base's checks should fill the caches. That is true only once for a commit."""
        last_base = self._last_base_file.read_text() if self._last_base_file.exists() else ""
        if not (self._cold_marker.exists() or (starts_cold and not last_base)):
            return False
        self._store.make_folder("")
        self._cold_marker.unlink(missing_ok=True)
        self._last_base_file.write_text(commit)
        return commit != last_base

    def save(self) -> None:
        """Update the backup. Only the base's code may have run since `restore`."""
        current = self._take_inventory()
        if current == self._saved:
            return
        self._store.delete("stamps.json")  # an interrupted backup must not be used
        if not self._saved:
            self._store.delete("")
        for path, stamp in self._saved.items():
            if current.get(path) != stamp:
                self._backup.delete(path)
        present = self._backup.stat_all(current)
        added = self._root.stat_all(path for path in current if path not in present)
        files = {path for path, status in added.items() if stat.S_ISREG(status.st_mode)}
        self._root.copy_new_files(self._backup, files)
        others = added.keys() - files - inventory.parents(files)
        uncopied = {path for path in others if not _copy(self._root, self._backup, path)}
        self._saved = {path: stamp for path, stamp in current.items() if path not in uncopied}
        self._write_stamps()
        if sum(status.st_size for status in added.values()) > COLD_CACHE_BYTES:
            self._cold_marker.unlink(missing_ok=True)

    def differences(self) -> Inventory:
        """Return the entries that differ from the backup. The stamp of a deleted one is ""."""
        current = dict.fromkeys(self._usable(), "") | self._take_inventory()
        return {path: stamp for path, stamp in current.items() if stamp != self._saved.get(path)}

    def restore(self, keep: Inventory, aside: UntrustedFolder | None = None) -> bool:
        """Undo all changes, except for the earlier `differences` in `keep`. Return whether those are intact.

        With `aside`, the changed entries are moved there, for `bring_back`.
        """
        wanted = self._usable() | keep
        current = self._take_inventory()
        unwanted = {path for path, stamp in current.items() if wanted.get(path) != stamp}
        new = self._root.stat_all(path for path in unwanted if path not in self._saved)
        if sum(status.st_size for status in new.values()) > COLD_CACHE_BYTES:
            self._cold_marker.touch()
        for path in current:
            if path.rpartition("/")[0] in unwanted:  # it has gone with its folder
                unwanted.add(path)
            elif path in unwanted:
                self._unlock_parent(path)
                if aside:
                    move(self._root, aside, path)
                self._root.delete(path)
        current = {path: stamp for path, stamp in current.items() if path not in unwanted}
        missing = sorted(wanted.keys() - current.keys() - keep.keys())
        for path in missing:
            self._unlock_parent(path)
            if not _copy(self._backup, self._root, path):
                raise OSError(f"the backup of the caches lacks {path}")
            self._saved[path] = inventory.stamp_of(self._root, path)
        if missing:
            self._write_stamps()
        return all(current.get(path, "") == stamp for path, stamp in keep.items())

    def bring_back(self, paths: Collection[str], aside: UntrustedFolder) -> None:
        for path in sorted(paths):
            self._unlock_parent(path)
            move(aside, self._root, path)
        aside.delete("")

    def _unlock_parent(self, path: str) -> None:
        """Make a path's folder writable. Those of Go's module cache are not."""
        parent = path.rpartition("/")[0]
        if self._root.is_dir(parent):
            self._root.grant_access(parent, stat.S_IRWXU)

    def _usable(self) -> Inventory:
        """Return the saved entries that are in the folders. The base may have had other folders."""
        prefixes = tuple(f"{folder}/" for folder in self._folders)
        return {path: stamp for path, stamp in self._saved.items() if f"{path}/".startswith(prefixes)}

    def _take_inventory(self) -> Inventory:
        """Return the present entries, each folder before its content."""
        current = {}
        for folder in self._folders:
            if self._root.is_dir(folder):
                current[folder] = inventory.stamp_of(self._root, folder)
                current |= inventory.take(self._root, below=folder)
        return current

    def _write_stamps(self) -> None:
        self._store.write("stamps.json", json.dumps(self._saved).encode())


def move(source: UntrustedFolder, target: UntrustedFolder, path: str) -> None:
    """Move an entry, if it exists."""
    if source.is_dir(path):
        source.grant_access(path, stat.S_IRWXU)  # a read-only folder cannot get another parent
    if source.stat(path):
        source.move_to(target, path)


def _copy(source: UntrustedFolder, target: UntrustedFolder, path: str) -> bool:
    """Copy a file, a link, or a folder without its content. Return False for anything else."""
    status = source.stat(path)
    if status is None:
        return False
    if stat.S_ISDIR(status.st_mode):
        target.make_folder(path)
    elif stat.S_ISREG(status.st_mode) or stat.S_ISLNK(status.st_mode):
        source.copy_to(target, path)
    else:
        return False
    return True
