"""Fill a workspace's folder: the starting commit, merges, submodules and copies."""

from dataclasses import dataclass
from pathlib import Path
from typing import NamedTuple

from postroom.core.folders import delete
from postroom.git import generated, submodules
from postroom.git.clone import Clone, Settings, ignore
from postroom.git.copies import copy_files
from postroom.git.repository import GitError
from postroom.unattended.runners.workspaces import copy_edits, rewrites
from postroom.unattended.runners.workspaces.starting_point import StartingPoint
from postroom.unattended.runners.workspaces.state import WorkspaceState
from postroom.unattended.runners.workspaces.warm import Leftover

AUTHOR = "postroom"


class Prepared(NamedTuple):
    """What a workspace has after its preparation."""

    commit: str
    base_commit: str
    conflict: str | None
    """The merge that is left for the agent to resolve and its files, as a sentence for the prompt."""
    warnings: list[str]
    notice: str = ""
    """What the agent should know about a rewritten branch."""
    base: str = ""
    """The newest commit of the base, which the branch may lack."""
    is_warm: bool = False
    """Whether the folder has an earlier run's ignored files."""


@dataclass(frozen=True, kw_only=True)
class WorkspaceBuilder:
    """Builds one workspace, from nothing or from what an earlier run has left."""

    clone: Clone
    branch: str
    counterpart: str
    settings: Settings
    committer: str
    credentials: dict[str, str] | None
    state_file: Path
    scratch: Path

    def build(
        self, start: StartingPoint, leftover: Leftover | None, *, copy: list[str], warnings: list[str]
    ) -> Prepared:
        """Write the files, and then the state that makes them a workspace."""
        clone = self.clone
        self._check_out(start, leftover, copy=copy)
        notices = start.notices + [rewrites.replay(clone, branch, author=AUTHOR) for branch in start.stale]
        refs = start.refs
        if start.stale:
            clone.settle()
            refs = refs | clone.source.refs("refs/heads")
        conflict = self._merge(start, warnings)
        head = clone.files.refs().head if start.stale or start.merges else start.commit

        merged = list(start.merges.values())
        state = WorkspaceState(
            base=start.base, start=head, tip=head, refs=refs, merged=merged, counterpart=self.counterpart
        )
        self._provision(state, leftover, copy=copy, warnings=warnings)
        state.write(self.state_file)
        return Prepared(
            commit=head,
            base_commit=clone.fork(start.base, head),
            conflict=conflict,
            warnings=list(dict.fromkeys(warnings)),
            notice=" ".join(dict.fromkeys(notices)),
            base=start.base,
            is_warm=bool(leftover),
        )

    def _check_out(self, start: StartingPoint, leftover: Leftover | None, *, copy: list[str]) -> None:
        """Write a new git directory, and the files of the starting commit."""
        clone = self.clone
        index = None
        if leftover:
            self.state_file.unlink()  # from here on, the folder holds no work
            leftover.make_way(start.tips, copy=copy, is_rewritten=bool(start.stale))
            index = leftover.switch(clone, start.commit)
        ref = f"refs/heads/{self.branch}"
        refs = start.refs | {ref: start.commit}
        clone.create(head=f"ref: {ref}", refs=refs, settings=self.settings, committer=self.committer)
        clone.check_out(start.commit, index=index)

    def _provision(
        self, state: WorkspaceState, leftover: Leftover | None, *, copy: list[str], warnings: list[str]
    ) -> None:
        """Add submodules and copies to the checked-out files, and take over what an earlier setup made."""
        clone = self.clone
        reuse = leftover.switch if leftover else None
        clone.ignore_byproducts()
        ignore(clone.git_dir, copy)
        inner_clones = submodules.populate(
            clone, base=state.base, warnings=warnings, credentials=self.credentials, reuse=reuse
        )
        for inner in inner_clones:
            refs = inner.files.refs()
            state.known += [refs.head, *refs.named.values()]
            state.objects.append(str(inner.source.git_dir / "objects"))
        if leftover:
            state.environments = sorted(clone.relative(leftover.sweep()))
            state.copied = leftover.copied
            state.generated = generated.untouched(clone.folder, leftover.generated)
            state.setup = None if leftover.has_lost_files else leftover.setup
            delete(self.scratch)
        missing = [path for path in copy if path not in state.copied]
        state.copied += copy_files(clone.source.folder, clone.folder, missing, warnings)
        copy_edits.disregard(clone.folder, state)

    def _merge(self, start: StartingPoint, warnings: list[str]) -> str | None:
        """Merge commits until one has conflicts, and return a sentence about those."""
        git = self.clone.as_new(AUTHOR)
        conflict = None
        for name, commit in start.merges.items():
            if conflict:
                if name not in start.required:  # those get a round of their own
                    warnings.append(f"{name} is not merged, because an earlier merge has conflicts.")
                continue
            try:
                git("merge", "--quiet", "--ff", "-m", f"Merge {name} into {self.counterpart or self.branch}", commit)
            except GitError:
                paths = git.records("diff-files", "--name-only", "--diff-filter=U")
                if not paths:
                    raise
                conflict = f"Merging {name} left conflicts in {', '.join(paths)}."
            self.clone.settle()
        return conflict
