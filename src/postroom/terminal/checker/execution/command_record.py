"""What a command has needed in a repository: its time, and its hosts. That is kept in the data folder."""

import json
from contextlib import suppress
from pathlib import Path

from postroom.core.files import write_atomically
from postroom.core.fingerprint import digest
from postroom.core.repository import repository_name


class CommandRecord:
    """One command's usual duration and learned hosts. The checkers of a repository share it, and it outlasts them."""

    def __init__(self, data: Path, root: Path, *, subfolder: str, command: str) -> None:
        folder = data / "checkers" / "commands" / digest(repository_name(root), subfolder, command)[:16]
        self._duration = folder / "duration"
        self._hosts = folder / "hosts.json"

    def read_duration(self) -> float | None:
        """Return the seconds that the last check with a verdict has taken, with all its runs."""
        with suppress(FileNotFoundError, ValueError):
            return float(self._duration.read_text())
        return None

    def add_duration(self, seconds: float) -> None:
        self._duration.parent.mkdir(parents=True, exist_ok=True)
        self._duration.write_text(str(seconds))

    def read_hosts(self) -> list[str]:
        """Return the hosts that the user's own commits have contacted."""
        return list(self._read_learned()[1])

    def has_hosts(self, commit: str) -> bool:
        """Return whether this commit is the last one whose hosts were added."""
        return self._read_learned()[0] == commit

    def add_hosts(self, commit: str, hosts: list[str]) -> None:
        self._hosts.parent.mkdir(parents=True, exist_ok=True)
        write_atomically(self._hosts, json.dumps([commit, sorted({*self.read_hosts(), *hosts})]))

    def _read_learned(self) -> tuple[str, list[str]]:
        with suppress(FileNotFoundError, ValueError):  # the next launch learns them again
            commit, hosts = json.loads(self._hosts.read_bytes())
            return commit, hosts
        return "", []
