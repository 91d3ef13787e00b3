"""Decide which remote of a clone has the issues, and which gets the branches."""

import asyncio
from collections.abc import Callable, Mapping
from contextlib import suppress
from typing import NamedTuple
from urllib.parse import urlsplit

from postroom.core.dialog import Dialog
from postroom.errors import Conflict, PostroomError
from postroom.forges.connect import connect, locate, parse_remote
from postroom.forges.credentials import Credential
from postroom.forges.errors import Denied, ForgeError, Missing, Moved, UnknownForge
from postroom.forges.forge import Forge
from postroom.forges.model import Access, Location, Repository
from postroom.git import remotes
from postroom.git import repository as git
from postroom.unattended.onboarding.checkout import Checkout
from postroom.unattended.onboarding.plan import Plan


class _Choice(NamedTuple):
    """The remote that has the issues."""

    remote: str
    fork: str
    """The repository that gets the branches, if it is another one."""


def choose(
    checkout: Checkout, plan: Plan, find_credential: Callable[[], Credential], *, is_named: bool, dialog: Dialog
) -> tuple[Checkout, Location]:
    """Return the checkout and the location of the remote that has the issues. `is_named` means that it was given.

    The forge is asked only about a new clone with several remotes on it.
    """
    clone = git.Repository(checkout.root)
    locations = asyncio.run(_locate_remotes(clone, checkout, plan.location))
    choice = _find_in_settings(checkout, plan, locations, is_named=is_named)
    if not choice and len(locations) > 1:
        account, repositories = _query_forge(plan.location, locations, find_credential, dialog)
        choice = _choose_among_forks(clone, checkout.remote, repositories, account, is_named=is_named, dialog=dialog)
    if not choice:
        return checkout, plan.location
    if choice.remote != checkout.remote:
        checkout = Checkout.find(checkout.root / checkout.directory, choice.remote)
    return checkout, locations[choice.remote].model_copy(update={"fork": choice.fork})


def _find_in_settings(
    checkout: Checkout, plan: Plan, locations: Mapping[str, Location], *, is_named: bool
) -> _Choice | None:
    """Return the choice that an existing source stands for."""
    candidates = [checkout.remote] if is_named else list(locations)
    for remote in candidates:
        for source in plan.sources_on_forge:
            is_for_clone = remote == checkout.remote or source.fork.lower() == plan.location.repository.lower()
            if is_for_clone and source.polls(locations[remote].repository):
                return _Choice(remote, source.fork)
    return None


def _query_forge(
    location: Location, locations: Mapping[str, Location], find_credential: Callable[[], Credential], dialog: Dialog
) -> tuple[str, dict[str, Repository]]:
    """Return the token's account and the repositories by remote, once the user has agreed to the requests."""
    try:
        credential = find_credential()
        question = f"Ask {location.url} whether a remote is a fork, with the token from {credential.origin}?"
        if not (dialog.yes or dialog.confirm(question, default=True)):
            raise Conflict("not confirmed, so nothing was changed", hint="repeat the command with --yes")
        with dialog.waiting("asking the forge"):
            return asyncio.run(_fetch_repositories(locations, credential.token))
    except ForgeError as error:
        raise PostroomError(str(error), hint=error.hint or None) from None


def _choose_among_forks(
    clone: git.Repository,
    own_remote: str,
    repositories: Mapping[str, Repository],
    account: str,
    *,
    is_named: bool,
    dialog: Dialog,
) -> _Choice | None:
    """Choose between a fork and its parent. Return None if the clone has no such pair of remotes."""
    parents = [remote for remote in repositories if _is_fork(repositories[own_remote], repositories[remote])]
    fork: str | None
    if parents and not is_named:
        parent = parents[0]
        fork = own_remote
    else:
        parent = own_remote
        fork = _find_own_fork(clone, repositories, parent=parent, account=account)
    if not fork:
        return None

    fork_name = repositories[fork].name
    dialog.say(f"{fork_name} ({fork}) is a fork of {repositories[parent].name} ({parent}).")
    chosen = parent
    if not is_named:
        if not _expects_parent(clone, repositories, parent=parent, fork=fork):
            chosen = fork
        if not dialog.yes:
            chosen = dialog.ask("Which remote has the issues?", default=chosen, choices=[parent, fork])
    message = f"Issues and pull requests are in {repositories[chosen].name}, and branches go to {fork_name}."
    if not is_named:
        other = fork if chosen == parent else parent
        message += f" For the issues of {other}, use --remote."
    dialog.say(message)
    dialog.say()
    return _Choice(chosen, fork_name if chosen == parent else "")


def require_issues(forge: Forge, repository: Repository) -> None:
    """Raise ForgeError if nobody could label an issue."""
    if not repository.has_issues:
        error = forge.issues_are_off(repository)
        if repository.parent:
            error.hint += (
                f" Or use the issues of {repository.parent}: add {forge.url}/{repository.parent}.git as the git remote "
                "upstream, and run `postroom init --remote upstream`."
            )
        raise error


def trust(access: Access) -> dict[str, list[str]]:
    """Return the settings that make the user a trusted author, if they can only push to their fork."""
    return {} if access.repository.can_push else {"trusted_authors": [access.account]}


async def _locate_remotes(clone: git.Repository, checkout: Checkout, location: Location) -> dict[str, Location]:
    """Return the remotes on the checkout's forge, its own first, without a request."""
    hosts = {urlsplit(url).hostname for url in (location.url, parse_remote(checkout.url)[0])}
    locations = {checkout.remote: location}
    for remote in remotes.list_remotes(checkout.root):
        url = clone("remote", "get-url", "--", remote.name)
        with suppress(UnknownForge):
            if urlsplit(parse_remote(url)[0]).hostname in hosts:
                other = await locate(url, kind=location.kind, url=location.url)
                if other not in locations.values():
                    locations[remote.name] = other
    return locations


async def _fetch_repositories(locations: Mapping[str, Location], token: str) -> tuple[str, dict[str, Repository]]:
    """Return the token's account, and the repositories by remote. Only the first has to exist."""
    own_remote, *other_remotes = locations
    async with connect(locations[own_remote], token) as forge:
        account = await forge.account()
        repositories = {own_remote: await forge.repository()}
    for remote in other_remotes:
        with suppress(Missing, Denied, Moved):
            async with connect(locations[remote], token) as forge:
                repositories[remote] = await forge.repository()
    return account, repositories


def _is_fork(repository: Repository, parent: Repository) -> bool:
    return repository.parent.lower() == parent.name.lower()


def _find_own_fork(
    clone: git.Repository, repositories: Mapping[str, Repository], *, parent: str, account: str
) -> str | None:
    """Return the remote of the user's fork. A maintainer's clone also has remotes for other people's."""
    writable = [
        remote
        for remote, repository in repositories.items()
        if _is_fork(repository, repositories[parent]) and repository.can_push
    ]
    for remote in (clone.config.get("remote.pushdefault"), remotes.default_remote(clone)):
        if remote in writable:
            return remote
    for remote in writable:
        if repositories[remote].name.lower().startswith(f"{account.lower()}/"):
            return remote
    if writable and not repositories[parent].can_push:
        return writable[0]
    return None


def _expects_parent(clone: git.Repository, repositories: Mapping[str, Repository], *, parent: str, fork: str) -> bool:
    """Return whether a user would look for the issues in the parent."""
    if not repositories[fork].has_issues:
        return True
    if not repositories[parent].has_issues:
        return False
    if remotes.default_remote(clone) == parent:
        return True
    for branch in ("HEAD", repositories[parent].default_branch):
        upstream = remotes.find_upstream(clone, branch)
        if upstream and upstream[0] == parent:
            return True
    return False
