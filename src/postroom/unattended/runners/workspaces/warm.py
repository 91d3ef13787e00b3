"""Bring the files of an earlier run, all saved by now, to the next run's commit.

Ignored files and those of setup stay. No git directory does, since an agent could write to it.
"""

from collections.abc import Iterable
from dataclasses import dataclass, field
from pathlib import Path

from postroom.core.folders import delete
from postroom.core.untrusted import UntrustedFolder
from postroom.git.clone import Clone, ignore
from postroom.git.generated import Unstaged, is_environment
from postroom.git.repository import GitError
from postroom.git.snapshot import Snapshot
from postroom.unattended.runners.workspaces import setups
from postroom.unattended.runners.workspaces.state import Setup


@dataclass(kw_only=True)
class Leftover:
    """The files that an earlier run has left in a workspace."""

    clone: Clone
    snapshots: dict[Path, Snapshot]
    """Of the clone and its submodules, by folder."""
    copied: list[str]
    environments: list[str]
    setup: Setup | None
    scratch: Path
    generated: dict[str, str] = field(default_factory=dict)
    """The stamps of setup's files that stay."""
    has_lost_files: bool = False
    _aside: dict[Path, UntrustedFolder] = field(default_factory=dict)

    def make_way(self, commits: Iterable[str], *, copy: list[str], is_rewritten: bool) -> None:
        """Give up setup's files if these commits are in their way, and delete the copies that are made again."""
        clone = self.clone
        tree = self.snapshots[clone.folder].tree()
        changed: set[str] = set()
        for commit in commits:
            if clone.git.tree_of(commit) != tree:
                changed.update(clone.git.changes("diff-tree", "-r", tree, commit))
        for path in changed:  # it may become a submodule, and git would then use the agent's repository in it
            delete(clone.folder / path / ".git")
        if self.setup and (self.setup["files"] or self.setup["copies"]):
            made = [*self.setup["files"], *self.setup["copies"]]
            roots = tuple(f"{path}/" for path in made)
            if (
                is_rewritten
                or self.setup["copies"].keys() - set(copy)
                or not setups.is_intact(self.clone, self.setup)
                or any(f"{path}/".startswith(roots) for path in changed)
            ):
                self.setup = None
        kept = self.setup["copies"] if self.setup else {}
        for path in self.copied - kept.keys():
            delete(self.clone.folder / path)
        self.copied = list(kept)
        self.generated = dict(self.setup["files"]) if self.setup else {}

    @property
    def _kept(self) -> set[Path]:
        return {self.clone.folder / path for path in self.generated}

    def switch(self, clone: Clone, commit: str) -> Path | None:
        """Remove a clone's git directory, and return an index if its files are now those of `commit`.

        If they cannot be reused, they are deleted. Submodules are moved aside until they are switched themselves.
        """
        snapshot = self.snapshots.get(clone.folder)
        if not snapshot:
            return None
        index: Path | None = snapshot.index
        try:
            if aside := self._aside.get(clone.folder):
                aside.move_to(clone.work_tree, "")
            self._clear_inner(clone.folder, snapshot)
            snapshot.switch(commit, keep=self._kept)
        except OSError:
            delete(clone.folder)
            index = None
            self.has_lost_files = True
            self.copied = [path for path in self.copied if self.clone.work_tree.stat(path)]
            self.snapshots = {
                folder: other for folder, other in self.snapshots.items() if not folder.is_relative_to(clone.folder)
            }
        delete(clone.folder / ".git")
        delete(clone.git_dir)
        delete(clone.index)
        return index

    def sweep(self) -> list[Path]:
        """Delete what is no longer ignored, since it would pass for the agent's work. Return the environments."""
        clone = self.clone
        known = [path for path in self.environments if is_environment(clone.folder / path)]
        tracked = clone.indexed.records("ls-files", "--", *known) if known else []
        known = [path for path in known if not any(file.startswith(f"{path}/") for file in tracked)]
        ignore(clone.git_dir, known)
        unstaged = Unstaged().search(clone, tracked=False)
        for file in set(unstaged.files) - self._kept:
            delete(file)
            self.has_lost_files = True
        return [*unstaged.environments, *(clone.folder / path for path in known)]

    def _clear_inner(self, folder: Path, snapshot: Snapshot) -> None:
        """Delete the git directories of nested repositories, and move submodules aside."""
        for path in (folder / name for name in snapshot.nested):
            if not any(file.is_relative_to(path) for file in self._kept):
                delete(path / ".git")
        for path in (folder / name for name in snapshot.submodules):
            submodule = UntrustedFolder(path, trusts_parents=False)
            if not submodule.is_dir(""):
                raise GitError(f"{path} is not a folder")
            aside = UntrustedFolder(self.scratch / f"submodule-{len(self._aside)}")
            submodule.move_to(aside, "")
            self._aside[path] = aside
            submodule.make_folder("")
