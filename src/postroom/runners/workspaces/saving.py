"""Bring everything that an agent left in its clone onto branches of the user's repository."""

import json
import os
import shutil
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path
from tempfile import mkdtemp
from typing import NamedTuple

from postroom.runners.workspaces.clone import Clone
from postroom.runners.workspaces.generated import untouched
from postroom.runners.workspaces.git import GitError
from postroom.runners.workspaces.setups import Setup
from postroom.runners.workspaces.snapshot import Snapshot
from postroom.runners.workspaces.submodules import source_of

CONTINUATION = "-next"
"""Suffix of the branch that takes the work while a person has checked out or changed the run's branch."""
_UNFINISHED = {"rebase-merge": "rebase", "rebase-apply": "rebase or `git am`", "sequencer": "cherry-pick or revert"}


class Saved(NamedTuple):
    branch: str | None
    """The branch that has `commit`, or None if there is nothing beyond the base."""
    commit: str
    base_commit: str
    """The newest commit of the base that `commit` contains."""
    changed: bool
    """Whether the branch has gained commits since `prepare` returned."""
    on_branch: bool
    """Whether the folder's files are those of `commit`. If not, a check says nothing about `commit`."""
    other_branches: list[str]
    """Further branches with work of this run, from all saves so far."""
    conflict: str | None
    """What is unresolved, as a sentence for the agent. The conflicted files are not in `commit`."""
    warnings: list[str]


@dataclass
class State:
    """What a new process needs to save a workspace. It is stored out of the agent's reach."""

    base: str
    start: str
    tip: str
    """The result of the last save."""
    refs: dict[str, str]
    """The user's refs when the clone was made."""
    known: list[str] = field(default_factory=list)
    """Commits that the submodules started with."""
    objects: list[str] = field(default_factory=list)
    """Object directories that the submodules borrow from."""
    copied: list[str] = field(default_factory=list)
    generated: dict[str, str] = field(default_factory=dict)
    """The stamps of the files that setup and check wrote, by path."""
    in_command: bool = False
    """Whether setup or check has started, and its files are not in `generated` yet."""
    other_branches: list[str] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)
    snapshots: dict[str, str] = field(default_factory=dict)
    """Commits by tree and parents, so that saving the same files twice makes one commit."""
    environments: list[str] = field(default_factory=list)
    """The folders of installed packages that setup and check made."""
    setup: Setup | None = None
    has_ended: bool = False
    """Whether its run is over, so that no later save may move the branch."""
    own_head: str = ""
    """The content of HEAD before a visit that has not ended. See `visits.py`."""

    @property
    def omitted(self) -> list[str]:
        """The paths that never reach the branch."""
        return [*self.copied, *self.environments]

    @classmethod
    def read(cls, file: Path) -> "State":
        return cls(**json.loads(file.read_text()))

    def write(self, file: Path) -> None:
        draft = file.with_suffix(".new")
        draft.write_text(json.dumps(vars(self)))
        draft.replace(file)


@dataclass
class Saver:
    """One save of a clone, which updates `state`."""

    clone: Clone
    state: State
    state_file: Path
    branch: str
    message: str
    author: str
    scratch: Path
    complete: bool = True
    """False if the folder holds something that could not be saved."""
    snapshots: dict[Path, Snapshot] = field(default_factory=dict)
    """Of the clone and its submodules, by folder."""
    _recorded: set[Path] = field(default_factory=set)
    _conflicts: list[str] = field(default_factory=list)

    def save(self, *, advance: bool) -> Saved:
        """Save all work; without `advance`, only to other branches."""
        clone, state = self.clone, self.state
        work, snapshot = self._record(clone, omit=state.omitted, since=[state.tip, state.base])
        if (clone.folder / ".git").is_dir():  # the agent ran `git init` again
            self._save_inner(clone, ".", is_submodule=False)
        own = clone.untrusted.resolve(f"refs/heads/{self.branch}")
        on_branch = advance and not self._conflicts and self._continues_branch(work, own)
        if on_branch:
            state.tip = self._forward(work)
        elif advance and own and not (self._conflicts and snapshot.new_markers(own, since=[state.tip, state.base])):
            state.tip = self._forward(own)
        state.write(self.state_file)  # before any branch moves, so that a save after a crash reuses the commit
        branch = self._publish() if advance else None
        if on_branch:
            self._move_head(clone, state.tip, snapshot)
        self._publish_named_branches()
        known = [state.base, state.tip, *state.refs.values()]
        clone.rescue(prefix=self.branch, commit=work, known=known, author=self.author)
        rescued = clone.source.refs(*(f"refs/heads/{self.branch}-{kind}-*" for kind in ("saved", "reflog")))
        state.other_branches += [ref.removeprefix("refs/heads/") for ref in rescued if ref not in state.refs]
        state.other_branches = list(dict.fromkeys(state.other_branches))
        state.warnings = list(dict.fromkeys(state.warnings))
        state.write(self.state_file)
        return Saved(
            branch=branch,
            commit=state.tip,
            base_commit=clone.git.query("merge-base", state.base, state.tip) or state.base,
            changed=state.tip != state.start,
            on_branch=on_branch,
            other_branches=state.other_branches,
            conflict=" ".join(self._conflicts) or None,
            warnings=state.warnings,
        )

    def _record(self, clone: Clone, *, omit: list[str], since: list[str]) -> tuple[str, Snapshot]:
        """Return a commit of the clone's files on top of its HEAD, and note conflicts."""
        clone.reclaim()
        self._recorded.add(clone.git_dir)
        head = clone.untrusted.resolve("HEAD")
        place, scratch = clone.folder.relative_to(self.clone.folder), Path(mkdtemp(dir=self.scratch))
        prefix = "" if clone is self.clone else f"{place}/"
        stamps = {
            path.removeprefix(prefix): old for path, old in self.state.generated.items() if path.startswith(prefix)
        }
        skip = untouched(clone.folder, stamps)
        snapshot = Snapshot(clone.git, git_dir=clone.git_dir, scratch=scratch, omit=omit, skip=skip)
        self.snapshots[clone.folder] = snapshot
        for path in snapshot.submodules:
            if commit := self._save_inner(clone, path, is_submodule=True):
                snapshot.set_submodule(path, commit)
        for path in snapshot.nested:
            self._save_inner(clone, path, is_submodule=False)
        for path in snapshot.worktrees:
            self._keep_folder(f"Uncommitted files in the worktree {path} are not saved.")
        for reflog in clone.git_dir.glob("modules/**/logs/HEAD"):
            if reflog.parents[1] not in self._recorded:
                self._keep_folder(f"Commits in the removed submodule {reflog.parents[1].name} are not saved.")
        tree = snapshot.tree()
        if paths := snapshot.conflicts(since=since or [head or tree]):
            self._conflicts.append(f"Unresolved conflicts in {', '.join(str(place / path) for path in paths)}.")
        self._conflicts += [
            f"A {kind} is unfinished." for name, kind in _UNFINISHED.items() if (clone.git_dir / name).exists()
        ]
        merged = clone.read("MERGE_HEAD").split()
        if head and not merged and clone.git("rev-parse", f"{head}^{{tree}}") == tree:
            return head, snapshot
        key = " ".join([str(place), tree, head, *merged])
        if key not in self.state.snapshots:
            self.state.snapshots[key] = clone.git.by(self.author).commit(tree, [head, *merged], self.message)
        return self.state.snapshots[key], snapshot

    def _save_inner(self, parent: Clone, path: str, *, is_submodule: bool) -> str | None:
        """Save a submodule and return its commit, or save the history of a nested repository."""
        folder = parent.folder / path
        prefix = f"{folder.relative_to(self.clone.folder)}/"
        try:
            clone = Clone(source=source_of(parent.source, path), folder=folder, git_dir=self._git_dir_of(folder))
            if is_submodule:
                omit = [name.removeprefix(prefix) for name in self.state.omitted if name.startswith(prefix)]
                commit, snapshot = self._record(clone, omit=omit, since=[])
                if not self._conflicts:
                    self._move_head(clone, commit, snapshot)
            else:
                clone.reclaim()
                commit = ""
            known = [*self.state.known, *clone.source.refs("refs/remotes").values()]
            for branch in clone.rescue(prefix=self.branch, commit=commit, known=known, author=self.author):
                self.state.warnings.append(f"Commits made in {prefix} are on {branch} in {clone.source.folder}.")
        except OSError as error:
            self._keep_folder(f"The repository in {prefix} is not saved: {error}")
            return None
        return commit

    def _git_dir_of(self, folder: Path) -> Path:
        path = folder / ".git"
        if path.is_file() and not path.is_symlink():
            path = folder / os.fsdecode(path.read_bytes()).removeprefix("gitdir:").strip()
        path = Path(os.path.realpath(path))
        if not {self.clone.folder, self.clone.git_dir} & set(path.parents):
            raise GitError("its git directory is outside the workspace")
        return path

    def _keep_folder(self, warning: str) -> None:
        self.complete = False
        self.state.warnings.append(warning)

    def _continues_branch(self, work: str, own: str) -> bool:
        """Whether HEAD is the run's line of work, under whatever name, rather than a visit to another."""
        ref = self.clone.untrusted.query("symbolic-ref", "--quiet", "HEAD")
        if ref == f"refs/heads/{self.branch}":
            return True
        line = own or self.state.tip
        if ref in self.state.refs and not self.clone.git.contains(line, self.state.refs[ref]):
            return False
        return self.clone.git.contains(work, line)

    def _forward(self, work: str) -> str:
        """Return a descendant of the last save that has the files of `work`."""
        git, tip, omitted = self.clone.git.by(self.author), self.state.tip, self.state.omitted
        if omitted and git("rev-list", "-1", "--full-history", work, f"^{tip}", f"^{self.state.base}", "--", *omitted):
            self.state.warnings.append(
                "The agent committed a copied file or installed packages, so its commits are kept off the branch."
            )
            return tip if git("ls-tree", work, "--", *omitted) else git.commit(work, [tip], self.message)
        if git.contains(work, tip):
            return work
        if not git.contains(tip, work):
            return git.commit(work, [tip, work], self.message)
        return git.commit(work, [tip], self.message) if git("diff-tree", tip, work, "--") else tip

    def _publish(self) -> str | None:
        if self.clone.git.contains(self.state.base, self.state.tip):
            return None
        self.clone.export(self.state.tip)
        branch = self.branch
        while not self.clone.source.advance(branch, self.state.tip):
            branch += CONTINUATION
        if branch != self.branch:
            self.state.warnings.append(f"{self.branch} is checked out or was changed, so the work is on {branch}.")
        return branch

    def _publish_named_branches(self) -> None:
        """Keep the names of branches that the agent made, where they are free. The rest is rescued afterwards."""
        source, state = self.clone.source, self.state
        for ref, commit in self.clone.untrusted.refs("refs/heads").items():
            name = ref.removeprefix("refs/heads/")
            is_reserved = name.split("/")[0] in (self.branch.split("/")[0], "refs")  # it could become another run's
            if is_reserved or ref in state.refs or commit in (state.start, *state.refs.values()):
                continue
            with suppress(GitError):  # `fix/a` cannot exist beside `fix`
                if name in state.other_branches or not source.resolve(name) or source.resolve(ref) == commit:
                    self.clone.export(commit)
                    if source.advance(name, commit):
                        state.other_branches.append(name)

    def _move_head(self, clone: Clone, commit: str, snapshot: Snapshot) -> None:
        """Leave the clone as `git commit` would, so that the check and the agent see a clean working tree."""
        shutil.copy2(snapshot.index, clone.git_dir / "index.lock")
        (clone.git_dir / "index.lock").replace(clone.git_dir / "index")
        updates = clone.untrusted.by(self.author)
        updates("update-ref", "-m", "postroom: save", "HEAD", commit)
        if clone is self.clone:
            updates("update-ref", "-m", "postroom: save", f"refs/heads/{self.branch}", commit)
        for name in ("MERGE_HEAD", "MERGE_MODE", "MERGE_MSG", "CHERRY_PICK_HEAD", "REVERT_HEAD"):
            (clone.git_dir / name).unlink(missing_ok=True)
