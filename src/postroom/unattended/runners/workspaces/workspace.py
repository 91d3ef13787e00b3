"""The folder that a run works in: prepare it, save its work to a branch, and remove it.

All calls block, and raise OSError (usually GitError) with a reason for the user. See docs/unattended/workspaces.md.
"""

from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from functools import cached_property
from pathlib import Path
from typing import NamedTuple

from postroom.core.file_locks import locked
from postroom.core.folders import delete
from postroom.git import generated, remotes
from postroom.git.clone import Clone, Settings
from postroom.git.copies import check_copy_paths
from postroom.git.patches import Diff, compare
from postroom.git.repository import EncryptedRepository, GitError, Repository
from postroom.sandbox import secret_files
from postroom.unattended.runners.job import Inherited
from postroom.unattended.runners.workspaces import linked, recovery
from postroom.unattended.runners.workspaces.building import AUTHOR, Prepared, WorkspaceBuilder
from postroom.unattended.runners.workspaces.command_files import CommandFiles
from postroom.unattended.runners.workspaces.diffs import MAX_DIFF_BYTES, commit_current_files, current_tree, diff
from postroom.unattended.runners.workspaces.removal import Removal
from postroom.unattended.runners.workspaces.replacement import KeptFiles
from postroom.unattended.runners.workspaces.saving import Saved, Saver
from postroom.unattended.runners.workspaces.setups import SetupRecords
from postroom.unattended.runners.workspaces.starting_point import StartingPointFinder
from postroom.unattended.runners.workspaces.state import WorkspaceState
from postroom.unattended.runners.workspaces.temporary_checkout import TemporaryCheckout

__all__ = ["Diff", "GitError", "Prepared", "Saved", "Workspace", "check_copy_paths", "diff"]

METADATA = ".postroom"
"""Suffix of the folder beside a workspace that has its state and git directory."""
IDLE = "idle.json"
"""A file there, while no run uses the workspace. See `disk.py`."""


class Mounts(NamedTuple):
    """Directories that a sandbox must bind, each at its own path."""

    writable: list[Path]
    read_only: list[Path]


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
        reuse: bool = False,
        settings: Settings = "included",
        committer: str = "",
        counterpart: str = "",
    ) -> None:
        """`counterpart` is a person's branch on the forge, which `branch` continues instead of its namesake."""
        self._counterpart = counterpart
        self.folder = Path(folder).parent.resolve() / Path(folder).name
        self.branch = branch
        self.source = Repository(Path(repository).resolve())
        """The user's repository. A run shares this object, so that git's configuration is read once."""
        self.fetcher = Repository(self.source.folder, **fetch_variables) if fetch_variables else self.source
        """The same, with the forge's token if there is one."""
        self._finder = StartingPointFinder(
            source=self.source,
            fetcher=self.fetcher,
            branch=branch,
            counterpart=counterpart,
            base=base,
            online=fetch,
            publishes=bool(committer),
        )
        self._credentials = fetch_variables
        self._base = base
        self._copy = copy
        self._personal: list[str] = []
        self._required: dict[str, str] = {}
        self._metadata = self.folder.with_name(f"{self.folder.name}{METADATA}")
        self.git_dir = self._metadata / "git"
        self.quarantine = self._metadata / "quarantine"
        """Exists if the workspace has a fork's code, and holds what stands in for the runner's home."""
        self.personal_folder = self._metadata / "personal"
        """For what the sandbox shows of the user's own set-up during a turn."""
        self._reuse = reuse
        self._committer = committer
        self._settings: Settings = settings
        self._scratch = self._metadata / "scratch"
        self.idle_file = self._metadata / IDLE
        self._state_file = self._metadata / "state.json"

    @property
    def _clone(self) -> Clone:
        """The clone. Every process can tell from the disk whether its files are decrypted."""
        return self._encrypted_clone if self.quarantine.exists() else self._decrypted_clone

    @cached_property
    def _decrypted_clone(self) -> Clone:
        return self._clone_of(self.source)

    @cached_property
    def _encrypted_clone(self) -> Clone:
        return self._clone_of(EncryptedRepository(self.source.folder))

    def _clone_of(self, source: Repository) -> Clone:
        return Clone(source=source, folder=self.folder, git_dir=self.git_dir, indexes=self._metadata / "indexes")

    @property
    def temporary_checkout(self) -> TemporaryCheckout:
        return TemporaryCheckout(self._clone, self._state_file)

    @property
    def command_files(self) -> CommandFiles:
        return CommandFiles(clone=self._clone, state_file=self._state_file, load=self._load)

    @property
    def setups(self) -> SetupRecords:
        return SetupRecords(clone=self._clone, state_file=self._state_file, load=self._load, is_reusable=self._reuse)

    @cached_property
    def _removal(self) -> Removal:
        return Removal(
            folder=self.folder,
            metadata=self._metadata,
            idle_file=self.idle_file,
            exists=self.exists,
            load=self._load,
            save=lambda message, advance: self._save(message, AUTHOR, advance=advance),
        )

    def exists(self) -> bool:
        """Whether there is a prepared workspace to save."""
        return self._state_file.exists() or linked.find(self._clone) is not None

    def prepare(
        self,
        *,
        merge: Sequence[str] = (),
        inherited: Sequence[Inherited] = (),
        published: Sequence[str] = (),
        is_merged: bool = False,
        is_quarantined: bool = False,
        run_id: str = "",
        superseded_runs: Sequence[str] = (),
        only_commit: str = "",
        personal: Sequence[str] = (),
    ) -> Prepared:
        """Check the branch out, after saving what an earlier run left behind. With `reuse`, its ignored files stay.

        Commits on the branch's remote counterpart are merged in, then the revisions in `merge`, which are resolved
        like the base, then the work of predecessors. Merging stops at the first conflict.

        `published` are former heads of the counterpart: a local branch with one that it has lost since is not merged,
        but replayed. If `is_merged`, the base stands for a counterpart that was deleted.

        If the branch's last run in this clone is among the `superseded_runs`, its unpublished work is set aside.
        A workspace that `is_quarantined` gets neither decrypted files nor the files of a trusted run.
        With `only_commit`, the folder gets exactly that, whatever the branch has.
        `personal` are further paths to copy: the user's instructions and skills, which are not searched for secrets.
        """
        copy = check_copy_paths(self.source.folder, self._copy)
        self._personal = [path for path in personal if not any(map(Path(path).is_relative_to, copy))]
        copy += self._personal
        self.folder.parent.mkdir(0o700, parents=True, exist_ok=True)  # a link may lead out of the data folder
        with locked(self.folder.parent):
            self.idle_file.unlink(missing_ok=True)
        warnings, leftover = self._removal.clear(reuse=self._reuse and is_quarantined == self.quarantine.exists())
        if is_quarantined:
            self.quarantine.mkdir(0o700, parents=True, exist_ok=True)
        if only_commit:
            start = self._finder.at(only_commit, warnings=warnings)
        else:
            start = self._finder.find(
                merge=merge,
                inherited=inherited,
                published=published,
                is_merged=is_merged,
                run_id=run_id,
                superseded_runs=superseded_runs,
                warnings=warnings,
            )
        self._required = start.required
        builder = WorkspaceBuilder(
            clone=self._clone,
            branch=self.branch,
            counterpart=self._counterpart,
            settings=self._settings,
            committer=self._committer,
            credentials=self._credentials,
            state_file=self._state_file,
            scratch=self._scratch,
        )
        prepared = builder.build(start, leftover, copy=copy, warnings=warnings)
        return prepared._replace(notice="") if is_merged else prepared

    @contextmanager
    def replacing(self, warn: Callable[[Sequence[str]], None]) -> Iterator[None]:
        """Let `prepare` start from an empty folder, and bring the ignored files back afterwards.

        Nothing is saved, so no agent may have worked since the last `prepare`.
        """
        kept = KeptFiles.take_from(self._clone, self.setups.times, copied=self._load().copied)
        self._state_file.unlink()
        try:
            yield
        finally:
            is_restored = False
            if self._state_file.exists():
                self.begin_command()  # what the new git directory does not ignore must not pass for the agent's work
                is_restored = kept.restore(self._clone.work_tree)
                self.end_command()
            if not is_restored:
                warn([f"The workspace's ignored files are kept in {kept.folder.root}."])

    def name_default_branch(self, name: str, commit: str) -> None:
        """Point `origin/HEAD` at the branch that the work is for. Claude Code would otherwise assume `main`."""
        state = self._load()
        ref = f"refs/remotes/origin/{name}"
        if ref not in state.refs:
            if f"refs/heads/{name}" not in state.refs:  # the base is a tag or a commit
                return
            self._clone.files.write(ref, f"{commit}\n")
        self._clone.files.write("refs/remotes/origin/HEAD", f"ref: {ref}\n")

    def missing_from(self, commit: str) -> list[str]:
        """Return the branches of predecessors that a saved commit lacks. Call this after `prepare`."""
        return [name for name, required in self._required.items() if not self._clone.git.contains(commit, required)]

    def begin_command(self, *, is_saved: bool = True) -> None:
        self.command_files.begin(is_saved=is_saved)

    def end_command(self, *, is_shared: bool = False) -> list[str]:
        return self.command_files.end(is_shared=is_shared)

    def ignored_files(self, since_ns: int) -> list[str]:
        """Return the ignored files that were modified since a time, without copies, installed packages and caches."""
        return generated.list_modified_ignored(self._clone, since_ns=since_ns, omit=self._load().omitted)

    def secrets(self, warnings: list[str]) -> dict[str, str]:
        """Return the secrets in the copied and decrypted files, each with its source. Call this after `prepare`."""
        state = WorkspaceState.read(self._state_file)
        copied = [path for path in state.copied if path not in self._personal]
        return secret_files.read(
            self._clone.source, copied=copied, commits=[state.start, *state.merged], warnings=warnings
        )

    def save(self, message: str, author: str) -> Saved:
        """Commit what is uncommitted and advance the branch. Idempotent; end the agent's processes first."""
        return self._save(message, author, advance=not self._load().has_ended)[0]

    def keep(self) -> bool:
        """End the run, and leave the workspace for the next one. Return False if there is nothing to reuse."""
        if not (self._reuse and self._state_file.exists()):
            return False
        state = self._load()
        state.has_ended = True
        state.write(self._state_file)
        return True

    def remove(self, *, if_idle: bool = False, later: bool = False) -> list[str]:
        """Delete the workspace and return warnings; never raises, and never moves the branch.

        Changes since the last save go to another branch. A folder that cannot be saved is kept.
        With `if_idle`, so is a workspace that a run has taken up again. With `later`, the files only go to `TRASH`.
        """
        return self._removal.remove(if_idle=if_idle, later=later)

    def delete_idle_packages(self) -> None:
        """Delete the installed packages, unless a run uses them. They are never saved, so this needs no free space."""
        self._removal.delete_idle_packages()

    def mounts(self) -> Mounts:
        """Return what git needs inside a sandbox. Call this after `prepare`."""
        return Mounts(writable=[self.folder, self._clone.git_dir], read_only=self._clone.borrowed(self._load().objects))

    def diff(self, *, limit: int = MAX_DIFF_BYTES) -> Diff:
        """Compare the folder's current files with the base. Changes no work, so the agent may be running."""
        with current_tree(self._clone, WorkspaceState.read(self._state_file)) as (git, base, tree):
            return compare(git, base, tree, limit)

    def commit_current_files(self) -> str:
        """Return a commit of the current files, without saving them. The agent may be running."""
        return commit_current_files(self._clone, WorkspaceState.read(self._state_file))

    def new_files(self) -> list[str]:
        """Return the files that the folder has added to the base or, where that has other people's work, its start."""
        state = WorkspaceState.read(self._state_file)
        with current_tree(self._clone, state) as (git, fork, tree):
            base = state.start if state.counterpart or state.merged else fork
            return git.records("diff-tree", "-r", "--name-only", "--find-renames", "--diff-filter=A", base, tree)

    def _save(self, message: str, author: str, *, advance: bool) -> tuple[Saved, Saver]:
        state = self._load()
        clone = self._clone
        if not clone.index.exists():
            recovery.take_over(clone, state)
        if not clone.work_tree.entries(""):
            recovery.restore_vanished(clone, state)
        elif state.own_head:
            self.temporary_checkout.end()
            state = self._load()
        elif state.in_command:  # it was interrupted
            self.end_command()
            state = self._load()
        delete(self._scratch)
        self._scratch.mkdir()
        saver = Saver(
            clone=clone,
            state=state,
            state_file=self._state_file,
            branch=self.branch,
            message=message,
            author=author,
            scratch=self._scratch,
        )
        return saver.save(advance=advance), saver

    def _load(self) -> WorkspaceState:
        if not self._state_file.exists():
            git_dir = linked.find(self._clone)
            if not git_dir:
                raise GitError(f"There is no workspace in {self.folder}.")
            base = remotes.current_commit(self.source, self._base, online=False, warnings=[])
            linked.adopt(self._clone, git_dir, branch=self.branch, base=base, state_file=self._state_file)
        return WorkspaceState.read(self._state_file)
