"""Make a workspace fit for saving that has vanished, or that an earlier release has left."""

from contextlib import suppress

from postroom.core.folders import delete
from postroom.git.clone import Clone
from postroom.git.repository import GitError
from postroom.unattended.runners.workspaces.state import WorkspaceState


def restore_vanished(clone: Clone, state: WorkspaceState) -> None:
    """Check out the agent's last commit in place of a folder that is empty or gone."""
    state.warnings.append(f"{clone.folder} had vanished; only committed work is saved.")
    state.copy_stamps = {}
    clone.work_tree.delete("")
    clone.work_tree.make_folder("")
    clone.reclaim()
    if state.own_head:
        clone.files.write("HEAD", f"{state.own_head}\n")
        state.own_head = ""
    head = clone.files.refs().head or state.tip
    try:
        clone.intake.take(head)
    except GitError:  # the save reports this
        head = state.tip
    clone.check_out(head)
    delete(clone.git_dir / "MERGE_HEAD")


def take_over(clone: Clone, state: WorkspaceState) -> None:
    """Continue a workspace of release 0.4 or before, which kept Postroom's index and commits among the agent's."""
    clone.reclaim()
    for commit in (state.start, state.tip, *state.snapshots.values()):
        with suppress(GitError):  # some belong to submodules
            clone.intake.take(commit)
    clone.index.parent.mkdir(exist_ok=True)
    clone.source.using(GIT_INDEX_FILE=str(clone.index))("read-tree", state.tip)
