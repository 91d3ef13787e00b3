"""List the files of commits, and compare two such lists."""

import re
from collections.abc import Mapping
from pathlib import Path
from typing import NamedTuple

from postroom.git.repository import Git

GITLINK = "160000"
MAX_RECENT = 8
_ID = re.compile(r"[0-9a-f]{40,}")
_EMPTY_BLOBS = (
    "e69de29bb2d1d6434b8b29ae775ad8c2e48c5391",
    "473a0f4c3be8a93681a267e3b1e9a7dcda1185436fe141f7749120a303721813",
)
"""The id of an empty file, with SHA-1 and with SHA-256."""


class TreeEntry(NamedTuple):
    """A file, link or submodule in a commit."""

    mode: str
    id: str

    def __str__(self) -> str:
        return f"{self.mode} {self.id}"

    @property
    def is_file(self) -> bool:
        """Whether it is a regular file."""
        return self.mode.startswith("100")

    @property
    def is_submodule(self) -> bool:
        return self.mode == GITLINK

    @property
    def is_empty(self) -> bool:
        return self.id in _EMPTY_BLOBS


_recent: dict[tuple[Path, str], dict[str, TreeEntry]] = {}
"""By repository and commit. The many parts of a check all ask for the same few listings."""


class Listings:
    """The files of a repository's commits. Each commit, which must be given by its id, is read once."""

    def __init__(self, git: Git) -> None:
        self.git = git
        self._entries: dict[str, dict[str, TreeEntry]] = {}

    def entries(self, commit: str) -> Mapping[str, TreeEntry]:
        """Return all entries by their paths. Other callers get the same mapping."""
        if commit not in self._entries:
            self._entries[commit] = _read_entries(self.git, commit)
        return self._entries[commit]

    def files(self, commit: str) -> set[str]:
        """Return the paths of the files and links."""
        return {path for path, entry in self.entries(commit).items() if not entry.is_submodule}

    def submodules(self, commit: str) -> dict[str, str]:
        """Map the paths of the submodules to their commits."""
        return {path: entry.id for path, entry in self.entries(commit).items() if entry.is_submodule}

    def changed(self, old: str, new: str) -> set[str]:
        """Return the paths that are added, removed or modified between two commits."""
        return {path for path, _ in self._differences(old, new)}

    def changes_submodule(self, old: str, new: str) -> bool:
        return any(entry.is_submodule for _, entry in self._differences(old, new))

    def _differences(self, old: str, new: str) -> set[tuple[str, TreeEntry]]:
        if old == new:
            return set()
        return self.entries(old).items() ^ self.entries(new).items()


def _read_entries(git: Git, commit: str) -> dict[str, TreeEntry]:
    if known := _recent.get((git.folder, commit)):
        return known
    entries = {}
    for record in git.records("ls-tree", "-r", "--full-tree", commit):
        description, _, path = record.partition("\t")
        mode, _, id = description.split()
        entries[path] = TreeEntry(mode, id)
    if _ID.fullmatch(commit):
        if len(_recent) >= MAX_RECENT:
            _recent.clear()
        _recent[git.folder, commit] = entries
    return entries
