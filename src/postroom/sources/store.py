"""The statements of `webhooks.sql` as methods."""

import hashlib
import json
import time
from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from pydantic_core import from_json, to_json

from postroom.core.db import Database, Row, Transaction
from postroom.core.ids import new_id
from postroom.forges.model import Action
from postroom.queue.todos.requests import NewTodo
from postroom.sources.arrival import Arrival
from postroom.sources.model import Event, EventTodo, IssueState, OpenTodo, Refusal
from postroom.sources.signatures import WebhookRequest


class EarlierEvent(NamedTuple):
    id: str
    key: str
    age_ms: int
    is_finished: bool
    """Whether none of its todos waits or runs."""


class WebhookStore:
    """The tables `events`, `event_todos` and `refusals`, inside a transaction or outside."""

    def __init__(self, db: Database | Transaction) -> None:
        self.db = db

    async def record(self, arrivals: Sequence[Arrival]) -> list[str]:
        """Store events, or count a redelivery of those with the same source and key. Return the stored events' ids."""
        ids: dict[tuple[str, str], str] = {}
        for rows, bodies in _distinct_runs(arrivals):
            stored = await self.db.run("webhooks.record", rows=rows, bodies=b"".join(bodies))
            ids |= {(source, key): id for source, key, id in stored}
        return [ids[each.source.name, each.genuine.key] for each in arrivals]

    async def find_same_body(self, source: str, digest: str) -> EarlierEvent | None:
        """Return a source's latest event with this body."""
        rows = await self.db.run("webhooks.same_body", source=source, digest=digest)
        return EarlierEvent(*rows[0]) if rows else None

    async def with_history(self, arrivals: Sequence[Arrival]) -> set[str]:
        """Return those subjects of stored events that have another event or a todo."""
        rows = [{"id": each.id, "source": each.source.name, "subject": each.genuine.facts.subject} for each in arrivals]
        return {subject for (subject,) in await self.db.run("webhooks.with_history", rows=rows)} if rows else set()

    async def decide_again(self, id: str, kind: str, title: str, decision: str) -> None:
        """Store what today's rules say about an event."""
        await self.db.run("webhooks.decide_again", id=id, kind=kind, title=title, decision=decision)

    async def link(self, todos: Sequence[EventTodo]) -> None:
        """Store which todos events have made or changed."""
        await self.db.run("webhooks.link", rows=todos)

    async def get(self, id: str) -> list[Event]:
        """Return the event with this id or else, from six characters on, the newest ones with this in their ids."""
        rows = await self.db.run("webhooks.get", id=id)
        if not rows and len(id) >= 6:
            rows = await self.db.run("webhooks.get_short", id=id)
        return await self._with_todos(rows)

    async def request(self, id: str) -> WebhookRequest:
        """Return an event's request: the headers without secrets, the body byte for byte."""
        [(headers, body, is_sample, is_polled)] = await self.db.run("webhooks.request", id=id)
        return WebhookRequest(from_json(headers), body, is_sample=bool(is_sample), is_polled=bool(is_polled))

    async def find(self, source: str | None, cursor: str | None, limit: int) -> list[Event]:
        """Return events, newest first."""
        name = "webhooks.find_by_source" if source else "webhooks.find"  # one for both would use no index
        return await self._with_todos(await self.db.run(name, source=source, cursor=cursor, limit=limit))

    async def count(self, source: str, seconds: int) -> tuple[int, int]:
        """Return how many events came from a source in this time, and how many of them made no todo."""
        began = f"{int(1000 * (time.time() - seconds)):012x}"  # ids begin with their time
        since = f"ev_{began[:8]}-{began[8:]}"
        [(received, ignored)] = await self.db.run("webhooks.count", source=source, since=since)
        return received, ignored

    async def todos(self, ids: Collection[str]) -> list[EventTodo]:
        """Return the todos that these events have made or changed."""
        return [EventTodo(*row) for row in await self.db.run("webhooks.todos", ids=ids)]

    async def waiting(self, queue: str, key: str | None) -> OpenTodo | None:
        """Lock and return the unclaimed todo with this idempotency key."""
        rows = await self.db.run("webhooks.waiting", queue=queue, key=key)
        return _open_todo(rows[0]) if rows else None

    async def trusted_payloads(self, todos: Sequence[NewTodo]) -> dict[tuple[str, str | None], Any]:
        """Return, by queue and key, the payloads of the unfinished trusted todos that these todos would update."""
        keys = [{"queue": todo.queue, "key": todo.idempotency_key} for todo in todos]
        rows = await self.db.run("webhooks.trusted_by_key", rows=keys) if keys else []
        return {(queue, key): from_json(payload or "null") for queue, key, payload in rows}

    async def unapproved(self, source: str, subject: str) -> list[OpenTodo]:
        """Return the unfinished untrusted todos that events about this subject created, oldest first."""
        return [_open_todo(row) for row in await self.db.run("webhooks.unapproved", source=source, subject=subject)]

    async def previous_lists(self, source: str, subject: str) -> tuple[list[str] | None, list[str] | None]:
        """Return an issue's labels and assignees after the latest events that set them; None if unknown."""
        [(labels, assignees)] = await self.db.run("webhooks.previous_lists", source=source, subject=subject)
        return from_json(labels or "null"), from_json(assignees or "null")

    async def is_trusted(self, id: str) -> bool:
        """Return whether a trusted todo has its current text from this event."""
        return bool(await self.db.run("webhooks.is_trusted", id=id))

    async def unfinished_before(self, id: str, *, source: str, kind: str) -> dict[str, Any]:
        """Return the payloads, by todo id, of the unfinished todos that earlier events of this kind created."""
        rows = await self.db.run("webhooks.unfinished_before", id=id, source=source, kind=kind)
        return {todo_id: from_json(payload or "null") for todo_id, payload in rows}

    async def delete_old(self, keep_ms: int) -> None:
        """Delete some of the events that came so long ago."""
        await self.db.run("webhooks.delete_old", keep_ms=keep_ms)

    async def refuse(self, source: str, reason: str, headers: dict[str, str], body: str, keep: int) -> None:
        """Store a request that is not genuine, and delete all but the newest ones."""
        values = {"source": source, "reason": reason, "headers": headers, "body": body}
        await self.db.run("webhooks.refuse", id=new_id("rf"), **values)
        await self.db.run("webhooks.delete_refusals", keep=keep)

    async def refusals(self) -> list[Refusal]:
        """Return the refused requests that are left, newest first."""
        return [Refusal(*row) for row in await self.db.run("webhooks.refusals")]

    async def _with_todos(self, rows: list[Row]) -> list[Event]:
        todos = await self.todos([row[0] for row in rows])
        return [replace(Event(*row), todos=tuple(todo for todo in todos if todo.event_id == row[0])) for row in rows]


def _distinct_runs(arrivals: Sequence[Arrival]) -> Iterator[tuple[list[dict[str, Any]], list[bytes]]]:
    """Yield rows and bodies, split before each repeated key or body: a statement does not see its own inserts."""
    rows: list[dict[str, Any]] = []
    bodies: list[bytes] = []
    seen: set[str] = set()
    start = 0
    for each in arrivals:
        row = _event_row(each)
        if row["key"] in seen or row["digest"] in seen:
            yield rows, bodies
            rows, bodies, seen, start = [], [], set(), 0
        rows.append(row | {"start": start})
        bodies.append(each.request.body)
        seen |= {row["key"], row["digest"]}
        start += row["size"]
    if rows:
        yield rows, bodies


def _event_row(arrival: Arrival) -> dict[str, Any]:
    request, genuine = arrival.request, arrival.genuine
    return {
        "id": arrival.id,
        "source": arrival.source.name,
        "key": genuine.key,
        "kind": genuine.facts.kind,
        "title": genuine.facts.title,
        "subject": genuine.facts.subject or None,
        "decision": genuine.decision.summary,
        "secret": genuine.secret,
        "may_be_copied": genuine.may_be_copied,
        "digest": hashlib.sha256(request.body).hexdigest(),
        "headers": to_json(request.headers).decode(),
        "size": len(request.body),
        "is_sample": request.is_sample,
        "is_polled": request.is_polled,
        **_lists(genuine.facts.issue),
    }


def _lists(issue: IssueState) -> dict[str, str | None]:
    """Other events have these lists too, but may show a change before the event that reports it."""
    sets_labels = issue.did(Action.OPENED, Action.LABELLED, Action.UNLABELLED)
    sets_assignees = issue.did(Action.OPENED, Action.ASSIGNED, Action.UNASSIGNED)
    return {
        "labels": json.dumps(issue.labels) if sets_labels else None,
        "assignees": json.dumps(issue.assignees) if sets_assignees else None,
    }


def _open_todo(row: Row) -> OpenTodo:
    id, event_id, payload, trusted, title = row
    return OpenTodo(id=id, title=title, event_id=event_id, payload=from_json(payload or "null"), trusted=bool(trusted))
