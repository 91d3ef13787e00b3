"""The embedded counterpart of each route that the client calls."""

from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from typing import Annotated, Any

from pydantic import Field

from postroom.agents.messages.model import History, Inbox, MessageFilter, NewMessage, Progress, Receipt, Sent, Wait
from postroom.client.backend import Connection, Fields
from postroom.core.auth.model import Caller
from postroom.core.fields import Id, Key, Note, QueueName
from postroom.errors import PostroomError
from postroom.queue.queues.model import Queue, QueueChanges
from postroom.queue.todos import model
from postroom.queue.todos.model import Created, Ending, Lease, NewTodo, Outcome, Todo
from postroom.server.embedded.services import Services
from postroom.server.embedded.wire import Operation, render

OPERATIONS: dict[str, Operation] = {}
NOT_LISTED = {"payload", "result", "attempts", "questions", "lease_id", "claim_key"}


@dataclass(kw_only=True, slots=True)
class Call:
    """The context of an operation."""

    services: Services
    caller: Caller
    connection: "Connection | None"


def route(name: str) -> Callable[[Callable[..., Awaitable[Any]]], Operation]:
    """Register the handler of a route."""
    return lambda handler: OPERATIONS.setdefault(name, Operation(handler))


@route("POST /v1/todos")
async def create(call: Call, new: NewTodo) -> Created:
    return (await _create(call, [new]))[0]


@route("POST /v1/todos/batch")
async def create_many(call: Call, todos: Annotated[list[NewTodo], Field(max_length=1000)]) -> list[Created]:
    return await _create(call, todos)


@route("GET /v1/todos")
async def find(call: Call, wanted: model.TodoFilter) -> Fields:
    await call.services.todos.queues.refresh()
    page = await call.services.todos.find(call.caller, wanted)
    todos = [{key: value for key, value in todo.items() if key not in NOT_LISTED} for todo in render(page.todos)]
    return {"todos": todos, "next_cursor": page.next_cursor}


@route("GET /v1/todos/{id}")
async def get(call: Call, id: Id, wait_s: Wait = 0) -> Todo:
    return await call.services.todos.wait(call.caller, id, wait_s)


@route("PATCH /v1/todos/{id}")
async def update(call: Call, id: Id, changes: model.Changes) -> Todo:
    return await call.services.todos.update(call.caller, id, changes)


@route("POST /v1/todos/claim")
async def claim_next(call: Call, wanted: model.Claim) -> Fields:
    todos = call.services.todos
    if not wanted.queues or not all(name in todos.queues.known for name in wanted.queues):
        await todos.queues.refresh()  # another process may have added one since the last tick
    return {"todos": render(await todos.claim_next(call.caller, wanted))}


@route("POST /v1/todos/{id}/claim")
async def claim(call: Call, id: Id, lease_s: model.LeaseSeconds | None = None) -> Todo:
    return await call.services.todos.claim(call.caller, id, lease_s)


@route("POST /v1/todos/heartbeats")
async def heartbeats(call: Call, leases: Annotated[list[Lease], Field(max_length=10_000)]) -> Fields:
    return _results(await call.services.todos.heartbeat(call.caller, leases))


@route("POST /v1/todos/outcomes")
async def finish(call: Call, outcomes: Annotated[list[Outcome], Field(max_length=10_000)]) -> Fields:
    return _results(await call.services.todos.finish(call.caller, outcomes))


@route("POST /v1/todos/{id}/complete")
async def complete(call: Call, id: Id, ending: Ending) -> Todo:
    return await call.services.todos.finish_one(call.caller, Outcome(id=id, outcome="done", **vars(ending)))


@route("POST /v1/todos/{id}/fail")
async def fail(call: Call, id: Id, ending: Ending) -> Todo:
    return await call.services.todos.finish_one(call.caller, Outcome(id=id, outcome="failed", **vars(ending)))


@route("POST /v1/todos/{id}/release")
async def release(call: Call, id: Id, ending: Ending) -> Todo:
    return await call.services.todos.finish_one(call.caller, Outcome(id=id, outcome="released", **vars(ending)))


@route("POST /v1/todos/{id}/ask")
async def ask(call: Call, id: Id, lease_id: model.LeaseId, question: model.Text) -> Todo:
    outcome = Outcome(id=id, lease_id=lease_id, outcome="asked", note=question)
    return await call.services.todos.finish_one(call.caller, outcome)


@route("POST /v1/todos/{id}/cancel")
async def cancel(call: Call, id: Id, reason: Note = "") -> Todo:
    return await call.services.todos.cancel(call.caller, id, reason)


@route("POST /v1/todos/{id}/retry")
async def retry(call: Call, id: Id) -> Todo:
    return await call.services.todos.retry(call.caller, id)


@route("POST /v1/todos/{id}/run-now")
async def run_now(call: Call, id: Id) -> Todo:
    return await call.services.todos.run_now(call.caller, id)


@route("POST /v1/todos/{id}/dismiss")
async def dismiss(call: Call, id: Id) -> Todo:
    return await call.services.todos.dismiss(call.caller, id)


@route("POST /v1/todos/{id}/answer")
async def answer(call: Call, id: Id, answer: model.Text) -> Todo:
    return await call.services.blocking.answer(call.caller, id, answer)


@route("POST /v1/todos/{id}/approve")
async def approve(call: Call, id: Id, event_id: Id | None = None) -> Todo:
    return await call.services.blocking.approve(call.caller, id, event_id)


@route("POST /v1/todos/{id}/unblock")
async def unblock(call: Call, id: Id) -> Todo:
    return await call.services.blocking.unblock(call.caller, id)


@route("POST /v1/todos/{id}/follow-up")
async def follow_up(call: Call, id: Id, text: model.Text, idempotency_key: Key | None = None) -> Todo:
    return await call.services.blocking.follow_up(call.caller, id, text, idempotency_key)


@route("GET /v1/queues")
async def list_queues(call: Call) -> list[Queue]:
    await call.services.todos.queues.refresh()
    return call.services.todos.queues.list_queues(call.caller)


@route("PATCH /v1/queues/{name}")
async def update_queue(call: Call, name: QueueName, changes: QueueChanges) -> Queue:
    return await call.services.todos.queues.update(call.caller, name, changes)


@route("DELETE /v1/queues/{name}")
async def remove_queue(call: Call, name: QueueName) -> None:
    await call.services.todos.queues.remove(call.caller, name)


@route("POST /v1/messages")
async def send(call: Call, new: NewMessage) -> Sent:
    return await call.services.messages.send(call.caller, new)


@route("GET /v1/messages")
async def list_messages(call: Call, wanted: MessageFilter) -> History:
    return await call.services.messages.history(call.caller, wanted)


@route("GET /v1/messages/{id}")
async def get_message(call: Call, id: Id, until: Progress | None = None, wait_s: Wait = 0) -> Receipt:
    return await call.services.messages.get(call.caller, id, until, wait_s)


@route("POST /v1/messages/{id}/ack")
async def ack(call: Call, id: Id) -> Receipt:
    return await call.services.messages.ack(call.caller, id)


@route("POST /v1/messages/{id}/retry")
async def retry_message(call: Call, id: Id, agent: Id | None = None) -> Receipt:
    return await call.services.messages.retry(call.caller, id, agent)


@route("POST /v1/messages/{id}/cancel")
async def cancel_message(call: Call, id: Id, agent: Id | None = None) -> Receipt:
    return await call.services.messages.cancel(call.caller, id, agent)


@route("GET /v1/inbox")
async def inbox(
    call: Call,
    since: str | None = None,
    limit: Annotated[int, Field(ge=1, le=200)] = 50,
    wait_s: Wait = 0,
    peek: bool = False,
) -> Inbox:
    if peek:
        return await call.services.messages.peek(call.caller, limit, wait_s)
    return await call.services.messages.read_inbox(call.caller, since=since, limit=limit, wait_s=wait_s)


async def _create(call: Call, new: list[NewTodo]) -> list[Created]:
    if call.connection is None:
        return await call.services.todos.create(call.caller, new)
    from postroom.server.embedded.transaction import create_in_transaction  # imports psycopg

    return await create_in_transaction(call.connection, call.services.todos, call.caller, new)


def _results(refusals: list[PostroomError | None]) -> Fields:
    return {"results": [refusal and refusal.as_json()["error"] for refusal in refusals]}
