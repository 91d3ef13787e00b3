"""When setup has run in a workspace. That tells its ignored files from those that were written afterwards."""

import os
from contextlib import suppress
from pathlib import Path


class SetupTimes:
    """A file with one line for each setup: its start and its end, in nanoseconds."""

    def __init__(self, file: Path) -> None:
        self._file = file
        self._periods: list[range] = []
        with suppress(FileNotFoundError, ValueError):  # a crash may have cut the last line
            for line in file.read_text().splitlines():
                start_ns, end_ns = map(int, line.split())
                self._periods.append(range(start_ns, end_ns))

    def add(self, start_ns: int, end_ns: int) -> None:
        self._periods.append(range(start_ns, end_ns))
        with self._file.open("a") as file:
            file.write(f"{start_ns} {end_ns}\n")

    def is_by_setup(self, status: os.stat_result) -> bool:
        return any(status.st_ctime_ns in period for period in self._periods)

    def is_older(self, status: os.stat_result) -> bool:
        """Whether a file is from before the first recorded setup, so that its author is unknown."""
        return not self._periods or status.st_ctime_ns < self._periods[0].start
