"""Find the commits with which an agent's files are compared: without its own work, and without that of its plan."""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from itertools import islice
from typing import NamedTuple
from urllib.parse import quote

from postroom.checking.findings import Base
from postroom.checking.outcome import CannotCheck
from postroom.checking.standalone.revisions import find_default_base
from postroom.checking.steps.api import START, find_plan_base
from postroom.core.check_requests import CheckRequest, Start
from postroom.core.plans import PlanStart
from postroom.core.work import Checkout
from postroom.git.inclusion import has_changes_of, keeps_files
from postroom.git.merging import join_commits
from postroom.git.repository import Repository

HANDED_OVER = "refs/postroom/work"
"""Has the last submitted commit of each todo, which also keeps uncommitted work from git's garbage collection."""
BASES = "refs/postroom/base"
"""Has the commits from which those changes are measured, where Postroom has had to make one."""
KEPT = "refs/postroom/kept"
"""Has, by agent and todo, the work that was not handed over when a worktree was moved to another step."""
PLAN_START = "the plan's starting commit"


class DefaultBranch(NamedTuple):
    name: str
    remote_tip: str
    local_tip: str
    """Each is "" if there is no such branch."""

    @classmethod
    def read(cls, git: Repository, plan: PlanStart | None = None) -> "DefaultBranch":
        """The target of a plan takes the default branch's place."""
        if plan and plan.target:
            remote_tip = git.resolve(f"refs/remotes/{plan.remote}/{plan.target}") if plan.remote else ""
            return cls(plan.target, remote_tip, git.resolve(f"refs/heads/{plan.target}"))
        with suppress(CannotCheck):  # a repository need not have one
            default = find_default_base(git, None)
            name = default.name.rpartition("/")[2]
            return cls(name, "" if default.name == name else default.commit, git.resolve(f"refs/heads/{name}"))
        return cls("", "", "")


class Bases:
    """For a folder's submitted `files`. Of the `starts` of all attempts, `start` is the first one in that folder."""

    def __init__(
        self, git: Repository, request: CheckRequest, files: Start, starts: Sequence[Start], start: Start
    ) -> None:
        self._git = git
        self._request = request
        self._files = files
        self._starts = starts
        self._default = DefaultBranch.read(git, request.plan_start)
        self._start = replace(start, commit=self._find_base_of(start))
        self._follows_start = git.contains(files.head, self._start.head)

    def find_kept_start(self) -> list[str]:
        """Return the commit of the todo's start, if the files still have it. The agent may have removed leftovers."""
        start = self._start
        candidates = [
            start.commit,
            *(leftover.base for leftover in start.leftovers if self._git.resolve(leftover.base)),
        ]
        return list(islice(filter(self._has_files_of, candidates), 1))

    def find_forks(self) -> list[str]:
        """Return the newest commits in the files' history that were not made for this todo."""
        git = self._git
        others = [self._start.commit, *self._list_default_tips()]
        todo_id = self._request.todo_id
        return find_forks(git, list_tips(git, self._files), todo_id=todo_id, since=self._starts[0].time, others=others)

    def find_plan_base(self) -> Base | None:
        """Return as much of the plan's start as the files have, with what they have of the default branch.

        A plan that was made elsewhere, or by release 0.8, starts at its first claim in this repository.
        """
        git = self._git
        commit = self._files.commit
        origin = self._request.origin
        if origin and self._has_commit_of(origin):
            has_moved_on = origin.branch == self._files.branch
            start = Base(str(origin.commit), PLAN_START if has_moved_on else origin.branch or PLAN_START)
        elif first_claim := self._find_first_claim():
            start = first_claim
        else:
            return None

        local_tip = self._start.head if self._start.branch == self._default.name else self._default.local_tip
        forks = []
        merges = self._request.plan_start.merges.values() if self._request.plan_start else ()
        for tip in filter(None, (self._default.remote_tip, local_tip, *filter(git.resolve, merges))):
            fork = git.query("merge-base", commit, tip)
            has_own_commits = fork == self._files.head != self._start.head
            if fork and not has_own_commits:
                forks.append(fork)
        return find_plan_base(git, self._request, commit, start=start, forks=forks)

    def find_reference(self, own: Base) -> Base:
        """Return the commit on which a failure has to be seen too, to count as old."""
        git = self._git
        reference = own
        if first_claim := self._find_first_claim():
            reference = first_claim
        elif self._follows_start and self._start.commit != own.commit:
            reference = Base(self._start.commit, START)
        newer = self._start.newer_base
        if newer and git.resolve(newer) and git.contains(self._files.commit, newer):
            return reference._replace(commit=join_commits(git, [newer, reference.commit]))
        return reference

    def _find_base_of(self, start: Start) -> str:
        """Files that were uncommitted at a claim are handed over too, so they are part of the change.

        The exception is the work of a done todo, which an agent that cannot commit leaves in its folder.
        """
        if start.commit == start.head:
            return start.head
        git = self._git
        not_done = {ref_of(id) for id in [self._request.todo_id, *(leftover.todo_id for leftover in start.leftovers)]}
        commits = [start.head]
        listing = git("for-each-ref", "--format=%(refname) %(objectname)", f"--contains={start.head}", HANDED_OVER)
        for ref, commit in map(str.split, listing.splitlines()):
            if ref not in not_done and has_changes_of(git, start.commit, commit):
                commits.append(commit)
        return start.commit if start.commit in commits else join_commits(git, commits)

    def _has_files_of(self, beginning: str) -> bool:
        if self._follows_start:
            return keeps_files(self._git, self._files.commit, old=self._start.head, new=beginning)
        return has_changes_of(self._git, self._files.commit, beginning)

    def _find_first_claim(self) -> Base | None:
        for start in self._request.plan_starts:
            if self._has_commit_of(start):
                return Base(self._find_base_of(start), PLAN_START)
        return None

    def _has_commit_of(self, checkout: Checkout) -> bool:
        return checkout.repository == self._files.repository and bool(self._git.resolve(str(checkout.commit)))

    def _list_default_tips(self) -> list[str]:
        """Return those tips of the default branch that have none of the agent's own commits."""
        default = self._default
        if self._files.branch == default.name:
            return []
        tips = [default.remote_tip]
        if all(start.branch != default.name for start in self._starts):  # or it may have committed there, and left
            tips.append(default.local_tip)
        return [tip for tip in tips if tip and not self._git.contains(tip, self._files.head)]


def ref_of(todo_id: str | None, namespace: str = HANDED_OVER) -> str:
    """A client may choose an id with dots and colons, which the name of a ref cannot have everywhere."""
    return f"{namespace}/{quote(todo_id or 'none', safe='').replace('.', '%2E')}"


def list_tips(git: Repository, files: Start) -> list[str]:
    """Return HEAD, and the commit that is being merged if the files are not committed."""
    return [files.head] if files.commit == files.head else git("rev-parse", f"{files.commit}^@").split()


def find_forks(
    git: Repository, tips: Sequence[str], *, todo_id: str | None, since: int, others: list[str]
) -> list[str]:
    """Return the newest commits below `tips` that were not made for a todo.

    Those are older than its first claim, or belong to another todo or to the `others`.
    """
    handed_over = (f"--exclude={ref_of(todo_id)}", f"--glob={HANDED_OVER}")
    lines = git("rev-list", "--parents", f"--max-age={since}", *tips, "--not", *others, *handed_over, "--")
    own = {line.split()[0] for line in lines.splitlines()}
    return [commit for commit in [*tips, *lines.split()] if commit not in own] or others[:1]
