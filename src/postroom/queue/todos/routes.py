"""The operations of the work queue. `service.py` decides what each one does."""

from collections.abc import Iterable
from typing import Annotated, Any, NotRequired

from pydantic import Field
from typing_extensions import TypedDict

from postroom.core.auth.model import Caller
from postroom.core.fields import Id, Key, Reason
from postroom.core.operations import Operations, render
from postroom.core.streams import Stream
from postroom.errors import Contended, Invalid, PostroomError
from postroom.queue.todos import requests, scope
from postroom.queue.todos.blocking import Blocking
from postroom.queue.todos.model import Claimed, Created, Page, Todo
from postroom.queue.todos.requests import Ending, Lease, LeaseId, LeaseSeconds, NewTodo, Outcome, QuestionNumber
from postroom.queue.todos.service import Todos

operation = Operations("todos")
Text = requests.Text
NewTodos = Annotated[list[NewTodo], Field(max_length=1000)]
Many = Field(max_length=10_000)
Results = dict[str, list[Any]]
"""For each item None, or the error that says why it was refused."""

MAX_RETURNED = 100
NOT_LISTED = {"payload", "result", "attempts", "rejections", "questions", "lease_id", "claim_key"}


class Finished(TypedDict):
    """For each outcome None or its error, and on request its todo."""

    results: list[Any]
    todos: NotRequired[Iterable[Todo | None]]


@operation("POST /v1/todos", status=201, keyed=True, is_new=lambda todo, _: todo.created)
async def create(new: NewTodo, service: Todos, caller: Caller) -> Created:
    """Create a todo. Status 200 returns the unfinished todo with the same idempotency key instead."""
    [created] = await scope.create(service, caller, [new])
    return created


@operation("POST /v1/todos/batch", status=201, keyed=True, joinable=True, streams=list[Created])
async def create_batch(todos: NewTodos, service: Todos, caller: Caller) -> Stream[Created]:
    """Create todos in one transaction."""
    return await scope.create_streamed(service, caller, todos)


@operation("GET /v1/todos", exclude={"todos": {"__all__": NOT_LISTED}})
async def find(wanted: requests.TodoFilter, service: Todos, caller: Caller) -> Page:
    """List todos, newest first."""
    return await scope.find(service, caller, wanted)


@operation("GET /v1/todos/{id}", waits=True)
async def get(id: Id, service: Todos, caller: Caller, wait_s: Annotated[float, Field(ge=0, le=50)] = 0) -> Todo:
    """Get a todo with its payload, result and attempts. `wait_s` long-polls until it is done, dead or cancelled."""
    return await scope.get(service, caller, id, wait_s)


@operation("POST /v1/todos/claim", waits=True, streams=Claimed)
async def claim_next(wanted: requests.Claim, service: Todos, caller: Caller) -> dict[str, object]:
    """Claim the next todos, with a long poll for the first one."""
    held = await service.held(caller)
    return {"todos": await service.claim_streamed(caller, wanted), "held": render(held)}


@operation("POST /v1/todos/{id}/claim")
async def claim(id: Id, service: Todos, caller: Caller, lease_s: LeaseSeconds | None = None) -> Todo:
    """Claim this todo."""
    return await service.claim(caller, id, lease_s)


@operation("POST /v1/todos/heartbeats")
async def heartbeats(leases: Annotated[list[Lease], Many], service: Todos, caller: Caller) -> Results:
    """Renew many leases."""
    return _results(await service.leases.heartbeat(caller, leases))


@operation("POST /v1/todos/{id}/heartbeat")
async def heartbeat(
    id: Id, lease_id: LeaseId, service: Todos, caller: Caller, lease_s: LeaseSeconds | None = None
) -> Todo:
    """Renew your lease."""
    return await service.leases.heartbeat_one(caller, Lease(id=id, lease_id=lease_id, lease_s=lease_s))


@operation("POST /v1/todos/outcomes", joinable=True, streams=Finished)
async def finish(
    outcomes: Annotated[list[Outcome], Many], service: Todos, caller: Caller, return_todos: bool = False
) -> dict[str, object]:
    """Report many outcomes. Each is accepted or refused independently. With `return_todos`, at most 100."""
    if not return_todos:
        return {"results": _results(await service.leases.finish(caller, outcomes))["results"]}
    if len(outcomes) > MAX_RETURNED:
        raise Invalid(f"at most {MAX_RETURNED} with return_todos", field="outcomes")
    answers = await service.leases.finish_each(caller, outcomes)
    results: list[object] = []

    def separate(answer: Todo | PostroomError) -> Todo | None:
        if isinstance(answer, Contended):
            raise answer
        if isinstance(answer, Todo):
            results.append(None)
            return answer
        results.append(answer.as_json()["error"])
        return None

    # The results come last, since reading a todo can fail too.
    return {"todos": (list(map(separate, chunk)) async for chunk in answers), "results": results}


@operation("POST /v1/todos/{id}/complete")
async def complete(id: Id, ending: Ending, service: Todos, caller: Caller) -> Todo:
    """Complete a todo that you hold. Idempotent: the first result stays."""
    return await service.leases.finish_one(caller, Outcome(id=id, outcome="done", **vars(ending)))


@operation("POST /v1/todos/{id}/fail")
async def fail(id: Id, ending: Ending, service: Todos, caller: Caller) -> Todo:
    """Fail an attempt. The todo is retried with backoff, or becomes a dead letter."""
    return await service.leases.finish_one(caller, Outcome(id=id, outcome="failed", **vars(ending)))


@operation("POST /v1/todos/{id}/release")
async def release(id: Id, ending: Ending, service: Todos, caller: Caller) -> Todo:
    """Return a todo to its queue. This does not count as an attempt."""
    return await service.leases.finish_one(caller, Outcome(id=id, outcome="released", **vars(ending)))


@operation("PATCH /v1/todos/{id}")
async def update(id: Id, changes: requests.Changes, service: Todos, caller: Caller) -> Todo:
    """Update a pending todo. For its creator and admins."""
    return await service.update(caller, id, changes)


@operation("POST /v1/todos/{id}/retry")
async def retry(id: Id, service: Todos, caller: Caller) -> Todo:
    """Requeue a failed, dead or cancelled todo and reset its attempts. For its creator and admins."""
    return await service.retry(caller, id)


@operation("POST /v1/todos/{id}/cancel")
async def cancel(id: Id, service: Todos, caller: Caller, reason: Reason = "") -> Todo:
    """Cancel an unfinished todo. For its creator and admins."""
    return await service.cancel(caller, id, reason)


@operation("POST /v1/todos/{id}/run-now")
async def run_now(id: Id, service: Todos, caller: Caller) -> Todo:
    """Skip the rest of a todo's delay or retry backoff. For its creator and admins."""
    return await service.run_now(caller, id)


@operation("POST /v1/todos/{id}/dismiss")
async def dismiss(id: Id, service: Todos, caller: Caller) -> Todo:
    """Dismiss a dead letter: it counts as cancelled from then on. For its creator and admins."""
    return await service.dismiss(caller, id)


@operation("POST /v1/todos/{id}/ask")
async def ask(id: Id, lease_id: LeaseId, question: Text, service: Todos, caller: Caller) -> Todo:
    """Release a todo that you hold, and block it until a person answers. This does not count as an attempt."""
    return await service.leases.finish_one(caller, Outcome(id=id, lease_id=lease_id, outcome="asked", note=question))


@operation("POST /v1/todos/{id}/answer")
async def answer(
    id: Id, answer: Text, service: Blocking, caller: Caller, question: QuestionNumber | None = None
) -> Todo:
    """Answer the question that blocks a todo. With `question`, it must have that number. For its creator and admins."""
    return await service.answer(caller, id, answer, question)


@operation("POST /v1/todos/{id}/approve")
async def approve(id: Id, service: Blocking, caller: Caller, event_id: Id | None = None) -> Todo:
    """Let runners start an untrusted todo. With `event_id`, its text must still be from that event. For admins."""
    return await service.approve(caller, id, event_id)


@operation("POST /v1/todos/{id}/unblock")
async def unblock(id: Id, service: Blocking, caller: Caller) -> Todo:
    """Stop waiting for predecessors that have failed or are not merged. For its creator and admins."""
    return await service.unblock(caller, id)


@operation("POST /v1/todos/{id}/follow-up", keyed=True, status=201)
async def follow_up(id: Id, text: Text, service: Blocking, caller: Caller, idempotency_key: Key | None = None) -> Todo:
    """Create a todo that continues this one, under the same subject."""
    return await service.follow_up(caller, id, text, idempotency_key)


def _results(refusals: list[PostroomError | None]) -> Results:
    return {"results": [refusal and refusal.as_json()["error"] for refusal in refusals]}
