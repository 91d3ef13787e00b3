"""Import a database again and again, with a SIGKILL one step later each time. Print the number of kills."""

import itertools
import os
import signal
import sys

from postroom.core.db.release_0_1 import convert, in_place


def kill_at(step):
    """A step is a line that runs for the first time, or for the first time with another table."""
    seen = set()

    def trace(frame, event, argument):
        if frame.f_code is convert.write.__code__:
            seen.add(frame.f_locals["table"])
        elif frame.f_code.co_filename == in_place.__file__:
            seen.add(frame.f_lineno)
        else:
            return None
        if len(seen) > step:
            os.kill(os.getpid(), signal.SIGKILL)
        return trace

    sys.settrace(trace)


if __name__ == "__main__":
    for step in itertools.count():
        if not os.fork():
            kill_at(step)
            in_place.convert_in_place(sys.argv[1])
            os._exit(0)
        if (code := os.waitstatus_to_exitcode(os.wait()[1])) != -signal.SIGKILL:
            print(step)
            sys.exit(code)
