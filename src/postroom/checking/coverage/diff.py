"""Read which lines differ between two commits."""

from bisect import bisect_right
from collections.abc import Iterator
from dataclasses import dataclass
from typing import IO

from postroom.git.hunks import FilePatch, Hunk, parse_patch
from postroom.git.raw_diff import read_raw_diff
from postroom.git.repository import Git

_MAX_LINE_BYTES = 16 * 1024


@dataclass(frozen=True, kw_only=True)
class FileDiff:
    """How one file differs. Mode and blob are the new ones."""

    old_path: str
    path: str
    mode: str
    blob: str
    old_blob: str
    """Empty unless the old commit has it as a regular file."""
    hunks: list[Hunk]
    is_binary: bool

    @property
    def added_lines(self) -> list[int]:
        return [line for hunk in self.hunks for line in hunk.new]

    def follow(self, line: int) -> int | None:
        """Return the new number of an old line, or None if it is gone."""
        index = bisect_right(self.hunks, line, key=lambda hunk: hunk.old.start)
        if not index:
            return line
        old, new = self.hunks[index - 1]
        return None if line in old else line - old.stop + new.stop


def read_diff(git: Git, old: str, new: str) -> list[FileDiff]:
    """Return the files that differ, without the deleted ones. A renamed file is compared with its old self."""
    options = ("-r", "--find-renames", "--diff-filter=d", old, new)
    with git.using(GIT_DIFF_OPTS="").stream("diff-tree", "--unified=0", "--full-index", *options) as output:
        patches = parse_patch(read_lines(output), keep_lines=False)

    files = []
    for path, change in read_raw_diff(git, "diff-tree", *options).items():
        blobs = (change.old.id, change.new.id)
        if change.status == "T":  # the patch deletes the old entry, and adds the new one
            blobs = ("0" * len(change.new.id), change.new.id)
        patch = patches.get(blobs, FilePatch())
        files.append(
            FileDiff(
                old_path=change.old_path,
                path=path,
                mode=change.new.mode,
                blob=change.new.id,
                old_blob=change.old.id if change.old.is_file else "",
                hunks=list(patch.hunks),
                is_binary=patch.is_binary,
            )
        )
    return files


def read_lines(file: IO[bytes]) -> Iterator[bytes]:
    """Yield each line, but only the start of a very long one."""
    is_start = True
    while part := file.readline(_MAX_LINE_BYTES):
        if is_start:
            yield part
        is_start = part.endswith(b"\n")
