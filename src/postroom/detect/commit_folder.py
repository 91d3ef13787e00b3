"""Read a commit's files like those of a checkout, without making one."""

import re
import shutil
from collections.abc import Collection, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, field
from os.path import relpath
from pathlib import Path, PurePosixPath
from posixpath import basename
from tempfile import TemporaryDirectory

from postroom.core.untrusted import UntrustedFolder
from postroom.detect.candidates.folder import MAX_BYTES, Folder
from postroom.git import objects
from postroom.git.listings import TreeEntry
from postroom.git.repository import Git
from postroom.verify.inventory import parents

_TASK_FILE = re.compile(r"package\.json|\.npmrc|\.yarnrc\.yml|(GNU)?[mM]akefile|\.?[jJ]ustfile")
"""These are read by their path on the disk."""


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


@contextmanager
def open_commit(git: Git, entries: Mapping[str, TreeEntry]) -> Iterator[Folder]:
    """Yield the root of the commit that has these entries. Its links count as missing, and it lists no files."""
    blobs = {path: entry.id for path, entry in entries.items() if entry.mode.startswith("100")}
    tasks = {path: blob for path, blob in blobs.items() if _TASK_FILE.fullmatch(basename(path))}
    with TemporaryDirectory(prefix="postroom-commit-") as scratch:
        root = Path(scratch).resolve()
        for path, content in zip(tasks, objects.read_blobs(git, tasks.values(), limit=MAX_BYTES), strict=True):
            UntrustedFolder(root).write(path, content)
        yield _CommitFolder(root, root, shutil.which, git, blobs, {".", *parents(entries)})
