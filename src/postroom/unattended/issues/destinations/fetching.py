"""Which remotes of a runner's clone are a source's repository and its fork, and how git gets the token for them."""

import asyncio
import re
from collections.abc import Mapping
from contextlib import suppress
from typing import NamedTuple
from urllib.parse import urlsplit

from postroom.core.settings import Runner
from postroom.forges.accounts import has_name
from postroom.forges.errors import ForgeError
from postroom.forges.forge import Forge
from postroom.git.remotes import BRANCH_REMOTE, Remote
from postroom.sources.registry import Sources
from postroom.sources.settings import Source
from postroom.unattended.issues.origin import Origin, open_forge
from postroom.unattended.runners.checkout import Checkout

FORK_REMOTE = "postroom-fork"
"""Stands for a fork that the clone has no remote for."""


class _ForgeRemote(NamedTuple):
    """A remote of the clone that is on a source's forge."""

    name: str
    url: str
    repository: str


async def variables(sources: Sources, runner: Runner, origin: Origin | None) -> dict[str, str]:
    """Return git's variables for the source that covers the runner's clone. An SSH remote is read over HTTP."""
    usable = [source for source in sources.all.values() if source.is_forge and source.token]
    if not usable:
        return {}
    if origin:
        usable.sort(key=lambda source: source.name != origin.source)
    remotes, in_use = await asyncio.to_thread(_read_remotes, runner)
    for source in usable:
        on_forge = _on_forge(remotes, runner, source)
        for remote in on_forge:
            if not (source.fork or remote.name in in_use):
                continue
            with suppress(ForgeError):  # the user's own credentials may still work
                if forge := await _connect(sources, source, remote.repository, origin):
                    settings = _branch_settings(forge, remote, on_forge)
                    return forge.git_environment(instead_of=remote.url, settings=settings)
    return {}


async def _connect(sources: Sources, source: Source, repository: str, origin: Origin | None) -> Forge | None:
    """Connect to a repository, if the source lists it or the work has come from it."""
    if origin and origin.source == source.name and has_name([origin.repository], repository):
        forge, _ = await open_forge(sources.forges, origin)  # git follows no rename
        return forge
    if has_name(source.repositories, repository):
        return await sources.forges.get(source.name, repository)
    return None


def remote_of(runner: Runner, source: Source, origin: Origin) -> str | None:
    """Return the remote that has an origin's pull requests and their bases, or else the default one. Blocks."""
    checkout = Checkout(runner.repository)
    remote = _find(_on_forge(checkout.hosted_remotes(), runner, source), origin.repository)
    return remote.name if remote else checkout.default_remote()


def repository_of(runner: Runner, source: Source) -> str:
    """Return the repository on a source's forge that a runner works for, or "". Blocks."""
    checkout = Checkout(runner.repository)
    on_forge = _on_forge(checkout.hosted_remotes(), runner, source)
    candidates = [remote for remote in on_forge if not has_name([source.fork], remote.repository)]
    if len(candidates) > 1:  # prefer a listed repository, then the remote of the base branch
        base = checkout.remote_with(runner.base)
        candidates.sort(key=lambda remote: (not has_name(source.repositories, remote.repository), remote.name != base))
    return candidates[0].repository if candidates else ""


def _read_remotes(runner: Runner) -> tuple[dict[Remote, str], set[str | None]]:
    """Return the remotes, and the names of those that a run fetches from by itself: the first, and the base's."""
    checkout = Checkout(runner.repository)
    remotes = checkout.hosted_remotes()
    names = [remote.name for remote in remotes]
    return remotes, {*names[:1], checkout.remote_with(runner.base) if len(names) > 1 else None}


def _on_forge(remotes: Mapping[Remote, str], runner: Runner, source: Source) -> list[_ForgeRemote]:
    """Return the remotes that are on a source's forge.

    Any SSH host may be an alias of the forge, if the settings connect its repository with the runner.
    """
    address = urlsplit(source.base_url)
    on_forge = []
    known = [*runner.serves, source.fork] if source.queue in runner.queues or source.name == runner.publish_to else []
    for remote, url in remotes.items():
        name = remote.repository.removeprefix(f"{address.path.strip('/')}/")
        if remote.host == address.hostname or (has_name(known, name) and not re.match("https?:", url)):
            on_forge.append(_ForgeRemote(remote.name, url, name))
    return on_forge


def _find(remotes: list[_ForgeRemote], repository: str) -> _ForgeRemote | None:
    return next((remote for remote in remotes if has_name([repository], remote.repository)), None)


def _branch_settings(forge: Forge, upstream: _ForgeRemote, remotes: list[_ForgeRemote]) -> list[tuple[str, str]]:
    """Return the git settings with which a run fetches its branch from where it is pushed."""
    if not forge.fork:
        return [(BRANCH_REMOTE, upstream.name)]
    if fork := _find(remotes, forge.location.fork):
        return [(BRANCH_REMOTE, fork.name), *forge.fork.git_rewrites(fork.url)]
    return [(BRANCH_REMOTE, FORK_REMOTE), (f"remote.{FORK_REMOTE}.url", forge.fork.git_url)]
