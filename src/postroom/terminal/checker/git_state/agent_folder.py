"""Read an agent's folder. Its repository gains objects and refs under `refs/postroom/`, and nothing else changes."""

import os
import shlex
import time
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from pathlib import Path

from postroom.checking.findings import Base
from postroom.checking.steps.api import START, find_present, read_step
from postroom.core.check_requests import CheckRequest, Start
from postroom.core.files import warn_on_error
from postroom.core.repository import repository_name
from postroom.core.text import some_of
from postroom.core.work import Checkout
from postroom.git.generated import stamp_files
from postroom.git.merge_command import write_merge_command
from postroom.git.merging import merge_commit
from postroom.git.repository import FETCH_TIMEOUT_S, GitError, Repository
from postroom.git.uncommitted import UnresolvedConflicts
from postroom.provisioning.installed import list_ignored
from postroom.terminal.checker.git_state.bases import BASES, HANDED_OVER, Bases, list_tips, ref_of
from postroom.terminal.checker.git_state.claim_log import Claim, find_first, list_attempts
from postroom.terminal.checker.git_state.committing import commit_files, commit_without_secrets
from postroom.terminal.checker.git_state.dependencies import describe_installs
from postroom.terminal.checker.git_state.leftovers import warn_at_completion
from postroom.terminal.checker.git_state.required_merges import list_merges
from postroom.terminal.checker.git_state.submission import Submission


class AgentFolder:
    """A clone or a worktree in which an agent works."""

    def __init__(self, root: Path, secrets: dict[str, str] | None = None) -> None:
        """A file with one of the `secrets` is not committed, like one with a value from `.env`."""
        self.root = root
        self._secrets = secrets
        self.git = Repository(root)
        self.repository = repository_name(root)

    def read_files(self) -> Start:
        """Return the files as they are now, or HEAD while they have conflicts."""
        files = self._read_head()
        commit = files.head
        with suppress(UnresolvedConflicts):
            commit = commit_without_secrets(self.git, head=files.head, base=files.head, secrets=self._secrets).commit
        if commit != files.head:
            commit = self._find_handed_over(commit, files.head) or commit
        return replace(files, commit=commit)

    def submit_turn(self, before: Start, after: Start) -> Submission:
        return replace(self._describe(after, Base(before.commit, "the files before your turn")), wants_evidence=False)

    def submit_start(self, commit: str) -> Submission:
        """Return a commit of this folder, to be compared with itself."""
        return self._describe(replace(self._read_head(), commit=commit), Base(commit, START))

    def submit(
        self, request: CheckRequest, launch: Start, claims: Sequence[Claim] = (), *, is_moved: bool = False
    ) -> Submission:
        """Return the files as they are now. Without a recorded start, the work began at the agent's `launch`.

        A folder that `is_moved` from step to step has no work of other todos.
        """
        git = self.git
        starts = [start for start in request.starts if git.resolve(start.commit)] or [launch]
        start = next((start for start in starts if start.directory == str(self.root)), starts[0])
        files = self._read_head()
        uncommitted = commit_without_secrets(git, head=files.head, base=start.commit, secrets=self._secrets)
        files = replace(files, commit=uncommitted.commit)
        tree = git.tree_of(files.commit)
        warnings = [*_warn_of_left_out(uncommitted.left_out), *warn_at_completion(git, request, files, start)]

        self.fetch_predecessors(request)
        bases = Bases(git, request, files, starts, start)
        plan_base = bases.find_plan_base()
        kept = bases.find_kept_start()
        lineage = replace(request, predecessors=[*request.predecessors, *list_merges(git, request)])
        step = read_step(
            git,
            lineage if plan_base else replace(lineage, is_last_step=False),
            repository=self.repository,
            commit=files.commit,
            plan_base=plan_base or Base(start.head, START),
            beginnings=[*bases.find_forks(), *kept],
            attempts=() if is_moved else list_attempts(claims, request.todo_id),
            drafts=self._list_drafts(request, starts),
        )
        if not step.is_whole_plan:
            step = replace(step, reference=bases.find_reference(step.base))

        if files.commit != files.head:
            parents = git.independent([*list_tips(git, files), *kept, *step.merged])
            committed = commit_files(git, tree, parents, request)
            files = replace(files, commit=committed.commit)
            step = replace(step, commit=committed.commit)
            warnings += committed.warnings
        if request.kind == "completion":
            self._keep(request, files.commit, step.base.commit)
        assert step.earlier
        unmerged = step.earlier.list_unmerged()
        return replace(
            self._describe(files, step.base),
            **vars(step),
            is_untouched=tree == git.tree_of(start.commit) and step.earlier.is_empty and not step.has_own_work,
            merge_command=write_merge_command(files, unmerged, request.title or ""),
            patch_command=self._describe_patch(files.commit, unmerged),
            new_ignored=self._list_new_ignored(request, claims),
            installs=describe_installs(git, start.commit, files.commit),
            warnings=warnings,
        )

    def has_tree(self, tree: str) -> bool:
        """Return whether the folder's files are still these."""
        return self.git.tree_of(self.read_files().commit) == tree

    def fetch_predecessors(self, request: CheckRequest) -> None:
        """Get the earlier work and the plan's start from the other clones of this repository on this machine."""
        checkouts: dict[str | None, Checkout] = {}
        for handover in [*request.predecessors, *request.follow_ups]:
            checkouts[handover.work.commit] = handover.work
            checkouts[handover.work.base] = handover.work
        if request.origin:
            checkouts[request.origin.commit] = request.origin
        wanted = [commit for commit, checkout in checkouts.items() if commit and checkout.repository == self.repository]
        for commit in set(wanted) - find_present(self.git, wanted):
            self._fetch(commit, checkouts[commit].directory or "")

    def _keep(self, request: CheckRequest, commit: str, base: str) -> None:
        """Later steps need both commits."""
        self.git("update-ref", ref_of(request.todo_id), commit)
        if not self.git.contains(commit, base):
            self.git("update-ref", ref_of(request.todo_id, BASES), base)

    def _list_new_ignored(self, request: CheckRequest, claims: Sequence[Claim]) -> tuple[str, ...]:
        """Return the ignored paths that the todo or a predecessor has made, except packages and caches of tools."""
        first = find_first(claims, {request.todo_id, *(handover.todo_id for handover in request.predecessors)})
        if not first:
            return ()
        paths = sorted(set(list_ignored(self.git)).difference(first.ignored))
        return tuple(path for path in paths if stamp_files(self.root, [path]))

    def _fetch(self, commit: str, directory: str) -> None:
        """Get a commit from another clone on this machine."""
        if os.path.isabs(directory) and os.path.isdir(directory):
            with warn_on_error(__name__, f"cannot fetch {commit:.7} from {directory}, so it counts as missing"):
                options = ("--quiet", "--no-tags", "--no-write-fetch-head")
                self.git("fetch", *options, directory, commit, timeout_s=FETCH_TIMEOUT_S)

    def _read_head(self) -> Start:
        """Return the committed files."""
        now = int(time.time())
        head = self.git.resolve("HEAD")
        if not head:
            raise GitError(f"{self.root} has no commit")
        branch = self.git.query("branch", "--show-current") or None
        return Start(
            directory=str(self.root), repository=self.repository, branch=branch, commit=head, head=head, time=now
        )

    def _describe(self, files: Start, base: Base) -> Submission:
        return Submission(
            root=self.root,
            commit=files.commit,
            tree=self.git.tree_of(files.commit),
            head=files.head,
            branch=files.branch,
            base=base,
            reference=base,
        )

    def _find_handed_over(self, commit: str, head: str) -> str | None:
        """An agent that cannot commit leaves one todo's files for the next. Their commits have to form a chain."""
        tree = self.git.tree_of(commit)
        for line in self.git("for-each-ref", "--format=%(tree) %(objectname)", HANDED_OVER).splitlines():
            other_tree, _, other = line.partition(" ")
            if other_tree == tree and self.git.contains(other, head):
                return other
        return None

    def _list_drafts(self, request: CheckRequest, starts: list[Start]) -> list[str]:
        """Return earlier states of this folder, committed or not: at each claim, and at this attempt's last refusal."""
        drafts = [start.commit for start in starts if start.directory == str(self.root)]
        ref = ref_of(request.todo_id)
        commit, _, made_at = self.git("for-each-ref", "--format=%(objectname) %(committerdate:unix)", ref).partition(
            " "
        )
        if commit and (len(drafts) == len(starts) or int(made_at) > starts[-1].time):
            drafts.append(commit)
        return drafts

    def _describe_patch(self, commit: str, unmerged: Sequence[str]) -> str:
        """Return a command that adds the unmerged work. It works in any subfolder and with any git settings."""
        merged = commit
        try:
            for other in unmerged:
                merged = merge_commit(self.git, merged, other)
        except GitError:  # as after a conflict, the agent gets only the command that merges
            return ""
        if self.git.tree_of(merged) == self.git.tree_of(commit):
            return ""
        apply = shlex.join(["git", "-C", str(self.root), "apply", "--whitespace=nowarn"])
        return f"git diff-tree --patch --binary {commit[:12]} {merged[:12]} | {apply}"


def _warn_of_left_out(paths: Sequence[str]) -> list[str]:
    paths = [path for path in paths if os.path.basename(path) not in ("__pycache__", ".venv", "node_modules")]
    return [f"Not committed, and neither checked nor handed over: {some_of(paths)}"] if paths else []
