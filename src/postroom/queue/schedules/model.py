"""Schedules as clients send and read them."""

import hashlib
from dataclasses import dataclass, field
from functools import cached_property
from typing import Annotated, Any, Literal

from pydantic import Field

from postroom.core.fields import AgentName, Input, Key, Line, QueueName, Time
from postroom.queue.queues.model import MaxAttempts
from postroom.queue.schedules.timing import Cron, Interval, read_timing
from postroom.queue.todos.requests import Content, NewTodo, Subject

ScheduleName = AgentName
Missed = Literal["one", "skip", "all"]
SkipReason = Literal["overlap", "missed", "revoked", "invalid"]


class Definition(Content):
    """What to create, and when."""

    queue: QueueName
    title: Line
    assignee: AgentName | None = None
    max_attempts: MaxAttempts | None = None
    subject: Subject | None = None
    cron: Annotated[str, Field(max_length=256, description="Five fields, or a name such as @daily.")] | None = None
    timezone: Key = "UTC"
    every_s: Annotated[int, Field(ge=1, le=31_536_000, description="An interval, instead of cron.")] | None = None
    missed: Annotated[Missed, Field(description="Which missed runs to catch up.")] = "one"
    overlap: Annotated[bool, Field(description="Also fire while one of its todos is unfinished.")] = False

    @cached_property
    def timing(self) -> Cron | Interval:
        """Raises Invalid."""
        return read_timing(cron=self.cron, timezone=self.timezone, every_s=self.every_s)

    @property
    def version(self) -> str:
        """Differs whenever a field does."""
        return hashlib.sha256(self.model_dump_json().encode()).hexdigest()[:16]

    def make_todo(self, *, key: str, follows: str | None, subject: str | None = None) -> NewTodo:
        """Return the todo of one run. The schedule's own subject comes before `subject`."""
        content = {name: value for name, value in self if name in NewTodo.model_fields}
        content["subject"] = self.subject or subject
        return NewTodo(**content, idempotency_key=key, follows=follows)


class ScheduleFilter(Input):
    """Which schedules to list."""

    cursor: ScheduleName | None = None
    limit: Annotated[int, Field(ge=1, le=200)] = 50


@dataclass
class Stored:
    """A row of the table `schedules`."""

    name: str
    definition: Definition
    token: str
    created_by: str
    next_at: int | None
    last_at: int | None
    last_todo_id: str | None
    skipped_at: int | None
    skip_reason: SkipReason | None
    unfinished_id: str | None
    """Not a column: one of its todos that has not ended."""
    is_revoked: bool
    """Not a column: the token that set it is gone, or was issued again without its queue."""
    backlog: list[int] = field(default_factory=list)
    """The planned times that have fired, but have no todo yet. Oldest first."""
    size: int = 0
    """Not a column: the bytes of its definition."""

    @property
    def is_busy(self) -> bool:
        """Whether an earlier run has not ended."""
        return bool(self.unfinished_id or self.backlog)


@dataclass(kw_only=True)
class Schedule:
    """A schedule, with its next and last runs."""

    name: str
    queue: str
    title: str
    payload: Any
    """Null in lists."""
    priority: int | None
    assignee: str | None
    max_attempts: int | None
    subject: str | None
    cron: str | None
    timezone: str
    every_s: int | None
    missed: Missed
    overlap: bool
    when: str
    """The timing in words."""
    paused: bool
    next_runs: list[Time]
    last_at: Time | None
    last_todo_id: str | None
    skipped_at: Time | None
    """The planned time of the latest run that created no todo."""
    skip_reason: SkipReason | None
    created_by: str
    replaced: bool = False
    """Whether the request has replaced an earlier schedule of this name."""

    @property
    def summary(self) -> str:
        return f"{self.name} in {self.queue}: {self.when}"


@dataclass
class SchedulePage:
    """Schedules, by name."""

    schedules: list[Schedule]
    next_cursor: str | None
