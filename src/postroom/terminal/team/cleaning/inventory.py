"""List the agents' worktrees, and the branches that were made for them or in them."""

import itertools
import re
from dataclasses import dataclass, replace
from pathlib import Path

from postroom.git.repository import Git, Repository
from postroom.provisioning.templates import choose_name
from postroom.terminal.checker.git_state.bases import DefaultBranch
from postroom.terminal.worktrees.provenance import AGENT_FILE, WorktreeRecord, read_records
from postroom.terminal.worktrees.worktree import BRANCH_PREFIX, is_abandoned, list_worktrees

_REFLOG = ("log", "--walk-reflogs", "--no-show-signature", "--date=unix", "--format=%gd %gs")
_SWITCH = re.compile(r"@\{(\d+)\} checkout: moving from \S+ to (\S+)$", re.MULTILINE)
_FROM_DETACHED = re.compile(r"\w+ checkout: moving from [0-9a-f]{40,64} to ")
_CREATION = re.compile(r"@\{(\d+)\} branch: Created from .*\Z")


@dataclass(frozen=True, kw_only=True)
class AgentPlace:
    """What one agent has in a clone."""

    record: WorktreeRecord
    """Brought up to date, and not saved."""
    git_dir: Path | None
    """That of its worktree, while git lists one."""
    head: str
    branches: list[str]
    left_behind: list[str]
    """The commits that were made on a detached HEAD, from which the agent has switched away."""
    is_abandoned: bool
    """A launch was killed before the folder had any file. There is no `git_dir` then."""

    @property
    def folder(self) -> Path:
        return Path(self.record.folder)

    @property
    def owners(self) -> list[str]:
        """The values of `{name}` for the agent and for its checks."""
        agent = self.record.name
        return [choose_name(self.folder, agent=agent, role=""), choose_name(self.folder, agent=agent, role="check")]

    @property
    def trash(self) -> Path:
        """The name of the folder while it is being deleted."""
        return self.folder.with_name(f".{self.folder.name}.postroom-removed")


def list_places(clone: Repository, tips: dict[str, str]) -> list[AgentPlace]:
    """`tips` has the commit of each local branch."""
    worktrees = list_worktrees(clone)
    git_dirs = {(path / AGENT_FILE).read_text(): path for path in worktrees if (path / AGENT_FILE).exists()}
    default_branch = DefaultBranch.read(clone).name
    places = []
    for name, record in read_records(clone).items():
        others = {branch: tip for branch, tip in record.other_branches.items() if tips.get(branch) == tip}
        head = ""
        left_behind = []
        git_dir = git_dirs.get(name)
        has_checkout = git_dir is not None and (git_dir / "index").exists()
        abandoned = not has_checkout and is_abandoned(clone, Path(record.folder))
        if abandoned:
            git_dir = None
        if git_dir:
            git = clone.using(GIT_DIR=str(git_dir))
            head = git.resolve("HEAD")
            made = _list_made_branches(git, tips) if head else []
            left_behind = _list_left_behind(git) if head else []
            others |= {branch: tips[branch] for branch in made if branch != default_branch}
            record = replace(record, folder=str(worktrees[git_dir]))
        own = [BRANCH_PREFIX + name] if record.has_made_branch and BRANCH_PREFIX + name in tips else []
        record = replace(record, other_branches=others)
        place = AgentPlace(
            record=record,
            git_dir=git_dir,
            head=head,
            branches=sorted({*own, *others}),
            left_behind=left_behind,
            is_abandoned=abandoned,
        )
        places.append(place)
    return places


def _list_left_behind(worktree: Git) -> list[str]:
    """Only the worktree's reflog names them, and git deletes that with the worktree."""
    entries = worktree("log", "--walk-reflogs", "--no-show-signature", "--format=%H %gs", "HEAD", "--").split("\n")
    commits = []
    for entry, previous in itertools.pairwise(entries):
        commit, _, action = previous.partition(" ")
        is_left = _FROM_DETACHED.match(entry) and not entry.startswith(commit)
        if is_left and not action.startswith("checkout: ") and not worktree.refs(f"--contains={commit}"):
            commits.append(commit)
    return commits


def _list_made_branches(worktree: Git, tips: dict[str, str]) -> list[str]:
    """Git does not record where a branch was made. But `switch -c` makes it in the moment of the switch."""
    made = []
    for switched_at, branch in _SWITCH.findall(worktree(*_REFLOG, "HEAD", "--")):
        creation = _CREATION.search(worktree(*_REFLOG, f"refs/heads/{branch}", "--")) if branch in tips else None
        if creation and 0 <= int(switched_at) - int(creation[1]) <= 1:
            made.append(branch)
    return made
