"""HTTP for the work queue. `service.py` decides what a request does."""

from typing import Annotated, Any, NotRequired

from fastapi import APIRouter, Body, Depends, Query, Request, Response
from typing_extensions import TypedDict

from postroom.agents.identity.routes import Caller
from postroom.core.fields import Id, Key, Note
from postroom.core.http.busy import BusyRoute
from postroom.core.http.http import while_connected
from postroom.core.http.services import services_of
from postroom.errors import Invalid, PostroomError
from postroom.queue.todos import model, scope
from postroom.queue.todos.blocking import Blocking
from postroom.queue.todos.model import (
    Claimed,
    Created,
    Ending,
    Lease,
    LeaseId,
    LeaseSeconds,
    NewTodo,
    Outcome,
    Page,
    Todo,
)
from postroom.queue.todos.service import Todos

router = APIRouter(prefix="/v1", route_class=BusyRoute, tags=["todos"])


async def _todos(request: Request) -> Todos:  # FastAPI would run an ordinary function in a thread
    return services_of(request).find(Todos)


async def _blocking(request: Request) -> Blocking:
    return services_of(request).find(Blocking)


BlockingService = Annotated[Blocking, Depends(_blocking)]
Text = Annotated[model.Text, Body(embed=True)]
Service = Annotated[Todos, Depends(_todos)]
Many = Body(embed=True, max_length=10_000)
Results = dict[str, list[Any]]
"""For each item None, or the error that says why it was refused."""

MAX_RETURNED = 100
NOT_LISTED = {"payload", "result", "attempts", "questions", "lease_id", "claim_key"}


class Finished(TypedDict):
    """For each outcome None or its error, and on request its todo."""

    results: list[Any]
    todos: NotRequired[list[Todo | None]]


@router.post("/todos", status_code=201)
async def create(new: NewTodo, todos: Service, caller: Caller, response: Response) -> Created:
    """Create a todo. Status 200 returns the unfinished todo with the same idempotency key instead."""
    [created] = await scope.create(todos, caller, [new])
    response.status_code = 201 if created.created else 200
    return created


@router.post("/todos/batch", status_code=201)
async def create_batch(
    new: Annotated[list[NewTodo], Body(embed=True, alias="todos", max_length=1000)], todos: Service, caller: Caller
) -> list[Created]:
    """Create todos in one transaction."""
    return await scope.create(todos, caller, new)


@router.get("/todos", response_model_exclude={"todos": {"__all__": NOT_LISTED}})
async def find(wanted: Annotated[model.TodoFilter, Query()], todos: Service, caller: Caller) -> Page:
    """List todos, newest first."""
    return await scope.find(todos, caller, wanted)


@router.get("/todos/{id}")
async def get(
    id: Id, todos: Service, caller: Caller, request: Request, wait_s: Annotated[float, Query(ge=0, le=50)] = 0
) -> Todo:
    """Get a todo with its payload, result and attempts. `wait_s` long-polls until it is done, dead or cancelled."""
    return await while_connected(request.receive, scope.get(todos, caller, id, wait_s))


@router.post("/todos/claim")
async def claim_next(wanted: model.Claim, todos: Service, caller: Caller, request: Request) -> Claimed:
    """Claim the next todos, with a long poll for the first one."""
    held = await todos.held(caller)
    return Claimed(await while_connected(request.receive, todos.claim_next(caller, wanted)), held)


@router.post("/todos/{id}/claim")
async def claim(
    id: Id, todos: Service, caller: Caller, lease_s: Annotated[LeaseSeconds | None, Body(embed=True)] = None
) -> Todo:
    """Claim this todo."""
    return await todos.claim(caller, id, lease_s)


@router.post("/todos/heartbeats")
async def heartbeats(leases: Annotated[list[Lease], Many], todos: Service, caller: Caller) -> Results:
    """Renew many leases."""
    return _results(await todos.heartbeat(caller, leases))


@router.post("/todos/{id}/heartbeat")
async def heartbeat(
    id: Id,
    lease_id: Annotated[LeaseId, Body()],
    todos: Service,
    caller: Caller,
    lease_s: Annotated[LeaseSeconds | None, Body()] = None,
) -> Todo:
    """Renew your lease."""
    return await todos.heartbeat_one(caller, Lease(id=id, lease_id=lease_id, lease_s=lease_s))


@router.post("/todos/outcomes")
async def finish(
    outcomes: Annotated[list[Outcome], Many],
    todos: Service,
    caller: Caller,
    return_todos: Annotated[bool, Body()] = False,
) -> Finished:
    """Report many outcomes. Each is accepted or refused independently. With `return_todos`, at most 100."""
    if not return_todos:
        return {"results": _results(await todos.finish(caller, outcomes))["results"]}
    if len(outcomes) > MAX_RETURNED:
        raise Invalid(f"at most {MAX_RETURNED} with return_todos", field="outcomes")
    answers = await todos.finish_each(caller, outcomes)
    return {
        "results": [None if isinstance(each, Todo) else each.as_json()["error"] for each in answers],
        "todos": [each if isinstance(each, Todo) else None for each in answers],
    }


@router.post("/todos/{id}/complete")
async def complete(id: Id, ending: Ending, todos: Service, caller: Caller) -> Todo:
    """Complete a todo that you hold. Idempotent: the first result stays."""
    return await todos.finish_one(caller, Outcome(id=id, outcome="done", **vars(ending)))


@router.post("/todos/{id}/fail")
async def fail(id: Id, ending: Ending, todos: Service, caller: Caller) -> Todo:
    """Fail an attempt. The todo is retried with backoff, or becomes a dead letter."""
    return await todos.finish_one(caller, Outcome(id=id, outcome="failed", **vars(ending)))


@router.post("/todos/{id}/release")
async def release(id: Id, ending: Ending, todos: Service, caller: Caller) -> Todo:
    """Return a todo to its queue. This does not count as an attempt."""
    return await todos.finish_one(caller, Outcome(id=id, outcome="released", **vars(ending)))


@router.patch("/todos/{id}")
async def update(id: Id, changes: model.Changes, todos: Service, caller: Caller) -> Todo:
    """Update a pending todo. For its creator and admins."""
    return await todos.update(caller, id, changes)


@router.post("/todos/{id}/retry")
async def retry(id: Id, todos: Service, caller: Caller) -> Todo:
    """Requeue a failed, dead or cancelled todo and reset its attempts. For its creator and admins."""
    return await todos.retry(caller, id)


@router.post("/todos/{id}/cancel")
async def cancel(id: Id, todos: Service, caller: Caller, reason: Annotated[Note, Body(embed=True)] = "") -> Todo:
    """Cancel an unfinished todo. For its creator and admins."""
    return await todos.cancel(caller, id, reason)


@router.post("/todos/{id}/run-now")
async def run_now(id: Id, todos: Service, caller: Caller) -> Todo:
    """Skip the rest of a todo's delay or retry backoff. For its creator and admins."""
    return await todos.run_now(caller, id)


@router.post("/todos/{id}/dismiss")
async def dismiss(id: Id, todos: Service, caller: Caller) -> Todo:
    """Dismiss a dead letter: it counts as cancelled from then on. For its creator and admins."""
    return await todos.dismiss(caller, id)


@router.post("/todos/{id}/ask")
async def ask(id: Id, lease_id: Annotated[LeaseId, Body()], question: Text, todos: Service, caller: Caller) -> Todo:
    """Release a todo that you hold, and block it until a person answers. This does not count as an attempt."""
    return await todos.finish_one(caller, Outcome(id=id, lease_id=lease_id, outcome="asked", note=question))


@router.post("/todos/{id}/answer")
async def answer(id: Id, answer: Text, blocking: BlockingService, caller: Caller) -> Todo:
    """Answer the question that blocks a todo. For its creator and admins."""
    return await blocking.answer(caller, id, answer)


@router.post("/todos/{id}/approve")
async def approve(
    id: Id, blocking: BlockingService, caller: Caller, event_id: Annotated[Id | None, Body(embed=True)] = None
) -> Todo:
    """Let runners start an untrusted todo; with `event_id`, only if its text is still that event's. For admins."""
    return await blocking.approve(caller, id, event_id)


@router.post("/todos/{id}/unblock")
async def unblock(id: Id, blocking: BlockingService, caller: Caller) -> Todo:
    """Stop waiting for predecessors that have failed or are not merged. For its creator and admins."""
    return await blocking.unblock(caller, id)


@router.post("/todos/{id}/follow-up", status_code=201)
async def follow_up(
    id: Id, text: Text, blocking: BlockingService, caller: Caller, idempotency_key: Annotated[Key | None, Body()] = None
) -> Todo:
    """Create a todo that continues this one, under the same subject."""
    return await blocking.follow_up(caller, id, text, idempotency_key)


def _results(refusals: list[PostroomError | None]) -> Results:
    return {"results": [refusal and refusal.as_json()["error"] for refusal in refusals]}
