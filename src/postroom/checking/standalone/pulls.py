"""Fetch a pull request with the user's own git. No branch or other ref of the clone moves."""

import re
import shlex
from collections.abc import Mapping, Sequence
from typing import Any
from urllib.parse import urlsplit

from postroom.checking.findings import Base
from postroom.checking.outcome import CannotCheck
from postroom.checking.standalone.model import Revisions
from postroom.git import remotes
from postroom.git.repository import FETCH_TIMEOUT_S, Repository

_PATH = re.compile(r"/(.+?)(?:/-)?/(?:pulls?|merge_requests)/([0-9]{1,9})(?:[/.].*)?")


def main_remote(git: Repository) -> str | None:
    """Return the remote that has the pull requests. In a fork's clone, that is `upstream`."""
    return "upstream" if "remote.upstream.url" in git.config else remotes.default_remote(git)


def names_pull(git: Repository, ref: str) -> bool:
    """Whether a text is a pull request's URL or number. A branch or tag of the same name comes first."""
    if re.fullmatch(r"[#!][0-9]{1,9}|[0-9]{1,6}", ref):
        return not any(git.resolve(f"refs/{kind}/{ref}") for kind in ("heads", "tags"))
    return ref.startswith(("http://", "https://"))


def fetch_pull(git: Repository, ref: str, *, base: Base | None, sources: Sequence[Mapping[str, Any]]) -> Revisions:
    """Return a pull request's head and, unless there is a `base`, the present tip of its target."""
    remote, number = _locate(git, ref)
    head = _fetch(git, remote, f"refs/pull/{number}/head", f"refs/merge-requests/{number}/head")
    if not head:
        raise CannotCheck(f"{remote} has no pull request {number}", hint="postroom verify URL-OF-THE-PULL-REQUEST")
    description = ""
    if not base:
        branch, description = _ask_forge(git, remote, number, sources)
        base = Base(_fetch(git, remote, f"refs/heads/{branch}"), f"{remote}/{branch}")
        if not base.commit:
            raise CannotCheck(f"its target {base.name} is gone", hint=f"postroom verify {number} --base BRANCH")
    return Revisions(head, f"pull request {number}", base, subject=f"{remote}#{number}", description=description)


def _locate(git: Repository, ref: str) -> tuple[str, int]:
    """Return a pull request's remote and number. A URL must be that of a remote, since the base is trusted."""
    if "://" not in ref:
        name = main_remote(git)
        if not name:
            raise CannotCheck("this clone has no remote with pull requests", hint="git remote add origin URL")
        return name, int(ref.lstrip("#!"))
    url = urlsplit(ref)
    path = _PATH.fullmatch(url.path)
    if not path:
        raise CannotCheck("that is not the URL of a pull request", hint="postroom verify NUMBER")
    repository, number = path.groups()
    for remote in remotes.hosted_remotes(git):
        if remote.host == url.hostname and remote.repository.lower() == repository.lower():
            return remote.name, int(number)
    raise CannotCheck(
        f"no remote of this clone is {repository} on {url.hostname}",
        hint=f"add it with `git remote add`; if a remote has it under another address: postroom verify {number}",
    )


def _fetch(git: Repository, remote: str, *refs: str) -> str:
    """Return the commit of whichever of the refs the remote has, or ""."""
    for line in git("ls-remote", remote, *refs, timeout_s=FETCH_TIMEOUT_S).splitlines():
        commit, _, ref = line.partition("\t")
        if ref in refs:
            if failures := remotes.fetch(git, remote, "--refmap=", commit):
                raise CannotCheck(failures[0], hint=shlex.join(["git", "fetch", remote, ref]))
            return commit
    return ""


def _ask_forge(git: Repository, remote: str, number: int, sources: Sequence[Mapping[str, Any]]) -> tuple[str, str]:
    """Return a pull request's target branch and its description. A pass against a guess would prove nothing."""
    from postroom.forges.errors import ForgeError  # these take longer to load than an unchanged branch takes to answer
    from postroom.forges.remotes import read_target

    try:
        return read_target(git("remote", "get-url", "--", remote), number, sources)
    except ForgeError as error:
        hint = f"postroom verify {number} --base {remote}/BRANCH, or set your token for the forge, such as GH_TOKEN"
        raise CannotCheck(f"the target of pull request {number} is unknown: {error}", hint=hint) from None
