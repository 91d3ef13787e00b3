"""Remove the copies of local checks that nobody has used for a week. Each local check does that, and the daemon."""

import asyncio
import os
import stat
import tempfile
import time
from contextlib import suppress
from pathlib import Path

from postroom.core import scratch
from postroom.core.file_locks import locked
from postroom.core.folders import delete
from postroom.git import places

FOLDER = "_local"
"""Has the copies, among the other checkouts of checks."""
KEEP_S = 7 * 86_400
_EXPIRE_EVERY_S = 3600


def temporary_root() -> Path:
    """Return the folder that has the copies if the usual one is not writable."""
    return Path(tempfile.gettempdir()).resolve() / f"postroom-local-{os.getuid()}"


def is_private(folder: Path) -> bool:
    """Return whether a folder is this user's own, and closed to others."""
    status = folder.lstat()
    return status.st_uid == os.getuid() and status.st_mode == stat.S_IFDIR | 0o700


def list_roots(data: Path) -> list[Path]:
    """Return the folders that may have copies."""
    roots = [checks.resolve() / FOLDER for checks in places.search(data, "checks")]
    with suppress(OSError):  # most machines have no such folder
        if is_private(temporary_root()):
            roots.append(temporary_root())
    return roots


def expire(data: Path) -> None:
    """Empty the unused folders. They themselves stay, since a call may be waiting for the lock on one."""
    for root in list_roots(data):
        for folder in root.glob("[!.]*"):
            with suppress(OSError), locked(folder, timeout_s=0):  # a locked one is in use
                if folder.stat().st_mtime < time.time() - KEEP_S:
                    empty(folder)


async def expire_regularly(data: Path) -> None:
    while True:
        await asyncio.to_thread(scratch.delete_abandoned)
        with suppress(OSError):  # a folder that cannot be read now is tried again
            await asyncio.to_thread(expire, data)
        await asyncio.sleep(_EXPIRE_EVERY_S)


def empty(folder: Path) -> None:
    for entry in folder.iterdir():
        delete(entry)
