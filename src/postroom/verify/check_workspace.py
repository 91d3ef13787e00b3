"""A checkout that no agent enters. Before each tree, all goes that neither the commit, `copy` nor setup has made.

Checks run the agent's code, so nothing here is trusted afterwards: the git directory is written anew for each tree,
and Postroom's own git works with the user's configuration and an index that commands cannot reach.
"""

import os
import time
from collections.abc import Callable, Collection, Iterator
from contextlib import contextmanager, suppress
from functools import cached_property
from pathlib import Path

from postroom.core.untrusted import UntrustedFolder
from postroom.git import submodules
from postroom.git.clone import SHARED_REFS, Clone, ignore
from postroom.git.copies import check_copy_paths, copy_files
from postroom.git.files import delete, move_to_trash
from postroom.git.listings import Listings
from postroom.git.repository import EncryptedRepository, GitError, Repository
from postroom.sandbox.isolation import Area, Isolation
from postroom.verify import caches, environments, inventory
from postroom.verify.conditions import conditions_of, versions_of
from postroom.verify.inputs import ReadWatcher
from postroom.verify.inventory import Inventory
from postroom.verify.recipe import Recipe
from postroom.verify.results import digest
from postroom.verify.setup_record import SetupRecord
from postroom.verify.setups import differs_in_unread_tests, runs_only_package_managers
from postroom.verify.shelf import Shelf
from postroom.verify.workspace_caches import WorkspaceCaches

HOME = "home"


class CheckWorkspace:
    """A clean checkout that keeps the work of setup, and the base's caches, from one commit to the next.

    Everything is in `folder`, which one process uses at a time. The isolation's home is `HOME` there.
    """

    is_clean = True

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
        self._root = folder / "checkout" / (repository.name.lstrip(".") or "project")
        self._files = UntrustedFolder(self._root)
        self._home = UntrustedFolder(folder / HOME)
        self._environments = UntrustedFolder(folder / "environments")
        self._movable: list[str] = []
        self._state_file = folder / "state.json"
        self._shelf = Shelf(folder, ["checkout", "environments", "indexes", HOME])
        self._shelved_state_file = self._shelf.folder / "state.json"
        self._needs_new_setup = False
        self._keeps_setup = False
        self._set_up_for = ""
        self.caches = WorkspaceCaches(folder, home=self._home, checkout=self._files)
        self._clone = Clone(source=self._source, folder=self._root, git_dir=folder / "git", indexes=folder / "indexes")
        self._git = self._clone.indexed
        self._index = self._clone.index
        self._state = SetupRecord(commit="", setup="", objects=[])
        self.is_set_up = False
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
        self._movable = environments.list_movable(recipe, self._isolation.config)
        setup = digest(recipe.setups, self._movable, conditions_of(self._isolation), self.tags, *versions)
        self._home.root.mkdir(0o700, parents=True, exist_ok=True)
        may_reuse = not self._needs_new_setup
        self._needs_new_setup = False
        state = SetupRecord.load(self._state_file)
        set_up_for = commit if self.has_own_setup(commit) else ""
        self._set_up_for = ""
        self._state_file.unlink(missing_ok=True)
        if may_reuse and not (self._keeps_setup or self._holds(state, setup, commit, recipe, is_narrowed)):
            shelved = SetupRecord.load(self._shelved_state_file)
            may_reuse = not set_up_for and self._holds(shelved, setup, commit, recipe, is_narrowed)
            if may_reuse:
                self._shelved_state_file.unlink()
                self._shelf.swap(self._cache_paths(commit))
                if state:
                    state.save(self._shelved_state_file)
                state = shelved
        if may_reuse and state:
            keeps_installs = is_narrowed and self._only_swaps_tests(state, commit, recipe)
            self._state = state
            state.holds_for = (state.holds_for or state.commit) if is_narrowed else commit
            with suppress(OSError, ValueError):  # then nothing there can be relied on
                if self._index.exists() and self._switch(commit, recipe, keeps_installs=keeps_installs):
                    self._store()
                    self._set_up_for = set_up_for
                    self.is_set_up = True
                    return
            state = None
        self._make_room(state, commit)
        self._start_afresh(commit, setup)
        if not recipe.setups:
            self.end_setup(has_passed=True)
        self.is_set_up = not recipe.setups

    def begin_setup(self) -> None:
        self._state.quarantine = self._quarantine_of(self._state.commit)
        self._state.is_of_base = self._is_on_base()
        # Git reads every file that is as new as its index, as in `git describe --dirty`. The checks get a new index.
        later = time.time() + 1
        os.utime(self._clone.git_dir / "index", (later, later), follow_symlinks=False)
        self._reads = ReadWatcher(self._root, self.tracked, git_dir=self._clone.git_dir)

    def end_setup(self, *, has_passed: bool) -> None:
        state = self._state
        state.read = self._reads.finish() if self._reads else []
        state.read_directly = self._reads.list_direct_reads() if self._reads else []
        self._reads = None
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
            state.cached = self.caches.differences(self.tracked)
        if has_passed:
            self._store()
            self._set_up_for = state.commit

    def begin_checks(self) -> None: ...

    def end_checks(self, *, keep_edits: bool) -> list[str]:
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
        return read is None or not set(paths).isdisjoint(read)

    def list_modified(self) -> list[str]:
        """Return the tracked files whose content differs from the commit's now."""
        return self._git("-c", "core.fileMode=false", "ls-files", "--modified", "-z").split("\0")[:-1]

    def wants_base_check(self, commit: str) -> bool:
        # Go fills its cache in the check, not in setup, and would compile everything again for each tree.
        starts_cold = self._isolation.has_own_home and "go.mod" in self._listings.files(commit)
        return self.caches.wants_base_check(commit, starts_cold=starts_cold)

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

    def _holds(self, state: SetupRecord | None, setup: str, commit: str, recipe: Recipe, is_narrowed: bool) -> bool:
        """Return whether a commit may use an earlier setup."""
        if not state or state.setup != setup:
            return False
        if state.quarantine and state.quarantine != self._quarantine_of(commit):
            return False
        return state.holds(commit, recipe, self._listings, is_narrowed=is_narrowed)

    def _make_room(self, state: SetupRecord | None, commit: str) -> None:
        """Remove all but the caches. The present setup goes on the shelf, where that of the base comes first."""
        is_for_base = self._source.contains(self._base, commit)
        if is_for_base:
            self._shelf.clear()
        if state and state.is_of_base:
            is_kept = not is_for_base
        else:
            shelved = SetupRecord.load(self._shelved_state_file)
            is_kept = not (shelved and shelved.is_of_base)
        if state and is_kept:
            self._shelf.put(self._cache_paths(commit))
            state.save(self._shelved_state_file)
        else:
            self._shelf.discard(self._cache_paths(commit))
        self._home.root.mkdir(0o700, exist_ok=True)

    def _cache_paths(self, commit: str) -> list[str]:
        in_checkout = caches.in_checkout(self._listings.files(commit))
        paths = [f"{HOME}/{path}" for path in caches.IN_HOME]
        return paths + [f"checkout/{self._root.name}/{path}" for path in in_checkout]

    def _only_swaps_tests(self, state: SetupRecord, commit: str, recipe: Recipe) -> bool:
        """Return whether this process has just checked the same code. The base must meet nothing of a change."""
        if state.commit != self._state.commit or self._source.contains(self._base, commit):
            return False
        return differs_in_unread_tests(recipe, self._listings, old=state.commit, new=commit, read=())

    def _switch(self, commit: str, recipe: Recipe, *, keeps_installs: bool) -> bool:
        """Bring the files to another commit, and keep setup's work. Return False if that is damaged or in the way.

        With `keeps_installs`, what the checks have downloaded or installed stays until the next switch without it.
        """
        state = self._state
        changes = self._listings.changed(state.commit, commit)
        old = self._listings.files(state.commit)
        new = self._listings.files(commit)
        old_folders = inventory.parents(old)
        new_folders = inventory.parents(new)
        kept = caches.in_checkout(old)
        if kept != caches.in_checkout(new):
            return False
        if keeps_installs:
            kept |= environments.list_made_by_checks(recipe) - state.files.keys()
        elif self._sweep(self._environments, state.environments, ()):
            return False
        lost = self._sweep(self._files, state.files, kept)
        if self._sweep(self._home, state.home, caches.IN_HOME):
            return False
        if not (keeps_installs or self.caches.restore(new, keep=state.cached)):
            return False
        touched = lost | changes
        as_committed = (old | old_folders).difference(state.written)
        made_by_setup = state.files.keys() - as_committed
        if made_by_setup & (touched | (new_folders - old_folders)):
            return False
        if self._listings.changes_submodule(state.commit, commit):
            return False
        if any(path.endswith(".gitattributes") for path in changes):
            return False

        for path in changes & old:
            self._files.delete(path)
        for path in sorted((old_folders - new_folders) - lost, reverse=True):
            if self._files.entries(path):  # setup has put something there
                return False
            self._files.delete(path)
        if changes:
            self._git("read-tree", "--reset", commit)
        if wanted := touched & new:
            self._git("checkout-index", "--index", "-z", "--stdin", stdin="\0".join(wanted))
            self._clone.settle()
        for path in touched | (old_folders - new_folders):
            state.files.pop(path, None)
        state.files |= {path: self._stamp(path) for path in wanted | inventory.parents(wanted)}
        state.commit = commit
        caches.forget_own_artifacts(self._files, self._home, new)
        self._write_git_directory(commit)
        return True

    def _sweep(self, root: UntrustedFolder, expected: Inventory, cache_folders: Collection[str]) -> set[str]:
        """Remove what commands have written. Return the expected paths that are gone, and that somebody would miss."""
        swept = UntrustedFolder(self._folder / "swept")
        lost = inventory.sweep(root, expected, cache_folders, swept)
        move_to_trash(swept.root)
        return {path for path in lost if not caches.is_bytecode(path)}

    def _start_afresh(self, commit: str, setup: str) -> None:
        """Start from nothing but the caches: installing over an old environment would keep a removed package."""
        self._state.moved = []
        self._index.parent.mkdir(parents=True)
        self._files.make_folder("")
        tracked = self._listings.files(commit)
        inventory.sweep(self._files, {}, caches.in_checkout(tracked))
        inventory.sweep(self._home, {}, caches.IN_HOME)
        self.caches.restore(tracked, keep={})
        self._clone.check_out(commit)
        caches.forget_own_artifacts(self._files, self._home, tracked)
        self._write_git_directory(commit)
        inner = submodules.populate(self._clone, base=self._base, warnings=[], credentials=self._credentials)
        copy_files(self._source.folder, self._root, self._copied, [])
        objects = [str(submodule.source.git_dir / "objects") for submodule in inner]
        self._state = SetupRecord(commit=commit, setup=setup, objects=objects)
        self._state.files = self._take_inventory()

    def _move_environments(self) -> None:
        state = self._state
        paths = environments.find_foreign(self._files, self._movable, self.tracked)
        if paths and not environments.is_made_by_project(self._source, state.commit):
            for path in paths:
                environments.move_out(path, self._files, self._environments)
            state.moved += paths
        state.environments = inventory.take(self._environments)

    def _is_on_base(self) -> bool:
        """Whether the commit is in the history of the base branch, so that its code is trusted."""
        return self._source.contains(self._base, self._state.commit)

    def _quarantine_of(self, commit: str) -> str:
        quarantine = self._isolation.quarantine
        return str(quarantine) if quarantine and not self._source.contains(self._base, commit) else ""

    def _save_caches(self) -> None:
        self.caches.save(self.tracked)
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

    def _stamp(self, path: str) -> str:
        return inventory.stamp_of(self._files, path)

    def _store(self) -> None:
        self._state.save(self._state_file)

    @cached_property
    def _refs(self) -> dict[str, str]:
        return self._source.refs(*SHARED_REFS)

    @cached_property
    def _copied(self) -> list[str]:
        return check_copy_paths(self._source.folder, self._isolation.config.copy)


def _only_bytecode(stamps: Inventory) -> Inventory:
    return {path: stamp for path, stamp in stamps.items() if caches.is_bytecode(path)}
