"""Check out a commit for a review, with the environment that setup made. Nothing that changes meanwhile is saved."""

from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryDirectory

from postroom.git import generated
from postroom.git.clone import Clone
from postroom.git.snapshot import Snapshot
from postroom.unattended.runners.workspaces import copy_edits
from postroom.unattended.runners.workspaces.state import WorkspaceState


@dataclass(frozen=True)
class TemporaryCheckout:
    """Checks out other commits. The state file records that, so that a save after a crash undoes it first."""

    clone: Clone
    state_file: Path

    def begin(self, commit: str) -> None:
        """Check out a commit in place of the last save."""
        state = WorkspaceState.read(self.state_file)
        self.clone.reclaim()
        if not state.own_head:
            state.own_head = self.clone.files.read("HEAD") or state.tip
            state.unsaved = copy_edits.find(self.clone.folder, state)
        state.write(self.state_file)
        self._switch(state, commit, head=commit)

    def end(self) -> None:
        """Restore the last save, if another commit is checked out."""
        state = WorkspaceState.read(self.state_file)
        if state.own_head:
            self.clone.reclaim()
            self._switch(state, state.tip, head=state.own_head)
            copy_edits.disregard(self.clone.folder, state)
            state.own_head = ""
            state.write(self.state_file)

    def _switch(self, state: WorkspaceState, commit: str, *, head: str) -> None:
        """Move files, index and HEAD. What setup made stays."""
        clone = self.clone
        with TemporaryDirectory(dir=self.state_file.parent) as scratch:
            snapshot = Snapshot(
                clone,
                head=state.tip,
                scratch=Path(scratch),
                omit=state.omitted,
                skip=state.generated,
                is_temporary=True,
            )
            changed = snapshot.git.changes("diff-tree", "-r", snapshot.tree(), commit)
            kept = state.generated.keys() - changed.keys()
            snapshot.switch(commit, keep={clone.folder / path for path in kept})
            clone.adopt_index(snapshot.index)
        clone.files.write("HEAD", f"{head}\n")
        state.generated = {path: generated.stamp(clone.folder / path) for path in kept}
        state.write(self.state_file)
