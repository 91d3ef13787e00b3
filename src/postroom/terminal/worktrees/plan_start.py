"""Choose the commit at which a plan's steps begin, and the branch for its pull request."""

from typing import NamedTuple

from postroom.core.console import waiting_for
from postroom.core.plans import PlanStart
from postroom.core.repository import repository_name
from postroom.core.text import some_of
from postroom.errors import Invalid
from postroom.git.remotes import Upstream, default_remote, fetch, find_upstream
from postroom.git.repository import Repository

FETCH_TIMEOUT_S = 20
PARENT = "upstream"
"""The usual name of the remote for a fork's parent."""


class ChosenStart(NamedTuple):
    start: PlanStart
    notes: list[str]


class Fetched(NamedTuple):
    """A remote's branch. `tip` is "" if it has never been fetched."""

    upstream: Upstream
    tip: str
    failures: list[str]


def choose_start(clone: Repository, branch: str | None) -> ChosenStart:
    """Begin at the newest commit of a branch, by default the present one. Raise Invalid if there is no such branch."""
    name = branch or clone.query("branch", "--show-current")
    local = clone.resolve(f"refs/heads/{name}" if name else "HEAD")
    upstream = find_upstream(clone, f"refs/heads/{name}" if local else name) if name else None
    if not (local or upstream) and (remote := default_remote(clone)):
        upstream = Upstream(remote, name)
    fetched = fetch_newest(clone, upstream) if upstream else None
    tip = fetched.tip if fetched else ""
    if not (local or tip):
        raise Invalid(f"there is no branch {name}", hint="git branch --all")

    notes = []
    commit = tip
    if fetched and fetched.failures:
        notes.append(f"{fetched.failures[0].splitlines()[0]} The plan uses the commit that was fetched last.")
    if local and not (tip and clone.contains(tip, local)):
        if unpushed := _list_unpushed(clone, local):
            notes.append(f"It builds on commits that are not pushed: {some_of(unpushed)}.")
        if unpushed or not tip:
            commit = local
        else:
            notes.append(f"Your {name} has diverged from its upstream, so the plan begins at the upstream.")
    start = PlanStart(
        directory=str(clone.folder),
        repository=repository_name(clone.folder),
        commit=commit,
        target=fetched.upstream.branch if fetched else name,
        remote=fetched.upstream.remote if fetched else "",
    )
    return ChosenStart(start, notes)


def fetch_newest(clone: Repository, upstream: Upstream) -> Fetched:
    """Fetch a branch. In a fork that only follows its parent, that is the parent's branch of the same name."""
    own = _fetch(clone, upstream)
    if upstream.remote == PARENT or f"remote.{PARENT}.url" not in clone.config:
        return own
    parent = _fetch(clone, Upstream(PARENT, upstream.branch))
    return parent if parent.tip and own.tip and clone.contains(parent.tip, own.tip) else own


def _fetch(clone: Repository, upstream: Upstream) -> Fetched:
    tracking = f"refs/remotes/{upstream.remote}/{upstream.branch}"
    refspec = f"+refs/heads/{upstream.branch}:{tracking}"
    with waiting_for(f"{upstream.remote} to answer `git fetch`"):
        failures = fetch(clone, upstream.remote, refspec, timeout_s=FETCH_TIMEOUT_S)
    return Fetched(upstream, clone.resolve(tracking), failures)


def _list_unpushed(clone: Repository, commit: str) -> list[str]:
    """Without any remote, nothing is meant to be pushed."""
    if not default_remote(clone):
        return []
    return clone("log", "--no-show-signature", "--format=%h %s", commit, "--not", "--remotes", "--").splitlines()
