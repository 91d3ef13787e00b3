"""The folder that a run works in: prepare it, save its work to a branch, and remove it.

All calls block, and raise OSError (usually GitError) with a reason for the user. See docs/workspaces.md.
"""

import os
import re
import shutil
from collections.abc import Sequence
from contextlib import suppress
from functools import cached_property
from pathlib import Path
from tempfile import TemporaryDirectory, mkdtemp
from typing import NamedTuple

from postroom.runners.job import Inherited
from postroom.runners.workspaces import generated, inheritance, remotes, rewrites, submodules
from postroom.runners.workspaces.clone import Clone
from postroom.runners.workspaces.git import Git, GitError, Repository
from postroom.runners.workspaces.heads import Heads
from postroom.runners.workspaces.saving import CONTINUATION, Saved, Saver, State
from postroom.runners.workspaces.snapshot import Snapshot

__all__ = ["Diff", "GitError", "Mounts", "Prepared", "Saved", "Workspace", "check_copy_paths", "diff"]

MAX_DIFF_BYTES = 1024 * 1024
DIFF_TIMEOUT_S = 20.0
_AUTHOR = "postroom"
_SHARED_REFS = ("refs/heads", "refs/remotes", "refs/tags")


class Prepared(NamedTuple):
    commit: str
    base_commit: str
    conflict: str | None
    """The merge that is left for the agent to resolve and its files, as a sentence for the prompt."""
    warnings: list[str]
    notice: str = ""
    """What the agent should know about a rewritten branch."""
    base: str = ""
    """The newest commit of the base, which the branch may lack."""


class Mounts(NamedTuple):
    """Directories that a sandbox must bind, each at its own path."""

    writable: list[Path]
    read_only: list[Path]


class Diff(NamedTuple):
    patch: str
    """Untrusted text: escape it before showing it."""
    truncated: bool


class Workspace:
    """A private clone of `repository` in `folder`. Its state is on disk, so any process can continue with it."""

    def __init__(
        self,
        *,
        repository: str | Path,
        folder: str | Path,
        branch: str,
        base: str = "HEAD",
        copy: Sequence[str] = (),
        fetch: bool = True,
        fetch_variables: dict[str, str] | None = None,
    ) -> None:
        self.folder = Path(folder).parent.resolve() / Path(folder).name
        self.branch = branch
        self._source = Repository(Path(repository).resolve())
        self._fetcher = Repository(self._source.folder, **fetch_variables) if fetch_variables else self._source
        self._base = base
        self._copy = copy
        self._fetch = fetch
        self._required: dict[str, str] = {}
        self._metadata = self.folder.with_name(f"{self.folder.name}.postroom")
        self._state_file = self._metadata / "state.json"

    @cached_property
    def _clone(self) -> Clone:
        return Clone(source=self._source, folder=self.folder, git_dir=self._metadata / "git")

    def exists(self) -> bool:
        """Whether there is a prepared workspace to save."""
        return self._state_file.exists() or self._linked_worktree() is not None

    def prepare(
        self,
        *,
        merge: Sequence[str] = (),
        inherited: Sequence[Inherited] = (),
        published: Sequence[str] = (),
        is_merged: bool = False,
    ) -> Prepared:
        """Check the branch out afresh, after saving what an earlier run left behind.

        Commits on the branch's remote counterpart are merged in, then the revisions in `merge`, which are resolved
        like the base, then the work of predecessors. Merging stops at the first conflict.

        `published` are former heads of the counterpart: a local branch with one that it has lost since is not merged,
        but replayed. If `is_merged`, the base stands for a counterpart that was deleted.
        """
        source, clone = self._source, self._clone
        copy = check_copy_paths(source.folder, self._copy)
        warnings = self._clear()
        commits = {
            name: remotes.current_commit(self._fetcher, name, online=self._fetch, warnings=warnings)
            for name in dict.fromkeys([self._base, *merge])
        }
        failures = remotes.fetch_branch(self._fetcher, self.branch) if self._fetch else []
        warnings += failures
        self._required = inheritance.find_commits(
            self._fetcher, inherited, base=self._base, online=self._fetch, warnings=warnings
        )
        base, refs, ref = commits[self._base], source.refs(*_SHARED_REFS), f"refs/heads/{self.branch}"
        counterpart = f"refs/remotes/{remotes.branch_remote(self._fetcher)}/{self.branch}"
        pattern = re.compile(f"{re.escape(ref)}({CONTINUATION})*|{re.escape(counterpart)}")
        lines = {name.split("/", 2)[2]: commit for name, commit in refs.items() if pattern.fullmatch(name)}
        stale, heads = [], Heads(source, self.branch)
        if counterpart in refs:
            heads.add(refs[counterpart])
        published = [*published, *heads.known()]
        if self._fetch and not failures and (theirs := refs.get(counterpart) or (is_merged and base)):
            for name, tip in list(lines.items()):
                if lost := rewrites.discarded(source, tip, published=published, kept=[theirs, base]):
                    stale.append(rewrites.Stale(branch=name, tip=lines.pop(name), discarded=lost))
            lines |= {counterpart.split("/", 2)[2]: theirs}
        start = lines.pop(next(iter(lines))) if lines else base
        clone.create(head=f"ref: {ref}", refs=refs | {ref: start}, ignore=copy)
        clone.check_out(start)
        notices = [rewrites.replay(clone, each, author=_AUTHOR) for each in stale]
        if stale:
            start, refs = clone.untrusted.resolve("HEAD"), source.refs(*_SHARED_REFS)
        conflict = None
        if lines := lines | {name: commits[name] for name in merge} | self._required:
            conflict = self._merge(lines, warnings)
            start = clone.untrusted.resolve("HEAD")
        state = State(base=base, start=start, tip=start, refs=refs)
        for inner in submodules.populate(clone, base=base, warnings=warnings):
            state.known += [inner.read("HEAD"), *inner.untrusted.refs().values()]
            state.objects.append(str(inner.source.git_dir / "objects"))
        state.copied = self._copy_files(copy, warnings)
        state.write(self._state_file)
        fork = base if start == base else clone.git.query("merge-base", base, start) or base
        notice = "" if is_merged else " ".join(dict.fromkeys(notices))
        return Prepared(start, fork, conflict, list(dict.fromkeys(warnings)), notice, base)

    def missing_from(self, commit: str) -> list[str]:
        """Return the branches of predecessors that a saved commit lacks. Call this after `prepare`."""
        return [name for name, required in self._required.items() if not self._clone.git.contains(commit, required)]

    def begin_command(self) -> None:
        """Note that what changes from now on is not the agent's work. All its work must be saved."""
        state = self._load()
        state.generated, state.in_command = generated.untouched(self.folder, state.generated), True
        state.write(self._state_file)

    def end_command(self, *, keep_edits: bool = False) -> list[str]:
        """Leave the command's files out of saves until the agent writes or stages them, and return the new ones.

        With `keep_edits`, its changes to tracked files count as work.
        """
        state, git_dir = self._load(), self._clone.git_dir
        found = generated.find_unstaged(self._source, folder=self.folder, git_dir=git_dir, tracked=not keep_edits)
        copied = tuple(f"{path}/" for path in state.copied)
        paths = {str(file.relative_to(self.folder)) for file in found} - state.generated.keys()
        new = sorted(path for path in paths if not f"{path}/".startswith(copied))
        state.generated = {path: generated.stamp(self.folder / path) for path in (*state.generated, *new)}
        state.in_command = False
        state.write(self._state_file)
        return new

    def save(self, message: str, author: str) -> Saved:
        """Commit what is uncommitted and advance the branch. Idempotent; end the agent's processes first."""
        return self._save(message, author, advance=True)[0]

    def remove(self) -> list[str]:
        """Delete the workspace and return warnings; never raises, and never moves the branch.

        Changes since the last save go to another branch. A folder that cannot be saved is kept.
        """
        try:
            if not self.exists():
                return self._clear()
            before = self._load()
            saved, complete = self._save("Keep changes made after the last save", _AUTHOR, advance=False)
            warnings = saved.warnings[len(before.warnings) :]
            warnings += [
                f"Unsaved changes are on {name}." for name in saved.other_branches[len(before.other_branches) :]
            ]
            return warnings + self._discard(keep=not complete)
        except OSError as error:
            return [f"{self.folder} was not removed: {error}"]

    def mounts(self) -> Mounts:
        """Return what git needs inside a sandbox. Call this after `prepare`."""
        objects = [self._source.git_dir / "objects", *map(Path, self._load().objects)]
        for directory in objects:
            with suppress(FileNotFoundError):
                lines = (directory / "info/alternates").read_text().splitlines()
                objects += {(directory / line).resolve() for line in lines} - set(objects)
        return Mounts(
            writable=[self.folder, self._clone.git_dir], read_only=[path for path in objects if path.exists()]
        )

    def diff(self, *, limit: int = MAX_DIFF_BYTES) -> Diff:
        """Compare the folder's current files with the base. Changes nothing, so the agent may be running."""
        state, clone = State.read(self._state_file), self._clone
        with TemporaryDirectory() as scratch:
            Path(scratch, "info").mkdir()
            Path(scratch, "info/alternates").write_text(f"{clone.git_dir / 'objects'}\n")
            git = clone.git.using(GIT_OBJECT_DIRECTORY=scratch)
            skip = generated.untouched(self.folder, state.generated)
            tree = Snapshot(git, git_dir=clone.git_dir, scratch=Path(scratch), omit=state.copied, skip=skip).tree()
            return _diff(git, git.query("merge-base", state.base, state.tip) or state.base, tree, limit)

    def _save(self, message: str, author: str, *, advance: bool) -> tuple[Saved, bool]:
        state, clone = self._load(), self._clone
        if not self.folder.exists() or not any(self.folder.iterdir()):
            state.warnings.append(f"{self.folder} had vanished; only committed work is saved.")
            self.folder.mkdir(exist_ok=True)
            clone.reclaim()
            head = clone.untrusted.resolve("HEAD") or state.tip
            clone.export(head)
            clone.check_out(head)
            (clone.git_dir / "MERGE_HEAD").unlink(missing_ok=True)
        elif state.in_command:  # it was interrupted
            self.end_command()
            state = self._load()
        with TemporaryDirectory(dir=self._metadata) as scratch:
            saver = Saver(
                clone=clone,
                state=state,
                state_file=self._state_file,
                branch=self.branch,
                message=message,
                author=author,
                scratch=Path(scratch),
            )
            return saver.save(advance=advance), saver.complete

    def _clear(self) -> list[str]:
        """Free the folder for a new clone."""
        if self.exists():
            try:
                saved, complete = self._save("Save the work of an interrupted run", _AUTHOR, advance=True)
            except OSError as error:
                return [f"An earlier run could not be saved: {error}", *self._discard(keep=True)]
            notes = [f"Work of an earlier run is on {name}." for name in saved.other_branches]
            return saved.warnings + notes + self._discard(keep=not complete)
        if self._metadata.exists():  # `prepare` was interrupted, so no agent has worked here
            return self._discard(keep=False)
        return self._discard(keep=any(self.folder.iterdir())) if self.folder.exists() else []

    def _discard(self, *, keep: bool) -> list[str]:
        """Move the workspace aside before deleting it: a half-deleted folder must not be mistaken for work."""
        aside = Path(mkdtemp(dir=self.folder.parent, prefix=f"{self.folder.name}.kept-"))
        for path in (self._metadata, self.folder):
            with suppress(FileNotFoundError):
                path.rename(aside / path.name)
        if keep:
            return [f"Files that could not be saved are kept in {aside}."]
        try:
            for parent, folders, _ in os.walk(aside):  # Go's module cache, for one, is read-only
                for path in (Path(parent, name) for name in folders):
                    if not path.is_symlink() and not os.access(path, os.R_OK | os.W_OK | os.X_OK):
                        path.chmod(0o700)
            shutil.rmtree(aside)
        except OSError as error:
            return [f"The work is saved, but {aside} could not be deleted: {error}"]
        return []

    def _merge(self, commits: dict[str, str], warnings: list[str]) -> str | None:
        git = self._clone.git.using(GIT_DIR=str(self._clone.git_dir)).by(_AUTHOR)  # no agent has been here yet
        conflict = None
        for name, commit in commits.items():
            if conflict:
                if name not in self._required:  # those get a round of their own
                    warnings.append(f"{name} is not merged, because an earlier merge has conflicts.")
                continue
            try:
                git("merge", "--quiet", "--ff", "-m", f"Merge {name} into {self.branch}", commit)
            except GitError:
                if not (paths := git.records("diff-files", "--name-only", "--diff-filter=U")):
                    raise
                conflict = f"Merging {name} left conflicts in {', '.join(paths)}."
        return conflict

    def _copy_files(self, paths: list[str], warnings: list[str]) -> list[str]:
        copied = []
        for path in paths:
            source, target = self._source.folder / path, self.folder / path
            if not source.exists():
                warnings.append(f"copy: {path} does not exist in {self._source.folder}.")
            elif target.exists() or os.path.realpath(target) != str(target):
                warnings.append(f"copy: {path} is skipped, because the branch tracks it or a link on its path.")
            else:
                target.parent.mkdir(parents=True, exist_ok=True)
                if source.is_dir():
                    shutil.copytree(source, target, symlinks=True)
                else:
                    shutil.copy2(source, target)
                copied.append(path)
        return copied

    def _load(self) -> State:
        if not self._state_file.exists():
            if not (linked := self._linked_worktree()):
                raise GitError(f"There is no workspace in {self.folder}.")
            self._adopt(linked)
        return State.read(self._state_file)

    def _linked_worktree(self) -> Path | None:
        """Find the git directory of a worktree that release 0.2 made in this folder."""
        with suppress(OSError):
            linked = self._source.git_dir / "worktrees" / self.folder.name
            if (linked / (linked / "gitdir").read_text().strip()).parent.resolve() == self.folder:
                return linked
        return None

    def _adopt(self, linked: Path) -> None:
        """Convert a linked worktree into a private clone with the same HEAD, index, reflog and submodules."""
        source, clone = self._source, self._clone
        refs, had_vanished = source.refs(*_SHARED_REFS), not self.folder.exists()
        base = remotes.current_commit(source, self._base, online=False, warnings=[])
        shutil.copytree(linked, clone.git_dir, ignore=shutil.ignore_patterns("commondir", "gitdir"), dirs_exist_ok=True)
        clone.create(head=clone.read("HEAD"), refs=refs)
        for config in linked.glob("modules/**/config"):
            if config.is_file() and (worktree := source.query("config", f"--file={config}", "core.worktree")):
                folder, moved = (config.parent / worktree).resolve(), clone.git_dir / config.relative_to(linked)
                if self.folder in folder.parents and folder.exists():
                    source("config", f"--file={moved}", "core.worktree", str(folder))
                    (folder / ".git").write_text(f"gitdir: {moved.parent}\n")
        if had_vanished:
            shutil.rmtree(self.folder)
        tip = refs.get(f"refs/heads/{self.branch}", base)
        start = source.query("merge-base", base, tip)
        State(base=base, start=start, tip=tip, refs=refs).write(self._state_file)
        shutil.rmtree(linked)


def check_copy_paths(repository: str | Path, paths: Sequence[str]) -> list[str]:
    """Return the `copy` paths relative to the repository; refuse any that is not among its files."""
    root = Path(repository).resolve()
    checked = []
    for path in paths:
        named = Path(os.path.normpath(root / os.path.expanduser(path)))
        for place in (named, Path(os.path.realpath(named))):
            if root not in place.parents or ".git" in place.relative_to(root).parts:
                raise GitError(f"copy: {path!r} must be inside the repository {root}, and outside .git.")
        checked.append(str(named.relative_to(root)))
    return sorted(set(checked))


def diff(repository: str | Path, base: str, commit: str, *, limit: int = MAX_DIFF_BYTES) -> Diff:
    """Compare two commits, usually `base_commit` and `commit` of a save. At most `limit` bytes are read."""
    return _diff(Git(repository), base, commit, limit)


def _diff(git: Git, old: str, new: str, limit: int) -> Diff:
    options = ("--patch", "--find-renames", "--no-ext-diff", "--no-textconv", "--end-of-options")
    patch = git.read("diff-tree", *options, old, new, "--", limit=limit + 1, timeout_s=DIFF_TIMEOUT_S)
    return Diff(patch=patch[:limit].decode(errors="replace"), truncated=len(patch) > limit)
