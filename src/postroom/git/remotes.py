"""Identify a repository by its remotes, and fetch what a run starts from."""

import re
import shlex
import time
from contextlib import suppress
from fnmatch import fnmatchcase
from pathlib import Path
from typing import NamedTuple

from postroom.core.file_locks import LockBusy, locked
from postroom.git.clone import SHARED_REFS
from postroom.git.repository import FETCH_TIMEOUT_S, GitError, Repository

BRANCH_REMOTE = "postroom.remote"
"""The git setting that names the remote with the runs' branches. It comes with a run's variables for fetching."""
_URL = re.compile(r"[\w+]+://(?:[^/]*@)?(\[.+\]|[^/:]+)(?::\d*)?/(.+)")
_SCP = re.compile(r"(?:[^/:]*@)?([^/:]+):(?!//)(.+)")
_PROBE_TIMEOUT_S = 20
STALE_LOCK_S = 600
"""Git holds the lock of a ref for a moment, so an older one was left by a process that died."""


class RepositoryError(GitError):
    """Trouble with the repository or its remote that would hit any run."""


class Remote(NamedTuple):
    """A remote on a host."""

    name: str
    host: str
    """Lower case, without port or credentials."""
    repository: str
    """`owner/name`, or `group/subgroup/name` on GitLab."""


class Upstream(NamedTuple):
    """A branch on a remote."""

    remote: str
    branch: str


class BranchListing:
    """A repository's refs, and the branches that its remote has now. One request for these can save each fetch."""

    def __init__(self, git: Repository, remote: str | None) -> None:
        self.remote = remote
        self.on_remote = _list_branches(git, remote) if remote else None
        """Their commits by name, or None if the remote does not answer."""
        self.local = git.refs(*SHARED_REFS)

    def is_fetched(self, remote: str, pattern: str) -> bool:
        """Whether the remote-tracking branches that match a pattern are known to be up to date."""
        if remote != self.remote or self.on_remote is None:
            return False
        prefix = f"refs/remotes/{remote}/"
        wanted = {prefix + name: commit for name, commit in self.on_remote.items() if fnmatchcase(name, pattern)}
        present = {ref: commit for ref, commit in self.local.items() if fnmatchcase(ref, prefix + pattern)}
        return wanted == present


def list_remotes(repository: str | Path) -> list[Remote]:
    """Return the `hosted_remotes` of the repository in a folder."""
    return hosted_remotes(Repository(repository))


def hosted_remotes(git: Repository) -> list[Remote]:
    """Return the remotes that are on a host, `origin` first."""
    remotes = []
    for name in _names(git):
        rewritten_url = git("remote", "get-url", "--", name)  # applies `insteadOf`
        for url in (rewritten_url, git.config[f"remote.{name}.url"]):
            if match := _URL.fullmatch(url) or _SCP.fullmatch(url):
                path = match[2].strip("/").removesuffix(".git")
                remotes.append(Remote(name=name, host=match[1].lower(), repository=path))
                break
    return remotes


def default_remote(git: Repository) -> str | None:
    """Return `origin`, or else the first remote."""
    return next(iter(_names(git)), None)


def branch_remote(git: Repository) -> str | None:
    """Return the remote to which the runs' branches are pushed."""
    return git.config.get(BRANCH_REMOTE) or default_remote(git)


def fetch(
    git: Repository, remote: str, *arguments: str, stdin: str = "", timeout_s: float = FETCH_TIMEOUT_S
) -> list[str]:
    """Fetch from a remote or URL; return a warning if that fails."""
    command = ("fetch", "-q", "--no-tags", "--no-write-fetch-head")
    lock = git.git_dir / "postroom-fetch"
    lock.touch()
    try:
        with locked(lock, timeout_s=timeout_s):  # when two update the same ref at once, git fails one of them
            while True:
                try:
                    git.using(LC_ALL="C")(*command, remote, *arguments, stdin=stdin, timeout_s=timeout_s)
                    return []
                except GitError as error:
                    if not _remove_stale_lock(git, str(error)):
                        raise
    except (GitError, LockBusy) as error:
        return [re.sub(r"://[^/\s]*@", "://", f"Could not fetch from {remote}: {error}")]


def refresh(git: Repository, remote: str, *arguments: str) -> list[str]:
    """Fetch what a run starts from. A failure is a warning only if the remote is out of reach."""
    failure = fetch(git, remote, *arguments)
    if not failure:
        return []
    if "couldn't find remote ref" in failure[0]:
        raise GitError(f"{failure[0]}. Was that branch renamed or deleted?")
    if git.has_credentials or _list_branches(git, remote) is not None:
        if failure := fetch(git, remote, *arguments):
            raise RepositoryError(failure[0])
        return []
    return [f"The run may be out of date. {failure[0]}"]


def check_name(git: Repository, branch: str, listing: BranchListing) -> list[str]:
    """Refuse a branch like `a/b` if there is a branch `a`, here or on the forge: git cannot have both."""
    remote = listing.remote
    present = listing.local
    for name in map(str, Path(branch).parents[:-1]):
        ref = f"refs/heads/{name}"
        problem = f"Git cannot create {branch} beside the branch {name}"
        tracking = f"refs/remotes/{remote}/{name}"
        branch_tracking = f"refs/remotes/{remote}/{branch}"
        if ref in present:
            rename = shlex.join(["git", "branch", "-m", name, f"{name}-old"])
            raise RepositoryError(f"{problem} in {git.folder}. Rename that: {rename}")
        if listing.on_remote is None or branch_tracking in present:
            continue
        if name in listing.on_remote:
            if git.has_credentials:
                raise RepositoryError(f"{problem} on {remote}. Rename or delete that branch there.")
            return [f"{problem} on {remote}, so it cannot be pushed."]
        if tracking in present:
            git("update-ref", "-d", tracking)
    return []


def fetch_branch(git: Repository, branch: str, listing: BranchListing | None = None) -> list[str]:
    """Fetch the remote counterpart of a run's branch. A pattern is used because it may match nothing."""
    remote = branch_remote(git)
    if not remote or (listing and listing.is_fetched(remote, f"{branch}*")):
        return []
    return refresh(git, remote, "--prune", f"+refs/heads/{branch}*:refs/remotes/{remote}/{branch}*")


def fetch_counterpart(git: Repository, name: str, *, branch: str) -> str:
    """Return the head of a person's branch, for the run's `branch`.

    Its remote-tracking branch does not move, since the user's own `git push --force-with-lease` relies on that.
    """
    remote = branch_remote(git)
    ref = f"refs/postroom/fetched/{branch}"
    failures = refresh(git, remote, "--refmap=", f"+refs/heads/{name}:{ref}") if remote else ["There is no remote."]
    if failures:
        raise RepositoryError(f"The branch {name} cannot be fetched. {failures[0]}")
    commit = git.resolve(ref)
    git("update-ref", "-d", ref)
    return commit


def current_commit(
    git: Repository, revision: str, *, online: bool, warnings: list[str], listing: BranchListing | None = None
) -> str:
    """Resolve a revision. When online, a local branch that is behind its upstream stands for that upstream."""
    latest = ""
    upstream = find_upstream(git, revision) if online else None
    if upstream:
        remote, branch = upstream
        tracking = f"refs/remotes/{remote}/{branch}"
        if listing and tracking in listing.local and listing.is_fetched(remote, branch):
            latest = listing.local[tracking]
        else:
            warnings += refresh(git, remote, f"+refs/heads/{branch}:{tracking}")
            latest = git.resolve(tracking)
    local = git.resolve(revision)
    if not local:
        raise GitError(" ".join([f"{revision!r} is not a commit in {git.folder}.", *warnings]))
    if latest and git.contains(latest, local):
        return latest
    if latest:
        warnings.append(f"{revision} has unpushed commits, so the run uses it instead of {remote}/{branch}.")
    return local


def branch_name(git: Repository, revision: str) -> str:
    """Return what people call a base, or "" for a detached HEAD."""
    if upstream := find_upstream(git, revision):
        return upstream.branch
    return git.query("symbolic-ref", "--quiet", "--short", "HEAD") if revision == "HEAD" else revision


def find_upstream(git: Repository, revision: str) -> Upstream | None:
    """Return the remote and its branch that a revision names or tracks."""
    if not _names(git):
        return None
    ref = git.query("rev-parse", "--quiet", "--verify", "--symbolic-full-name", "--end-of-options", revision)
    section = f"branch.{ref.removeprefix('refs/heads/')}"
    name = (ref or revision).removeprefix("refs/remotes/")
    merge = git.config.get(f"{section}.merge")
    for remote in _names(git):
        if git.config.get(f"{section}.remote") == remote and merge:
            return Upstream(remote, merge.removeprefix("refs/heads/"))
        if name.startswith(f"{remote}/"):
            return Upstream(remote, name.removeprefix(f"{remote}/"))
    return None


def _names(git: Repository) -> list[str]:
    """Return the names of the remotes, `origin` first."""
    matches = (re.fullmatch(r"remote\.(.+)\.url", key) for key in git.config)
    names = [match[1] for match in matches if match]
    return sorted(names, key=lambda name: name != "origin")


def _list_branches(git: Repository, remote: str) -> dict[str, str] | None:
    """Map a remote's branches to their commits. Return None if it does not answer."""
    try:
        output = git("ls-remote", "--heads", remote, timeout_s=_PROBE_TIMEOUT_S)
    except GitError:
        return None
    return {name: commit for commit, name in re.findall(r"(\w+)\trefs/heads/(.+)", output)}


def _remove_stale_lock(git: Repository, message: str) -> bool:
    """Remove the lock that a failed fetch names, if it is old and guards only a remote-tracking branch."""
    if match := re.search(r"Unable to create '(.+\.lock)': File exists", message):
        lock = (git.folder / match[1]).resolve()
        with suppress(OSError):  # the caller then reports the failed fetch
            if lock.is_relative_to(git.git_dir / "refs/remotes") and lock.stat().st_mtime < time.time() - STALE_LOCK_S:
                lock.unlink()
                return True
    return False
