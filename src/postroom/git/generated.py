"""Tell the files that setup, `prepare` and check wrote from the agent's work, by their modification time and size."""

import os
import re
import shutil
import stat
from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path

from postroom.core.scratch import ScratchFolder
from postroom.core.untrusted import UntrustedFolder
from postroom.git import conversions
from postroom.git.clone import Clone, exclude_options, ignore
from postroom.git.repository import Git
from postroom.git.submodules import list_submodules

_CACHE = re.compile(
    r"__pycache__|.*\.(pyc|egg-info|tsbuildinfo)|\.[\w-]*cache|\.coverage(\..*)?|\.DS_Store"
    r"|\.(git|gradle|hypothesis|nox|nyc_output|tox|turbo)"
)


def stamp(file: Path) -> str:
    """Return a text that changes whenever the file is written or deleted. Behind a link, it counts as missing."""
    return stamp_of(UntrustedFolder(file, trusts_parents=False).stat(""))


def stamp_of(status: os.stat_result | None) -> str:
    if status is None:
        return "missing"
    return f"{status.st_mtime_ns} {status.st_size} {status.st_mode}"


def untouched(folder: Path, stamps: Mapping[str, str]) -> dict[str, str]:
    """Return the stamps that the files in a folder still have."""
    work_tree = UntrustedFolder(folder)
    return {path: old for path, old in stamps.items() if stamp_of(work_tree.stat(path)) == old}


def is_environment(folder: Path) -> bool:
    """Whether a folder that no link leads to holds installed packages."""
    files = UntrustedFolder(folder, trusts_parents=False)
    if folder.name == "node_modules":
        return files.is_dir("")
    return files.stat("pyvenv.cfg") is not None


@dataclass
class Unstaged:
    """What is neither ignored nor as in the index."""

    files: list[Path] = field(default_factory=list)
    environments: list[Path] = field(default_factory=list)
    """Untracked folders of installed packages. They are ignored from now on, and their files are not listed."""
    is_shared: bool = False
    """Whether processes may still write to the git directory. Writing there is then unsafe, so none is ignored."""

    def search(self, clone: Clone, *, tracked: bool = True) -> "Unstaged":
        """Add what a clone and its submodules have. `tracked` applies only outside submodules."""
        git = clone.indexed
        folder = clone.folder
        git_dir = clone.git_dir
        clone.cut_outside_links()
        links = list_submodules(clone)
        with ScratchFolder("index") as scratch:
            self._add_untracked(git, git_dir, exclude_options(git_dir, Path(scratch)), with_ignored=tracked)
        if tracked:  # a conflict is not the command's doing, and the agent's to save
            edited = {path for path, kind in _list_changes(git, clone.index, links).items() if kind != "U"}
            self.files += [folder / path for path in edited - conversions.unedited(git, edited)]
        for inner in (folder / path for path in links):
            submodule = clone.inner(source=clone.source, folder=inner, git_dir=inner / ".git")
            if submodule.index.is_file() and submodule.work_tree.is_dir(""):
                self.search(submodule)
        return self

    def _add_untracked(self, git: Git, git_dir: Path, excludes: list[str], *, with_ignored: bool) -> None:
        folder = git.folder
        others = ("ls-files", "--others", *excludes)
        if with_ignored:  # the agent may edit `.gitignore`, so ignored environments count too
            untracked = [path for path in git.records("ls-files", "--others", "--directory") if path.endswith("/")]
            self._add_environments(
                [folder / path for path in untracked if is_environment(folder / path)], folder, git_dir
            )
        paths = git.records(*others, "--directory")
        if trees := [folder / path for path in paths if path.endswith("/")]:
            environments = []
            for tree in trees:
                environments += _find_environments(tree)
            self._add_environments(environments, folder, git_dir)
            paths = [path for path in paths if not path.endswith("/")]
            if rest := set(trees) - set(environments):
                paths += git.records(*others, "--", os.path.commonpath(rest))
        for path in set(paths):
            if path.endswith("/"):
                self.files += _list_nested(folder / path, self.environments)
            else:
                self.files.append(folder / path)

    def _add_environments(self, environments: list[Path], folder: Path, git_dir: Path) -> None:
        self.environments += environments
        if not self.is_shared:
            ignore(git_dir, [str(environment.relative_to(folder)) for environment in environments])


def ignored_paths(clone: Clone) -> list[str]:
    """Return the ignored files and folders. What is in an ignored folder is not listed."""
    clone.cut_outside_links()
    with ScratchFolder("index") as scratch:
        options = exclude_options(clone.git_dir, Path(scratch))
        listed = clone.indexed.records("ls-files", "--others", "--ignored", "--directory", *options)
    return [path.removesuffix("/") for path in listed]


def list_modified_ignored(clone: Clone, *, since_ns: int, omit: Sequence[str]) -> list[str]:
    """Return the ignored files that were modified since a time, without installed packages and caches of tools."""
    files = _walk_without_caches(clone.folder, ignored_paths(clone), omit=set(omit))
    return sorted({path for path, status in files if status.st_mtime_ns >= since_ns})


def stamp_files(folder: Path, paths: Iterable[str]) -> dict[str, str]:
    """Return the stamps of the regular files and links at or below these paths, without packages and caches."""
    return {
        path: stamp_of(status)
        for path, status in _walk_without_caches(folder, paths)
        if stat.S_ISREG(status.st_mode) or stat.S_ISLNK(status.st_mode)
    }


def _walk_without_caches(
    folder: Path, paths: Iterable[str], *, omit: Container[str] = ()
) -> Iterator[tuple[str, os.stat_result]]:
    """Yield the files at or below these paths, except for installed packages and caches of tools."""
    work_tree = UntrustedFolder(folder)
    pending = list(paths)
    while pending:
        path = pending.pop()
        file = folder / path
        with suppress(OSError):  # a test may have locked a folder, whose files no command can then read
            if path in omit or _CACHE.fullmatch(file.name):
                continue
            status = work_tree.stat(path)
            if status is None:
                continue
            if not stat.S_ISDIR(status.st_mode):
                yield path, status
            elif not (is_environment(file) or work_tree.stat(f"{path}/CACHEDIR.TAG")):
                pending += [f"{path}/{name}" for name in work_tree.entries(path)]


def _list_changes(git: Git, index: Path, submodules: Iterable[str]) -> dict[str, str]:
    """Map the files that differ from the index to their status letters.

    Compare contents, since a command may write a file without changing it.
    """
    git = git.using(GIT_LITERAL_PATHSPECS="0")
    command = ("diff-files", "-0", "--", *(f":(exclude,literal){path}" for path in submodules))
    if not git.changes(*command):
        return {}
    with ScratchFolder("index") as scratch:
        git = git.using(GIT_INDEX_FILE=str(shutil.copy2(index, scratch)))
        git.query("update-index", "-q", "--unmerged", "--ignore-submodules", "--refresh")
        return git.changes(*command)


def _find_environments(tree: Path) -> list[Path]:
    if is_environment(tree):
        return [tree]
    environments: list[Path] = []
    for path, status in UntrustedFolder(tree, trusts_parents=False).walk(skip=lambda path: tree / path in environments):
        if stat.S_ISDIR(status.st_mode) and is_environment(tree / path):
            environments.append(tree / path)
    return environments


def _list_nested(repository: Path, environments: list[Path]) -> Iterator[Path]:
    """Yield the files of a nested repository."""

    def is_left_out(path: str) -> bool:
        return os.path.basename(path) == ".git" or repository / path in environments

    for path, status in UntrustedFolder(repository, trusts_parents=False).walk(skip=is_left_out):
        if not stat.S_ISDIR(status.st_mode) and not is_left_out(path):
            yield repository / path


def is_bytecode(path: str) -> bool:
    """Whether a path is compiled code of an installed Python package, which Python writes again if it is missing."""
    return "/site-packages/" in path and "/__pycache__" in path
