"""Decide which of the things that agents have left in a clone may be removed. The clone gains only objects."""

import os
import re
import shlex
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Literal
from urllib.parse import unquote

from postroom.checking.local_copy.api import list_local_folders
from postroom.git.repository import Repository
from postroom.provisioning.databases.copies import Ledger
from postroom.terminal.checker.git_state.bases import BASES, HANDED_OVER, KEPT, ref_of
from postroom.terminal.checker.git_state.claim_log import ClaimLog
from postroom.terminal.team.cleaning.inventory import AgentPlace, list_places
from postroom.terminal.team.cleaning.merged import MergedWork, read_remote_tips
from postroom.terminal.team.cleaning.unsaved import find_unsaved
from postroom.terminal.team.cleaning.usage import read_usage
from postroom.terminal.team.record import find_team
from postroom.terminal.worktrees.worktree import BRANCH_PREFIX, list_worktrees

REMOVED_COMMITS = "postroom/removed-commits"
"""In the clone's git directory. A worker that was kept may be merged only through the lead's removed commit."""
UNMERGED = "its work is on no branch of yours or of the remote"
_RUNNERS_PREFIX = "postroom/"


@dataclass(frozen=True, kw_only=True)
class Leftover:
    """One thing that may be removed, unless it has a `reason` to stay."""

    kind: Literal["worktree", "branch", "ref", "copy", "database", "folder", "stash"]
    name: str
    agent: str = ""
    commit: str = ""
    reason: str = ""
    command: str = ""
    """Removes it anyway. There is none for what is in use, or stays only along with something else."""


@dataclass(kw_only=True)
class Survey:
    leftovers: list[Leftover] = field(default_factory=list)
    places: list[AgentPlace] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)


def survey_clone(clone: Repository, data: Path) -> Survey:
    survey = Survey()
    tips = {ref.removeprefix("refs/heads/"): commit for ref, commit in clone.refs("refs/heads").items()}
    survey.places = list_places(clone, tips)
    refs = clone.refs(HANDED_OVER, BASES, KEPT)
    if survey.places or refs or any(branch.startswith(BRANCH_PREFIX) for branch in tips):
        survey.leftovers = _Judge(clone, data, survey, tips, refs).list_leftovers()
    return survey


class _Judge:
    """Reads the state of a clone once, and gives each leftover its reason to stay."""

    def __init__(
        self, clone: Repository, data: Path, survey: Survey, tips: dict[str, str], refs: dict[str, str]
    ) -> None:
        self._clone = clone
        self._data = data
        self._places = survey.places
        self._tips = tips
        self._refs = refs
        self._owners = {branch: place for place in self._places for branch in place.branches}
        self._claimed = {
            place.record.name: {claim.todo_id for claim in ClaimLog(data, place.folder).read() if claim.todo_id}
            for place in self._places
        }

        of_agents = {name for name in tips if name in self._owners or name.startswith((BRANCH_PREFIX, _RUNNERS_PREFIX))}
        targets = [tips[name] for name in tips.keys() - of_agents] + read_remote_tips(clone, survey.warnings)
        commits = [tips[name] for name in of_agents if not name.startswith(_RUNNERS_PREFIX) or name in self._owners]
        commits += [place.head for place in self._places if place.head]
        commits += [commit for place in self._places for commit in place.left_behind]
        handovers = {commit for ref, commit in refs.items() if ref.startswith(HANDED_OVER)}
        commits += [commit for ref, commit in refs.items() if ref.startswith(KEPT)]
        self._merged = MergedWork(clone, targets).select([*commits, *handovers, *read_removed_commits(clone)])
        self._merged |= _select_recommitted(clone, set(commits) - self._merged, handovers & self._merged)
        self._merged_trees = {clone.tree_of(commit) for commit in self._merged}
        self._worktrees = [str(folder) for folder in list_worktrees(clone).values()]
        self._usage = read_usage(find_team(clone.main_folder), set(map(_todo_of, refs)).union(*self._claimed.values()))

    def list_leftovers(self) -> list[Leftover]:
        worktrees = [self._describe_worktree(place, place.git_dir) for place in self._places if place.git_dir]
        kept = {worktree.agent for worktree in worktrees if worktree.reason}
        branches = self._list_branches(kept)
        others = [*self._list_refs(kept), *self._list_folders(kept), *self._list_databases(kept)]
        abandoned = [
            Leftover(kind="worktree", name=str(place.folder), agent=place.record.name)
            for place in self._places
            if place.is_abandoned
        ]
        return [*abandoned, *worktrees, *branches, *others, *self._list_stashes()]

    def _describe_worktree(self, place: AgentPlace, git_dir: Path) -> Leftover:
        use = self._usage.of_folder(place.folder) or self._usage.of_agent(place.record.name)
        force = ["--force", "--force"] if (git_dir / "locked").exists() else ["--force"]
        return Leftover(
            kind="worktree",
            name=str(place.folder),
            agent=place.record.name,
            commit=place.head,
            reason=use or self._judge_worktree(place, git_dir),
            command="" if use else shlex.join(["git", "worktree", "remove", *force, str(place.folder)]),
        )

    def _judge_worktree(self, place: AgentPlace, git_dir: Path) -> str:
        folder = place.folder
        reasons = [] if place.head in self._merged else [UNMERGED]
        for commit in place.left_behind:
            if commit not in self._merged:
                short = commit[:12]
                reasons.append(f"{short} was committed on a detached HEAD (to keep it: git branch NAME {short})")
        if (git_dir / "locked").exists():
            reasons.append("it is locked")
        if not os.path.lexists(folder):
            if (git_dir / "modules").exists() and not place.trash.exists():
                reasons.append("its folder is gone, but git has its submodules, whose commits may not be pushed")
            return "; ".join(reasons)
        inner = [other for other in self._worktrees if other.startswith(f"{folder}/")]
        reasons += [f"the worktree {other} is inside it" for other in inner]
        try:
            worktree = Repository(folder)
            if worktree.own_git_dir != git_dir:
                return "its folder no longer belongs to this clone"
            reasons += find_unsaved(worktree, self._clone.main_folder, self._merged_trees)
        except OSError as error:
            reasons.append(f"it cannot be compared: {error}")
        return "; ".join(reasons)

    def _list_branches(self, kept: set[str]) -> Iterator[Leftover]:
        removed = {str(place.folder) for place in self._places if place.git_dir and place.record.name not in kept}
        removed |= {str(place.folder) for place in self._places if place.is_abandoned}
        fields = self._clone("for-each-ref", "--format=%00%(refname)%00%(worktreepath)%00", "refs/heads").split("\0")
        folders = dict(zip(fields[1::3], fields[2::3], strict=True))
        for branch, commit in self._tips.items():
            place = self._owners.get(branch)
            if not (place or branch.startswith(BRANCH_PREFIX)):
                continue
            agent = place.record.name if place else ""
            folder = folders.get(f"refs/heads/{branch}")
            if commit not in self._merged:
                reason = UNMERGED
            elif not place:
                reason = "it is merged, but you or an earlier release of Postroom have made it"
            elif agent in kept:
                reason = f"{agent}'s worktree is kept"
            elif folder and folder not in removed:
                reason = f"it is checked out in {folder}"
            else:
                reason = self._usage.of_agent(agent)
            command = shlex.join(["git", "branch", "-D", branch])
            if place and (folder or commit in self._merged):
                command = ""
            elif folder and Path(folder) != self._clone.main_folder:
                command = f"{shlex.join(['git', 'worktree', 'remove', folder])} && {command}"
            yield Leftover(kind="branch", name=branch, agent=agent, commit=commit, reason=reason, command=command)

    def _list_refs(self, kept: set[str]) -> Iterator[Leftover]:
        """A base is made of other commits, and is needed as long as the work that is measured from it."""
        for ref, commit in self._refs.items():
            todo_id = _todo_of(ref)
            work = commit if ref.startswith(KEPT) else self._refs.get(ref_of(todo_id))
            reason = self._usage.of_todo(todo_id)
            command = ""
            if not reason and work and work not in self._merged:
                reason = UNMERGED
                command = shlex.join(["git", "update-ref", "-d", ref])
            for name in sorted(kept):  # the agent's next handover builds on it
                if not reason and todo_id in self._claimed[name]:
                    reason = f"{name}'s worktree is kept"
            yield Leftover(kind="ref", name=ref, commit=commit, reason=reason, command=command)

    def _list_stashes(self) -> Iterator[Leftover]:
        """All worktrees share one list of stashes, and a stash keeps the commits below it."""
        if not self._clone.resolve("refs/stash"):
            return
        entries = self._clone("log", "--walk-reflogs", "--format=%gd %gs", "refs/stash", "--")
        stashes = re.findall(r"^(\S+) (?:WIP on|On) (\S+):", entries, re.MULTILINE)
        for stash, branch in reversed(stashes):  # dropping one renumbers the older ones
            if branch in self._owners:
                command = shlex.join(["git", "stash", "drop", stash])
                yield Leftover(kind="stash", name=stash, reason=f"it was stashed on {branch}", command=command)

    def _list_databases(self, kept: set[str]) -> Iterator[Leftover]:
        for place in self._places:
            name = place.record.name
            reason = f"{name}'s worktree is kept" if name in kept else self._usage.of_agent(name)
            for owner in place.owners:
                for entry in Ledger(self._data, owner).read():
                    yield Leftover(kind="database", name=entry.name, agent=name, reason=reason)

    def _list_folders(self, kept: set[str]) -> Iterator[Leftover]:
        for place in self._places:
            name = place.record.name
            if place.trash.exists():  # a removal was interrupted
                yield Leftover(kind="folder", name=str(place.trash), agent=name)
            if place.git_dir or not place.folder.exists():  # otherwise that folder is the user's by now
                reason = f"{name}'s worktree is kept" if name in kept else ""
                for copy in list_local_folders(self._data, place.folder):
                    yield Leftover(kind="copy", name=str(copy), agent=name, reason=reason)


def _select_recommitted(clone: Repository, commits: set[str], handovers: set[str]) -> set[str]:
    """Return the commits that an agent has made of files which Postroom had already committed and handed over."""
    by_tree = {clone.tree_of(handover): handover for handover in handovers}
    recommitted = set()
    for commit in commits:
        handover = by_tree.get(clone.tree_of(commit))
        if handover and not clone.contains(commit, handover):  # otherwise it has later work, which was reverted
            recommitted.add(commit)
    return recommitted


def read_removed_commits(clone: Repository) -> list[str]:
    file = clone.git_dir / REMOVED_COMMITS
    return file.read_text().split() if file.exists() else []


def _todo_of(ref: str) -> str:
    return unquote(ref.rpartition("/")[2])
