"""Fork daemons from one process that has the imports. They follow the model's clock."""

import gc
import io
import json
import math
import os
import signal
import subprocess
import sys
import tarfile
import time
from contextlib import contextmanager
from importlib import import_module
from pathlib import Path
from types import SimpleNamespace

from leftovers import temporary_folder
from postroom.core.db.postgres import PostgreSQL
from postroom.core.db.sqlite import SQLite
from postroom.core.settings import Settings
from unattended.issues.model.clock import REAL_WAIT_S, map_offset, read_offset_ms

ROOT = Path(__file__).parents[4]
CONSTANTS = {
    # No lease of a living daemon ends when the clock jumps. The model ends those of a killed one.
    "queue.outbox.worker.LEASE_S": 3600,
    "sources.polling.store.LEASE_S": 3600,
    "unattended.runners.scheduling.scheduler.LEASE_S": 3600,
    "queue.todos.service.LONGEST_GAP_MS": math.inf,
    "sources.polling.store.WAKE_GAP_MS": 0,
    "sources.polling.service.LOOK_AGAIN_S": 0.5,
    "unattended.runners.machines.service.BEAT_EVERY_S": 0,
    "unattended.runners.machines.service.GRACE_S": 1.5,
}


class Launcher:
    def __init__(self, process):
        self._process = process

    def start(self, *, data, database, clock):
        """Return the process id of a new daemon."""
        request = {"data": str(data), "database": database, "clock": str(clock.file), "is_real": clock.is_real}
        print(json.dumps(request), file=self._process.stdin, flush=True)
        return int(self._process.stdout.readline())


@contextmanager
def launching(release=None):
    """Yield a launcher for the installed code, or for a git revision with the same module names and settings."""
    with temporary_folder() as folder:
        if release:
            archive = subprocess.check_output(["git", "-C", ROOT, "archive", release, "src"])
            with tarfile.open(fileobj=io.BytesIO(archive)) as files:
                files.extractall(folder, filter="data")
        variables = os.environ | {"PYTHONPATH": f"{folder}/src:{ROOT}/tests", "GIT_CONFIG_GLOBAL": os.devnull}
        command, pipe = [sys.executable, "-P", "-m", __name__], subprocess.PIPE
        with subprocess.Popen(command, env=variables, stdin=pipe, stdout=pipe, text=True) as process:
            yield Launcher(process)


def _replace(path, value):
    module, _, name = f"postroom.{path}".rpartition(".")
    getattr(import_module(module), name)  # a renamed constant must not go unnoticed
    setattr(import_module(module), name, value)


def _serve(*, data, database, clock, is_real):
    os.dup2(os.open(os.devnull, os.O_RDONLY), 0)
    os.dup2(os.open(f"{data}/daemon.log", os.O_WRONLY | os.O_APPEND | os.O_CREAT), 1)
    os.dup2(1, 2)
    signal.signal(signal.SIGCHLD, signal.SIG_DFL)
    memory = map_offset(clock)
    offset_ms = property(lambda _: read_offset_ms(memory), lambda *_: None)
    for engine in (SQLite, PostgreSQL):
        engine.clock_offset_ms = offset_ms
    if is_real:
        _replace("unattended.issues.service.SWEEP_S", REAL_WAIT_S)
        _replace("unattended.issues.reconciling.reconciler.MISSED_AFTER_MS", 1000 * REAL_WAIT_S)
    else:
        moved = SimpleNamespace(monotonic=lambda: time.monotonic() + read_offset_ms(memory) / 1000)
        _replace("unattended.issues.service.time", moved)
    _replace("queue.outbox.worker.time", SimpleNamespace(time=lambda: time.time() + read_offset_ms(memory) / 1000))
    places = {"data": Path(data), "config": Path(data, "postroom.toml"), "database": database}
    import_module("postroom.server.serve").run(Settings(**places, port=0, hooks_port=0))


def _main():
    import_module("postroom.server.serve")
    for path, value in CONSTANTS.items():
        _replace(path, value)
    import_module("postroom.server.tools").build_server()  # its tools are cached, and much of a daemon's start
    gc.freeze()
    signal.signal(signal.SIGCHLD, signal.SIG_IGN)
    for line in sys.stdin:
        if not (pid := os.fork()):
            return _serve(**json.loads(line))
        print(pid, flush=True)
    return None


if __name__ == "__main__":
    _main()
