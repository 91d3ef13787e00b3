"""Read the hooks' notes on what may have run a measured file unseen."""

import os
import re
from collections.abc import Collection

from postroom.checking.testing.paths import Paths
from postroom.checking.watching.watch import COVERAGE
from postroom.core.untrusted import UntrustedFolder

IN_PROCESS = "tests may run it in a subprocess that was not measured"
UNMEASURED = "tests may load it in a way that is not fully measured"
COPY = "tests may run a built or installed copy of it"
_BY_FILE = {"copy": COPY, "unmeasured": UNMEASURED}
_NOTES = f"{COVERAGE}/notes"
_MAX_BYTES = 16 * 1024 * 1024
_TOOLS = ("esbuild", "gcc", "ld", "objdump", "ldconfig", "uname", "file", "find", "git", "hg", "sl", "watchman")
"""Test runners and standard libraries start these by themselves, and they run none of a project's code."""


def has_read_checkout(watch: UntrustedFolder) -> bool:
    return watch.is_file(_NOTES) and b"read" in watch.read(_NOTES, _MAX_BYTES).split(b"\n")


def list_noted(watch: UntrustedFolder, paths: Paths, kind: str) -> list[str]:
    """Return the tracked files that have a note of this kind."""
    notes = watch.read(_NOTES, _MAX_BYTES) if watch.is_file(_NOTES) else b""
    files = set(re.findall(f"(?m)^{kind} (.+)", os.fsdecode(notes)))
    return sorted({paths.of_path(file) for file in files} & paths.tracked)


def read_escapes(watch: UntrustedFolder, paths: Paths, wanted: Collection[str]) -> dict[str, str]:
    """Return a reason for each wanted file that may have run unseen."""
    notes = watch.read(_NOTES, _MAX_BYTES) if watch.is_file(_NOTES) else b""
    if len(notes) >= _MAX_BYTES:
        return dict.fromkeys(wanted, IN_PROCESS)
    programs = {}
    measured = set()
    escapes = {}
    for note in os.fsdecode(notes).split("\n"):
        kind, _, subject = note.partition(" ")
        if kind == "started":
            process, _, program = subject.partition(" ")
            programs[process] = program
        elif kind == "measured":
            measured.add(subject)
        elif kind in _BY_FILE and paths.of_path(subject) in wanted:
            escapes[paths.of_path(subject)] = _BY_FILE[kind]
    for process, program in programs.items():
        if process not in measured and program not in _TOOLS:
            is_plain_name = re.fullmatch(r"[\w.-]{1,20}", program)
            return dict.fromkeys(wanted, f"{IN_PROCESS} ({program})" if is_plain_name else IN_PROCESS) | escapes
    return escapes
