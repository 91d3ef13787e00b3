"""Read the tip of a step's branch, to tell whether it still has the files that were checked."""

import os
from contextlib import suppress

from postroom.core.work import Tip, Work
from postroom.git.repository import Git, GitError

TIMEOUT_S = 10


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
