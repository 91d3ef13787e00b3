"""Read the git objects that a push would transfer."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from postroom.runners.workspaces.git import Git

BATCH_BYTES = 32 * 1024 * 1024


class Object(NamedTuple):
    kind: str
    path: str
    """Empty for a commit."""
    content: bytes


def revisions(commit: str, published: Sequence[str]) -> str:
    """Return the input for `--stdin --ignore-missing` that selects what is new in a commit's history."""
    return "".join([f"{commit}\n", *(f"^{each}\n" for each in published)])


def read_new(git: Git, commit: str, *, published: Sequence[str]) -> Iterator[Object]:
    """Yield the commits, folders and files that only `commit` has, a batch at a time."""
    listed = git("rev-list", "--objects", "--ignore-missing", "--stdin", stdin=revisions(commit, published))
    described = git("cat-file", "--batch-check=%(objectname) %(objecttype) %(objectsize) %(rest)", stdin=listed)
    batches: list[list[list[str]]] = []
    room = 0
    for entry in (line.split(" ", 3) for line in described.split("\n") if line):
        if (room := room - int(entry[2])) < 0 or not batches:
            batches.append([])
            room = BATCH_BYTES - int(entry[2])
        batches[-1].append(entry)
    for batch in batches:
        output, at = git.read("cat-file", "--batch=", stdin="".join(f"{each[0]}\n" for each in batch)), 0
        for _, kind, size, path in batch:  # each has an empty line before it, and a newline after it
            yield Object(kind, path, output[at + 1 : at + 1 + int(size)])
            at += int(size) + 2
