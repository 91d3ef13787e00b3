"""The todo types of 0.1. Today's `Todo` also serves as `Created` and `Ended`, and may hold either release's JSON."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from enum import StrEnum
from typing import Any

from postroom.client.model import Attempt, NewTodo, Todo, TodoState
from postroom.compat.python import differences
from postroom.compat.python.extend import extend
from postroom.compat.python.records import json_text, milliseconds
from postroom.errors import PostroomError

Outcome = StrEnum("Outcome", "DONE FAILED RELEASED LAPSED CANCELLED")
Reason = StrEnum("Reason", "EXHAUSTED REFUSED CANCELLED")
Verb = StrEnum("Verb", "COMPLETE FAIL RELEASE")
Created = Ended = Todo
UNSET = ...
Unset = type(UNSET)


@dataclass(frozen=True)
class OutcomeItem:
    id: str
    verb: Verb
    lease_id: str | None
    result: Any = None
    error: str | None = None
    retry: bool = True
    retry_in_ms: int | None = None
    note: str | None = None
    delay_ms: int | None = None


@dataclass(frozen=True)
class OutcomeResult:
    id: str
    state: TodoState | None = None
    replayed: bool = False
    error: PostroomError | None = None


@dataclass(frozen=True)
class ClaimNext:
    queues: Sequence[str] | None = None
    ttl_s: float | None = None
    limit: int = 1
    worker: str | None = None


def read_todo(view: dict[str, Any], **attributes: Any) -> Todo:
    """Return a todo from the JSON of 0.1."""
    todo = Todo(dict.fromkeys(("payload", "result", "lease_id", "claim_key")) | view)
    vars(todo).update(attributes)
    return todo


def _view(todo: Todo) -> dict[str, Any]:
    if "payload_bytes" in todo:
        return todo
    from postroom.compat.http import views

    return views.todo(todo)


def _time(name: str) -> property:
    return property(lambda record: milliseconds(record[name]))


@extend(Todo)
class _Todo:
    seq = 0
    replayed = False
    todo = property(lambda self: self)
    created_at = _time("created_at")
    updated_at = _time("updated_at")
    claimed_at = _time("claimed_at")
    next_retry_at = _time("next_retry_at")
    lease_expires_at = _time("lease_expires_at")
    available_at = property(lambda self: milliseconds(_view(self)["available_at"]))
    completed_at = property(lambda self: milliseconds(_view(self)["completed_at"]))
    error = property(lambda self: _view(self)["error"])
    payload_bytes = property(lambda self: _view(self)["payload_bytes"])
    payload_json = property(lambda self: json_text(self.get("payload")))
    result_json = property(lambda self: json_text(self.get("result")))
    parked = property(lambda self: self.state == "failed" and not self.reason)
    dead = property(lambda self: self.reason in ("exhausted", "refused"))
    live = property(lambda self: not self.is_finished)

    @property
    def history(self: Any) -> tuple[Attempt, ...]:
        return tuple(Attempt(each, outcome=Outcome(each["outcome"])) for each in _view(self).get("history", ()))


@extend(Attempt)
class _Attempt:
    claimed_at = _time("claimed_at")
    ended_at = _time("ended_at")


@extend(NewTodo)
class _NewTodo:
    source, event_id = "api", None
    delay_ms = property(lambda self: self.delay_s and round(self.delay_s * 1000))

    def __init__(self: Any, *values: Any, **fields: Any) -> None:
        if len(values) > 8 or not _OLD_FIELDS.keys().isdisjoint(fields):
            values, fields = values[:8], dict(zip(_OLD_FIELDS, values[8:], strict=False), **fields)
            if fields.pop("source", "api") != "api" or fields.pop("event_id", None):
                raise differences.SOURCE.error("source")
            if delay_ms := fields.pop("delay_ms", None):
                fields["delay_s"] = delay_ms / 1000
            if isinstance(fields.get("available_at"), int):
                fields["available_at"] = datetime.fromtimestamp(fields["available_at"] / 1000, UTC)
        _NewTodo.__init__(self, *values, **fields)


_OLD_FIELDS = dict.fromkeys(("delay_ms", "available_at", "source", "event_id"))
