"""Tell the files that setup and `prepare` write from the agent's work."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from pathlib import Path

from postroom.core.untrusted import UntrustedFolder
from postroom.git import generated
from postroom.git.clone import Clone
from postroom.unattended.runners.workspaces import copy_edits
from postroom.unattended.runners.workspaces.state import WorkspaceState


@dataclass(frozen=True, kw_only=True)
class CommandFiles:
    """Records what commands have written in one workspace."""

    clone: Clone
    state_file: Path
    load: Callable[[], WorkspaceState]

    def begin(self, *, is_saved: bool) -> None:
        """Note that what changes from now on is not the agent's work. Say whether all of that `is_saved`."""
        state = self.load()
        state.generated = generated.untouched(self.clone.folder, state.generated)
        state.in_command = True
        state.unsaved = [] if is_saved else sorted(self.clone.relative(generated.Unstaged().search(self.clone).files))
        state.unsaved += copy_edits.find(self.clone.folder, state)
        state.write(self.state_file)

    def end(self, *, is_shared: bool) -> list[str]:
        """Leave the command's files out of saves until the agent writes or stages them, and return the new ones.

        If the folder `is_shared` with processes that still run, its git directory is only read.
        """
        state = self.load()
        if not is_shared:
            self.clone.reclaim()
        unstaged = generated.Unstaged(is_shared=is_shared).search(self.clone)
        state.environments = sorted({*state.environments, *self.clone.relative(unstaged.environments)})
        omitted = tuple(f"{path}/" for path in state.omitted)
        paths = self.clone.relative(unstaged.files) - {*state.generated, *state.unsaved}
        new = sorted(path for path in paths if not f"{path}/".startswith(omitted))
        state.generated = {path: generated.stamp(self.clone.folder / path) for path in (*state.generated, *new)}
        copy_edits.disregard(self.clone.folder, state)
        state.in_command = False
        state.write(self.state_file)
        return new

    def apply_edits(self, checkout: UntrustedFolder, paths: Sequence[str]) -> None:
        """Copy files from another checkout of the last save, except for those that a person has changed since."""
        changed = self.clone.relative(generated.Unstaged(is_shared=True).search(self.clone).files)
        changed -= generated.untouched(self.clone.folder, self.load().generated).keys()
        files = self.clone.work_tree
        for path in paths:
            if path not in changed and checkout.is_file(path) and files.is_file(path):
                checkout.copy_to(files, path)
