"""A process of Postroom's own that runs commands for its parent, and cleans up however the parent ends.

The parent writes its request as one line of JSON, and leaves by closing the child's input.
"""

import json
import os
import subprocess
import sys
from collections.abc import Mapping
from queue import SimpleQueue
from threading import Event, Thread
from typing import IO, Any

from postroom.sandbox.cleanup import adopt_orphans
from postroom.sandbox.config import SandboxConfig
from postroom.sandbox.kinds import isolation_for

BACKGROUND_NICENESS = 10


def start(module: str, *, output: IO[bytes] | int, variables: Mapping[str, str] | None = None) -> subprocess.Popen[str]:
    """Run a module in a new session. A thread collects it, so that it can end its commands after we have left."""
    process = subprocess.Popen(
        [sys.executable, "-P", "-m", module],
        env=variables,
        stdin=subprocess.PIPE,
        stdout=output,
        text=True,
        start_new_session=True,
    )
    Thread(target=process.wait, daemon=True).start()
    return process


def read_request() -> Any:
    """Return the parent's request, or exit if the parent has left without one."""
    line = sys.stdin.readline()
    if not line:
        sys.exit()
    return json.loads(line)


def prepare(config: SandboxConfig, *, is_background: bool = False) -> None:
    """Get this process ready to run commands. Call it before any thread starts, since each has its own priority."""
    if is_background:
        os.nice(BACKGROUND_NICENESS)
    if not isolation_for(config).contains_processes:
        adopt_orphans()


class Parent:
    """The process that waits for this one. After its request, it only sends answers of one byte each."""

    def __init__(self, purpose: str) -> None:
        """`purpose` is what it waits for, such as "the trial"."""
        self.has_left = Event()
        self._purpose = purpose
        self._answers = SimpleQueue[bytes]()
        Thread(target=self._listen, daemon=True).start()

    def find_interruption(self) -> str | None:
        return f"nobody waits for {self._purpose}" if self.has_left.is_set() else None

    def read_answer(self) -> bytes:
        """Wait for the next answer. It is empty once the parent has left."""
        return b"" if self.has_left.is_set() else self._answers.get()

    def _listen(self) -> None:
        while answer := os.read(sys.stdin.fileno(), 1):
            self._answers.put(answer)
        self.has_left.set()
        self._answers.put(b"")
