"""Transfer Git LFS objects with a forge's token. Git's own ways to do that, a filter and a hook, run without it."""

from collections.abc import Sequence
from contextlib import suppress

from postroom.runners.workspaces.git import Git, GitError, Repository


def is_used(git: Git, commits: Sequence[str]) -> bool:
    attributes = ("--", ".gitattributes", "*/.gitattributes")
    return bool(git.using(GIT_LITERAL_PATHSPECS="0").query("grep", "-lF", "filter=lfs", *commits, *attributes))


def download(git: Repository, remote: str, commits: Sequence[str]) -> None:
    """Fetch the objects of these commits. For what is missing, the checkout tries the user's own credentials."""
    if "filter.lfs.smudge" in git.config and is_used(git, commits):
        with suppress(GitError):
            git("lfs", "fetch", remote, *commits)
