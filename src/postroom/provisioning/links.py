"""Tell the links that lead out of a clone to the user's data from those that lead to tools."""

import os
from collections.abc import Callable
from pathlib import Path

from postroom.sandbox.mounts import SYSTEM
from postroom.sandbox.package_caches import list_caches
from postroom.sandbox.version_managers import MANAGERS

Follows = Callable[[Path, Path], bool]
"""Given a link and its real target, whether a copy of the clone gets the target's content in place of the link."""
_PROGRAM_FOLDERS = ("bin", ".bin")
_OF_TOOLS = (".cache", "Library/Caches", ".local/share/pnpm", "Library/pnpm")
"""In the home. Bazel, uv and pnpm link to what they keep there."""


def find_outside_target(clone: Path, path: str) -> Path | None:
    """Return the real target of a link that names something outside of the clone."""
    link = clone / path
    if Path(os.path.normpath(link.parent / os.readlink(link))).is_relative_to(clone):
        return None
    return Path(os.path.realpath(link))


class UsersData:
    """Decides whether a command could harm the user through a path."""

    def __init__(self, shared: Callable[[Path], bool] = lambda path: False) -> None:
        """`shared` says which paths the user shares on purpose."""
        self._shared = shared
        self._of_tools: list[Path] = []

    def includes(self, target: Path) -> bool:
        if not (os.access(target, os.W_OK) and (target.is_dir() or target.is_file())) or self._shared(target):
            return False
        if not self._of_tools:
            folders = [folder for folder in SYSTEM if folder != Path("/opt")]  # services keep their data there too
            folders += [Path.home() / name for name in _OF_TOOLS]
            folders += [manager.folder(os.environ) for manager in MANAGERS]
            self._of_tools = [folder.resolve() for folder in [*folders, *list_caches(os.environ)]]
        return not any(map(target.is_relative_to, self._of_tools))

    def is_behind(self, link: Path, target: Path) -> bool:
        is_program = link.parent.name in _PROGRAM_FOLDERS and target.is_file() and os.access(target, os.X_OK)
        return not is_program and self.includes(target)
