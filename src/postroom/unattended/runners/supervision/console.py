"""`console.py SESSION COMMAND…`: inside any isolation, run the command with stdin as its terminal.

What runs around it keeps the supervisor's pipe as its output, and gets no signal from the keyboard.
"""

import fcntl
import os
import signal
import sys
import termios

from postroom.programs import program_for

_IGNORED_SIGNALS = (signal.SIGPIPE, signal.SIGXFSZ, signal.SIGINT, signal.SIGQUIT, signal.SIGHUP, signal.SIGTTOU)
"""Python ignores some of these, and so may a daemon that was started in the background."""


def main(session: str, *command: str) -> None:
    if not os.isatty(0):
        sys.exit(
            "No session can open in the runner's wrapper, since it provides no terminal. "
            "Edit the workspace's files from outside instead."
        )
    if session:
        program_for(command[0]).before_opening(session)
    if os.getsid(0) != os.getpid():
        os.setsid()
    fcntl.ioctl(0, termios.TIOCSCTTY, 0)
    child = os.fork()
    if child == 0:
        _exec_in_foreground(command)
    signal.signal(signal.SIGHUP, lambda *_: os.killpg(child, signal.SIGHUP))
    while os.WIFSTOPPED(os.waitpid(child, os.WUNTRACED)[1]):  # after Ctrl-Z, no shell is there to type `fg` into
        os.killpg(child, signal.SIGCONT)


def _exec_in_foreground(command: tuple[str, ...]) -> None:
    os.setpgid(0, 0)
    signal.signal(signal.SIGTTOU, signal.SIG_IGN)
    os.tcsetpgrp(0, os.getpid())
    for number in _IGNORED_SIGNALS:
        signal.signal(number, signal.SIG_DFL)
    os.dup2(0, 1)
    os.dup2(0, 2)
    try:
        os.execvp(command[0], command)
    except OSError as error:
        sys.exit(f"{command[0]}: {error.strerror}")


if __name__ == "__main__":
    main(*sys.argv[1:])
