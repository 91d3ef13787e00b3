"""`console.py SESSION COMMAND…`: inside any isolation, make stdin the command's terminal, and become the command.

What runs around it keeps the supervisor's pipe as its output, and gets no signal from the keyboard.
"""

import fcntl
import os
import signal
import sys
import termios

from postroom.runners.programs import program_for


def main(session: str, *command: str) -> None:
    if not os.isatty(0):
        sys.exit("The runner's wrapper passes no terminal on. Edit the files in the workspace from outside instead.")
    if session:
        program_for(command[0]).before_opening(session)
    if os.getsid(0) != os.getpid():
        if os.getpgrp() == os.getpid() and (child := os.fork()):  # the leader of a group cannot begin a session
            sys.exit(os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]))
        os.setsid()
    fcntl.ioctl(0, termios.TIOCSCTTY, 0)
    for number in (signal.SIGPIPE, signal.SIGXFSZ, signal.SIGINT, signal.SIGQUIT, signal.SIGHUP):
        signal.signal(number, signal.SIG_DFL)  # Python ignores some, and so may a daemon in the background
    os.dup2(0, 1)
    os.dup2(0, 2)
    try:
        os.execvp(command[0], command)
    except OSError as error:
        sys.exit(f"{command[0]}: {error.strerror}")


if __name__ == "__main__":
    main(*sys.argv[1:])
