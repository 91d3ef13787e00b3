"""Read an agent's folder. Its repository gains objects and refs under `refs/postroom/`, and nothing else changes."""

import os
import shlex
import time
from collections.abc import Iterable, Sequence
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from urllib.parse import quote

from postroom.checker.claims import Claim, find_first, list_attempts
from postroom.checker.secrecy import commit_without_secrets
from postroom.checker.submission import Submission
from postroom.core.check_requests import CheckRequest, Handover, Start
from postroom.core.repository import repository_name
from postroom.git.generated import stamp_files
from postroom.git.inclusion import has_changes_of, keeps_files
from postroom.git.limits import some_of
from postroom.git.merging import merge_commit
from postroom.git.repository import FETCH_TIMEOUT_S, GitError, Repository
from postroom.git.uncommitted import UnresolvedConflicts
from postroom.standalone.model import CannotCheck
from postroom.standalone.revisions import find_default_base
from postroom.verify.environment.installed import list_ignored
from postroom.verify.evidence.model import Base

HANDED_OVER = "refs/postroom/work"
"""Has the last submitted commit of each todo, which also keeps uncommitted work from git's garbage collection."""
START = "the starting commit"
PLAN_START = "the plan's starting commit"


class AgentFolder:
    """A clone or a worktree in which an agent works."""

    def __init__(self, root: Path) -> None:
        self.root = root
        self.git = Repository(root)
        self.repository = repository_name(root)

    def read_files(self) -> Start:
        """Return the files as they are now, or HEAD while they have conflicts."""
        now = int(time.time())
        head = self._read_head()
        commit = head
        with suppress(UnresolvedConflicts):
            commit = commit_without_secrets(self.git, head=head, base=head).commit
        if commit != head:
            commit = self._find_handed_over(commit, head) or commit
        branch = self._read_branch()
        return Start(
            directory=str(self.root), repository=self.repository, branch=branch, commit=commit, head=head, time=now
        )

    def submit_turn(self, before: Start, after: Start) -> Submission:
        base = Base(before.commit, "the files before your turn")
        return replace(self._describe(after.commit, after.head, base), wants_evidence=False)

    def submit(self, request: CheckRequest, launch: Start, claims: Sequence[Claim] = ()) -> Submission:
        """Return the files as they are now. Without a recorded start, the work began at the agent's `launch`."""
        git = self.git
        starts = [start for start in request.starts if git.resolve(start.commit)] or [launch]
        start = next((start for start in starts if start.directory == str(self.root)), starts[0])
        head = self._read_head()
        files = commit_without_secrets(git, head=head, base=start.commit)
        commit = files.commit
        tips = [head] if commit == head else git("rev-parse", f"{commit}^@").split()

        follows_start = git.contains(head, start.head)
        if follows_start:
            keeps_start = keeps_files(git, commit, old=start.head, new=start.commit)
        else:
            keeps_start = has_changes_of(git, commit, start.commit)
        predecessors = self.fetch_predecessors(request)
        included = [start.commit] if keeps_start else []
        lacking = []
        drafts = self._list_drafts(request, starts)
        for handover in predecessors:
            other = str(handover.work.commit)
            if not git.resolve(other):
                lacking.append(handover)
            elif (keeps_start and git.contains(start.commit, other)) or has_changes_of(git, commit, other, drafts):
                included.append(other)
            else:
                lacking.append(handover)

        forks = self._find_forks(tips, others=[start.commit, *included], starts=starts, request=request)
        parts = git.independent([*forks, *included])
        base = Base(self._leave_out(self._merge(parts), list_attempts(claims, request.todo_id)), START)
        if commit != head:
            commit = self._commit_files(git.tree_of(commit), git.independent([*tips, *included]), request)
        if request.kind == "completion":
            git("update-ref", _ref_of(request), commit)

        tree = git.tree_of(commit)
        return replace(
            self._describe(commit, head, base),
            reference=self._choose_reference(request, Base(start.commit, START) if follows_start else base),
            is_untouched=tree == git.tree_of(start.commit) and not predecessors,
            has_own_work=tree != git.tree_of(base.commit),
            joins_work=tree not in map(git.tree_of, parts),
            has_untested_predecessor=any(not handover.work.is_tested for handover in predecessors),
            lacking=lacking,
            patch_command=self._describe_patch(commit, lacking),
            new_ignored=self._list_new_ignored(request, claims),
            warnings=_warn_of_left_out(files.left_out),
        )

    def has_tree(self, tree: str) -> bool:
        """Return whether the folder's files are still these."""
        return self.git.tree_of(self.read_files().commit) == tree

    def fetch_predecessors(self, request: CheckRequest) -> list[Handover]:
        """Return the predecessors in this repository, except for those whose commit a later one contains."""
        handovers = [
            handover
            for handover in request.predecessors
            if handover.work.commit and handover.work.repository == self.repository
        ]
        present = []
        missing = []
        for handover in handovers:
            commit = str(handover.work.commit)
            if self.git.resolve(commit) or self._fetch(commit, handover.work.directory or ""):
                present.append(commit)
            else:
                missing.append(commit)
        needed = {*self.git.independent(present), *missing}
        return [handover for handover in handovers if handover.work.commit in needed]

    def _list_new_ignored(self, request: CheckRequest, claims: Sequence[Claim]) -> tuple[str, ...]:
        """Return the ignored paths that the todo or a predecessor has made, except packages and caches of tools."""
        first = find_first(claims, {request.todo_id, *(handover.todo_id for handover in request.predecessors)})
        if not first:
            return ()
        paths = sorted(set(list_ignored(self.git)).difference(first.ignored))
        return tuple(path for path in paths if stamp_files(self.root, [path]))

    def _fetch(self, commit: str, directory: str) -> bool:
        """Get a commit from another clone on this machine."""
        if os.path.isabs(directory) and os.path.isdir(directory):
            with suppress(GitError):
                options = ("--quiet", "--no-tags", "--no-write-fetch-head")
                self.git("fetch", *options, directory, commit, timeout_s=FETCH_TIMEOUT_S)
                return True
        return False

    def _read_head(self) -> str:
        head = self.git.resolve("HEAD")
        if not head:
            raise GitError(f"{self.root} has no commit")
        return head

    def _read_branch(self) -> str | None:
        return self.git.query("branch", "--show-current") or None

    def _describe(self, commit: str, head: str, base: Base) -> Submission:
        return Submission(
            root=self.root,
            commit=commit,
            tree=self.git.tree_of(commit),
            head=head,
            branch=self._read_branch(),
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
        submitted = self.git("for-each-ref", "--format=%(objectname) %(committerdate:unix)", _ref_of(request))
        commit, _, made_at = submitted.partition(" ")
        if commit and (len(drafts) == len(starts) or int(made_at) > starts[-1].time):
            drafts.append(commit)
        return drafts

    def _find_forks(
        self, tips: list[str], *, others: list[str], starts: list[Start], request: CheckRequest
    ) -> list[str]:
        """Return the newest commits below `tips` that the agent has not made for this todo.

        Those are older than its first claim, or belong to `others`, to another todo or to the default branch.
        """
        with suppress(CannotCheck):
            default = find_default_base(self.git, None)
            name = default.name.rpartition("/")[2]
            if name != self._read_branch():  # there, the agent's own commits are on the default branch
                commits = [] if default.name == name else [default.commit]
                if all(start.branch != name for start in starts):  # or it may have committed there before it left
                    commits.append(self.git.resolve(f"refs/heads/{name}"))
                others = others + [other for other in commits if other and not self.git.contains(other, tips[0])]
        handed_over = (f"--exclude={_ref_of(request)}", f"--glob={HANDED_OVER}")
        since = f"--max-age={starts[0].time}"
        lines = self.git("rev-list", "--parents", since, *tips, "--not", *others, *handed_over, "--")
        own = {line.split()[0] for line in lines.splitlines()}
        return [commit for commit in [*tips, *lines.split()] if commit not in own] or others[:1]

    def _merge(self, commits: Sequence[str]) -> str:
        """Where two commits conflict, the first one counts. What the agent has made of that is its own work."""
        merged = commits[0]
        for commit in commits[1:]:
            with suppress(GitError):
                merged = merge_commit(self.git, merged, commit, prefers_base=True)
        return merged

    def _leave_out(self, base: str, attempts: Sequence[tuple[str, str]]) -> str:
        """Revert the todo's earlier attempts in its base, which has them if another todo was built on them."""
        git = self.git
        for first, last in reversed(attempts):
            if first != last and git.resolve(first) and git.resolve(last) and git.contains(base, last):
                reverted = git.by("postroom").commit(git.tree_of(first), [last], "Revert an earlier attempt")
                base = self._merge([reverted, base])
        return base

    def _commit_files(self, tree: str, parents: list[str], request: CheckRequest) -> str:
        """The commit may be merged into the project's history, so it gets the user's name and the todo's title."""
        if len(parents) == 1 and self.git.tree_of(parents[0]) == tree:
            return parents[0]
        message = request.title or "Uncommitted work"
        try:
            return self.git.commit(tree, parents, message)
        except GitError:  # git does not know the user's name
            return self.git.by(request.agent).commit(tree, parents, message)

    def _choose_reference(self, request: CheckRequest, own_start: Base) -> Base:
        for start in request.plan_starts:
            if start.repository == self.repository and self.git.resolve(start.commit):
                return Base(start.commit, PLAN_START)
        return own_start

    def _describe_patch(self, commit: str, lacking: Iterable[Handover]) -> str:
        """Return a command that adds the lacking work. It works in any subfolder and with any git settings."""
        merged = commit
        try:
            for handover in lacking:
                if handover.is_trusted:
                    merged = merge_commit(self.git, merged, str(handover.work.commit))
        except GitError:
            return ""
        if merged == commit:
            return ""
        apply = shlex.join(["git", "-C", str(self.root), "apply", "--whitespace=nowarn"])
        return f"git diff-tree --patch --binary {commit[:12]} {merged[:12]} | {apply}"


def _ref_of(request: CheckRequest) -> str:
    """A client may choose an id with dots and colons, which the name of a ref cannot have everywhere."""
    return f"{HANDED_OVER}/{quote(request.todo_id or 'none', safe='').replace('.', '%2E')}"


def _warn_of_left_out(paths: Sequence[str]) -> list[str]:
    paths = [path for path in paths if os.path.basename(path) not in ("__pycache__", ".venv", "node_modules")]
    return [f"Not committed, and neither checked nor handed over: {some_of(paths)}"] if paths else []
