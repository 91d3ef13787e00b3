"""Relay between the user's terminal and a pty of our own. The other side never holds the user's terminal."""

import os
import select
import signal
import termios
import time
import tty
from collections.abc import Iterator
from contextlib import contextmanager, suppress

RESET = b"\x18\x1b[?1000;1002;1003;1004;1006;2004;2026;2031l\x1b[<99u\x1b[>4m\x1b[0m\x1b[?25h\r\n"
"""Ends a broken sequence, and the modes that a killed program leaves on: the mouse, focus, paste and key reports."""
QUIET_S = 0.1
MAX_DRAIN_S = 1.0
_CHUNK = 65536
_OTHER_SCREEN, _OWN_SCREEN = b"\x1b[?1049h", b"\x1b[?1049l"


@contextmanager
def open_pty() -> Iterator[tuple[int, int]]:
    """Yield both ends of a pty that keeps the size of the terminal. Closing them is a hang-up."""
    master, slave = os.openpty()

    def resize(*_: object) -> None:
        termios.tcsetwinsize(master, termios.tcgetwinsize(0))

    termios.tcsetattr(slave, termios.TCSANOW, termios.tcgetattr(0))
    resize()
    before = signal.signal(signal.SIGWINCH, resize)
    try:
        yield master, slave
    finally:
        signal.signal(signal.SIGWINCH, before)
        os.close(master)
        os.close(slave)


def relay(master: int, *, until: int) -> None:
    """Copy both ways until the descriptor `until` is readable; raise EOFError if the terminal has hung up."""
    modes, typed, reset = termios.tcgetattr(0), b"", RESET
    os.set_blocking(master, False)
    tty.setraw(0, termios.TCSANOW)
    try:
        while True:
            readable, writable, _ = select.select([master, until, *[0] * (not typed)], [master] * bool(typed), [])
            if master in readable and (shown := os.read(master, _CHUNK)):
                _show(shown)
                if _OTHER_SCREEN in shown or _OWN_SCREEN in shown:
                    reset = RESET if shown.rfind(_OWN_SCREEN) > shown.rfind(_OTHER_SCREEN) else _OWN_SCREEN + RESET
            elif until in readable:
                break
            if writable:
                with suppress(BlockingIOError):
                    typed = typed[os.write(master, typed) :]
            if 0 in readable and not (typed := os.read(0, _CHUNK)):
                raise EOFError
        _show(reset)
        _drain()
    finally:
        with suppress(termios.error):
            termios.tcsetattr(0, termios.TCSAFLUSH, modes)


def _show(data: bytes) -> None:
    while data:
        data = data[os.write(1, data) :]


def _drain() -> None:
    """Discard the terminal's answers to the program's last queries, which would otherwise count as typed."""
    deadline = time.monotonic() + MAX_DRAIN_S
    while select.select([0], [], [], QUIET_S)[0] and os.read(0, _CHUNK) and time.monotonic() < deadline:
        pass
