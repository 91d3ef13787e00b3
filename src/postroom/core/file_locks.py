"""Wait for a lock on a file, with a deadline."""

import fcntl
import time

POLL_S = 0.02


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
