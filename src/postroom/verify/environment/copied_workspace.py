"""A copy of a user's clone with all that is installed there. No setup runs in it."""

import json
import os
from collections.abc import Collection
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path

from postroom.core.files import write_atomically
from postroom.core.untrusted import UntrustedFolder
from postroom.git.clone import SHARED_REFS, Clone
from postroom.git.files import delete, move_to_trash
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
    versions: dict[str, str] = field(default_factory=dict)
    """For a tracked file, its entry in the commit. For an installed one, the stamp of its original."""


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
        self._versions = {path: inventory.stamp(file.status) for path, file in installed.files.items()}
        self._record_file = folder / "copy.json"
        self._record = _Record()
        self._is_first_checkout = True
        self.relocation = Relocation({clone, installed.origin}, self._root)
        with suppress(OSError, ValueError, TypeError):
            self._record = _Record(**json.loads(self._record_file.read_text()))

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
        self._commit = commit
        entries = self._listings.entries(commit)
        tracked = {path: str(entry) for path, entry in entries.items() if not entry.is_submodule}
        folders = inventory.parents([*entries, *self._installed.tops])
        versions = self._versions | dict.fromkeys(folders, "folder") | tracked
        stamps = self._sweep(versions)

        for path in sorted(folders - stamps.keys()):
            (self._root / path).mkdir()
        self._check_out(commit, tracked.keys() - stamps.keys())
        for path in self._installed.files:
            if path not in stamps and versions[path] == self._versions[path]:
                self._copy(path)
        if self._is_first_checkout:  # a tool that goes by times must not take a build for newer than its sources
            for path in tracked:
                os.utime(self._root / path, follow_symlinks=False)
                stamps.pop(path, None)
        for path in versions.keys() - stamps.keys():
            with suppress(FileNotFoundError):
                stamps[path] = inventory.stamp(os.lstat(f"{self._root}/{path}"))
        self._record = _Record(stamps, versions)
        self._is_first_checkout = False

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
        """The checkout has taken all stamps."""

    def _sweep(self, versions: dict[str, str]) -> Inventory:
        """Remove all that is not as `versions` say, and return the stamps of the rest."""
        record = self._record
        stamps = {path: stamp for path, stamp in record.stamps.items() if record.versions[path] == versions.get(path)}
        self._files.make_folder("")
        swept = UntrustedFolder(self._folder / "swept")
        for path in inventory.sweep(self._files, stamps, (), swept):
            del stamps[path]
        move_to_trash(swept.root)
        return stamps

    def _check_out(self, commit: str, paths: Collection[str]) -> None:
        """Write some files of a commit, and a new git directory. It has no remote, so no test can push."""
        delete(self._clone.git_dir)
        self._clone.create(head=commit, refs=self._refs, settings="hidden")
        self._clone.indexed("read-tree", commit)
        self._clone.indexed("checkout-index", "--index", "-z", "--stdin", stdin="\0".join(paths))
        self._clone.files.replace_index(self._clone.index)

    def _copy(self, path: str) -> None:
        origin, status = self._installed.files[path]
        try:
            self.relocation.copy(origin, path, status)
        except FileNotFoundError:  # another program has just removed it from the clone
            pass
        except PermissionError:
            self._installed.left_out.append(f"{path} (not readable)")
