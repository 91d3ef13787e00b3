"""Tell the files that setup and check wrote from the agent's work, by their modification time and size."""

import os
import shutil
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from tempfile import TemporaryDirectory

from postroom.runners.workspaces import conversions
from postroom.runners.workspaces.clone import exclude_options, ignore
from postroom.runners.workspaces.git import Git, Repository
from postroom.runners.workspaces.submodules import GITLINK


def stamp(file: Path) -> str:
    """Return a text that changes whenever the file is written or deleted."""
    try:
        status = file.lstat()
    except OSError:
        return "missing"
    return f"{status.st_mtime_ns} {status.st_size} {status.st_mode}"


def untouched(folder: Path, stamps: Mapping[str, str]) -> dict[str, str]:
    return {path: old for path, old in stamps.items() if stamp(folder / path) == old}


def is_environment(folder: Path) -> bool:
    """Whether a folder holds installed packages."""
    return (folder.name == "node_modules" and folder.is_dir()) or os.path.isfile(folder / "pyvenv.cfg")


@dataclass
class Unstaged:
    """What is neither ignored nor as in the index."""

    files: list[Path] = field(default_factory=list)
    environments: list[Path] = field(default_factory=list)
    """Untracked folders of installed packages. They are ignored from now on, and their files are not listed."""

    def search(self, source: Repository, *, folder: Path, git_dir: Path, tracked: bool = True) -> "Unstaged":
        """Add what a clone and its submodules have. `tracked` applies only outside submodules."""
        git = source.working_on(folder).using(GIT_INDEX_FILE=str(git_dir / "index"))
        others = ("ls-files", "--others", *exclude_options(git_dir))
        if tracked:  # the agent may edit `.gitignore`, so ignored environments count too
            untracked = [path for path in git.records("ls-files", "--others", "--directory") if path.endswith("/")]
            self._add_environments(
                [folder / path for path in untracked if is_environment(folder / path)], folder, git_dir
            )
        paths = git.records(*others, "--directory")
        if trees := [folder / path for path in paths if path.endswith("/")]:
            environments = [found for tree in trees for found in _find_environments(tree)]
            self._add_environments(environments, folder, git_dir)
            paths = [path for path in paths if not path.endswith("/")]
            if rest := set(trees) - set(environments):
                paths += git.records(*others, "--", os.path.commonpath(rest))
        for path in set(paths):
            self.files += _list_nested(folder / path, self.environments) if path.endswith("/") else [folder / path]
        if tracked:  # a conflict is not the command's doing, and the agent's to save
            edited = {path for path, kind in _list_changes(git, git_dir / "index").items() if kind != "U"}
            self.files += [folder / path for path in edited - conversions.unedited(git, edited)]
        for record in git.records("ls-files", "--stage") if (folder / ".gitmodules").exists() else []:
            if record.startswith(GITLINK):
                index = folder / record.partition("\t")[2] / ".git/index"
                if index.is_file() and index.resolve() == index:
                    self.search(source, folder=index.parents[1], git_dir=index.parent)
        return self

    def _add_environments(self, environments: list[Path], folder: Path, git_dir: Path) -> None:
        self.environments += environments
        ignore(git_dir, [str(each.relative_to(folder)) for each in environments])


def _list_changes(git: Git, index: Path) -> dict[str, str]:
    """Compare contents. A git in the sandbox may have written the index with the owner that files have there."""
    command = ("diff-files", "--ignore-submodules=dirty", "-0")
    if not git.changes(*command):
        return {}
    with TemporaryDirectory() as scratch:
        git = git.using(GIT_INDEX_FILE=str(shutil.copy2(index, scratch)))
        git.query("update-index", "-q", "--unmerged", "--ignore-submodules", "--refresh")
        return git.changes(*command)


def _find_environments(tree: Path) -> Iterator[Path]:
    for parent, folders, _ in os.walk(tree):
        if is_environment(Path(parent)):
            folders.clear()
            yield Path(parent)


def _list_nested(repository: Path, environments: list[Path]) -> Iterator[Path]:
    for parent, folders, files in os.walk(repository):
        folders[:] = [name for name in folders if name != ".git" and Path(parent, name) not in environments]
        links = [name for name in folders if Path(parent, name).is_symlink()]
        yield from (Path(parent, name) for name in files + links if name != ".git")
