"""Which files in the user's clone are their own."""

from functools import cached_property
from pathlib import Path

from postroom.git.repository import Repository
from postroom.programs.personal.model import Kind, Location


class UserClone:
    """The user's clone. Its untracked files are their own, whereas anybody may have written a tracked one."""

    def __init__(self, folder: Path, directory: str = "") -> None:
        self.folder = folder.resolve()
        start = Path(directory)
        self.levels = [self.folder / level for level in (*reversed(start.parents), start)]
        """The folders from the root down to the `directory` in which the agent starts."""

    def tracks(self, file: Path) -> bool:
        return file.is_relative_to(self.folder) and f"\0{file.relative_to(self.folder)}\0" in self._tracked

    def is_untracked(self, path: str) -> bool:
        """Return whether a path exists, and git tracks nothing at it, inside it or on the way to it."""
        if not (self.folder / path).exists():
            return False
        if f"\0{path}/" in self._tracked:
            return False
        return not any(f"\0{name}\0" in self._tracked for name in (path, *Path(path).parents))

    def untracked(self, *paths: str) -> list[Path]:
        return [self.folder / path for path in paths if self.is_untracked(path)]

    def location(self, kind: Kind, path: str, suffix: str = ".md") -> Location:
        return Location(kind, self.folder / path, path, suffix)

    @cached_property
    def _tracked(self) -> str:
        """All tracked paths, each between two NUL characters."""
        return "\0" + Repository(self.folder)("ls-files", "-z")
