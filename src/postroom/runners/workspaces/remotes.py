"""Identify a repository by its remotes, and fetch what a run starts from."""

import fcntl
import re
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import NamedTuple

from postroom.runners.workspaces.git import FETCH_TIMEOUT_S, GitError, Repository

BRANCH_REMOTE = "postroom.remote"
"""The git setting that names the remote with the runs' branches. It comes with a run's variables for fetching."""
_URL = re.compile(r"[\w+]+://(?:[^/]*@)?(\[.+\]|[^/:]+)(?::\d*)?/(.+)")
_SCP = re.compile(r"(?:[^/:]*@)?([^/:]+):(?!//)(.+)")


class Remote(NamedTuple):
    name: str
    host: str
    """Lower case, without port or credentials."""
    repository: str
    """`owner/name`, or `group/subgroup/name` on GitLab."""


def list_remotes(repository: str | Path) -> list[Remote]:
    """Return the remotes that are on a host, `origin` first."""
    git = Repository(repository)
    remotes = []
    for name in _names(git):
        urls = (git("remote", "get-url", "--", name), git.config[f"remote.{name}.url"])  # with and without insteadOf
        if found := next((match for url in urls if (match := _URL.fullmatch(url) or _SCP.fullmatch(url))), None):
            path = found[2].strip("/").removesuffix(".git")
            remotes.append(Remote(name=name, host=found[1].lower(), repository=path))
    return remotes


def default_remote(git: Repository) -> str | None:
    return next(iter(_names(git)), None)


def branch_remote(git: Repository) -> str | None:
    """Return the remote to which the runs' branches are pushed."""
    return git.config.get(BRANCH_REMOTE) or default_remote(git)


def fetch(git: Repository, remote: str, *arguments: str) -> list[str]:
    """Fetch from a remote or URL; return a warning if that fails."""
    try:
        with _fetch_lock(git):
            git("fetch", "-q", "--no-tags", "--no-write-fetch-head", remote, *arguments, timeout_s=FETCH_TIMEOUT_S)
    except GitError as error:
        return [re.sub(r"://[^/\s]*@", "://", f"Could not fetch from {remote}, so the run may be out of date: {error}")]
    return []


def fetch_branch(git: Repository, branch: str) -> list[str]:
    """Fetch the remote counterpart of a run's branch. A pattern is used because it may match nothing."""
    remote = branch_remote(git)
    return fetch(git, remote, "--prune", f"+refs/heads/{branch}*:refs/remotes/{remote}/{branch}*") if remote else []


def current_commit(git: Repository, revision: str, *, online: bool, warnings: list[str]) -> str:
    """Resolve a revision. When online, a local branch that is behind its upstream stands for that upstream."""
    latest = ""
    if online and (upstream := find_upstream(git, revision)):
        remote, branch = upstream
        tracking = f"refs/remotes/{remote}/{branch}"
        warnings += fetch(git, remote, f"+refs/heads/{branch}:{tracking}")
        latest = git.resolve(tracking)
    if not (local := git.resolve(revision)):
        raise GitError(" ".join([f"{revision!r} is not a commit in {git.folder}.", *warnings]))
    if latest and git.contains(latest, local):
        return latest
    if latest:
        warnings.append(f"{revision} has unpushed commits, so the run uses it instead of {remote}/{branch}.")
    return local


def find_upstream(git: Repository, revision: str) -> tuple[str, str] | None:
    """Return the remote and its branch that a revision names or tracks."""
    ref = git.query("rev-parse", "--quiet", "--verify", "--symbolic-full-name", "--end-of-options", revision)
    section = f"branch.{ref.removeprefix('refs/heads/')}"
    name = (ref or revision).removeprefix("refs/remotes/")
    for remote in _names(git):
        if git.config.get(f"{section}.remote") == remote and (merge := git.config.get(f"{section}.merge")):
            return remote, merge.removeprefix("refs/heads/")
        if name.startswith(f"{remote}/"):
            return remote, name.removeprefix(f"{remote}/")
    return None


def _names(git: Repository) -> list[str]:
    names = [found[1] for key in git.config if (found := re.fullmatch(r"remote\.(.+)\.url", key))]
    return sorted(names, key=lambda name: name != "origin")


@contextmanager
def _fetch_lock(git: Repository) -> Iterator[None]:
    """Serialise fetches: when two update the same ref at once, git fails one of them."""
    deadline = time.monotonic() + FETCH_TIMEOUT_S
    with (git.git_dir / "postroom-fetch").open("w") as file:
        while True:
            try:
                fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
                break
            except BlockingIOError:
                if time.monotonic() > deadline:
                    raise GitError("another run is still fetching") from None
                time.sleep(0.02)
        yield
