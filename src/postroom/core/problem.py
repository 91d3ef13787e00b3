"""What `status` reports when something needs a person."""

from dataclasses import dataclass, field
from typing import Annotated, Literal

from pydantic import Field

from postroom.core.fields import Time


@dataclass
class Mention:
    """A further thing that a problem concerns."""

    text: str
    id: str | None = None
    """The todo or plan. None if the text only counts those that are not named."""


@dataclass
class Problem:
    """Something that does not go on by itself."""

    kind: Literal[
        "work",
        "dead",
        "held",
        "mail",
        "talk",
        "agent",
        "source",
        "settings",
        "approval",
        "answer",
        "runner",
        "pull_request",
        "notification",
        "dependency",
        "unread",
        "review",
        "issue",
        "plan",
        "paused",
    ]
    """Work that nobody takes, dead letters, mail that does not arrive, talk without end; or who needs a person."""
    name: str
    """The queue, agent or source."""
    what: str
    why: str
    since: Time | None
    fix: str
    """A command that helps."""
    agent: str | None = None
    """Who could take the work, if nobody listens to its queue."""
    count: Annotated[int, Field(exclude=True)] = 0
    """How many todos it concerns."""
    todo_id: str | None = None
    """The oldest of the todos that wait for approval or an answer, or that are stuck in the outbox."""
    others: list[Mention] = field(default_factory=list)
    """What else it concerns, besides the one that `why` is about."""
