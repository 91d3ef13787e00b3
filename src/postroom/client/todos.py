"""The verbs that create, read and manage todos."""

import asyncio
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from datetime import datetime
from types import EllipsisType
from typing import Any, Literal, Never

from postroom.client.backend import Connection, Verbs
from postroom.client.encoding import to_fields, to_rows
from postroom.client.model import (
    NewTodo,
    OnFailure,
    Predecessors,
    Seconds,
    Todo,
    TodoFailed,
    TodoPage,
    TodoState,
    WaitFor,
)
from postroom.client.transport import MAX_WAIT_S
from postroom.core.redaction import redact_request
from postroom.errors import Invalid


class TodoVerbs(Verbs):
    """Create and manage todos."""

    async def create(
        self,
        /,
        queue: str,
        title: str,
        *,
        payload: Any = None,
        kind: str | None = None,
        priority: int | None = None,
        assignee: str | None = None,
        idempotency_key: str | None = None,
        max_attempts: int | None = None,
        delay_s: Seconds | None = None,
        available_at: datetime | str | None = None,
        follows: str | None = None,
        after: Predecessors | None = None,
        on_failure: OnFailure | None = None,
        wait_for: WaitFor | None = None,
        plan: str | None = None,
        revises: str | None = None,
        requirements: Sequence[str | int] | None = None,
        subject: str | None = None,
        trusted: bool | None = None,
        id: str | None = None,
        connection: "Connection | None" = None,
        **more: Never,
    ) -> Todo:
        """Create a todo, and its queue if necessary.

        Args:
            title: One line of at most 500 characters.
            payload: Up to 1 MiB of JSON. Datetimes, UUIDs, dataclasses and pydantic models are converted.
            kind: A label of your choice.
            priority: From -100 to 100, 0 by default. Higher is claimed first.
            assignee: The only agent that may claim the todo.
            idempotency_key: If an unfinished todo in the queue has this key, return that todo with `created` false.
            max_attempts: From 1 to 100; the queue's setting by default.
            delay_s: How long until the todo can be claimed.
            available_at: When the todo can be claimed, with a time zone.
            follows: The id of a todo that has to end first.
            after: The todos that must be done first, or their ids. See [plans](../queue/plans.md).
            on_failure: What happens to this todo if a todo in `after` fails for good; `hold` by default.
            wait_for: With `done`, this todo does not wait until the pull requests of `after` are merged.
            plan: The id of a plan that the todo [joins](../queue/plans.md#add-steps).
            revises: The id of a predecessor whose work the todo is meant to change.
            requirements: Up to 50 [sentences](../terminal/requirements.md), for which `complete` has to name tests.
            subject: Todos with the same subject run one at a time, in order.
            trusted: False makes runners wait for approval.
            id: Your own id, starting with `td_`. Repeating the call then returns the same todo, even a finished one.
            connection: A connection of psycopg or Django, or SQLAlchemy's session or connection, whose transaction
                the todo joins. Needs `connect` with PostgreSQL.
        """
        arguments = {
            "queue": queue,
            "title": title,
            "payload": payload,
            "kind": kind,
            "priority": priority,
            "assignee": assignee,
            "idempotency_key": idempotency_key,
            "max_attempts": max_attempts,
            "delay_s": delay_s,
            "available_at": available_at,
            "follows": follows,
            "after": after,
            "on_failure": on_failure,
            "wait_for": wait_for,
            "plan": plan,
            "revises": revises,
            "requirements": requirements,
            "subject": subject,
            "trusted": trusted,
            "id": id,
            **more,
        }
        return _created(await self._send("POST /v1/todos", to_fields(with_ids(arguments)), connection))

    async def create_many(
        self, todos: Iterable[NewTodo | Mapping[str, Any]], *, connection: "Connection | None" = None
    ) -> list[Todo]:
        """Create up to 1,000 todos, all or none, and return them in order.

        Args:
            todos: Each a `NewTodo`, or a dictionary of the arguments of `create`.
            connection: As for `create`.
        """
        fields = {"todos": to_rows("todos", todos, with_ids)}
        return list(map(_created, await self._send("POST /v1/todos/batch", fields, connection)))

    async def get(self, id: str | Todo) -> Todo:
        """Return a todo with its payload, result and attempts."""
        return await self._on_todo("GET /v1/todos/{id}", id)

    async def wait(self, id: str | Todo, *, timeout_s: Seconds | None = None) -> Todo:
        """Wait until a todo is done, dead or cancelled, and return it.

        Args:
            timeout_s: Raise `TimeoutError` after this long, leaving the todo as it is. No limit by default.
        """
        seconds = to_fields({"timeout_s": timeout_s}).get("timeout_s")
        if not isinstance(seconds, int | float | None):
            raise Invalid("timeout_s must be a number or a timedelta", field="timeout_s")
        with suppress(TimeoutError):
            async with asyncio.timeout(seconds):
                while True:
                    if (todo := await self._on_todo("GET /v1/todos/{id}", id, wait_s=MAX_WAIT_S)).is_finished:
                        return todo
        if (todo := await self.get(id)).is_finished:
            return todo
        raise TimeoutError(f"todo {todo.id} is still {todo.state} after {seconds} s")

    async def result(self, id: str | Todo, *, timeout_s: Seconds | None = None) -> Any:
        """Wait like `wait`, and return the todo's result. Raise `TodoFailed` if the todo is dead or cancelled."""
        todo = await self.wait(id, timeout_s=timeout_s)
        if todo.reason:
            error = TodoFailed(f"todo {todo.id} failed ({todo.reason}): {todo.note}")
            error.todo = todo
            raise error
        return todo.result

    async def list_todos(
        self,
        *,
        queue: str | None = None,
        state: TodoState | Literal["pending", "claimed", "done", "failed", "dead", "blocked"] | None = None,
        assignee: str | None = None,
        subject: str | None = None,
        cursor: str | None = None,
        limit: int = 50,
    ) -> TodoPage:
        """Return a page of todos, newest first, without payloads and results.

        Args:
            cursor: The `next_cursor` of the previous page.
            limit: The page size, at most 200.
        """
        filters = {"queue": queue, "state": state, "assignee": assignee, "subject": subject}
        return TodoPage(await self._call("GET /v1/todos", **filters, cursor=cursor, limit=limit))

    async def update(
        self,
        id: str | Todo,
        *,
        title: str | None = None,
        payload: Any = ...,
        priority: int | None = None,
        assignee: str | EllipsisType | None = ...,
    ) -> Todo:
        """Change the given fields of a pending todo.

        Args:
            payload: None removes the payload.
            assignee: None lets any agent claim the todo.
        """
        changes = {"title": title, "payload": payload, "priority": priority, "assignee": assignee or ""}
        given = {name: value for name, value in changes.items() if value is not ...}
        return await self._on_todo("PATCH /v1/todos/{id}", id, **given)

    async def cancel(self, id: str | Todo, *, reason: str | None = None) -> Todo:
        """Cancel an unfinished todo. Its owner finds out at the next heartbeat."""
        return await self._on_todo("POST /v1/todos/{id}/cancel", id, **redact_request({"reason": reason}))

    async def retry(self, id: str | Todo) -> Todo:
        """Requeue a failed, dead or cancelled todo, and reset its attempts."""
        return await self._on_todo("POST /v1/todos/{id}/retry", id)

    async def run_now(self, id: str | Todo) -> Todo:
        """Skip the rest of a todo's delay or retry backoff."""
        return await self._on_todo("POST /v1/todos/{id}/run-now", id)

    async def dismiss(self, id: str | Todo) -> Todo:
        """Dismiss a dead letter, which then counts as cancelled."""
        return await self._on_todo("POST /v1/todos/{id}/dismiss", id)

    async def answer(self, id: str | Todo, answer: str, *, question: int | None = None) -> Todo:
        """Answer the question that blocks a todo.

        Args:
            question: Answer only if the open question has this number, which is its place in `questions`, from 1.
                If `id` is a todo that waits for an answer, the default is the question that it shows.
        """
        if question is None and isinstance(id, dict) and id.get("blocked") == "answer":
            question = len(id.get("questions", ())) or None
        return await self._on_todo("POST /v1/todos/{id}/answer", id, answer=answer, question=question)

    async def approve(self, id: str | Todo, *, event_id: str | None = None) -> Todo:
        """Let runners start an untrusted todo. For admins.

        Args:
            event_id: Approve only if the todo's text is still from this event.
        """
        return await self._on_todo("POST /v1/todos/{id}/approve", id, event_id=event_id)

    async def unblock(self, id: str | Todo) -> Todo:
        """Stop waiting for the predecessors that have failed or are not merged."""
        return await self._on_todo("POST /v1/todos/{id}/unblock", id)

    async def follow_up(self, id: str | Todo, text: str, *, idempotency_key: str | None = None) -> Todo:
        """Create a todo that continues this one, in the same queue and under the same subject."""
        return await self._on_todo("POST /v1/todos/{id}/follow-up", id, text=text, idempotency_key=idempotency_key)

    async def _on_todo(self, route: str, id: str | Todo, /, **arguments: Any) -> Todo:
        return Todo(await self._call(route, id=id.get("id") if isinstance(id, dict) else id, **arguments))


def with_ids(todo: NewTodo | Mapping[str, Any]) -> Mapping[str, Any]:
    """Return a new todo's fields, with `after` as a list of ids. A wrong type is left for validation to name."""
    arguments = vars(todo) if isinstance(todo, NewTodo) else todo
    after = arguments.get("after") if isinstance(arguments, dict) else None
    if after is None or not isinstance(after, Iterable):
        return arguments
    items = [after] if isinstance(after, str | Todo) else after
    return {**arguments, "after": [each.id if isinstance(each, Todo) else each for each in items]}


def _created(response: dict[str, Any]) -> Todo:
    todo = Todo(response["todo"])
    todo.created = response["created"]
    return todo
