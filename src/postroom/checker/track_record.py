"""What the checkers of a repository have learned about a command. It is kept in the data folder, and outlasts them."""

from pathlib import Path

from postroom.core.repository import repository_name
from postroom.verify.results import digest


class TrackRecord:
    """Adds two facts to `verify.history`, which knows on which commits the command has given a verdict."""

    def __init__(self, data: Path, root: Path, *, subfolder: str, command: str) -> None:
        folder = data / "checkers" / "commands" / digest(repository_name(root), subfolder, command)[:16]
        self._waited_in_vain = folder / "waited-in-vain"
        self._saw_code = folder / "saw-code"

    @property
    def has_waited_in_vain(self) -> bool:
        """Whether pauses have not helped, and the command has given no verdict since."""
        return self._waited_in_vain.exists()

    @property
    def has_seen_code(self) -> bool:
        """Whether it has ever judged source code. A command that tests nothing also passes on a changed document."""
        return self._saw_code.exists()

    def add_wait_in_vain(self) -> None:
        _create(self._waited_in_vain)

    def add_verdict(self, *, is_about_code: bool) -> None:
        self._waited_in_vain.unlink(missing_ok=True)
        if is_about_code:
            _create(self._saw_code)


def _create(file: Path) -> None:
    file.parent.mkdir(0o700, parents=True, exist_ok=True)
    file.touch()
