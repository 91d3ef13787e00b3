"""Move a check workspace's files out of the way, and back. Renaming takes no time, however much was installed."""

from collections.abc import Collection, Sequence
from pathlib import Path

from postroom.core.untrusted import UntrustedFolder
from postroom.git.files import move_to_trash


class Shelf:
    """Keeps one earlier set of a workspace's `parts`, where no command can reach it.

    The `caches` of each method are paths inside the parts, which always stay in the workspace.
    """

    def __init__(self, workspace: Path, parts: Sequence[str]) -> None:
        self._workspace = workspace
        self._parts = parts
        self.folder = workspace / "shelf"

    def put(self, caches: Collection[str]) -> None:
        """Move the workspace's files here, in place of the earlier ones."""
        self.clear()
        _move(self._workspace, self.folder, self._parts)
        _move(self.folder, self._workspace, caches)

    def swap(self, caches: Collection[str]) -> None:
        """Exchange the files that are here with the workspace's."""
        old = self._replace(caches, from_shelf=self._parts)
        self.clear()
        _move(old, self.folder, self._parts)

    def discard(self, caches: Collection[str]) -> None:
        """Delete the workspace's files, and keep those that are here."""
        move_to_trash(self._replace(caches, from_shelf=()))

    def clear(self) -> None:
        move_to_trash(self.folder)

    def _replace(self, caches: Collection[str], *, from_shelf: Sequence[str]) -> Path:
        """Return the folder that now has the workspace's earlier files."""
        old = self._workspace / "old"
        _move(self._workspace, old, self._parts)
        _move(self.folder, self._workspace, from_shelf)
        _move(old, self._workspace, caches)
        return old


def _move(source: Path, target: Path, paths: Collection[str]) -> None:
    files = UntrustedFolder(source)
    for path in paths:
        if files.stat(path):
            files.move_to(UntrustedFolder(target), path)
