"""Tell the commits that a plan's steps have made from those that somebody else has added."""

from collections.abc import Iterable
from contextlib import suppress

from postroom.core.work import Work
from postroom.git.merging import merge_commit
from postroom.git.objects import list_commits
from postroom.git.repository import Git, GitError, Repository


def list_step_commits(git: Git, works: Iterable[Work]) -> set[str]:
    """Return the commits that are known to be these steps' own. Only a check records where a step has begun."""
    commits = set()
    for work in works:
        if work.base and git.resolve(work.base):
            commits.update(list_commits(git, str(work.commit), published=[work.base]))
    return commits


def is_plain_merge(git: Repository, commit: str) -> bool:
    """Whether a commit only merges two others, and so has no change of its own."""
    parents = git("rev-parse", f"{commit}^@").split()
    with suppress(GitError):  # somebody has resolved a conflict
        return len(parents) == 2 and git.tree_of(merge_commit(git, *parents)) == git.tree_of(commit)
    return False
