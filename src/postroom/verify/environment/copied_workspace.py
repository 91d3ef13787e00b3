"""A copy of a user's clone with all that is installed there. No setup runs in it."""

import json
import os
import stat
from collections.abc import Collection, Iterable, Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path

from postroom.core.files import write_atomically
from postroom.core.untrusted import UntrustedFolder
from postroom.git.clone import SHARED_REFS, Clone
from postroom.git.files import delete
from postroom.git.listings import Listings
from postroom.git.repository import Repository
from postroom.sandbox.isolation import Area
from postroom.verify import inventory
from postroom.verify.environment.installed import Installed
from postroom.verify.environment.relocation import Relocation
from postroom.verify.inventory import Inventory
from postroom.verify.recipes.recipe import Recipe


@dataclass
class _Record:
    """What the copy holds. An entry counts only while its stamp is intact, so an outdated record does no harm."""

    stamps: Inventory = field(default_factory=dict)
    originals: Inventory = field(default_factory=dict)
    """The stamps that the installed files had in the clone."""
    entries: dict[str, str] = field(default_factory=dict)
    """The mode and id of each tracked file, and "" for each folder that is not an installed one."""

    def forget(self, paths: Iterable[str]) -> None:
        for path in paths:
            self.stamps.pop(path, None)


class CopiedWorkspace:
    """Holds one commit at a time beside the installed files. Each checkout undoes what commands have written.

    Everything is in `folder`, which one process uses at a time. It is kept, so that only what differs is copied again.
    """

    is_clean = False
    is_set_up = True

    def __init__(self, folder: Path, *, clone: Path, source: Repository, installed: Installed, commit: str) -> None:
        """`source` has the commits, of which `commit` is that of the clone's files."""
        self._folder = folder
        self._source = source
        self._installed = installed
        self._own_commit = commit
        self._commit = commit
        self._root = folder / "copy" / (clone.name.lstrip(".") or "project")
        self._files = UntrustedFolder(self._root)
        self._clone = Clone(source=source, folder=self._root, git_dir=folder / "git", indexes=folder / "indexes")
        self._listings = Listings(source)
        self._refs = source.refs(*SHARED_REFS)
        self._record_file = folder / "copy.json"
        self._record = _Record()
        self._is_first_checkout = True
        self._is_untouched = False
        self.relocation = Relocation({clone, installed.origin}, self._root)
        with suppress(OSError, ValueError, TypeError):
            self._record = _Record(**json.loads(self._record_file.read_text()))
        self._record.forget(_list_differences(self._record.originals, installed.stamps))
        self._record.originals = installed.stamps

    @property
    def area(self) -> Area:
        return Area(self._root)

    @property
    def tracked(self) -> Collection[str]:
        return self._listings.files(self._commit)

    @property
    def tags(self) -> dict[str, str]:
        return {name: target for name, target in self._refs.items() if name.startswith("refs/tags/")}

    def checkout(self, commit: str, recipe: Recipe, *, is_narrowed: bool = False) -> None:
        if self._listings.changes_submodule(self._own_commit, commit):
            raise OSError("it has another version of a submodule than your clone")
        if self._is_untouched and commit == self._commit:
            return
        self._commit = commit
        self._is_untouched = False
        record = self._record
        listing = self._listings.entries(commit)
        tracked = {path: str(entry) for path, entry in listing.items() if not entry.is_submodule}
        folders = inventory.parents([*listing, *self._installed.tops])
        entries = dict.fromkeys(folders, "") | tracked
        record.forget(_list_differences(record.entries, entries))
        record.entries = entries
        self._sweep()

        written = entries.keys() - record.stamps.keys()
        for path in sorted(written & folders):
            (self._root / path).mkdir()
        self._check_out(commit, written - folders)
        if self._is_first_checkout:  # a tool that goes by times must not take a build for newer than its sources
            for path in tracked:
                os.utime(self._root / path, follow_symlinks=False)
            written.update(tracked)
        for path in written:
            self._note(path)
        if len(record.stamps) < len(entries) + len(record.originals):
            for path in sorted(record.originals.keys() - record.stamps.keys()):
                self._copy(path)
        self._is_first_checkout = False
        self._is_untouched = True

    def save(self) -> None:
        """Let the next process use the copy."""
        write_atomically(self._record_file, json.dumps(vars(self._record)))

    def end_checks(self, *, keep_edits: bool) -> list[str]:
        paths = self.tracked
        stamps = {path: inventory.stamp(status) for path, status in self._files.stat_all(paths).items()}
        return sorted(path for path in paths if stamps.get(path) != self._record.stamps.get(path))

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

    def _sweep(self) -> None:
        """Remove all that is not as in the record, and let the record forget what is gone."""
        self._files.make_folder("")
        stamps = self._record.stamps
        intact = {}
        folders = [""]
        for folder in folders:
            for name, status in inventory.list_folder(f"{self._root}/{folder}").items():
                path = folder + name
                stamp = inventory.stamp(status)
                if stamps.get(path) != stamp:
                    self._files.delete(path)
                    continue
                intact[path] = stamp
                if stat.S_ISDIR(status.st_mode):
                    folders.append(f"{path}/")
        self._record.stamps = intact

    def _note(self, path: str) -> None:
        self._record.stamps[path] = inventory.stamp(os.lstat(f"{self._root}/{path}"))

    def _check_out(self, commit: str, paths: Collection[str]) -> None:
        """Write some files of a commit, and a new git directory. It has no remote, so no test can push."""
        delete(self._clone.git_dir)
        self._clone.create(head=commit, refs=self._refs, settings="hidden")
        self._clone.indexed("read-tree", commit)
        self._clone.indexed("checkout-index", "--index", "-z", "--stdin", stdin="\0".join(paths))
        self._clone.files.replace_index(self._clone.index)

    def _copy(self, path: str) -> None:
        try:
            self.relocation.copy(self._installed.origin_of(path), path)
            self._note(path)
        except FileNotFoundError:  # another program has just removed it from the clone
            pass
        except PermissionError:
            self._installed.left_out.append(f"{path} (not readable)")


def _list_differences(old: Mapping[str, str], new: Mapping[str, str]) -> set[str]:
    return {path for path, _ in old.items() ^ new.items()}
