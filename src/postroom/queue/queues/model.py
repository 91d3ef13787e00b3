"""A queue's settings, and changes to them."""

from dataclasses import dataclass
from typing import Annotated

from pydantic import Field

from postroom.core.fields import Input

OUTBOX = "_outbox"
"""The reserved queue of outside effects. No client can name it, since it is not a valid `QueueName`."""

KEEP_DONE_S = 14 * 86_400
KEEP_DEAD_S = 90 * 86_400

Backoff = Annotated[float, Field(ge=0, le=31_536_000)]
Retention = Annotated[int, Field(ge=60, le=100 * 31_536_000)]
MaxAttempts = Annotated[int, Field(ge=1, le=100)]


@dataclass
class Queue:
    """A queue's settings. A queue exists as soon as a todo is created in it."""

    name: str
    paused: bool
    """It gives out no work."""
    max_running: int | None
    """How many of its todos may be claimed at the same time."""
    lease_s: int | None
    """How long a claim holds if the claimer does not say. None: 5 minutes, or 60 if nobody can see it work."""
    max_attempts: int
    backoff_s: float = 30
    """The delay before the first retry. It doubles with each attempt, up to `backoff_cap_s`."""
    backoff_cap_s: float = 900
    keep_done_s: int = KEEP_DONE_S
    keep_dead_s: int = KEEP_DEAD_S
    """The retention of dead and cancelled todos."""
    removed: Annotated[bool, Field(exclude=True)] = False


class QueueChanges(Input):
    """What to update in a queue's settings. Fields that are left out stay as they are."""

    paused: bool | None = None
    max_running: Annotated[int, Field(ge=0, le=1_000_000, description="0 for no limit.")] | None = None
    lease_s: Annotated[int, Field(ge=0, le=86_400, description="Lease duration; 0 for the default.")] | None = None
    max_attempts: MaxAttempts | None = None
    backoff_s: Annotated[Backoff, Field(description="Delay before the first retry.")] | None = None
    backoff_cap_s: Annotated[Backoff, Field(description="Longest delay before a retry.")] | None = None
    keep_done_s: Annotated[Retention, Field(description="Retention of done todos.")] | None = None
    keep_dead_s: Annotated[Retention, Field(description="Retention of dead and cancelled todos.")] | None = None
