"""List what a user's clone has besides its commit: the installed packages, the builds and the local settings."""

import os
import posixpath
import stat
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path
from typing import NamedTuple

from postroom.git.generated import is_environment
from postroom.git.listings import Listings
from postroom.git.repository import Repository
from postroom.verify.environment.caches import is_bytecode

MAX_BYTES = 5_000_000_000
"""The largest folders and files are left out until the rest is within this."""
_BLOCK_BYTES = 4096
"""What a small file takes on the disk."""


class InstalledFile(NamedTuple):
    """A file, link or folder below the folder `origin`."""

    origin: Path
    status: os.stat_result


@dataclass
class Installed:
    """The files of a clone that a copy of it needs, by their relative paths. Each folder precedes its content."""

    origin: Path
    """The clone, or its main clone if it is a worktree without an environment."""
    files: dict[str, InstalledFile] = field(default_factory=dict)
    tops: list[str] = field(default_factory=list)
    """Those whose folder is not among them."""
    left_out: list[str] = field(default_factory=list)
    """Each path with its reason."""

    @property
    def environments(self) -> list[str]:
        """The folders of Python's virtual environments, the outermost first."""
        folders = [posixpath.dirname(path) for path in self.files if path.endswith("/pyvenv.cfg")]
        return sorted(folders, key=lambda folder: folder.count("/"))


def list_installed(clone: Repository, work_tree: Repository, commit: str) -> Installed:
    """`work_tree` stands in for the clone, and has the `commit` of its present files."""
    entries = Listings(work_tree).entries(commit)
    submodules = [path for path, entry in entries.items() if entry.is_submodule]
    own = [*_list_ignored(work_tree), *submodules]
    origins = dict.fromkeys(own, clone.folder)
    installed = Installed(clone.folder)
    is_worktree = clone.main_folder != clone.folder and (clone.main_folder / ".git").is_dir()
    if is_worktree and not any(is_environment(clone.folder / path) for path in own):
        installed.origin = clone.main_folder
        for path in _list_ignored(Repository(clone.main_folder)):
            if (clone.folder / path).parent.is_dir():
                origins.setdefault(path, clone.main_folder)

    trees = {path: _read_tree(origin, path, installed.left_out) for path, origin in origins.items()}
    sizes = {path: sum(map(_size_of, files.values())) for path, files in trees.items()}
    room = MAX_BYTES
    for path in sorted(trees, key=sizes.__getitem__):
        room -= sizes[path]
        if room < 0:
            installed.left_out.append(f"{path} (over the limit of {MAX_BYTES / 1e9:g} GB)")
        else:
            installed.files.update(trees[path])
            installed.tops.append(path)
    return installed


def _list_ignored(git: Repository) -> list[str]:
    """Return the outermost files and folders that git ignores, and the environments that it does not."""
    options = ("--others", "--directory", "--exclude-standard")
    paths = {path.rstrip("/") for path in git.records("ls-files", "--ignored", *options)}
    for path in git.records("ls-files", *options):
        if is_environment(git.folder / path):
            paths.add(path.rstrip("/"))
    return sorted(path for path in paths if paths.isdisjoint(map(str, Path(path).parents)))


def _read_tree(origin: Path, top: str, left_out: list[str]) -> dict[str, InstalledFile]:
    """Return a file, or a folder with its content. Of one that is over the limit, read only enough to show that."""
    files = {}
    size = 0
    for path, status in _walk(origin, top, left_out):
        files[path] = InstalledFile(origin, status)
        size += _size_of(files[path])
        if size > MAX_BYTES:
            break
    return files


def _walk(origin: Path, top: str, left_out: list[str]) -> Iterator[tuple[str, os.stat_result]]:
    pending = [top]
    while pending:
        path = pending.pop()
        if path.endswith(("/.git", "__pycache__")) and not is_bytecode(path):
            continue  # the project's bytecode may be that of other sources
        with suppress(FileNotFoundError):  # another program has just removed it
            status = os.lstat(f"{origin}/{path}")
            if stat.S_ISREG(status.st_mode) or stat.S_ISLNK(status.st_mode):
                yield path, status
            elif not stat.S_ISDIR(status.st_mode):
                left_out.append(f"{path} (a socket, pipe or device)")
            elif not os.access(f"{origin}/{path}", os.R_OK | os.X_OK):
                left_out.append(f"{path} (not readable)")
            else:
                names = os.listdir(f"{origin}/{path}")
                if ".git" in names and _is_worktree(origin / path):
                    left_out.append(f"{path} (another worktree)")
                else:
                    yield path, status
                    pending += [f"{path}/{name}" for name in names]


def _is_worktree(folder: Path) -> bool:
    link = folder / ".git"
    return link.is_file() and b"/worktrees/" in link.read_bytes() and b"/modules/" not in link.read_bytes()


def _size_of(file: InstalledFile) -> int:
    return max(file.status.st_size, _BLOCK_BYTES)
