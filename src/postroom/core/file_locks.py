"""Wait for a lock on a file or folder, with a deadline."""

import fcntl
import os
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path

from postroom.core.data_folder import data_folder
from postroom.errors import TooSlow

POLL_S = 0.02
LOCK_TIMEOUT_S = 300
FOLDER_TIMEOUT_S = 600.0
MAX_TURN_WAIT_S = 4 * 3600


class LockBusy(OSError):
    """Another process holds a lock."""


def acquire_lock(descriptor: int, *, timeout_s: float, shared: bool = False) -> None:
    """Lock an open file or folder until it is closed. Raise TimeoutError if another process keeps it locked."""
    operation = fcntl.LOCK_SH if shared else fcntl.LOCK_EX
    deadline = time.monotonic() + timeout_s
    while True:
        try:
            fcntl.flock(descriptor, operation | fcntl.LOCK_NB)
            return
        except BlockingIOError:
            if time.monotonic() > deadline:
                raise TimeoutError(f"another process has held its lock for {timeout_s:g} s") from None
        time.sleep(POLL_S)


@contextmanager
def locked(path: Path, *, timeout_s: float = FOLDER_TIMEOUT_S, shared: bool = False) -> Iterator[None]:
    """Hold a lock on an existing file or folder."""
    descriptor = os.open(path, os.O_RDONLY)
    try:
        try:
            acquire_lock(descriptor, timeout_s=timeout_s, shared=shared)
        except TimeoutError:
            raise LockBusy(f"another run still holds the lock on {path}") from None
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
                raise LockBusy(f"another run still holds the lock on {paths[0]}")
            while_waiting()
            time.sleep(POLL_S)
        yield


def _try_lock(path: Path, stack: ExitStack) -> bool:
    try:
        stack.enter_context(locked(path, timeout_s=-1))
    except LockBusy:
        return False
    os.utime(path)
    return True


@contextmanager
def exclusively(task: str) -> Iterator[None]:
    """Wait until no other command does this task for the data folder. The lock's file names its holder."""
    import click  # an application that embeds the queue takes locks too, and starts sooner without it

    from postroom.core.console import waiting_for

    file = data_folder() / f"{task}.lock"
    file.parent.mkdir(0o700, parents=True, exist_ok=True)
    file.touch(0o600)
    with file.open() as lock:
        try:
            acquire_lock(lock.fileno(), timeout_s=-1)
        except TimeoutError:
            holder = lock.read() or "another postroom command"
            try:
                with waiting_for(f"{holder} to finish"):
                    acquire_lock(lock.fileno(), timeout_s=LOCK_TIMEOUT_S)
            except TimeoutError:
                problem = f"{holder} has not finished in {LOCK_TIMEOUT_S} s"
                raise TooSlow(problem, hint="wait for it or end it, and repeat this command") from None
        context = click.get_current_context(silent=True)
        with suppress(OSError):  # the lock also works on a full disk
            file.write_text(f"`{context.command_path if context else 'postroom'}` (process {os.getpid()})")
        yield
