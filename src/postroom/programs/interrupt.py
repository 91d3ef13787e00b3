"""Press Ctrl-C for an agent program. Claude Code then reports its cost, which it does not after SIGTERM."""

import signal
import time
from collections.abc import Sequence
from contextlib import suppress

from postroom.core.process import inspection_errors

TIMEOUT_S = 5.0
_POLL_S = 0.05


def interrupt(pid: int, arguments: Sequence[str]) -> None:
    """Send SIGINT to the program that a process has started with these arguments, and give it time to exit.

    The sandbox and other wrappers have the same arguments at their end, so the program is the innermost match.
    """
    import psutil  # not needed before a turn is cut off

    with suppress(psutil.Error):
        outermost = psutil.Process(pid)
        program = outermost
        for process in outermost.children(recursive=True):  # parents come before their children
            with suppress(*inspection_errors()):
                if process.cmdline()[-len(arguments) :] == list(arguments):
                    program = process
        program.send_signal(signal.SIGINT)
        deadline = time.monotonic() + TIMEOUT_S
        while outermost.status() != psutil.STATUS_ZOMBIE and time.monotonic() < deadline:
            time.sleep(_POLL_S)
