"""Who is calling."""

from collections.abc import Collection
from dataclasses import dataclass
from fnmatch import fnmatchcase
from typing import Annotated, Literal

from pydantic import Field

from postroom.core.fields import AgentName, Input, Time
from postroom.core.work import Checkout
from postroom.errors import Forbidden

QueueGlob = Annotated[str, Field(pattern=r"^[a-z0-9*?][a-z0-9._/*?-]{0,127}$")]
Role = Literal["admin", "agent", "reader"]


def matches_queue(globs: Collection[str], queue: str) -> bool:
    """Return whether a token's list of names and globs includes a queue."""
    return queue in globs or any(fnmatchcase(queue, glob) for glob in globs)


@dataclass(frozen=True, kw_only=True)
class RunScope:
    """The run that a token was made for."""

    id: str
    runner: str
    todo_id: str
    delegate_to: frozenset[str]
    """The queues in which the run may create trusted todos."""
    has_mail_hook: bool = False
    """Whether its program gets mail after each tool call. Nothing else then marks its mail as delivered."""


@dataclass
class Caller:
    """An agent or person, with what the token allows."""

    name: str
    role: Role
    queues: frozenset[str] | None = None
    """The queues that exist for this caller, as names or globs; None means all."""
    token: str = ""
    """The name of its token, which may serve several agents."""
    run: RunScope | None = None
    trusted_only: bool = False
    """The caller is unattended, and must not read text that is neither trusted nor approved."""
    token_id: str = ""
    """The id of its token. Unlike the name, it is never given to another token."""
    repository: str | None = None
    """The repository from which it says that it calls."""
    team_id: str | None = None
    """The team of the clone from which it says that it calls. It only decides whom a name means."""
    checkout: Checkout | None = None
    """Where it says that its work is. Commands and agent programs send that with a completion."""

    @property
    def is_reader(self) -> bool:
        """Whether the caller may only look at issues and runs. No queue exists for a reader."""
        return self.role == "reader"

    @property
    def is_person(self) -> bool:
        """Whether it calls under its token's own name, and not as an agent."""
        return self.name == self.token

    def may_use(self, queue: str) -> bool:
        """Say whether the caller may see this queue and work on it."""
        return self.queues is None or matches_queue(self.queues, queue)

    def may_vouch(self, queue: str) -> bool:
        """Say whether the caller's new todos may be trusted. A run could be repeating a stranger's text."""
        return self.run is None or queue in self.run.delegate_to

    def check_not_run(self) -> None:
        """Raise Forbidden for a run's token."""
        if self.run:
            raise Forbidden("a run's token may not do this", hint=f"work only on todo {self.run.todo_id}")

    def check_may_watch(self) -> None:
        """Raise Forbidden unless the caller may look at issues, runs and costs."""
        if not self.is_reader:
            self.check_admin()

    def check_admin(self) -> None:
        """Raise Forbidden for anybody else."""
        if self.role != "admin":
            raise Forbidden("only admins may do this")


class NewToken(Input):
    """A token to create."""

    name: AgentName
    role: Role = "agent"
    queues: Annotated[list[QueueGlob], Field(description="Allowed queues or globs; all by default.")] | None = None


@dataclass
class Link:
    """Addresses that sign in one browser within a minute."""

    url: str
    other_url: str
    """The same for browsers that do not know the name `postroom.localhost`."""


@dataclass
class Token:
    """An access token. The secret, `token`, is returned only on creation."""

    id: str
    name: str
    role: Role
    queues: list[str] | None
    created_at: Time
    token: str | None = None


class NewInvitation(Input):
    """An invitation to create."""

    name: AgentName
    role: Literal["reader", "admin"] = "reader"
    ttl_s: Annotated[float, Field(ge=1, le=30 * 86_400, description="How long the link is valid.")] = 7 * 86_400


@dataclass
class Invitation:
    """A link that signs in one browser. The link itself, `url`, is returned only on creation."""

    id: str
    name: str
    role: Role
    created_by: str
    expires_at: Time
    url: str | None = None
