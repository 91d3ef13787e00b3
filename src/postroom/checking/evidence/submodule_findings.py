"""Warn of submodules with which the checks pass here, although a recursive clone would get other files, or none."""

import os
import shlex

from postroom.checking.evidence.changes import Changes
from postroom.checking.findings import Finding
from postroom.git.repository import Repository
from postroom.git.submodule_mismatches import Mismatch
from postroom.git.submodules import was_recorded
from postroom.git.unpushed import UnpushedCommit, find_unpushed


def about_mismatch(mismatch: Mismatch) -> Finding:
    return Finding.about(mismatch.kind, [mismatch.path], commit=mismatch.commit, reason=mismatch.remedy)


def about_submodules(changes: Changes) -> list[Finding]:
    moved = {path: change.new.id for path, change in changes.all.items() if change.new.is_submodule}
    if not moved:
        return []
    repository = Repository(changes.git.folder)
    findings = [
        Finding.about(
            "submodule_unpushed", [unpushed.path], commit=unpushed.commit, reason=_push_command(repository, unpushed)
        )
        for unpushed in find_unpushed(repository, changes.base, changes.head)
    ]
    if paths := [path for path, commit in moved.items() if was_recorded(repository, changes.base, path, commit)]:
        command = shlex.join(["git", "restore", f"--source={changes.base:.12}", "-SW", "--recurse-submodules", *paths])
        findings.append(Finding.about("submodule_moved_back", paths, reason=command))
    return findings


def _push_command(repository: Repository, unpushed: UnpushedCommit) -> str:
    """Return a command for the top of the repository. If the commit is not here, it is one for its author's clone."""
    refspec = f"{unpushed.commit}:refs/heads/commit-{unpushed.commit:.7}"
    if not unpushed.folder:
        return shlex.join(["git", "-C", unpushed.path, "push", "origin", refspec])
    folder = os.path.relpath(unpushed.folder, repository.folder)
    return shlex.join(["git", "-C", folder, "push", unpushed.remote, refspec])
