"""Effects, their handlers, and the ways in which a handler can fail."""

from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from typing import Any


@dataclass(frozen=True, kw_only=True)
class Effect:
    """Something to do outside the database. People can read its title and payload, so they hold no secrets."""

    kind: str
    """Selects the handler."""
    title: str
    payload: Any = None
    subject: str | None = None
    """Effects of one subject run one at a time, oldest first. A dead one does not hold up the rest."""
    source: str | None = None
    """Only a daemon that has this source may perform it."""
    daemon: str | None = None
    """The `Outbox.daemon` of the only daemon that may perform it."""
    delay_s: float = 0
    """Until the delay is over, later effects of the subject may overtake this one."""
    merge_key: str | None = None
    """If an effect of this kind and key is waiting, it takes in the payload and no new effect is added."""


@dataclass(frozen=True, kw_only=True)
class Attempt:
    """One attempt at an effect."""

    effect_id: str
    """The same in every attempt, and so fit for an idempotency key or marker."""
    payload: Any
    is_repeat: bool
    """An earlier attempt may have taken effect: look before writing again."""
    confirm: Callable[[], Awaitable[None]]
    """Raises EffectFailed unless this attempt still has its lease, which a suspended machine loses unawares."""
    has_lease: Callable[[], bool]
    """Whether the lease's last renewal still holds. It does not ask the database, and any thread may call it."""


@dataclass(frozen=True, kw_only=True)
class Handler:
    """Performs the effects of one kind."""

    perform: Callable[[Attempt], Awaitable[Any]]
    """Returns JSON, which is stored as the result. Cancelled at the deadline, or if the lease is lost."""
    timeout_s: float = 60
    merge: Callable[[Any, Any], Any] = lambda _waiting, new: new
    """Combines two payloads with the same merge key."""


class EffectFailed(Exception):
    """The effect is retried with backoff. People see the message."""


class PermanentFailure(EffectFailed):
    """The effect becomes a dead letter at once."""


class RetryAfter(EffectFailed):
    """The other side asks for a wait, which uses no attempt."""

    def __init__(self, message: str, *, seconds: float) -> None:
        super().__init__(message)
        self.seconds = seconds


@dataclass(frozen=True, kw_only=True)
class Stuck:
    """The dead effects, or the overdue ones, described by the oldest."""

    is_dead: bool
    count: int
    id: str
    title: str
    note: str | None
    daemon: str | None
    since: int


@dataclass(frozen=True, kw_only=True)
class Stranded:
    """An effect that is pinned to a lost daemon."""

    id: str
    kind: str
    daemon: str
    payload: Any
