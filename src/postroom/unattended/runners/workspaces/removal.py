"""Free a workspace's folder, after saving what is in it. Files that cannot be saved are kept."""

from collections.abc import Callable
from contextlib import nullcontext, suppress
from dataclasses import dataclass
from pathlib import Path
from tempfile import mkdtemp

from postroom.core.file_locks import locked
from postroom.core.folders import delete
from postroom.core.untrusted import UntrustedFolder
from postroom.unattended.runners.workspaces.saving import Saved, Saver
from postroom.unattended.runners.workspaces.state import WorkspaceState
from postroom.unattended.runners.workspaces.warm import Leftover

TRASH = ".trash"
"""Suffix of a folder with a saved workspace that is yet to be deleted."""


@dataclass(frozen=True, kw_only=True)
class Removal:
    """Saves and removes one workspace."""

    folder: Path
    metadata: Path
    idle_file: Path
    exists: Callable[[], bool]
    load: Callable[[], WorkspaceState]
    save: Callable[[str, bool], tuple[Saved, Saver]]
    """Takes the commit's message, and whether the branch may advance."""

    def remove(self, *, if_idle: bool, later: bool) -> list[str]:
        """Delete the workspace, and return warnings. `Workspace.remove` explains the options."""
        try:
            with locked(self.folder.parent) if if_idle else nullcontext():
                if if_idle and not self.idle_file.exists():
                    return []
                if not self.exists():
                    return self.clear(reuse=False)[0]
                warnings, saver = self._save_rest()
                aside = self._move_aside()
            if later and saver.complete:
                aside.rename(f"{aside}{TRASH}")
                return warnings
            return warnings + _dispose(aside, keep=not saver.complete)
        except (OSError, ValueError) as error:
            return [f"{self.folder} was not removed: {error}"]

    def delete_idle_packages(self) -> None:
        with locked(self.folder.parent):
            if self.idle_file.exists():
                for path in self.load().environments:
                    UntrustedFolder(self.folder).delete(path)

    def _save_rest(self) -> tuple[list[str], Saver]:
        """Save what has changed since the last save to other branches, and return the new warnings."""
        before = self.load()
        saved, saver = self.save("Keep changes made after the last save", False)
        notes = [f"Unsaved changes are on {name}." for name in saved.other_branches[len(before.other_branches) :]]
        return saved.warnings[len(before.warnings) :] + notes, saver

    def clear(self, *, reuse: bool) -> tuple[list[str], Leftover | None]:
        """Save what is in the folder. Then free it for a new clone, or return what can be reused."""
        if self.exists():
            return self._clear_prepared(reuse=reuse)
        if self.metadata.exists():  # `prepare` was interrupted, so no agent has worked here
            return self._discard(keep=False), None
        files = UntrustedFolder(self.folder)
        if not files.stat(""):
            return [], None
        return self._discard(keep=bool(files.entries(""))), None

    def _clear_prepared(self, *, reuse: bool) -> tuple[list[str], Leftover | None]:
        try:
            if self.load().has_ended:
                warnings, saver = self._save_rest()
            else:
                saved, saver = self.save("Save the work of an interrupted run", True)
                warnings = saved.warnings + [f"Work of an earlier run is on {name}." for name in saved.other_branches]
        except (OSError, ValueError) as error:
            return [f"An earlier run could not be saved: {error}", *self._discard(keep=True)], None
        if not (reuse and saver.complete):
            return warnings + self._discard(keep=not saver.complete), None
        return warnings, Leftover(
            clone=saver.clone,
            snapshots=saver.snapshots,
            copied=saver.state.copied,
            environments=saver.state.environments,
            setup=saver.state.setup,
            scratch=saver.scratch,
        )

    def _discard(self, *, keep: bool) -> list[str]:
        return _dispose(self._move_aside(), keep=keep)

    def _move_aside(self) -> Path:
        """Move the workspace aside before deleting it: a half-deleted folder must not be mistaken for work."""
        aside = Path(mkdtemp(dir=self.folder.parent, prefix=f"{self.folder.name}.kept-"))
        for path in (self.metadata, self.folder):
            with suppress(FileNotFoundError):
                path.rename(aside / path.name)
        return aside


def _dispose(aside: Path, *, keep: bool) -> list[str]:
    if keep:
        return [f"Files that could not be saved are kept in {aside}."]
    try:
        delete(aside)
    except OSError as error:
        return [f"The work is saved, but {aside} could not be deleted: {error}"]
    return []
