"""Find out which commits a plan's steps have made, and whether a branch still has the files that were checked."""

import os
from collections.abc import Iterable
from contextlib import suppress

from postroom.core.work import Tip, Work
from postroom.git.merging import merge_commit
from postroom.git.objects import list_commits
from postroom.git.repository import Git, GitError, Repository

TIMEOUT_S = 10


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


def find_tip(work: Work) -> Tip | None:
    """Return None if the branch cannot be read, as on another machine."""
    directory = work.clone or work.directory
    if not (directory and os.path.isabs(directory)):
        return None
    git = Git(directory, GIT_ALLOW_PROTOCOL="", GIT_NO_LAZY_FETCH="1")
    branch = f"refs/heads/{work.branch}"
    with suppress(GitError, ValueError):
        revisions = (branch, f"{branch}^{{tree}}", f"{work.commit}^{{tree}}")
        tip, tree, checked = git("rev-parse", *revisions, timeout_s=TIMEOUT_S).split()
        return Tip(tip, has_checked_files=tree == checked)
    return None
