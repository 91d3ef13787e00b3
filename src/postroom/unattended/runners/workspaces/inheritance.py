"""Find the commits of its predecessors that a step has to start from."""

from collections.abc import Sequence
from pathlib import Path

from postroom.git import remotes
from postroom.git.repository import GitError, Repository
from postroom.unattended.runners.job import Inherited


def find_commits(
    git: Repository, inherited: Sequence[Inherited], *, base: str, online: bool, warnings: list[str]
) -> dict[str, str]:
    """Return the commits by branch; raise GitError rather than start without one. The base is fetched already."""
    commits = {}
    for work in inherited:
        branch = work["branch"]
        commit = work["commit"]
        folder = work["repository"]
        if folder != str(git.folder) and work["base_commit"] and not git.resolve(work["base_commit"]):
            warnings.append(
                f"The predecessor's branch {branch} is not merged: it was made in {folder}, "
                "from a commit that this repository lacks."
            )
            continue
        upstream = remotes.find_upstream(git, base) if work["is_merged"] and online else None
        if upstream:
            name = "/".join(upstream)  # after a squash merge, only the base has the reviewed work
            if name not in commits:
                failures = remotes.fetch(git, upstream.remote, f"+refs/heads/{upstream.branch}:refs/remotes/{name}")
                if failures:
                    raise GitError(f"The merge of the predecessor's branch {branch} cannot be fetched. {failures[0]}")
            commits[name] = git.resolve(f"refs/remotes/{name}")
        elif _obtain(git, work, online=online):
            name = branch if work["base_commit"] else commit[:12]  # several steps in a terminal may share a branch
            commits[name] = commit
        else:
            remedy = f"Push its branch {branch}" if branch else "Push it to a branch"
            raise GitError(
                f"The predecessor's commit {commit[:12]} is not in {git.folder}. "
                f"{remedy} from {folder}, or fetch it here, and retry."
            )
    return commits


def _obtain(git: Repository, work: Inherited, *, online: bool) -> bool:
    """Fetch a predecessor's commit if it is missing, and return whether it is here now."""
    if (
        not git.resolve(work["commit"]) and work["repository"] and Path(work["repository"]).is_dir()
    ):  # another clone on this machine
        remotes.fetch(git, work["repository"], work["commit"])
    if not git.resolve(work["commit"]) and online and work["branch"]:
        remotes.fetch_branch(git, work["branch"])
    return bool(git.resolve(work["commit"]))
