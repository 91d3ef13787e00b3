"""Move a member's worktree from one step to the next, and merge what a step needs. No hook or merge driver runs."""

import re
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path

from postroom.core.check_requests import CheckRequest
from postroom.core.plans import name_branch
from postroom.core.text import some_of
from postroom.core.untrusted import UntrustedFolder
from postroom.git.listings import Listings
from postroom.git.merging import MergeConflict, merge_commit
from postroom.git.repository import DOMAIN, Repository
from postroom.git.uncommitted import UnresolvedConflicts, commit_work
from postroom.terminal.checker.git_state.bases import HANDED_OVER, KEPT, ref_of
from postroom.terminal.checker.git_state.claim_log import Claim
from postroom.terminal.checker.git_state.committing import commit_as_user, commit_without_secrets
from postroom.terminal.checker.git_state.required_merges import list_missing
from postroom.terminal.worktrees.provenance import read_records
from postroom.terminal.worktrees.worktree import BRANCH_PREFIX

_MARKER = re.compile(rb"^(<{7}|>{7}) ", re.MULTILINE)
_OPERATIONS = {"rebase-merge": "rebase", "rebase-apply": "rebase", "CHERRY_PICK_HEAD": "cherry-pick"}


class PlanWorktree:
    """The worktree of a team's member, for one request about a step. Any method may raise GitError."""

    def __init__(self, root: Path, request: CheckRequest, secrets: dict[str, str]) -> None:
        self._git = Repository(root)
        self._request = request
        self._secrets = secrets
        self._clone = Repository(self._git.main_folder)
        sparse = {"core.sparseCheckout": str(self._git.is_set("core.sparsecheckout"))}
        self._files = self._clone.working_on(root).using(GIT_DIR=str(self._git.own_git_dir)).configured(sparse)

    def move_to(self, start: str, claims: Sequence[Claim]) -> list[str]:
        """Put the files at a plan's `start`, or where this agent has left the step. Return what it should know."""
        git = self._git
        previous = claims[-1] if claims else None
        self._stage_conflicts()
        head = git.resolve("HEAD")
        files = commit_work(git, head=head, base=head, private=()).commit
        warnings = self._keep(files, previous, start)

        own = self._find_own_work(claims)
        target = own or start
        self._files("read-tree", "--reset", files)
        self._files("update-index", "-q", "--refresh")
        self._files("read-tree", "-m", "-u", files, target)  # fails rather than overwrite what `files` lacks
        self._end_operations()
        branch = f"refs/heads/{BRANCH_PREFIX}{self._request.agent}"
        git("update-ref", "-m", "postroom: claim", branch, target)
        git("symbolic-ref", "HEAD", branch)
        if own:
            self._uncommit(own)
            git("update-ref", "-d", self._name_kept(self._request.todo_id))
            warnings.append("Your earlier work on this step is back in your folder")
        return warnings

    def merge(self) -> str:
        """Merge what the step needs, those without a conflict first. Return a text about the conflict that is left."""
        if not self._git.resolve("MERGE_HEAD"):
            conflicting = {}
            for commit, name in list_missing(self._git, self._request).items():
                try:
                    self._merge_cleanly(commit, name)
                except MergeConflict:
                    conflicting[commit] = name
            for commit, name in conflicting.items():
                self._files.by("postroom").query("merge", "--no-commit", "--no-ff", "-m", f"Merge {name}", commit)
                if self._list_conflicts():
                    break
                self._commit_merge()
        if paths := self._list_conflicts():
            return (
                f"A merge has left conflicts in {some_of(paths)}. Edit those files so that they have the work of both "
                "sides. You need no git command: `complete` concludes the merge"
            )
        return ""

    def conclude_merge(self) -> str:
        """Commit a merge whose conflicts are resolved, and go on to merge. Return a text about a further conflict."""
        if not self._git.resolve("MERGE_HEAD"):
            return ""
        if paths := [path for path in self._list_conflicts() if self._has_markers(path)]:
            raise UnresolvedConflicts(f"the merge is not resolved: {some_of(paths)} still has conflict markers")
        self._stage_conflicts()
        self._commit_merge()
        return self.merge()

    def hand_over(self, commit: str, *, head: str) -> str:
        """Put the agent's branch at its accepted work. Return the branch that has the commit now, if any."""
        git = self._git
        request = self._request
        if commit != head and git.resolve("HEAD") == head:
            self._files("reset", "--quiet", commit)  # the files stay as they are
        branch = name_branch(request.plan_title, str(request.plan_id))
        if request.is_last_step and git.advance(branch, commit):
            if record := read_records(self._clone).get(request.agent):  # so that `team clean` knows the branch
                record.other_branches[branch] = commit
                record.save(self._clone)
            return branch
        return git.query("branch", "--show-current") if git.resolve("HEAD") == commit else ""

    def _keep(self, files: str, previous: Claim | None, start: str) -> list[str]:
        """Give a ref to work that nothing else has, and return a warning with its name."""
        git = self._git
        own_branch = BRANCH_PREFIX + self._request.agent
        known = [start, *filter(git.resolve, [previous.commit] if previous and previous.is_clean else [])]
        others = (f"--glob={HANDED_OVER}", "--remotes", f"--exclude={own_branch}", "--branches")
        if not git("rev-list", "-1", files, "--not", *known, *others, "--"):
            return []
        ref = self._name_kept(previous.todo_id if previous else None)
        if git.resolve(ref):
            ref += f"-{files[:12]}"
        git("update-ref", ref, files)
        if previous and self._were_submitted(files, previous):
            return [f"The files of your last todo are no part of this step. They are kept as {ref}"]
        since = git.query("merge-base", files, known[-1]) or start
        paths = some_of(sorted(Listings(git).changed(since, files))) or "commits without a change"
        return [f"Your folder had work that was not handed over: {paths}. It is kept as {ref}"]

    def _were_submitted(self, files: str, claim: Claim) -> bool:
        """Return whether these are the files that a todo outside the team's plans was completed with.

        Such a todo leaves its files uncommitted, so the history does not show that they were handed over.
        """
        submitted = self._git.resolve(ref_of(claim.todo_id))
        if claim.plan_id or not submitted:
            return False
        return self._git.tree_of(submitted) == self._git.tree_of(files)

    def _find_own_work(self, claims: Sequence[Claim]) -> str:
        """Return what the agent has made of this step, before it worked on another."""
        todo_id = self._request.todo_id
        if not any(claim.todo_id == todo_id and claim.plan_id for claim in claims):
            return ""
        return self._git.resolve(self._name_kept(todo_id)) or self._git.resolve(ref_of(todo_id))

    def _name_kept(self, todo_id: str | None) -> str:
        return ref_of(todo_id, f"{KEPT}/{self._request.agent}")

    def _uncommit(self, commit: str) -> None:
        """Undo the provisional commit that `commit_work` has made of uncommitted files."""
        listed = self._git("rev-list", "-1", "--format=%ce %P%n%s", commit, "--").splitlines()
        committer, *parents = listed[1].split(" ")
        if committer.endswith(DOMAIN) and listed[2:] == ["Uncommitted work"]:
            self._files("reset", "--quiet", "--soft", parents[0])
            for merged in parents[1:]:
                (self._git.own_git_dir / "MERGE_HEAD").write_text(f"{merged}\n")

    def _end_operations(self) -> None:
        self._files("merge", "--quit")
        for file, command in _OPERATIONS.items():
            if (self._git.own_git_dir / file).exists():
                self._files(command, "--quit")

    def _merge_cleanly(self, commit: str, name: str) -> None:
        git = self._git
        head = git.resolve("HEAD")
        merged = merge_commit(git, head, commit)
        if merged != commit:
            merged = self._commit(git.tree_of(merged), [head, commit], f"Merge {name}")
        self._files("merge", "--quiet", "--ff-only", merged)

    def _commit_merge(self) -> None:
        git = self._git
        head = git.resolve("HEAD")
        merged = git.resolve("MERGE_HEAD")
        files = commit_without_secrets(git, head=head, base=head, secrets=self._secrets).commit
        name = list_missing(git, self._request).get(merged, merged[:12])
        self._files("reset", "--quiet", self._commit(git.tree_of(files), [head, merged], f"Merge {name}"))

    def _commit(self, tree: str, parents: list[str], message: str) -> str:
        return commit_as_user(self._git, tree, parents, message, agent=self._request.agent, signs=True).commit

    def _list_conflicts(self) -> list[str]:
        return sorted({entry.partition("\t")[2] for entry in self._files.records("ls-files", "--unmerged")})

    def _stage_conflicts(self) -> None:
        if paths := self._list_conflicts():
            stdin = "".join(f"{path}\0" for path in paths)
            self._files("update-index", "--add", "--remove", "-z", "--stdin", stdin=stdin)

    def _has_markers(self, path: str) -> bool:
        with suppress(OSError), UntrustedFolder(self._git.folder).open(path) as file:  # it may be deleted, or a link
            return any(_MARKER.match(line) for line in file)
        return False
