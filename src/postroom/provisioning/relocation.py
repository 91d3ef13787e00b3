"""Copy files out of a clone, and replace the clone's path in them with that of the copy."""

import ctypes
import fcntl
import os
import re
import shutil
import stat
import sys
from collections import defaultdict
from collections.abc import Collection, Mapping
from contextlib import suppress
from pathlib import Path
from typing import BinaryIO
from urllib.parse import quote

from postroom.core.files import write_atomically

MAX_TEXT_BYTES = 16 * 1024 * 1024
"""The path stands in `.pth` files, the first lines of scripts, pnpm's shims, and the files of build tools."""
_SAMPLE_BYTES = 16 * 1024
_YARN_MAPS = (".pnp.cjs", ".pnp.data.json")
_YARN_LOCATION = re.compile(r'(?<="packageLocation": ")(?:(\./\.yarn/__virtual__/[^/]+)/(\d+)/)?([^"]*)')
"""A virtual location has the number of steps up from `.yarn` in place of each `../`."""
_FICLONE = 0x40049409
"""Linux's request to share the blocks of another file."""
_LIBC = ctypes.CDLL(None) if sys.platform == "darwin" else None


class Relocation:
    """Moves paths from some `origins`, such as a worktree and its main clone, to the folder `target`."""

    def __init__(self, origins: Collection[Path], target: Path, followed: Mapping[str, Path] | None = None) -> None:
        """`followed` has further origins, by their places in the target."""
        self._target = target
        self._replacements = {}
        moves = {origin: target / path for path, origin in (followed or {}).items()} | dict.fromkeys(origins, target)
        for origin, place in moves.items():
            self._replacements[quote(os.fsencode(origin)).encode()] = quote(os.fsencode(place)).encode()  # in a URL
            self._replacements[os.fsencode(origin)] = os.fsencode(place)
        paths = sorted(self._replacements, key=len, reverse=True)  # a worktree may be inside its clone
        alternatives = b"|".join(map(re.escape, paths))
        self._pattern = re.compile(rb"(?<![\w.-])(?:%s)(?![\w.+@~\x80-\xff-])" % alternatives)
        self._prefixes = _find_prefixes(paths)

    @classmethod
    def between(cls, moves: Mapping[Path, Path]) -> "Relocation":
        """Return the relocation for folders that have moved, given by their old paths."""
        return cls((), Path("/"), {str(new): old for old, new in moves.items()})

    def rewrite(self, path: Path) -> None:
        """Replace the paths in a link, a text file, or all those below a folder. Files keep their modes and times."""
        status = path.lstat()
        if stat.S_ISDIR(status.st_mode):
            for child in path.iterdir():
                self.rewrite(child)
        elif stat.S_ISLNK(status.st_mode):
            link = os.readlink(path)
            if self.in_text(link) != link:
                path.unlink()
                path.symlink_to(self.in_text(link))
                os.utime(path, ns=(status.st_atime_ns, status.st_mtime_ns), follow_symlinks=False)
        elif stat.S_ISREG(status.st_mode):
            with open(path, "rb", buffering=0) as file:
                content = file.read() if _may_be_text(file, status.st_size) else b""
            if (moved := self._in_bytes(content)) != content:
                write_atomically(path, moved, mode=stat.S_IMODE(status.st_mode))
                os.utime(path, ns=(status.st_atime_ns, status.st_mtime_ns))

    def in_text(self, text: str) -> str:
        return os.fsdecode(self._in_bytes(os.fsencode(text)))

    def copy(self, origin: Path, path: str, status: os.stat_result) -> None:
        """Copy a file or a link that has this status. Nothing may have its place in the target."""
        original = f"{origin}/{path}"
        copy = f"{self._target}/{path}"
        if stat.S_ISLNK(status.st_mode):
            os.symlink(self.in_link(origin, path, os.readlink(original)), copy)
            return
        with open(original, "rb", buffering=0) as source:
            is_map = path.endswith(_YARN_MAPS)
            content = source.read() if is_map or _may_be_text(source, status.st_size) else b""
            moved = self._in_yarn_map(content, origin, os.path.dirname(path)) if is_map else self._in_bytes(content)
            if moved == content and _clone_on_mac(original, copy):
                return
            with open(copy, "xb") as file:
                if content:
                    file.write(moved)
                else:
                    _copy_data(source, file)
                file.flush()
                os.chmod(file.fileno(), stat.S_IMODE(status.st_mode))
                os.utime(file.fileno(), ns=(status.st_atime_ns, status.st_mtime_ns))

    def in_link(self, origin: Path, path: str, link: str) -> str:
        """Return where the copy of a link leads. A relative link out of the clone keeps its destination."""
        destination = Path(os.path.normpath((origin / path).parent / link))
        if os.path.isabs(link) or not destination.is_relative_to(origin):
            return self.in_text(str(destination))
        return link

    def _in_yarn_map(self, content: bytes, origin: Path, folder: str) -> bytes:
        """Plug'n'Play finds Yarn's global cache by paths that are relative to the project's `folder`."""

        def move(location: re.Match[str]) -> str:
            virtual, steps, rest = location.groups()
            start = os.path.join(folder, ".yarn") if virtual else folder
            package = Path(os.path.normpath(origin / start / ("../" * int(steps or 0)) / rest))
            if package.is_relative_to(origin):
                return location[0]
            path = os.path.relpath(package, self._target / start) + "/"
            return f"{virtual}/{path.count('../')}/{path.replace('../', '')}" if virtual else path

        return os.fsencode(_YARN_LOCATION.sub(move, os.fsdecode(content)))

    def _in_bytes(self, content: bytes) -> bytes:
        if b"\0" in content or not any(prefix in content for prefix in self._prefixes):  # quicker than the pattern
            return content
        return self._pattern.sub(lambda match: self._replacements[match[0]], content)


def _find_prefixes(paths: Collection[bytes]) -> list[bytes]:
    """Return one prefix for all paths in the same folder. Hundreds of linked packages then need only one search."""
    by_folder = defaultdict(list)
    for path in paths:
        by_folder[os.path.dirname(path)].append(path)
    # `commonpath` would reduce /app and its worktree /app-ann to "/", which nearly every file contains.
    return [os.path.commonprefix(siblings) or b"" for siblings in by_folder.values()]  # noqa: RUF071


def _may_be_text(file: BinaryIO, size: int) -> bool:
    return size <= _SAMPLE_BYTES or (size <= MAX_TEXT_BYTES and b"\0" not in os.pread(file.fileno(), _SAMPLE_BYTES, 0))


def _clone_on_mac(original: str, copy: str) -> bool:
    """Make a file with the original's blocks, mode and times. That fails without a trace outside one APFS volume."""
    return _LIBC is not None and bool(_LIBC.clonefile(os.fsencode(original), os.fsencode(copy), 0) == 0)


def _copy_data(source: BinaryIO, file: BinaryIO) -> None:
    if sys.platform == "linux":
        with suppress(OSError):  # most file systems cannot
            fcntl.ioctl(file, _FICLONE, source.fileno())
            return
    shutil.copyfileobj(source, file)
