"""Find where a plan goes: the remote that gets its branch, and the repository that gets its pull request."""

import asyncio
from dataclasses import dataclass

from postroom.core.plans import PlanStart
from postroom.forges.errors import ForgeError, UnknownForge
from postroom.forges.model import Location
from postroom.forges.remotes import Sources, find_location, find_token
from postroom.git.remotes import Upstream
from postroom.git.repository import Repository
from postroom.terminal.publishing.hosting import PullRequests
from postroom.terminal.publishing.remote import Remote, find_push_remote
from postroom.terminal.worktrees.plan_start import PARENT, fetch_newest


@dataclass(frozen=True, kw_only=True)
class Destination:
    push: Remote
    home: Remote
    """It has the target. For a fork, that is the parent."""
    location: Location | None
    """None without a forge."""
    token: str
    notes: list[str]

    @property
    def pulls(self) -> PullRequests | None:
        return PullRequests(self.location, self.token) if self.location and self.token else None


def find_destination(git: Repository, start: PlanStart | None, sources: Sources) -> Destination:
    """Raise ForgeError or PostroomError."""
    branch = start.target if start else git.query("branch", "--show-current")
    push = Remote(git, find_push_remote(git, branch), is_for_push=True)
    home_name = _find_home(git, start, branch, push)
    home = push if git("remote", "get-url", "--", home_name) == push.url else Remote(git, home_name)

    notes: list[str] = []
    location = _locate(home, sources, notes)
    token = find_token(location, sources) if location else ""
    own = location if home is push else _locate(push, sources, notes)
    if location and own and own != location:
        with_fork = location.model_copy(update={"fork": own.repository})
        if own.url == location.url and (not token or asyncio.run(PullRequests(with_fork, token).has_fork())):
            location = with_fork
        else:
            notes.append(f"{own.repository} is not a fork of {location.repository}, so it gets the pull request.")
            home = push
            location = own
            token = find_token(own, sources)
    return Destination(push=push, home=home, location=location, token=token, notes=notes)


def _find_home(git: Repository, start: PlanStart | None, branch: str, push: Remote) -> str:
    if start and f"remote.{start.remote}.url" in git.config:
        return start.remote
    name = git.config.get(f"branch.{branch}.remote", "")
    if f"remote.{name}.url" not in git.config:
        name = "origin" if "remote.origin.url" in git.config else push.name
    if f"remote.{PARENT}.url" in git.config:
        return fetch_newest(git, Upstream(name, push.default_branch)).upstream.remote
    return name


def _locate(remote: Remote, sources: Sources, notes: list[str]) -> Location | None:
    try:
        return find_location(remote.url, sources)
    except ForgeError as error:
        if remote.url.startswith("http") and not isinstance(error, UnknownForge):
            raise  # git has just reached that host
        notes.append(f"The forge of {remote.name} was not found: {error}.")
        return None
