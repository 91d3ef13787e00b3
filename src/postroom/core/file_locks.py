"""Wait for a lock on a file, with a deadline."""

import fcntl
import os
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress

from postroom.core.data_folder import data_folder
from postroom.errors import TooSlow

POLL_S = 0.02
LOCK_TIMEOUT_S = 300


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
