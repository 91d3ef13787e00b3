"""List what a folder holds, and later remove all that has been added or changed. No link is followed."""

import os
import stat
from collections.abc import Collection, Iterable
from contextlib import suppress

from postroom.core.untrusted import UntrustedFolder

Inventory = dict[str, str]
"""The stamps of files and folders, by relative path."""


def stamp(status: os.stat_result) -> str:
    """Return a text that changes when a file does.

    Nobody can set a file's ctime. But a new hard link changes it too, as when uv or pnpm install elsewhere.
    """
    if stat.S_ISDIR(status.st_mode):
        return str(status.st_mode)
    changed_at = status.st_ctime_ns if status.st_nlink == 1 else 0
    return f"{status.st_mode} {status.st_ino} {status.st_size} {status.st_mtime_ns} {changed_at}"


def take(root: UntrustedFolder, caches: Collection[str] = (), *, below: str = "") -> Inventory:
    """Return the stamps of all that is in the folder `below`, without the caches."""
    inventory: Inventory = {}
    folders = [below]
    for folder in folders:
        for path, status in _list(root, folder, caches).items():
            inventory[path] = stamp(status)
            if stat.S_ISDIR(status.st_mode):
                folders.append(path)
    return inventory


def sweep(root: UntrustedFolder, inventory: Inventory, caches: Collection[str], trash: UntrustedFolder) -> set[str]:
    """Leave only the caches, and what is as in the inventory. Return the paths of the inventory that are gone.

    Unwanted folders are moved into `trash`.
    """
    kept = set()
    around_caches = parents(caches)
    folders = [""]
    for folder in folders:
        for path, status in _list(root, folder, caches).items():
            is_folder = stat.S_ISDIR(status.st_mode)
            if inventory.get(path) == stamp(status):
                kept.add(path)
            elif not (is_folder and path in around_caches):
                if is_folder:
                    with suppress(OSError):  # moving is only quicker than deleting
                        root.move_to(trash, path)
                root.delete(path)
                continue
            if is_folder:
                folders.append(path)
    for folder in reversed(folders[1:]):
        if folder not in kept and not root.entries(folder):
            root.delete(folder)
    return inventory.keys() - kept


def stamp_of(root: UntrustedFolder, path: str) -> str:
    """Return a path's stamp, or "" if it is missing."""
    status = root.stat(path)
    return stamp(status) if status else ""


def parents(paths: Iterable[str]) -> set[str]:
    """Return all folders above these relative paths, without the root."""
    folders: set[str] = set()
    for path in paths:
        folder = path.rpartition("/")[0]
        while folder and folder not in folders:
            folders.add(folder)
            folder = folder.rpartition("/")[0]
    return folders


def _list(root: UntrustedFolder, folder: str, caches: Collection[str]) -> dict[str, os.stat_result]:
    entries = {}
    for name, status in root.entries(folder).items():
        path = f"{folder}/{name}" if folder else name
        if not (stat.S_ISDIR(status.st_mode) and path in caches):
            entries[path] = status
    return entries
