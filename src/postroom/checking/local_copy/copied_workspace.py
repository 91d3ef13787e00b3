"""A copy of a user's clone with all that is installed there. No setup runs in it."""

import os
import posixpath
from collections.abc import Callable, Collection, Mapping
from pathlib import Path

from postroom.checking.recipes.recipe import Recipe
from postroom.core.dotenv import is_settings_file, replace_values
from postroom.core.folders import delete
from postroom.core.untrusted import UntrustedFolder
from postroom.git.clone import SHARED_REFS, Clone
from postroom.git.listings import Listings, TreeEntry
from postroom.git.repository import Repository
from postroom.provisioning.installed import Installed, copy_in_threads
from postroom.provisioning.mirror import Mirror, Versions, add_path, stamp, version_of
from postroom.provisioning.relocation import Relocation
from postroom.sandbox.isolation import Area


class CopiedWorkspace:
    """Holds one commit at a time beside the installed files. Each checkout undoes what commands have written.

    Everything is in `folder`, which one process uses at a time. It is kept, so that only what differs is copied again.
    """

    is_clean = False
    is_set_up = True

    def __init__(self, folder: Path, *, clone: Path, source: Repository, installed: Installed, commit: str) -> None:
        """`source` has the commits, of which `commit` is that of the clone's files."""
        self.folder = folder
        self._installed = installed
        self._own_commit = commit
        self._commit = commit
        self._root = folder / "copy" / (clone.name.lstrip(".") or "project")
        self._files = UntrustedFolder(self._root)
        self._clone = Clone(source=source, folder=self._root, git_dir=folder / "git", indexes=folder / "indexes")
        # The parent has the links to the clone's neighbours.
        borrowed = [self._root.parent, *self._clone.borrowed(())]
        self._area = Area(self._root, writable=[self._clone.git_dir], read_only=borrowed)
        self._listings = Listings(source)
        self._refs = source.refs(*SHARED_REFS)
        self._mirror = Mirror(self._root, folder / "mirror.json")
        self.users_clone = clone
        self._ignores_case = all(os.path.exists(place / ".GIT") for place in (clone, source.folder))
        self._spellings: dict[str, str] = {}
        self._times = self._read_times()
        self._is_first_checkout = True
        self._is_untouched = False
        self.relocation = Relocation({clone, installed.origin}, self._root, installed.followed)
        self.own_values: Callable[[str], Mapping[str, str]] = lambda path: {}
        """Returns the variables that get other values in the copy of an ignored `.env` file."""
        self.changed_meanwhile: set[str] = set()
        """The installed files that later runs lack, since a run has written them and the original has changed too."""

    @property
    def area(self) -> Area:
        return self._area

    @property
    def tracked(self) -> Collection[str]:
        return self._listings.files(self._commit)

    @property
    def tags(self) -> dict[str, str]:
        return {name: target for name, target in self._refs.items() if name.startswith("refs/tags/")}

    def share(self, *, writable: Collection[Path], read_only: Collection[Path]) -> None:
        """Let commands in a sandbox use further paths."""
        area = self._area
        self._area = Area(area.root, [*area.writable, *writable], [*area.read_only, *read_only])

    def checkout(self, commit: str, recipe: Recipe, *, is_narrowed: bool = False) -> None:
        if self._listings.changes_submodule(self._own_commit, commit):
            raise OSError("it has another version of a submodule than your clone")
        if self._is_untouched and commit == self._commit:
            return
        self._commit = commit
        self._is_untouched = False
        self._spellings = {folder.lower(): folder for folder in self._installed.versions}
        tracked = self._list_tracked(commit)
        wanted = self._list_wanted(tracked)
        names = {self._spell(path): path for path in tracked}
        missing = self._mirror.prune(wanted)
        # These come first, since the hooks take what is written after the sources for a new build.
        copy_in_threads(self._try_to_copy, [path for path in missing if path not in names])
        written = [names[path] for path in missing if path in names]
        self._check_out(commit, written)
        for path in written:
            self._relocate_link(path)
        if self._is_first_checkout:
            self._link_neighbours()
            written = list(names.values())
        own_entries = self._listings.entries(self._own_commit)
        for path in written:
            if path in self._times and tracked[path] == own_entries[path]:
                os.utime(f"{self._root}/{path}", ns=self._times[path], follow_symlinks=False)
            else:
                os.utime(f"{self._root}/{path}", follow_symlinks=False)
            self._mirror.note(self._spell(path), version_of(wanted, self._spell(path)))
        self._mirror.seal()
        self._is_first_checkout = False
        self._is_untouched = True

    def close(self) -> None:
        """Let the next process use the copy."""
        self._unlink_neighbours()
        self._mirror.save()

    def end_checks(self, *, keep_edits: bool) -> list[str]:
        statuses = self._files.stat_all(self.tracked)
        intact = {path for path, status in statuses.items() if self._mirror.is_intact(self._spell(path), status)}
        return sorted(set(self.tracked) - intact - self._installed.not_checked_out)

    def renew(self) -> bool:
        """The user's files are the only source, so another try would end in the same way."""
        return False

    def needs_own_setup(self, commit: str, recipe: Recipe) -> bool:
        return False

    def has_own_setup(self, commit: str) -> bool:
        return False

    def wants_base_check(self, commit: str) -> bool:
        return False

    def forget_setup(self) -> None:
        """There is none."""

    def begin_setup(self) -> str:
        return ""

    def end_setup(self, *, has_passed: bool) -> None:
        """There is none."""

    def begin_checks(self) -> None:
        self._is_untouched = False

    def _read_times(self) -> dict[str, tuple[int, int]]:
        """Return the times of the user's files, with which make repeats no more than it would in the clone.

        Return none if everything has to be built again: another worktree's builds are of other sources, and Cargo's
        may have the clone's path compiled in.
        """
        has_cargo = any(posixpath.basename(path) == "Cargo.toml" for path in self.tracked)
        if has_cargo or self._installed.origin != self.users_clone:
            return {}
        statuses = UntrustedFolder(self.users_clone).stat_all(self.tracked)
        return {path: (status.st_atime_ns, status.st_mtime_ns) for path, status in statuses.items()}

    def _list_tracked(self, commit: str) -> dict[str, TreeEntry]:
        """Leave out what is copied instead: submodules, and a worktree's links to its main clone's environment."""
        tracked = {}
        for path, entry in self._listings.entries(commit).items():
            if path in self._installed.not_checked_out:
                continue
            if entry.is_file or not (entry.is_submodule or path in self._installed.tops):
                tracked[path] = entry
        return tracked

    def _spell(self, path: str) -> str:
        """Return a path's first spelling. Git may track `Docs/a` and `docs/b`, which are in one folder on a Mac."""
        if not (path and self._ignores_case):
            return path
        if path.lower() not in self._spellings:
            folder, _, name = path.rpartition("/")
            self._spellings[path.lower()] = posixpath.join(self._spell(folder), name)
        return self._spellings[path.lower()]

    def _list_wanted(self, tracked: Mapping[str, TreeEntry]) -> Versions:
        """Join the tracked and the installed files. Where the base has a file in their place, that one counts."""
        wanted: Versions = {"": {}}
        for path, entry in tracked.items():
            add_path(wanted, self._spell(path), int(entry.mode + entry.id, 16))
        for folder, versions in sorted(self._installed.versions.items()):
            if folder in wanted:
                wanted[folder] = versions | wanted[folder]
            elif folder not in tracked and posixpath.dirname(folder) in wanted:
                wanted[folder] = versions
        return wanted

    def _check_out(self, commit: str, paths: Collection[str]) -> None:
        """Write some files of a commit, and a new git directory. It has no remote, so no test can push."""
        delete(self._clone.git_dir)
        self._clone.create(head=commit, refs=self._refs, settings="hidden")
        self._clone.indexed("read-tree", commit)
        self._clone.indexed("checkout-index", "--index", "-z", "--stdin", stdin="\0".join(paths))
        self._clone.files.replace_index(self._clone.index)

    def _relocate_link(self, path: str) -> None:
        file = self._root / path
        if file.is_symlink():
            link = self.relocation.in_link(self.users_clone, path, os.readlink(file))
            file.unlink()
            file.symlink_to(link)

    def _link_neighbours(self) -> None:
        """Let a path such as `../library` lead where it does from the clone."""
        self._unlink_neighbours()  # a process may have been killed
        for neighbour in self.users_clone.parent.glob("[!.]*"):
            if neighbour.name != self._root.name and os.path.isdir(neighbour):
                self._root.with_name(neighbour.name).symlink_to(neighbour)

    def _unlink_neighbours(self) -> None:
        """The links could mislead a backup, or somebody who deletes the copy."""
        for entry in self._root.parent.glob("*"):
            if entry != self._root:
                delete(entry)

    def _try_to_copy(self, path: str) -> None:
        try:
            self._copy(path)
        except FileNotFoundError:
            self.changed_meanwhile.add(path)
        except PermissionError:
            self._installed.left_out.append(f"{path} (not readable)")

    def _copy(self, path: str) -> None:
        origin = self._installed.origin_of(path)
        status = self._installed.stat(path)
        version = version_of(self._installed.versions, path)
        if stamp(status) != version and not self._is_first_checkout:
            self.changed_meanwhile.add(path)
            return
        self.relocation.copy(origin, path, status)
        if path in self._installed.tops and is_settings_file(path):
            replace_values(self._root / path, self.own_values(path))
        self._mirror.note(path, version)
