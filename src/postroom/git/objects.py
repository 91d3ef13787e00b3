"""Read many git objects at once, with bounded memory."""

from collections.abc import Iterable, Iterator, Sequence
from typing import IO, NamedTuple

from postroom.core.files import decode
from postroom.git.repository import Git, GitError

PART_BYTES = 2 * 1024 * 1024
OVERLAP_BYTES = 32 * 1024


class ObjectPart(NamedTuple):
    """An object, or a part of a large one that overlaps the part before it."""

    id: str
    kind: str
    path: str
    """Empty for a commit."""
    content: bytes


def revisions(commit: str, published: Sequence[str]) -> str:
    """Return the input for `--stdin --ignore-missing` that selects what is new in a commit's history."""
    return "".join([f"{commit}\n", *(f"^{excluded}\n" for excluded in published)])


def list_commits(git: Git, commit: str, *, published: Sequence[str]) -> list[str]:
    """Return the commits that only `commit` has, newest first."""
    return git("rev-list", "--ignore-missing", "--stdin", stdin=revisions(commit, published)).split()


def read_new(git: Git, commit: str, *, published: Sequence[str]) -> Iterator[ObjectPart]:
    """Yield the commits, folders and files that only `commit` has."""
    listed = git("rev-list", "--objects", "--ignore-missing", "--stdin", stdin=revisions(commit, published))
    with git.stream("cat-file", "--batch=%(objectname) %(objecttype) %(objectsize) %(rest)", stdin=listed) as output:
        while line := output.readline():
            fields = line[:-1].decode(errors="replace").split(" ", 3)
            if len(fields) < 4:
                raise GitError(f"the object {fields[0]} is missing")
            id, kind, size, path = fields
            yield from (ObjectPart(id, kind, path, part) for part in read_parts(output, int(size)))
            output.read(1)


def read_blobs(git: Git, blobs: Iterable[str], *, limit: int) -> Iterator[bytes]:
    """Yield the first `limit` bytes of each blob."""
    with git.stream("cat-file", "--batch=%(objectsize)", stdin="".join(f"{blob}\n" for blob in blobs)) as output:
        while header := output.readline().strip():
            if not header.isdigit():
                raise GitError(f"git cat-file: {header.decode()}")
            content = output.read(min(int(header), limit))
            for _ in read_parts(output, int(header) - len(content) + 1):  # the rest, and a newline
                pass
            yield content


def read_texts(git: Git, blobs: Sequence[str]) -> Iterator[str]:
    """Yield the text of each blob, as far as it fits into one part. An empty id stands for an empty text."""
    contents = read_blobs(git, filter(None, blobs), limit=PART_BYTES)
    for blob in blobs:
        text = decode(next(contents), errors="replace") if blob else ""
        yield text.replace("\0", "").replace("\r\n", "\n")


def read_parts(file: IO[bytes], size: int) -> Iterator[bytes]:
    """Yield the next `size` bytes of a file in overlapping parts."""
    end = b""
    while part := file.read(min(size, PART_BYTES)):
        yield end + part
        end = part[-OVERLAP_BYTES:]
        size = size - len(part)


def as_text(content: bytes) -> str:
    """Decode for a search. Without its zero bytes, UTF-16 is found too."""
    return content.replace(b"\0", b"").decode(errors="replace")
