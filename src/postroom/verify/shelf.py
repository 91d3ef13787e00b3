"""Move a check workspace's files out of the way, and back. Renaming takes no time, however much was installed."""

import os
from collections.abc import Collection, Sequence
from pathlib import Path

from postroom.core.untrusted import UntrustedFolder
from postroom.git.files import delete_in_background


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

    def take(self, caches: Collection[str]) -> None:
        """Move the files back, in place of the workspace's."""
        trash = self._new_trash()
        _move(self._workspace, trash, self._parts)
        _move(self.folder, self._workspace, self._parts)
        _move(trash, self._workspace, caches)
        self.clear()

    def discard(self, caches: Collection[str]) -> None:
        """Delete the workspace's files, and keep those that are here."""
        trash = self._new_trash()
        _move(self._workspace, trash, self._parts)
        _move(trash, self._workspace, caches)
        self._empty_trash()

    def clear(self) -> None:
        if self.folder.exists():
            self.folder.rename(self._new_trash())
        self._empty_trash()

    def _new_trash(self) -> Path:
        return self._workspace / f"trash-{os.urandom(4).hex()}"

    def _empty_trash(self) -> None:
        for folder in self._workspace.glob("trash-*"):  # an earlier process may have left some
            delete_in_background(folder)


def _move(source: Path, target: Path, paths: Collection[str]) -> None:
    files = UntrustedFolder(source)
    for path in paths:
        if files.stat(path):
            files.move_to(UntrustedFolder(target), path)
