"""Write the command with which an agent gets the work of earlier steps."""

import re
import shlex
from contextlib import suppress

from postroom.core.work import Checkout, command_to_merge
from postroom.git.repository import Git, GitError

USUAL_BASES = ("main", "master", "trunk", "develop")


def write_merge_command(checkout: Checkout, commits: list[str], title: str) -> str:
    """Merge only what the checkout needs. On a default branch, first make a branch that is named after `title`."""
    default_branches = list(USUAL_BASES)
    if commits and checkout.directory and checkout.commit:
        git = Git(checkout.directory, GIT_ALLOW_PROTOCOL="", GIT_NO_LAZY_FETCH="1")
        with suppress(GitError, ValueError):  # the folder is on another machine, or has not fetched a commit
            default_branches += git("for-each-ref", "--format=%(symref:lstrip=3)", "refs/remotes/*/HEAD").split()
            # The claim may have moved the folder since its caller has named the commit.
            own = list(filter(None, [git.resolve("HEAD") or checkout.commit, git.resolve("MERGE_HEAD")]))
            commits = [commit for commit in git.independent([*own, *commits]) if commit not in own]
    if not commits or checkout.branch not in default_branches:
        return command_to_merge(commits)
    words = re.findall(r"[a-z0-9]{1,20}", title.lower())[:4] or ["merge"]
    has_left = f"git branch --show-current | grep -qvxF -- {shlex.quote(checkout.branch)}"  # for a branch of its own
    return f"{has_left} || git switch -c {'-'.join(words)}-{commits[-1][:4]} && {command_to_merge(commits)}"
