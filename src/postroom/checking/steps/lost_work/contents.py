"""Read the same few files in many commits."""

from collections import Counter
from collections.abc import Collection, Iterable

from postroom.core.files import decode
from postroom.git.line_changes import count_lines
from postroom.git.listings import Listings, TreeEntry
from postroom.git.objects import read_blobs
from postroom.git.repository import Git

MAX_TEXT_BYTES = 16 * 1024 * 1024


class Contents:
    """Each blob is read once. To read many with one call of git, `load` them first."""

    def __init__(self, git: Git) -> None:
        self._git = git
        self._listings = Listings(git)
        self._texts: dict[str, str] = {}
        self._lines: dict[str, Counter[str]] = {}

    def find(self, commit: str, path: str) -> TreeEntry | None:
        return self._listings.entries(commit).get(path)

    def list_changed(self, old: str, new: str) -> set[str]:
        return self._listings.changed(old, new)

    def load(self, entries: Iterable[TreeEntry | None]) -> None:
        ids = sorted({entry.id for entry in entries if entry and entry.is_file} - self._texts.keys())
        if ids:
            contents = read_blobs(self._git, ids, limit=MAX_TEXT_BYTES)
            for id, content in zip(ids, contents, strict=True):
                self._texts[id] = decode(content, errors="replace")

    def load_files(self, commits: Iterable[str], paths: Collection[str]) -> None:
        self.load(self.find(commit, path) for commit in commits for path in paths)

    def text_of(self, entry: TreeEntry | None) -> str:
        """Return "" for anything but a regular file."""
        if not (entry and entry.is_file):
            return ""
        self.load([entry])
        return self._texts[entry.id]

    def lines_of(self, entry: TreeEntry | None) -> Counter[str]:
        id = entry.id if entry else ""
        if id not in self._lines:
            self._lines[id] = count_lines(self.text_of(entry).split("\n"))
        return self._lines[id]
