"""Note what may run a measured file unseen. `checking/coverage/escapes.py` reads these notes."""

from __future__ import annotations

import functools
import os
import posix
import sys
from contextlib import suppress

from . import COVERAGE, TYPE_CHECKING, is_watched

if TYPE_CHECKING:
    from typing import Any

_NOTES = os.path.join(COVERAGE, "notes")
_UNKNOWN_PROCESS = 0


def note(*words: object, file: str = _NOTES) -> None:
    """Append one line, through `posix`, since tests often replace the functions of `os`."""
    line = " ".join(map(str, words))
    with suppress(OSError):
        descriptor = posix.open(file, os.O_WRONLY | os.O_APPEND | os.O_CREAT, 0o600)
        try:
            posix.write(descriptor, os.fsencode(f"{line}\n"))
        finally:
            posix.close(descriptor)


def patch(module: Any) -> None:
    """Note the processes that a module starts."""
    if module is os:
        for name in ("system", "execv", "execve"):
            _note_before(name)
        for name in {"posix_spawn", "posix_spawnp"}.intersection(dir(os)):
            _note_after(os, name)
    elif module.__name__ == "subprocess":
        _note_popen(module.Popen)
    else:
        _note_after(module, "spawnv_passfds")


def _note_before(name: str) -> None:
    original = getattr(os, name)

    @functools.wraps(original)
    def call(*arguments: Any, **options: Any) -> Any:
        _note_process(_UNKNOWN_PROCESS, f"os.{name}")
        return original(*arguments, **options)

    setattr(os, name, call)
    call.__module__ = "os"  # where pickle looks for it


def _note_after(module: Any, name: str) -> None:
    original = getattr(module, name)

    @functools.wraps(original)
    def call(path: Any, *arguments: Any, **options: Any) -> Any:
        process = original(path, *arguments, **options)
        _note_process(process, path)
        return process

    setattr(module, name, call)


def _note_popen(popen: Any) -> None:
    original = popen.__init__

    @functools.wraps(original)
    def start(process: Any, *arguments: Any, **options: Any) -> None:
        original(process, *arguments, **options)
        program = process.args[0] if isinstance(process.args, (list, tuple)) else process.args
        _note_process(process.pid, "sh" if options.get("shell") else program)

    popen.__init__ = start


def _note_process(process: int, program: object) -> None:
    """Leave out what a wrapper such as tox starts. A runner imports tests before it opens its record."""
    if not is_watched(os.environ) or "_pytest" in sys.modules or "unittest" in sys.modules:
        name = os.fsdecode(program) if isinstance(program, bytes) else str(program)
        note("started", process, name.rpartition("/")[2])
