"""Warn of a submodule's commit that only this machine has. The checks pass with it, but a recursive clone fails."""

import os
import shlex

from postroom.git.repository import Repository
from postroom.git.unpushed import UnpushedCommit, find_unpushed
from postroom.verify.evidence.changes import Changes
from postroom.verify.evidence.model import Finding


def about_submodules(changes: Changes) -> list[Finding]:
    if not any(change.new.is_submodule for change in changes.all.values()):
        return []
    repository = Repository(changes.git.folder)
    return [
        Finding.about(
            "submodule_unpushed", [unpushed.path], commit=unpushed.commit, reason=_push_command(repository, unpushed)
        )
        for unpushed in find_unpushed(repository, changes.base, changes.head)
    ]


def _push_command(repository: Repository, unpushed: UnpushedCommit) -> str:
    """Return a command for the top of the repository. If the commit is not here, it is one for its author's clone."""
    refspec = f"{unpushed.commit}:refs/heads/commit-{unpushed.commit:.7}"
    if not unpushed.folder:
        return shlex.join(["git", "-C", unpushed.path, "push", "origin", refspec])
    folder = os.path.relpath(unpushed.folder, repository.folder)
    return shlex.join(["git", "-C", folder, "push", unpushed.remote, refspec])
