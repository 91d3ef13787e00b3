"""Lock, delete and measure folders that other processes use, or that an agent has written to."""

import os
import threading
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, contextmanager, suppress
from itertools import chain
from pathlib import Path

from postroom.core.file_locks import acquire_lock
from postroom.core.untrusted import UntrustedFolder
from postroom.git.repository import TIMEOUT_S, GitError

MAX_TURN_WAIT_S = 4 * 3600
_deletions: dict[Path, threading.Thread] = {}


class Busy(GitError):
    """Another process holds a lock."""


@contextmanager
def locked(path: Path, *, timeout_s: float = TIMEOUT_S, shared: bool = False) -> Iterator[None]:
    """Hold a lock on an existing file or folder."""
    descriptor = os.open(path, os.O_RDONLY)
    try:
        try:
            acquire_lock(descriptor, timeout_s=timeout_s, shared=shared)
        except TimeoutError:
            raise Busy(f"another run still holds the lock on {path}") from None
        yield
    finally:
        os.close(descriptor)


@contextmanager
def take_turn(paths: Sequence[Path], *, while_waiting: Callable[[], None]) -> Iterator[None]:
    """Hold the first of these locks that becomes free. Other processes may keep them for as long as their tests take.

    The deadline is for each holder, since a long line is no stall. `while_waiting` is called again and again, and may
    raise to give up.
    """
    deadlines: dict[int, float] = {}
    with ExitStack() as stack:
        while not any(_try_lock(path, stack) for path in paths):
            taken_at = max(path.stat().st_mtime_ns for path in paths)
            deadline = deadlines.setdefault(taken_at, time.monotonic() + MAX_TURN_WAIT_S)
            if time.monotonic() > deadline:
                raise Busy(f"another run still holds the lock on {paths[0]}")
            while_waiting()
            time.sleep(0.02)
        yield


def _try_lock(path: Path, stack: ExitStack) -> bool:
    try:
        stack.enter_context(locked(path, timeout_s=-1))
    except Busy:
        return False
    os.utime(path)
    return True


def delete(path: Path) -> None:
    """Delete a file or folder if it exists. No link is followed, so the path of its parent must be a real one."""
    for other, thread in list(_deletions.items()):
        if other.is_relative_to(path):
            thread.join(TIMEOUT_S)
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
