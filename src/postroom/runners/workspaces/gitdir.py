"""A git directory that an agent can write to, read and written as plain files.

No git outside the sandbox is ever started in one: its configuration could name programs in more ways than can be
listed. Whatever is unreadable here counts as missing.
"""

import os
import re
import shutil
import stat
import time
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path
from typing import IO

from postroom.runners.workspaces.files import delete
from postroom.runners.workspaces.git import DOMAIN

MAX_FILE_BYTES = 1024 * 1024
MAX_REF_BYTES = 32 * 1024 * 1024
"""For all refs and reflogs together."""
MAX_INDEX_BYTES = 128 * 1024 * 1024
MAX_DEPTH = 32
_BYTES_PER_FILE = 512
ID = re.compile(r"(?!0+\b)(?:[0-9a-f]{64}|[0-9a-f]{40})\b")
_REF = re.compile(r"(?!.{250})(?!.*(?:\.\.|@\{|\.lock(?:/|$)|\.$))refs(?:/(?!\.)[^\x00-\x20\x7f~^:?*\[\\/]+){1,16}")
_AUTOSTASHES = ("MERGE_AUTOSTASH", "rebase-merge/autostash", "rebase-apply/autostash")


@dataclass
class Refs:
    """What a git directory says about its commits. The ids are well-formed, but may name anything, or nothing."""

    named: dict[str, str] = field(default_factory=dict)
    """By full ref name."""
    branch: str = ""
    """The ref that HEAD names."""
    detached: str = ""
    stashes: list[str] = field(default_factory=list)
    logged: set[str] = field(default_factory=set)
    problem: str = ""
    """Why these may not be all."""

    @property
    def head(self) -> str:
        return self.detached or self.named.get(self.branch, "")

    def below(self, prefix: str) -> dict[str, str]:
        return {name: id for name, id in self.named.items() if name.startswith(prefix)}


@dataclass(frozen=True)
class GitDirectory:
    path: Path
    """A real path."""

    def reclaim(self) -> None:
        """Take it over once the agent's processes have ended: drop stale locks, links and special files."""
        if self.path.is_symlink() or not self.path.is_dir():
            delete(self.path)
            self.path.mkdir()
        for entry in _walk(self.path):
            if entry.name.endswith(".lock") or not entry.is_file(follow_symlinks=False):
                if not Path(entry.path).is_relative_to(self.path / "hooks"):
                    delete(Path(entry.path))
            elif not os.access(entry.path, os.R_OK):
                os.chmod(entry.path, 0o600)

    def read(self, name: str, limit: int = MAX_FILE_BYTES) -> str:
        """Return a file's text, or "" if it is missing, too large or no regular file."""
        with suppress(OSError), open_regular(self.path / name, limit) as file:
            return os.fsdecode(file.read(limit)).strip()
        return ""

    def ids(self, name: str) -> list[str]:
        """Return the object ids in a file such as MERGE_HEAD."""
        return [line for line in self.read(name).split() if ID.fullmatch(line)]

    def follow(self, name: str) -> Path:
        """Return the real path of the git directory that a `.git` is or names."""
        target = self.read(name).removeprefix("gitdir:").strip().replace("\0", "")
        return Path(os.path.realpath(self.path / (target or name)))

    def copy_index(self, target: Path) -> None:
        with open_regular(self.path / "index", MAX_INDEX_BYTES) as file:
            target.write_bytes(file.read(MAX_INDEX_BYTES))

    def refs(self) -> Refs:
        """Call `reclaim` first."""
        refs, room = Refs(), MAX_REF_BYTES
        for name in self._ref_files():
            if (room := room - _BYTES_PER_FILE - (self.path / name).stat().st_size) < 0:
                refs.problem = f"its refs and reflogs are larger than {MAX_REF_BYTES // 2**20} MiB"
                break
            text = self.read(name, MAX_REF_BYTES)
            if name == "packed-refs":
                found = re.finditer(rf"^({ID.pattern}) (.+)", text, re.MULTILINE)
                refs.named |= {each[2]: each[1] for each in found if _REF.fullmatch(each[2])}
            elif name.startswith("logs/"):
                ids = re.findall(rf"^\w+ ({ID.pattern})", text, re.MULTILINE)
                refs.logged.update(ids)
                refs.stashes += ids if name == "logs/refs/stash" else []
            elif _REF.fullmatch(name) and ID.fullmatch(text):
                refs.named[name] = text
        refs.stashes += [*refs.below("refs/stash").values(), *(id for name in _AUTOSTASHES for id in self.ids(name))]
        head = self.read("HEAD")
        if ID.fullmatch(head):
            refs.detached = head
        elif _REF.fullmatch(name := head.removeprefix("ref: ")):
            refs.branch = name
        if (self.path / "reftable").exists():
            refs.problem = "its refs are in the reftable format"
        return refs

    def move(self, refs: Refs, name: str, commit: str) -> None:
        """Point HEAD or a ref at a commit. The reflog keeps the old one, whatever the agent's settings say."""
        old = refs.detached if name == "HEAD" else refs.named.get(name, "")
        if old == commit:
            return
        steps = [("0" * len(commit), old or commit)] if old not in refs.logged else []
        steps += [(old, commit)] if old else []
        entries = [f"{a} {b} postroom <postroom{DOMAIN}> {int(time.time())} +0000\tpostroom: save\n" for a, b in steps]
        for log in {name, "HEAD"} if name == refs.branch else {name}:
            self.append(f"logs/{log}", "".join(entries))
        self.write(name, f"{commit}\n")
        refs.logged.update(filter(None, [old, commit]))
        if name == "HEAD":
            refs.detached = commit
        else:
            refs.named[name] = commit

    def write(self, name: str, text: str) -> None:
        draft = self._make_way(f"{name}.lock")
        draft.write_bytes(os.fsencode(text))
        draft.replace(self._make_way(name))

    def append(self, name: str, text: str) -> None:
        with self._make_way(name).open("ab") as file:
            file.write(os.fsencode(text))

    def replace_index(self, index: Path) -> None:
        shutil.copy2(index, draft := self._make_way("index.lock"))  # git compares its mtime with those of the files
        draft.replace(self._make_way("index"))

    def _ref_files(self) -> Iterator[str]:
        yield from ["packed-refs"] if (self.path / "packed-refs").is_file() else []
        for folder in filter(Path.is_dir, (self.path / "refs", self.path / "logs")):
            yield from (os.path.relpath(entry.path, self.path) for entry in _walk(folder))

    def _make_way(self, name: str) -> Path:
        """Return a path that can be written, and that leads nowhere else."""
        target = self.path / name
        for folder in (self.path / each for each in reversed(Path(name).parents)):
            if folder.is_symlink() or not folder.is_dir():
                delete(folder)
                folder.mkdir()
        if target.is_symlink() or not (target.is_file() and os.access(target, os.W_OK)):
            delete(target)
        return target


def open_regular(file: Path, limit: int) -> IO[bytes]:
    """Open a regular file of at most `limit` bytes that no link leads to, or raise OSError."""
    if os.path.realpath(file) == str(file):
        descriptor = os.open(file, os.O_RDONLY | os.O_NOFOLLOW | os.O_NONBLOCK)
        if stat.S_ISREG((status := os.fstat(descriptor)).st_mode) and status.st_size <= limit:
            return os.fdopen(descriptor, "rb")
        os.close(descriptor)
    raise OSError(f"{file} is too large, or no regular file")


def _walk(folder: Path, depth: int = 0) -> Iterator[os.DirEntry[str]]:
    """Yield all but folders, which are made accessible. A folder that lies too deep is yielded and not entered."""
    if not os.access(folder, os.R_OK | os.W_OK | os.X_OK):
        folder.chmod(0o700)
    with os.scandir(folder) as entries:
        for entry in entries:
            if entry.is_dir(follow_symlinks=False) and depth < MAX_DEPTH and len(os.fsencode(entry.path)) < 2048:
                yield from _walk(Path(entry.path), depth + 1)
            else:
                yield entry
