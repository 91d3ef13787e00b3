"""A checkout that no agent enters. Before each tree, all goes that neither the commit, `copy` nor setup has made.

Checks run the agent's code, so nothing here is trusted afterwards: the git directory is written anew for each tree,
and Postroom's own git works with the user's configuration and an index that commands cannot reach.
"""

import os
import time
from collections.abc import Callable, Collection, Iterator
from contextlib import contextmanager
from functools import cached_property
from pathlib import Path

from postroom.checking import inventory
from postroom.checking.inventory import Inventory
from postroom.checking.recipes.recipe import Recipe
from postroom.checking.workspaces import caches, virtualenvs
from postroom.checking.workspaces.base_cache import BaseCache
from postroom.checking.workspaces.conditions import conditions_of, versions_of
from postroom.checking.workspaces.inputs import GIT, ReadWatcher
from postroom.checking.workspaces.setup_record import SetupRecord
from postroom.checking.workspaces.setups import reason_to_repeat, runs_only_package_managers
from postroom.checking.workspaces.spare_setup import RECORD, SPARE_FOLDER, swap_setups
from postroom.core.fingerprint import digest
from postroom.core.folders import delete, move_to_trash
from postroom.core.untrusted import UntrustedFolder
from postroom.git import submodules
from postroom.git.clone import SHARED_REFS, Clone, ignore
from postroom.git.copies import check_copy_paths, copy_files
from postroom.git.generated import is_bytecode
from postroom.git.listings import Listings
from postroom.git.repository import EncryptedRepository, GitError, Repository
from postroom.sandbox.isolation import Area, Isolation

HOME = "home"


class CheckWorkspace:
    """A clean checkout that keeps the work of setup, and the base's caches, from one commit to the next.

    Everything is in `folder`, which one process uses at a time. The isolation's home is `HOME` there.
    A spare setup is kept where no command can reach it, so that the base and a change can alternate.
    """

    is_clean = True
    backs_up_caches = True
    """A workspace that sees only the base can do without the backup, which takes longer than many setups."""

    def __init__(
        self,
        folder: Path,
        isolation: Isolation,
        *,
        base: str,
        credentials: dict[str, str] | None = None,
        source: Repository | None = None,
        apply_edits: Callable[[UntrustedFolder, list[str]], None] | None = None,
    ) -> None:
        """Submodules are fetched from the URLs in `base`. `apply_edits` gets the files that a formatter has changed.

        `source` is the isolation's repository, if the caller has opened it already.
        """
        self._folder = folder
        self._isolation = isolation
        self._base = base
        self._credentials = credentials
        self._apply_edits = apply_edits
        repository = Path(isolation.config.repository)
        self._source = source or Repository(repository)
        if isolation.quarantine:
            self._source = EncryptedRepository(repository)
        self._root = folder / "checkout" / (self._source.main_folder.name.lstrip(".") or "project")
        self._files = UntrustedFolder(self._root)
        self._home = UntrustedFolder(folder / HOME)
        self._environments = UntrustedFolder(folder / "environments")
        self._movable: list[str] = []
        self._state_file = folder / RECORD
        self._spare_folder = folder / SPARE_FOLDER
        self._setup_reason = ""
        self._setup_of_change = ""
        """Where the setup ran that has served the last whole run on a change."""
        self._needs_new_setup = False
        self._keeps_setup = False
        self._set_up_for = ""
        self._clone = Clone(source=self._source, folder=self._root, git_dir=folder / "git", indexes=folder / "indexes")
        self._git = self._clone.indexed
        self._index = self._clone.index
        self._state = SetupRecord(commit="", ran_on="", setup="", objects=[])
        self.is_set_up = False
        self.is_checking = False
        self._reads: ReadWatcher | None = None
        self._listings = Listings(self._source)

    def another(self, folder: Path, isolation: Isolation) -> "CheckWorkspace":
        """Return another workspace for the same commits, which shares no files with this one."""
        return CheckWorkspace(folder, isolation, base=self._base, credentials=self._credentials)

    @property
    def area(self) -> Area:
        objects = self._clone.borrowed(self._state.objects)
        writable = [self._root, self._clone.git_dir]
        if self._state.moved:
            writable.append(self._environments.root)
        return Area(self._root, writable=writable, read_only=objects)

    @property
    def tracked(self) -> Collection[str]:
        return self._listings.files(self._state.commit)

    @property
    def tags(self) -> dict[str, str]:
        return {name: target for name, target in self._refs.items() if name.startswith("refs/tags/")}

    def checkout(self, commit: str, recipe: Recipe, *, is_narrowed: bool = False) -> None:
        versions = versions_of(Recipe(recipe.setups), self._isolation)
        self._movable = virtualenvs.list_movable(recipe, self._isolation.config)
        setup = digest(recipe.setups, self._movable, conditions_of(self._isolation), self.tags, *versions)
        self._home.root.mkdir(0o700, parents=True, exist_ok=True)

        def find_reason(state: SetupRecord) -> str:
            if state.setup != setup:
                return "its commands, its variables, the git tags or the machine's tools have changed"
            if state.packages != self._isolation.identify_packages():
                return "the machine's packages have changed"
            if state.quarantine and state.quarantine != self._quarantine_of(commit):
                return "it has run the code of another branch"
            if self._keeps_setup:
                return ""
            return reason_to_repeat(
                recipe, self._listings, old=state.ran_on, new=commit, read=state.read, is_narrowed=is_narrowed
            )

        state = self._load(self._folder)
        self._state_file.unlink(missing_ok=True)
        reason = find_reason(state) if state else ""
        if self._needs_new_setup:
            reason = reason or "this result must not rely on an earlier one"
        elif (reason or not state) and not self.has_own_setup(commit):
            spare = self._load(self._spare_folder)
            if spare and not find_reason(spare):
                self._swap(state, spare, commit)
                state = spare
                reason = ""
        self._needs_new_setup = False

        if state and not reason:
            self._state = state
            try:
                reason = self._switch(commit)
            except OSError as error:
                reason = f"the workspace is damaged ({error})"
        elif state and state.setup == setup and self._should_keep_as_spare(state, commit, is_narrowed):
            move_to_trash(self._spare_folder)
            self._swap(state, None, commit)
        self._setup_reason = reason if state and state.has_commands else ""
        self.is_set_up = bool(state) and not reason
        if not self.is_set_up:
            self._start_afresh(commit, setup)
            if not recipe.setups:
                self.end_setup(has_passed=True)
                self.is_set_up = True
        if not (is_narrowed or self._is_on_base()):
            self._setup_of_change = self._state.ran_on

    def begin_setup(self) -> str:
        self._state.has_commands = True
        self._state.quarantine = self._quarantine_of(self._state.commit)
        # Git reads every file that is as new as its index, as in `git describe --dirty`. The checks get a new index.
        later = time.time() + 1
        os.utime(self._clone.git_dir / "index", (later, later), follow_symlinks=False)
        # It also reads those with another owner, and the sandbox shows root's files as nobody's.
        self._clone.files.append("config", "[core]\n\tcheckStat = minimal\n")
        self._reads = ReadWatcher(self._root, self.tracked, git_dir=self._clone.git_dir)
        return self._setup_reason

    def end_setup(self, *, has_passed: bool) -> None:
        state = self._state
        state.read = self._reads.finish() if self._reads else []
        self._reads = None
        state.packages = self._isolation.identify_packages()
        self._move_environments()
        before = state.files
        state.files = self._take_inventory()
        state.written = [path for path in self.tracked if state.files.get(path) != before.get(path)]
        home = inventory.take(self._home, caches.IN_HOME)
        state.home = {path: stamp for path, stamp in home.items() if path not in self._isolation.provisioned_files}
        self._write_git_directory(state.commit)
        if self._is_on_base():
            self._save_caches()
        else:
            state.cached = self._open_caches(state.commit).differences()
        if has_passed:
            self._store()
            self._set_up_for = state.commit

    def begin_checks(self) -> None:
        self.is_checking = True

    def end_checks(self, *, keep_edits: bool) -> list[str]:
        self.is_checking = False
        if not (self._files.is_dir("") and self._index.exists()):
            raise GitError(f"the check workspace {self._folder} was deleted during the check")
        files = self._state.files
        paths = set(self.tracked).difference(self._state.written)
        stamps = {path: inventory.stamp(status) for path, status in self._files.stat_all(paths).items()}
        edits = sorted(path for path in paths if stamps.get(path) != files.get(path))
        if edits and keep_edits and self._apply_edits:
            self._apply_edits(self._files, edits)
        if self._is_on_base() and self._state_file.exists():
            self._save_caches()
            files |= _only_bytecode(self._take_inventory())
            self._state.environments |= _only_bytecode(inventory.take(self._environments))
            self._store()
        return edits

    def has_setup_read(self, paths: Collection[str]) -> bool:
        """Return whether the last setup may have read one of these files, as one does that installs the project."""
        read = self._state.read
        return read is None or not {GIT, *paths}.isdisjoint(read)

    def list_modified(self) -> list[str]:
        """Return the tracked files whose content differs from the commit's now."""
        return self._git("-c", "core.fileMode=false", "ls-files", "--modified", "-z").split("\0")[:-1]

    def wants_base_check(self, commit: str) -> bool:
        # Go fills its cache in the check, not in setup, and would compile everything again for each tree.
        starts_cold = self._isolation.has_own_home and "go.mod" in self._listings.files(commit)
        return self._open_caches(commit).wants_base_check(commit, starts_cold=starts_cold)

    def needs_own_setup(self, commit: str, recipe: Recipe) -> bool:
        return not runs_only_package_managers(recipe, self._listings, commit)

    def has_own_setup(self, commit: str) -> bool:
        return bool(self._set_up_for) and not self._listings.changed(self._set_up_for, commit)

    def forget_setup(self) -> None:
        self._needs_new_setup = True

    @contextmanager
    def keeping_setup(self) -> Iterator[None]:
        """Use the present setup for the block's commits, which only add a test file to the present one."""
        self._keeps_setup = True
        try:
            yield
        finally:
            self._keeps_setup = False

    def renew(self) -> bool:
        delete(self._folder)
        return True

    def _load(self, folder: Path) -> SetupRecord | None:
        state = SetupRecord.load(folder / RECORD)
        try:
            if state:
                self._listings.entries(state.ran_on)
                self._listings.entries(state.commit)
        except GitError:  # git has pruned the commit
            return None
        return state

    def _should_keep_as_spare(self, state: SetupRecord, commit: str, is_narrowed: bool) -> bool:
        """A comparison soon returns to the change. A new change will need the setup that is nearer to the base."""
        changed = self._listings.changed
        if not changed(state.ran_on, commit):
            return False
        spare = self._load(self._spare_folder)
        if not spare or spare.setup != state.setup:
            return True
        if is_narrowed or self._source.contains(self._base, commit):
            return spare.ran_on != self._setup_of_change
        return len(changed(self._base, state.ran_on)) < len(changed(self._base, spare.ran_on))

    def _swap(self, present: SetupRecord | None, spare: SetupRecord | None, commit: str) -> None:
        self._set_up_for = ""
        swap_setups(self._folder, present, spare, self._open_caches(commit), self._cache_paths(commit))

    def _open_caches(self, commit: str) -> BaseCache:
        folders = self._cache_paths(commit) if self.backs_up_caches else []
        return BaseCache(UntrustedFolder(self._folder), folders, store=self._folder / "caches")

    def _cache_paths(self, commit: str) -> list[str]:
        in_checkout = caches.in_checkout(self._listings.files(commit))
        paths = [f"{HOME}/{path}" for path in caches.IN_HOME]
        return paths + [f"checkout/{self._root.name}/{path}" for path in in_checkout]

    def _switch(self, commit: str) -> str:
        """Bring the files to another commit, and keep only setup's work. Return why that is impossible, or ""."""
        state = self._state
        changes = self._listings.changed(state.commit, commit)
        old = self._listings.files(state.commit)
        new = self._listings.files(commit)
        if not self._index.exists():
            return "the workspace is damaged"
        if (
            caches.in_checkout(old) != caches.in_checkout(new)
            or self._listings.changes_submodule(state.commit, commit)
            or any(path.endswith(".gitattributes") for path in changes)
        ):
            return "the commit needs a new checkout"
        old_folders = inventory.parents(old)
        outdated = changes | (old_folders ^ inventory.parents(new))
        made_by_setup = state.files.keys() - (old | old_folders).difference(state.written)
        state.files = {path: stamp for path, stamp in state.files.items() if path not in outdated}
        touched = outdated | self._sweep(self._files, state.files, caches.in_checkout(new))
        lost = touched & made_by_setup
        lost |= self._sweep(self._environments, state.environments, ())
        lost |= self._sweep(self._home, state.home, caches.IN_HOME)
        if lost:
            return f"a check or the commit has changed its {min(lost)!r}"
        if not self._open_caches(commit).restore(state.cached):
            return "a check has changed its downloads"

        if changes:
            self._git("read-tree", "--reset", commit)
        if wanted := touched & new:
            self._git("checkout-index", "--index", "-z", "--stdin", stdin="\0".join(wanted))
            self._clone.settle()
        state.files |= {path: inventory.stamp_of(self._files, path) for path in wanted | inventory.parents(wanted)}
        state.commit = commit
        caches.forget_own_artifacts(self._files, self._home, new)
        self._write_git_directory(commit)
        self._store()
        return ""

    def _sweep(self, root: UntrustedFolder, expected: Inventory, cache_folders: Collection[str]) -> set[str]:
        """Remove what commands have written. Return the expected paths that are gone, and that somebody would miss."""
        swept = UntrustedFolder(self._folder / "swept")
        lost = inventory.sweep(root, expected, cache_folders, swept)
        move_to_trash(swept.root)
        return {path for path in lost if not is_bytecode(path)}

    def _start_afresh(self, commit: str, setup: str) -> None:
        """Start from nothing but the caches: installing over an old environment would keep a removed package."""
        self._set_up_for = ""
        self._state.moved = []
        for folder in (self._environments.root, self._index.parent, self._folder / "downloads"):
            move_to_trash(folder)
        self._index.parent.mkdir()
        self._home.root.mkdir(0o700, exist_ok=True)
        self._files.make_folder("")
        tracked = self._listings.files(commit)
        self._sweep(self._files, {}, caches.in_checkout(tracked))
        self._sweep(self._home, {}, caches.IN_HOME)
        self._open_caches(commit).restore({})
        self._clone.check_out(commit)
        caches.forget_own_artifacts(self._files, self._home, tracked)
        self._write_git_directory(commit)
        inner = submodules.populate(self._clone, base=self._base, warnings=[], credentials=self._credentials)
        copy_files(self._source.folder, self._root, self._copied, [])
        objects = [str(submodule.source.git_dir / "objects") for submodule in inner]
        self._state = SetupRecord(commit=commit, ran_on=commit, setup=setup, objects=objects)
        self._state.files = self._take_inventory()

    def _move_environments(self) -> None:
        state = self._state
        paths = virtualenvs.find_foreign(self._files, self._movable, self.tracked)
        if paths and not virtualenvs.is_made_by_project(self._source, state.commit):
            for path in paths:
                virtualenvs.move_out(path, self._files, self._environments)
            state.moved += paths
        state.environments = inventory.take(self._environments)

    def _is_on_base(self) -> bool:
        """Whether the commit is in the history of the base branch, so that its code is trusted."""
        return self._source.contains(self._base, self._state.commit)

    def _quarantine_of(self, commit: str) -> str:
        quarantine = self._isolation.quarantine
        return str(quarantine) if quarantine and not self._source.contains(self._base, commit) else ""

    def _save_caches(self) -> None:
        self._open_caches(self._state.commit).save()
        self._state.cached = {}

    def _write_git_directory(self, commit: str) -> None:
        git_dir = self._clone.git_dir
        delete(git_dir)
        self._files.delete(".git")
        self._clone.create(head=commit, refs=self._refs, settings=self._isolation.git_settings)
        ignore(git_dir, [*self._copied, *self._state.moved])
        self._clone.files.replace_index(self._index)

    def _take_inventory(self) -> Inventory:
        stamps = inventory.take(self._files, caches.in_checkout(self.tracked))
        return {path: stamp for path, stamp in stamps.items() if path.partition("/")[0] != ".git"}

    def _store(self) -> None:
        self._state.save(self._state_file)

    @cached_property
    def _refs(self) -> dict[str, str]:
        return self._source.refs(*SHARED_REFS)

    @cached_property
    def _copied(self) -> list[str]:
        return check_copy_paths(self._source.folder, self._isolation.config.copy)


def _only_bytecode(stamps: Inventory) -> Inventory:
    return {path: stamp for path, stamp in stamps.items() if is_bytecode(path)}
