"""The nouns of webhooks: what a provider says, and what is stored of it."""

from collections.abc import Sequence
from dataclasses import dataclass, field, fields
from typing import Annotated, Any, Literal

from pydantic import Field

from postroom.core.fields import Input, Key, QueueName, Time
from postroom.forges.model import Action
from postroom.queue.todos.requests import NewTodo

SourceName = Annotated[str, Field(pattern=r"^[a-z0-9][a-z0-9._-]{0,63}$")]
Code = Literal["own", "fork", "unknown"]
KEEP_EVENTS_MS = 90 * 86_400_000


@dataclass(frozen=True, kw_only=True)
class Provenance:
    """What a payload proves about the people and the code behind an event. An empty name is an unknown person."""

    is_public: bool = False
    """People outside the project can cause such an event."""
    actor: str = ""
    """Who caused the event, for example by labelling an issue that somebody else wrote."""
    is_check: bool = False
    """The event is a CI result, so the origin of the code counts and the actor does not."""
    authors: Sequence[str] = ()
    """Who wrote the texts in the payload: a comment, and also the issue that it is on."""
    writers: Sequence[str] = ()
    """The accounts that are known to have write access."""
    code: Code = "own"
    """The origin of the code that the event is about."""
    added_labels: Sequence[str] = ()
    is_for_writer: bool = False
    """An integration has acted for a trusted person. That allows a reply, and approves nothing."""


@dataclass(frozen=True, kw_only=True)
class IssueState:
    """What an event did to its issue, pull request or thread, and the state afterwards."""

    actions: Sequence[Action] = ()
    is_closed: bool = False
    is_deleted: bool = False
    labels: Sequence[str] = ()
    priority: str = ""
    """The name of its priority in a polled tracker."""
    assignees: Sequence[str] = ()
    added: Sequence[str] = ()
    """The labels or assignees that the event added."""
    removed: Sequence[str] = ()
    is_vague: bool = False
    """Labels or assignees may have changed, but the payload does not say which."""
    is_outdated: bool = False
    """The event repeats an earlier check result, or the pull request has a newer commit than the checked one."""
    at: int | None = None
    """For a polled event, the latest time at which it can have happened."""

    def did(self, *actions: Action) -> bool:
        """Return whether the event is any of these actions."""
        return any(action in self.actions for action in actions)


@dataclass(frozen=True, kw_only=True)
class Facts:
    """What an event says, in words that all providers share. What a provider does not say is empty."""

    kind: str = ""
    """What happened, by the provider's own name: `issues`."""
    action: str = ""
    """And what exactly: `opened`."""
    repository: str = ""
    """Or the project, team or channel."""
    number: str = ""
    """With its mark: `#12`, or `!12` for a merge request of GitLab."""
    title: str = ""
    text: str = ""
    """The comment or description, with all its lines."""
    url: str = ""
    author: str = ""
    """Who acted. For a check, the service that ran it."""
    branch: str = ""
    ref: str = ""
    """The commit, tag or thread."""
    outcome: str = ""
    """How a check or review ended."""
    item: str = ""
    """The id of the comment, review, run or issue."""
    labels: Sequence[str] = ()
    """An event that adds a label has only that one."""
    targets: Sequence[str] = ()
    """Who was asked or assigned, or whose work was reviewed."""
    changed: Sequence[str] = ()
    """What an update has set or added to."""
    mentions: Sequence[str] = ()
    """Whom the text calls, and did not call before an edit."""
    subject: str = ""
    """The issue, pull request or thread: `github:acme/shop#7`."""

    id: str = ""
    """The delivery's id, if it is in the body. This and the following fields are not for rules."""
    new_text: str = ""
    """What was written with this event. Somebody may be mentioned there."""
    old_text: str = ""
    """What an edit has replaced."""
    stops: str = ""
    """In a stop signal, the `item` whose todos are cancelled."""
    provenance: Annotated[Provenance, Field(exclude=True)] = field(default_factory=Provenance)
    issue: Annotated[IssueState, Field(exclude=True)] = field(default_factory=IssueState)

    @property
    def is_on_pull(self) -> bool:
        """Whether a forge's event is about a pull request: it names a commit, or cannot vouch for the code."""
        return bool(self.number and (self.ref or self.provenance.code != "own"))


FACTS = frozenset(each.name for each in fields(Facts)) - {"id", "new_text", "old_text", "stops", "provenance", "issue"}
"""What rules can match, and titles can name."""


@dataclass
class EventTodo:
    """A todo that an event has made, or given new content."""

    event_id: str
    id: str
    rule: str
    queue: str | None
    """None: the todo is so old that it was deleted."""
    title: str | None = None


Stored = tuple[str, list[EventTodo]]
"""An event's id, which for a duplicate is the first one's, and the todos that it has just created or changed."""


@dataclass(kw_only=True)
class OpenTodo:
    """An unfinished todo that a new event may update or approve."""

    id: str
    title: str
    event_id: str | None
    payload: Any
    trusted: bool


@dataclass
class Event:
    """One row of the table `events`, without digest, headers and body."""

    id: str
    source: str
    key: str
    """The provider's id of the delivery, which is the same when it is sent again."""
    kind: str
    title: str
    decision: str
    """The rules that made todos of it, or why there are none."""
    secret: str
    """The fingerprint of the one that has signed it."""
    copy_of: str | None
    """An event with the same bytes under another id, where the id is not signed."""
    deliveries: int
    """How often it was sent."""
    received_at: Time
    todos: tuple[EventTodo, ...] = ()
    """Not a column."""


@dataclass
class Refusal:
    """One row of the table `refusals`: a request that failed verification or was too large."""

    id: str
    source: str
    reason: str
    received_at: Time
    headers: str
    body: str


@dataclass
class Received:
    """The response to a webhook."""

    event_id: str
    todos: list[str]
    duplicate: bool = False


@dataclass
class Explained:
    """The result of applying the current rules to an event or a dry-run request."""

    event: Event | None
    facts: Facts
    rules: list[str]
    """For each rule why it does not match, or what it does."""
    todos: list[NewTodo]
    untrusted: str = ""
    """Why the event's todos need approval; empty if they do not."""


class NewSource(Input):
    """A source to add to the settings."""

    name: SourceName
    provider: Annotated[Key | None, Field(description="Defaults to the source name.")] = None
    queue: QueueName = "inbox"
    secret: Annotated[str | None, Field(description="The signing secret. Generated by default.")] = None


@dataclass
class SourceShown:
    """A source with its recent activity. The secret is included only when it is new."""

    name: str
    provider: str
    queue: str
    url: str
    """Where the provider's requests have to arrive on this machine."""
    file: str
    """The settings file that has it."""
    last: Event | None = None
    uses_newest_secret: bool = False
    """The last event was signed with it: the older ones can be dropped."""
    last_refusal: Refusal | None = None
    received: int = 0
    """How many events came in the last 24 hours."""
    ignored: int = 0
    """And how many of them made no todo."""
    refused: int = 0
    secret: str | None = None
    polls: bool = False
    accepts_webhooks: bool = True
