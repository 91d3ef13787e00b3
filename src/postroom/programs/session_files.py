"""Follow the files in which a program records its conversations. They have usage that its output lacks."""

import time
from contextlib import suppress
from datetime import datetime
from pathlib import Path

from postroom.core.untrusted import UntrustedFolder
from postroom.programs.events import Event
from postroom.programs.parser import Parser

MAX_LINE = 4 * 1024 * 1024
READ_TIMEOUT_S = 2.0


class SessionFiles:
    """Gives a parser the new records of its session. The agent can write these files, so they may hold anything."""

    def __init__(self, folder: Path, parser: Parser) -> None:
        self._folder = UntrustedFolder(folder)
        self._parser = parser
        self._offsets: dict[str, int] = {}

    def read(self) -> None:
        """Read what has been appended. What the time does not allow is left for the next call."""
        if not self._parser.session:
            return
        deadline = time.monotonic() + READ_TIMEOUT_S
        with suppress(OSError):
            for path, status in self._parser.find_session_files(self._folder):
                if time.monotonic() > deadline:
                    return
                if not path.endswith(".jsonl") or status.st_mtime < self._parser.counts_from:
                    continue
                if status.st_size < self._offsets.get(path, 0):  # it was rewritten
                    del self._offsets[path]
                with suppress(OSError):
                    self._read_file(path, deadline)

    def _read_file(self, path: str, deadline: float) -> None:
        with self._folder.open(path) as file:
            file.seek(self._offsets.get(path, 0))
            while time.monotonic() < deadline:
                line = file.readline(MAX_LINE)
                if len(line) < MAX_LINE and not line.endswith(b"\n"):  # the rest is still to be written
                    return
                self._offsets[path] = file.tell()
                record = Event.parse(line.decode(errors="replace"))
                if record and written_at(record) > self._parser.counts_from:
                    self._parser.read_record(record, path)


def written_at(record: Event) -> float:
    try:
        return datetime.fromisoformat(record["timestamp"].text).timestamp()
    except (ValueError, OverflowError):
        return 0
