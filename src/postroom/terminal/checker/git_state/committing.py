"""Commit the files that an agent has left uncommitted. The commit may be merged into the project's history."""

import os
import time
from functools import partial
from typing import NamedTuple

from postroom.checking.leaks import Search
from postroom.core.check_requests import CheckRequest
from postroom.git.authorship import Authorship, Committer
from postroom.git.repository import GitError, Repository
from postroom.git.uncommitted import Uncommitted, commit_work
from postroom.provisioning.settings import read_secret_files
from postroom.sandbox.environment import Secrets

_COMMIT_HOOKS = ("pre-commit", "commit-msg")
_UNSIGNED = "Postroom could not sign its commit of the uncommitted files, although git is set to sign"


class Committed(NamedTuple):
    commit: str
    warnings: list[str]


def commit_without_secrets(
    git: Repository, *, head: str, base: str, secrets: dict[str, str] | None = None
) -> Uncommitted:
    """Commit a folder's uncommitted work, except for the files that a runner would not publish."""
    find_blobs = partial(_find_secret_blobs, git, secrets or {})
    return commit_work(git, head=head, base=base, private=(), find_secret_blobs=find_blobs)


def _find_secret_blobs(git: Repository, secrets: dict[str, str], commit: str, parents: list[str]) -> set[str]:
    search = Search(secrets=secrets | Secrets().environment({}).secrets | read_secret_files(git))
    return {leak.object_id for leak in search.find(git, commit, published=parents)}


def commit_files(git: Repository, tree: str, parents: list[str], request: CheckRequest) -> Committed:
    """The commit gets the user's name and the todo's title. It is signed only if it is handed over."""
    if len(parents) == 1 and git.tree_of(parents[0]) == tree:
        return Committed(parents[0], [])
    message = request.title or "Uncommitted work"
    warnings = []
    if hooks := _list_hooks(git):
        warnings.append(
            f"Postroom commits the uncommitted files without git's hooks, so no {hooks[0]} hook has seen them"
        )
    committed = commit_as_user(git, tree, parents, message, agent=request.agent, signs=request.kind == "completion")
    return Committed(committed.commit, [*warnings, *committed.warnings])


def commit_as_user(
    git: Repository, tree: str, parents: list[str], message: str, *, agent: str, signs: bool
) -> Committed:
    if signs and git.is_set("commit.gpgsign"):
        committer = Committer(git, Authorship())
        date = f"@{int(time.time())} {time.strftime('%z')}"
        commit = committer.commit(tree, parents, message, author=None, date=date)
        return Committed(commit, [_UNSIGNED] if committer.notes else [])
    try:
        return Committed(git.commit(tree, parents, message), [])
    except GitError:  # git does not know the user's name
        return Committed(git.by(agent).commit(tree, parents, message), [])


def _list_hooks(git: Repository) -> list[str]:
    """Return the hooks that could refuse a commit: they are files, or settings."""
    folder = git.folder / os.path.expanduser(git.config.get("core.hookspath") or git.git_dir / "hooks")
    configured = [event for key, event in git.config.items() if key.startswith("hook.") and key.endswith(".event")]
    return [name for name in _COMMIT_HOOKS if os.access(folder / name, os.X_OK) or name in configured]
