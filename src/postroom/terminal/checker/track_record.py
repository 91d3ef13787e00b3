"""How long the last check with a command has taken in a repository. It is kept in the data folder."""

from contextlib import suppress
from pathlib import Path

from postroom.checking.verify.results import digest
from postroom.core.repository import repository_name


class TrackRecord:
    """The checkers of a repository share it, and it outlasts them."""

    def __init__(self, data: Path, root: Path, *, subfolder: str, command: str) -> None:
        folder = data / "checkers" / "commands" / digest(repository_name(root), subfolder, command)[:16]
        self._duration = folder / "duration"

    def read_duration(self) -> float | None:
        """Return the seconds that the last check with a verdict has taken, with all its runs."""
        with suppress(FileNotFoundError, ValueError):
            return float(self._duration.read_text())
        return None

    def add_duration(self, seconds: float) -> None:
        self._duration.parent.mkdir(parents=True, exist_ok=True)
        self._duration.write_text(str(seconds))
