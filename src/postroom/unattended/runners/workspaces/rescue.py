"""Find the commits that exist only in an agent's clone, and bring them into the user's repository."""

from collections.abc import Sequence
from typing import NamedTuple

from postroom.git.clone import Clone
from postroom.git.gitdir import Refs
from postroom.git.repository import GitError

MAX_BRANCHES = 100


class Rescued(NamedTuple):
    """The result of a rescue."""

    branches: dict[str, str]
    """The branches to create, with their commits."""
    problems: list[str]
    """Why some commits remain only in the clone."""


def rescue(clone: Clone, refs: Refs, *, prefix: str, commit: str, known: Sequence[str], author: str) -> Rescued:
    """Copy a clone's unsaved commits, and name the branches for them.

    `commit`, each branch and each stash entry get a branch. Amended, reset or abandoned commits share one.
    """
    intake = clone.intake
    fetched = set(refs.below("refs/remotes/").values())
    rescued = Rescued({}, [refs.problem] if refs.problem else [])

    def take(commits: Sequence[str], *, beyond: Sequence[str], limit: int) -> list[str]:
        try:
            tips = intake.unsaved(commits, beyond)
        except GitError as error:
            rescued.problems.append(str(error))
            tips = [commit] if commit in commits and commit not in {"", *beyond} else []
        if len(tips) > limit:
            rescued.problems.append(f"they form more than {limit} separate branches")
        taken = []
        for tip in tips[:limit]:
            try:
                intake.take(tip)
                taken.append(tip)
            except GitError as error:
                rescued.problems.append(str(error))
        return taken

    branches = [tip for tip in refs.below("refs/heads/").values() if tip not in fetched]
    tips = take([commit, *branches, *refs.stashes], beyond=known, limit=MAX_BRANCHES)
    rescued.branches.update({f"{prefix}-saved-{tip[:10]}": tip for tip in tips})
    recorded = [refs.detached, *refs.named.values(), *refs.logged]
    if dropped := take(recorded, beyond=[*known, *tips, *fetched], limit=10 * MAX_BRANCHES):
        tree = clone.git.tree_of(dropped[0])
        tip = clone.git.by(author).commit(tree, dropped, "Keep commits that were amended, reset or abandoned")
        rescued.branches[f"{prefix}-reflog-{tip[:10]}"] = tip
    return rescued
