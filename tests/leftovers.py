"""A pytest plugin that ends every process that the tests started, however pytest itself ends.

Pytest marks itself in a way that all its descendants inherit. A watchdog in a session of its own waits until pytest
closes a pipe, or dies. Then it ends the marked processes and deletes the folders of `temporary_folder`.

On Linux the mark is the value of RLIMIT_LOCKS, which the kernel does not enforce. Unlike an environment variable or a
process group, it survives `env -i`, `setsid`, a change of user and a rewritten process title. Other systems have only
the variable.

PYTEST_DONT_REWRITE: conftest.py imports this module before pytest does.
"""

import os
import re
import resource
import secrets
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from contextlib import suppress
from pathlib import Path

import psutil

VARIABLE = "TEST_RUN_MARK"
GRACE_S = 3
"""Between SIGTERM and SIGKILL. PostgreSQL needs a moment to free its shared memory."""
LIMIT_S = 20


def temporary_folder(**options):
    """Return a TemporaryDirectory that is deleted even if pytest is killed."""
    return tempfile.TemporaryDirectory(prefix=_prefix(os.environ.get(VARIABLE, "")), **options)


def pytest_configure(config):
    if hasattr(config, "workerinput"):  # a worker of xdist has inherited the mark
        return
    mark = str(2**40 + secrets.randbits(40))
    command = [sys.executable, __file__, mark, str(os.getpid()), tempfile.gettempdir(), "/tmp"]
    os.environ.pop(VARIABLE, None)
    _set_limit(resource.RLIM_INFINITY)  # if this run is nested in another, the outer watchdog must spare ours
    watchdog = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.DEVNULL, start_new_session=True)
    config.add_cleanup(watchdog.communicate)
    os.environ[VARIABLE] = mark
    _set_limit(int(mark))


def _prefix(mark):
    return f"postroom-{mark}-"


def _set_limit(value):
    if psutil.LINUX:
        _, hard = resource.getrlimit(psutil.RLIMIT_LOCKS)
        if hard == resource.RLIM_INFINITY:
            resource.setrlimit(psutil.RLIMIT_LOCKS, (value, hard))


def _is_marked(process, mark):
    with suppress(psutil.Error, OSError):
        if process.status() == psutil.STATUS_ZOMBIE:
            return False
        if psutil.LINUX:  # prlimit would need a capability for another user's process
            limits = Path(f"/proc/{process.pid}/limits").read_text()
            if re.search(rf"^Max file locks +{mark} ", limits, re.MULTILINE):
                return True
        return process.environ().get(VARIABLE) == mark
    return False


def _end_processes(mark, pytest_pid):
    """Look again until none is left, since a process may start another one meanwhile."""
    started, asked = time.monotonic(), set()
    while left := [each for each in psutil.process_iter() if each.pid != pytest_pid and _is_marked(each, mark)]:
        waited_s = time.monotonic() - started
        if waited_s > LIMIT_S:
            print(f"Processes of the tests did not end: {left}", file=sys.stderr)
            return
        for process in left:
            if waited_s > GRACE_S or process not in asked:
                with suppress(psutil.Error):
                    process.send_signal(signal.SIGKILL if waited_s > GRACE_S else signal.SIGTERM)
        asked.update(left)
        time.sleep(0.05)


def _watch(mark, pytest_pid, *parents):
    signal.signal(signal.SIGTERM, signal.SIG_IGN)  # whoever ends all of pytest's descendants must not end this one
    sys.stdin.read()
    _end_processes(mark, int(pytest_pid))
    for parent in parents:
        for folder in Path(parent).glob(f"{_prefix(mark)}*"):
            shutil.rmtree(folder, ignore_errors=True)


if __name__ == "__main__":
    _watch(*sys.argv[1:])
