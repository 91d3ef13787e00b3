"""Delete and measure folders that other processes use, or that an agent has written to."""

import os
import threading
from contextlib import suppress
from itertools import chain
from pathlib import Path

from postroom.core.untrusted import UntrustedFolder

DELETION_TIMEOUT_S = 600
_deletions: dict[Path, threading.Thread] = {}


def delete(path: Path) -> None:
    """Delete a file or folder if it exists. No link is followed, so the path of its parent must be a real one."""
    for other, thread in list(_deletions.items()):
        if other.is_relative_to(path):
            thread.join(DELETION_TIMEOUT_S)
    entry = UntrustedFolder(path, trusts_parents=False)
    if entry.stat(""):
        entry.delete("")


def move_to_trash(path: Path) -> None:
    """Rename a folder if it exists, and delete it in the background, along with the trash of earlier processes."""
    with suppress(FileNotFoundError):
        path.rename(path.with_name(f"trash-{os.urandom(4).hex()}"))
    for folder in path.parent.glob("trash-*"):
        _delete_in_background(folder)


def _delete_in_background(path: Path) -> None:
    def run() -> None:
        with suppress(OSError):  # what is left only takes up space
            UntrustedFolder(path, trusts_parents=False).delete("")
        del _deletions[path]

    if path not in _deletions:
        _deletions[path] = threading.Thread(target=run, daemon=True)
        _deletions[path].start()


def size(*paths: Path) -> int:
    """Return the bytes that these folders take on the disk. What is missing or unreadable counts as nothing."""
    blocks = {}
    for path in paths:
        folder = UntrustedFolder(path)
        for _, status in chain([("", folder.stat(""))], folder.walk()):
            if status:
                blocks[status.st_dev, status.st_ino] = status.st_blocks  # hard links count once
    return 512 * sum(blocks.values())
