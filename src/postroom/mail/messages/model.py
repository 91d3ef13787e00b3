"""The nouns of mail: a message, and its delivery to each recipient."""

from dataclasses import dataclass, field
from typing import Annotated, Any, Literal, Self

from pydantic import AfterValidator, Field, PlainSerializer, model_validator

from postroom.core.fields import Channel, Id, Input, Key, StoredJson, Time, check_json
from postroom.core.ids import new_id
from postroom.core.text import clean

State = Literal["pending", "sending", "awaiting_ack", "delivered", "acknowledged", "failed"]
Priority = Literal["urgent", "normal", "low"]
Progress = Literal["delivered", "acknowledged", "answered"]
PRIORITIES: list[Priority] = ["urgent", "normal", "low"]
"""In the order in which they are delivered."""
Place = Annotated[int, PlainSerializer(lambda place: PRIORITIES[place], return_type=str)]
"""The database has a priority as its place in this list."""
ATTEMPT_TIMEOUT_S = 20
"""The longest that a write to an agent takes. A delivery that is `sending` for longer has stalled."""
DOUBT_NOTE = "it may have arrived already"
"""Tells readers of `last_error` that the delivery is in doubt."""


@dataclass
class Message:
    """One row of the table `messages`, column by column."""

    seq: int
    """The order in which messages were sent."""
    id: str
    client_id: str
    idempotency_key: str | None
    digest: Annotated[str, Field(exclude=True)]
    """Of what a repeated request must match."""
    sender: str
    recipient: str | None
    """As the sender wrote it, or the member that this means in the sender's team. None for a channel's message."""
    channel: str | None
    kind: str
    priority: Place
    reply_to: str | None
    body: str
    metadata: StoredJson
    correlation_id: str | None
    sender_repo: str | None
    target_repo: str | None
    provenance: str | None
    created_by: str
    created_at: Time


@dataclass
class Delivery:
    """One row of the table `deliveries`: a message on its way to one agent."""

    message_id: str
    agent: str
    endpoint_id: str | None
    """Only this attachment may get it. None: wherever the agent is."""
    seq: int
    priority: Place
    state: State
    attempts: int
    max_attempts: int
    ack_within_ms: int | None
    due_at: Time | None
    """When to do something about it next. None: it is at an end."""
    expires_at: Time | None
    reason: str | None
    """Why it failed for good: exhausted, unconfirmed, rejected, ack_timeout, cancelled, expired or unclaimed."""
    last_error: str | None
    """Why the last attempt failed."""
    inbox_seq: int | None
    """Its place in the agent's inbox, given when it arrived."""
    delivered_at: Time | None
    acknowledged_at: Time | None
    updated_at: Time
    written_to: Annotated[str | None, Field(exclude=True)]
    """The address of its agent at the last attempt."""
    in_doubt: bool = False
    """Whether an attempt had an unknown outcome: the message may have arrived despite a failure, or twice."""
    awaited_until: Annotated[Time | None, Field(exclude=True)] = None
    """Set while the sender is blocked in a wait for the reply."""

    def __post_init__(self) -> None:
        self.in_doubt = bool(self.in_doubt)  # SQLite returns 0 or 1

    @property
    def shown(self) -> str:
        """What screens say for its state: queued, delivered, acknowledged or failed."""
        return {"pending": "queued", "sending": "queued", "awaiting_ack": "delivered"}.get(self.state, self.state)


@dataclass
class Receipt:
    """A message with its deliveries and replies."""

    message: Message
    deliveries: list[Delivery]
    answers: list[Message] = field(default_factory=list)
    """Messages that reply to it, oldest first."""
    question: Message | None = None
    """With `or_asked`: a message that the caller has to answer before its own can be answered."""


@dataclass
class Sent(Receipt):
    """The result of sending a message."""

    deduplicated: bool = False
    """It had been sent before, and was not sent again."""
    warning: str | None = None
    """Why it may not be read soon."""


@dataclass
class Inbox:
    """Messages in the order in which they arrived."""

    agent: str
    messages: list[Message]
    has_more: bool = False
    """Whether the limit left messages out. Read again to get them."""


@dataclass
class History:
    """A page of messages, newest first."""

    messages: list[Receipt]
    next_cursor: int | None


def _check_body(body: str) -> str:
    if clean(body) != body:
        raise ValueError("no database can hold a NUL character or half a surrogate pair")
    if len(body.encode()) > MAX_BODY:
        raise ValueError(f"at most {MAX_BODY} bytes")
    return body


MAX_BODY = 64 * 1024

Body = Annotated[str, Field(min_length=1), AfterValidator(_check_body)]
Kind = Annotated[str, Field(pattern=r"^[a-z][a-z0-9_.-]{0,63}$")]
Wait = Annotated[float, Field(ge=0, le=50, description="Long-poll timeout in seconds.")]


class NewMessage(Input):
    """A message to send: to exactly one of `recipient`, `channel` and `endpoint_id`."""

    id: Annotated[Id, Field(description="A client-chosen id makes the request idempotent.")] = Field(
        default_factory=lambda: new_id("msg")
    )
    sender: Annotated[Id, Field(description="Defaults to the caller.")] | None = None
    recipient: Annotated[Id, Field(description="An agent's name or session.")] | None = None
    channel: Channel | None = None
    endpoint_id: Id | None = None
    kind: Kind = "chat"
    priority: Priority = "normal"
    reply_to: Id | None = None
    body: Body
    metadata: Annotated[dict[str, Any], AfterValidator(check_json)] | None = None
    correlation_id: Key | None = None
    sender_repo: Key | None = None
    target_repo: Key | None = None
    provenance: Key | None = None
    client_id: Annotated[str, Field(max_length=128)] = ""
    idempotency_key: Key | None = None
    ttl_s: (
        Annotated[float, Field(gt=0, le=31_536_000, description="Seconds until an undelivered message expires.")] | None
    ) = None
    ack_within_s: (
        Annotated[int, Field(ge=0, le=86_400, description="Overrides the recipient's setting; 0 for no redelivery.")]
        | None
    ) = None

    @model_validator(mode="after")
    def _check_recipient(self) -> Self:
        if [self.recipient, self.channel, self.endpoint_id].count(None) != 2:
            raise ValueError("name one recipient or one channel")
        return self


class ShownMessages(Input):
    """Queued messages that their recipient has been shown."""

    ids: Annotated[list[Id], Field(max_length=200)]
    agent: Annotated[Id, Field(description="Defaults to the caller.")] | None = None


class MessageFilter(Input):
    """Which messages to list."""

    agent: Annotated[Id, Field(description="Sent or received by this agent.")] | None = None
    cursor: Annotated[int, Field(ge=0, lt=2**63)] | None = None
    limit: Annotated[int, Field(ge=1, le=500)] = 50
