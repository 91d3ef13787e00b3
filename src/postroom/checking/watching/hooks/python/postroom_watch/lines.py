"""The lines of the requested files that have run.

All processes of one Python version map the same LCOV file into their memory, and turn a line's 0 into a 1. So nothing
has to be saved at the end, and a process that is killed loses nothing.
"""

from __future__ import annotations

import mmap
import os
import posix
import sys
from contextlib import suppress
from io import FileIO

from . import COVERAGE, TYPE_CHECKING, escapes
from .request import INSTALLED, find_original

if TYPE_CHECKING:
    from collections.abc import Callable

    LineFinder = Callable[[bytes, str], set[int]]

UNCOMPILABLE = (OSError, SyntaxError, ValueError, RecursionError)


class Lines:
    """One file's part of the report. Its methods use no global name, since those are cleared while Python exits."""

    def __init__(self, source: str, memory: mmap.mmap) -> None:
        self.source = source
        self._memory = memory
        self._offsets: dict[int, int] = {}
        """Where the count of each line is, until this process has seen it run."""
        header = os.fsencode(f"\nSF:{source}\n")
        offset = memory.find(header) + len(header)
        for entry in memory[offset : memory.find(b"end_of_record", offset)].splitlines(keepends=True):
            offset += len(entry)
            self._offsets[int(entry[len("DA:") : -len(",0\n")])] = offset - len("0\n")

    def lacks(self, line: int) -> bool:
        return line in self._offsets

    def add(self, line: int) -> None:
        offset = self._offsets.pop(line, None)
        if offset:
            self._memory[offset : offset + 1] = b"1"


class Report:
    """The shared file. The first process lists the lines that can run."""

    def __init__(self, sources: list[str], find_lines: LineFinder) -> None:
        self.sources = sources
        self._by_file: dict[str, Lines | None] = {}
        path = os.path.join(COVERAGE, f"{sys.implementation.cache_tag}.lcov")
        if not os.path.exists(path):
            _create(path, sources, find_lines)
        with open(path, "r+b") as file:
            self._memory = mmap.mmap(file.fileno(), 0)

    def lines_of(self, file: str) -> Lines | None:
        """Return None if a file is not measured. An installed copy counts if it is equal."""
        if file not in self._by_file:
            source = self._find_source(file)
            self._by_file[file] = Lines(source, self._memory) if source else None
        return self._by_file[file]

    def _find_source(self, file: str) -> str:
        if file in self.sources:
            return file
        name = file.rpartition("/")[2]
        namesakes = [source for source in self.sources if source.endswith(f"/{name}")]
        if not namesakes:
            return ""
        original = find_original(file, namesakes)
        for source in [original] if original else namesakes:
            is_equal = _is_equal(file, source)
            if (original or is_equal) and _is_old_copy(file, source):
                escapes.note("old" if original and is_equal else "maybe-old", source)
            if original and is_equal:
                return source
            if original or is_equal:
                escapes.note("copy", source)
        return ""


def read(path: str) -> bytes:
    with FileIO(path) as file:  # tests often replace `open`
        return file.readall()


def _is_equal(one: str, other: str) -> bool:
    try:
        return read(one) == read(other)
    except OSError:
        return False


def _is_old_copy(file: str, source: str) -> bool:
    """An installed `redis/client.py` is no copy of the module `shop.redis.client`."""
    _, is_installed, ending = file.rpartition(INSTALLED)
    try:
        if is_installed and os.path.exists(source[: -len(ending)] + "__init__.py"):
            return False
        return posix.stat(file).st_ctime <= posix.stat(source).st_ctime  # that is the time of its checkout
    except OSError:
        return False


def _create(path: str, sources: list[str], find_lines: LineFinder) -> None:
    entries = ["TN:"]
    for source in sources:
        entries.append(f"SF:{source}")
        with suppress(*UNCOMPILABLE):
            entries += [f"DA:{line},0" for line in sorted(find_lines(read(source), source))]
        entries.append("end_of_record")
    draft = f"{path}-{os.urandom(8).hex()}"
    with open(draft, "wb") as file:
        file.write(os.fsencode("\n".join([*entries, ""])))
    with suppress(FileExistsError):  # another process was quicker
        os.link(draft, path)
    os.remove(draft)
