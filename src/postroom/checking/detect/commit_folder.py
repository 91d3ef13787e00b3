"""Read a commit's files like those of a checkout, without making one."""

import shutil
from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from os.path import devnull, relpath
from pathlib import Path, PurePosixPath

from postroom.checking.detect.candidates.folder import Folder
from postroom.checking.inventory import parents
from postroom.git import objects
from postroom.git.listings import TreeEntry
from postroom.git.repository import Git


@dataclass(frozen=True)
class _CommitFolder(Folder):
    git: Git
    blobs: Mapping[str, str]
    """The id of each regular file."""
    folders: Collection[str]
    texts: dict[str, str] = field(default_factory=dict)
    """Those that were read."""

    def exists(self, name: str = "") -> bool:
        path = relpath(self.path / name, self.root)
        return path in self.blobs or path in self.folders

    def text(self, name: str | PurePosixPath) -> str:
        path = relpath(self.path / name, self.root)
        if path in self.blobs and path not in self.texts:
            [self.texts[path]] = objects.read_texts(self.git, [self.blobs[path]])
        return self.texts.get(path, "")


def open_commit(git: Git, entries: Mapping[str, TreeEntry]) -> Folder:
    """Return the root of the commit that has these entries. Its links count as missing, and it lists no files."""
    blobs = {path: entry.id for path, entry in entries.items() if entry.mode.startswith("100")}
    nowhere = Path(devnull)
    return _CommitFolder(nowhere, nowhere, shutil.which, git, blobs, {".", *parents(entries)})
