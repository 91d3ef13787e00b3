"""Choose the ignored files of a user's clone that a new worktree, or a check's copy, gets.

Those are the installed packages, the builds and the local settings. Begin at `list_installed()`.
"""

import os
import posixpath
import stat
from collections.abc import Callable, Container, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path

from postroom.git.generated import is_bytecode, is_environment
from postroom.git.gitdir import GitDirectory
from postroom.git.listings import Listings
from postroom.git.repository import Repository
from postroom.provisioning.links import Follows, UsersData, find_outside_target
from postroom.provisioning.mirror import FOLDER, Versions, add_path, list_folder, stamp
from postroom.provisioning.relocation import Relocation

MAX_BYTES = 5_000_000_000
"""The largest folders and files are left out until the rest is within this."""
_BYTES_PER_FILE = 2048
"""What a file takes on the disk besides its content, on average."""
_FILES_IN_BATCH = 200
_COPYING_THREADS = 2
"""Half of the time is spent in Python, so more would not help."""


@dataclass
class Installed:
    """The files of a clone that a copy of it needs."""

    origin: Path
    """The clone, or its main clone if it is a worktree without an environment."""
    versions: Versions = field(default_factory=dict)
    """The stamps that the files had when they were listed."""
    tops: dict[str, Path] = field(default_factory=dict)
    """The outermost files and folders, each with the clone that has it."""
    left_out: list[str] = field(default_factory=list)
    """Each path with its reason."""
    not_checked_out: set[str] = field(default_factory=set)
    """The tracked files that a sparse checkout leaves out. A partial clone does not even have their content."""
    followed: dict[str, Path] = field(default_factory=dict)
    """The links out of the clone whose targets are copied in their place, with those targets."""
    outside_links: dict[str, Path] = field(default_factory=dict)
    """The other links out of the clone."""

    def stat(self, path: str) -> os.stat_result:
        return os.stat(f"{self.origin_of(path)}/{path}", follow_symlinks=path in self.followed)

    def origin_of(self, path: str) -> Path:
        while path not in self.tops:
            path = path.rpartition("/")[0]
        return self.tops[path]


class _Tree:
    """Reads an ignored file, or a folder with its content. Of one that is over the limit, it reads only that much."""

    def __init__(self, origin: Path, top: str, follows: Follows) -> None:
        self.versions: Versions = {}
        self.left_out: list[str] = []
        self.followed: dict[str, Path] = {}
        self.outside_links: dict[str, Path] = {}
        self.size = 0
        self._follows = follows
        self._origin = origin
        self._top = origin / top
        self._folders: list[str] = []
        self.top_version = None
        parent, _, name = top.rpartition("/")
        with suppress(FileNotFoundError):  # another program has just removed it
            self.top_version = self._choose(parent, {name: os.lstat(origin / top)}).get(name)
        while self._folders and self.size <= MAX_BYTES:
            folder = self._folders.pop()
            self.versions[folder] = self._choose(folder, self._read_folder(folder))

    def _choose(self, folder: str, entries: dict[str, os.stat_result]) -> dict[str, int]:
        """Return the versions of those entries that are to be copied."""
        versions = {}
        for name, own_status in entries.items():
            status = own_status
            if stat.S_ISLNK(status.st_mode):
                followed = self._follow(posixpath.join(folder, name), status)
                if followed is None:
                    continue
                status = followed
            if stat.S_ISREG(status.st_mode) or stat.S_ISLNK(status.st_mode):
                versions[name] = stamp(status)
                self.size += status.st_size + _BYTES_PER_FILE
                continue
            path = posixpath.join(folder, name)
            if not stat.S_ISDIR(status.st_mode):
                self.left_out.append(f"{path} (a socket, pipe or device)")
            elif name != "__pycache__" or is_bytecode(path):  # the project's own may be that of other sources
                versions[name] = FOLDER
                self._folders.append(path)
        return versions

    def _follow(self, path: str, status: os.stat_result) -> os.stat_result | None:
        """Return the status of what is copied for a link, or None if it is left out."""
        link = self._origin / path
        try:
            target = find_outside_target(self._origin, path)
            if target is None:
                return status
            if not self._follows(link, target):
                self.outside_links[path] = target
                return status
            above = [self._origin, *(real for name, real in self.followed.items() if path.startswith(f"{name}/"))]
            if any(folder.is_relative_to(target) for folder in above):
                self.left_out.append(f"{path} (a link to a folder that contains it)")
                return None
            self.followed[path] = target
            return target.stat()
        except FileNotFoundError:  # another program has just removed it
            return None

    def _read_folder(self, folder: str) -> dict[str, os.stat_result]:
        try:
            entries = list_folder(f"{self._origin}/{folder}")
        except FileNotFoundError:
            return {}
        except PermissionError:
            self.left_out.append(f"{folder} (not readable)")
            return {}
        git_dir = GitDirectory(self._origin / folder).follow(".git") if ".git" in entries else None
        if git_dir and not git_dir.is_relative_to(self._top):
            del entries[".git"]  # the copy must not lead to a repository of the user's
            if git_dir.parent.name == "worktrees":
                self.left_out.append(f"{folder} (another worktree)")
                return {}
        return entries


def list_installed(
    clone: Repository,
    work_tree: Repository,
    commit: str,
    omit: Container[str] = (),
    *,
    inner: list[str] | None = None,
    follows: Follows | None = None,
) -> Installed:
    """Return the ignored files and the submodules to copy, within `MAX_BYTES`, and what is left out.

    `work_tree` stands in for the clone, and has the `commit` of its present files. `omit` has outermost paths.

    `inner` has the paths to take from submodules, which are otherwise taken whole. By default, the links that lead to
    the user's data are followed.
    """
    own = [*list_ignored(work_tree), *(Listings(work_tree).submodules(commit) if inner is None else inner)]
    origins = dict.fromkeys(own, clone.folder)
    installed = Installed(clone.folder)
    skipped = [entry[2:] for entry in work_tree.records("ls-files", "-t") if entry.startswith("S ")]
    installed.not_checked_out = {path for path in skipped if not os.path.lexists(clone.folder / path)}
    main = clone.find_main_checkout()
    if main and not any(is_environment(clone.folder / path) for path in own):
        installed.origin = main.folder
        for path in list_ignored(main):
            if os.path.realpath(clone.folder / path) == str(clone.main_folder / path):  # the user has linked it
                origins[path] = clone.main_folder
            elif (clone.folder / path).parent.is_dir():
                origins.setdefault(path, clone.main_folder)

    follows = follows or UsersData().is_behind
    trees = {path: _Tree(origin, path, follows) for path, origin in origins.items() if path not in omit}
    room = MAX_BYTES
    for path, tree in sorted(trees.items(), key=lambda item: item[1].size):
        room -= tree.size
        if room < 0:
            installed.left_out.append(f"{path} (over the limit of {MAX_BYTES / 1e9:g} GB)")
            continue
        installed.left_out += tree.left_out
        if tree.top_version is not None:
            add_path(installed.versions, path, tree.top_version)
            installed.versions |= tree.versions
            installed.tops[path] = origins[path]
            installed.followed |= tree.followed
            installed.outside_links |= tree.outside_links
    return installed


def copy_installed(installed: Installed, relocation: Relocation, target: Path) -> None:
    """Give another worktree the files that it lacks."""
    paths = []
    for folder, versions in sorted(installed.versions.items()):
        (target / folder).mkdir(parents=True, exist_ok=True)
        paths += [posixpath.join(folder, name) for name, version in versions.items() if version != FOLDER]

    def copy(path: str) -> None:
        try:
            relocation.copy(installed.origin_of(path), path, installed.stat(path))
        except (FileExistsError, FileNotFoundError):  # the worktree's branch tracks it, or it has just been removed
            pass
        except PermissionError:
            installed.left_out.append(f"{path} (not readable)")

    copy_in_threads(copy, paths)


def copy_in_threads(copy: Callable[[str], None], paths: Sequence[str]) -> None:
    def copy_batch(start: int) -> None:
        for path in paths[start : start + _FILES_IN_BATCH]:
            copy(path)

    with ThreadPoolExecutor(_COPYING_THREADS) as pool:
        list(pool.map(copy_batch, range(0, len(paths), _FILES_IN_BATCH)))


def list_ignored(git: Repository) -> list[str]:
    """Return the outermost files and folders that git ignores, and the environments that it does not."""
    options = ("--others", "--directory", "--exclude-standard")
    paths = {path.rstrip("/") for path in git.records("ls-files", "--ignored", *options)}
    for path in git.records("ls-files", *options):
        if is_environment(git.folder / path):
            paths.add(path.rstrip("/"))
    return sorted(path for path in paths if paths.isdisjoint(map(str, Path(path).parents)))
