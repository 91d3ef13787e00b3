"""List what a folder holds, and later remove all that has been added or changed. No link is followed."""

import os
import stat
from collections.abc import Collection, Iterable
from contextlib import suppress
from pathlib import Path

from postroom.runners.workspaces.files import delete

Inventory = dict[str, str]
"""The stamps of files and folders, by relative path."""


def stamp(status: os.stat_result) -> str:
    """Nobody can set a file's ctime. But a new hard link changes it too, as when uv or pnpm install elsewhere."""
    if stat.S_ISDIR(status.st_mode):
        return str(status.st_mode)
    changed_at = status.st_ctime_ns if status.st_nlink == 1 else 0
    return f"{status.st_mode} {status.st_ino} {status.st_size} {status.st_mtime_ns} {changed_at}"


def take(root: Path, caches: Collection[str]) -> Inventory:
    found: Inventory = {}
    waiting = [""]
    for folder in waiting:
        for path, status in _list(root, folder, caches):
            found[path] = stamp(status)
            waiting += [f"{path}/"] * stat.S_ISDIR(status.st_mode)
    return found


def sweep(root: Path, inventory: Inventory, caches: Collection[str]) -> set[str]:
    """Leave only the caches, and what is as in the inventory. Return the paths of the inventory that are gone."""
    kept, around, waiting = set(), parents(caches), [""]
    for folder in waiting:
        for path, status in _list(root, folder, caches):
            is_folder = stat.S_ISDIR(status.st_mode)
            if inventory.get(path) == stamp(status):
                kept.add(path)
            elif not (is_folder and path in around):
                delete(root / path)
                continue
            waiting += [f"{path}/"] * is_folder
    for folder in reversed(waiting[1:]):
        if folder[:-1] not in kept:
            with suppress(OSError):  # it holds a cache
                (root / folder).rmdir()
    return inventory.keys() - kept


def parents(paths: Iterable[str]) -> set[str]:
    found: set[str] = set()
    for path in paths:
        while (path := path.rpartition("/")[0]) and path not in found:
            found.add(path)
    return found


def _list(root: Path, folder: str, caches: Collection[str]) -> list[tuple[str, os.stat_result]]:
    """Leave out the caches, among which is the bytecode of installed packages."""
    with os.scandir(f"{root}/{folder}") as entries:
        found = [(folder + each.name, each.stat(follow_symlinks=False)) for each in entries]
    bytecode = f"{folder}__pycache__" if "/site-packages/" in folder else None
    return [
        (path, status)
        for path, status in found
        if not (stat.S_ISDIR(status.st_mode) and (path in caches or path == bytecode))
    ]
