"""Create, read and change todos."""

import asyncio
from collections import deque
from collections.abc import AsyncIterator, Awaitable, Callable, Sequence
from contextlib import asynccontextmanager
from typing import Annotated, Any, Literal

from pydantic import Field, SkipValidation
from pydantic_core import to_json

from postroom.compat.http import views
from postroom.compat.http.idempotency import once
from postroom.compat.http.names import Owner, Worker, agent_of, as_own, as_worker
from postroom.compat.http.route import Call, Fields, Json, Limit, Shared, route, validate
from postroom.core import fields
from postroom.core.auth.model import Caller
from postroom.core.ids import new_id
from postroom.core.streams import Stream, collect
from postroom.errors import Conflict, Invalid, NotFound
from postroom.queue.queues.model import MaxAttempts
from postroom.queue.todos import model, requests, scope


class NewTodo(Fields):
    queue: fields.QueueName
    title: fields.Line
    kind: Annotated[str, Field(max_length=128, pattern=r"^[\w.:/-]*$")] = ""
    payload: fields.Json = None
    priority: requests.Priority | None = None
    assignee: Owner | None = None
    idempotency_key: fields.Key | None = None
    max_attempts: MaxAttempts | None = None
    delay_s: requests.Delay = 0
    available_at: fields.GivenTime | None = None


class Create(NewTodo):
    worker: Worker | None = None


class CreateMany(Fields):
    todos: Annotated[list[SkipValidation[NewTodo]], Field(max_length=1000)]
    """Each todo is validated and refused separately."""
    worker: Worker | None = None


class Filter(Fields):
    queue: fields.QueueName | None = None
    state: Literal[model.State, "parked", "dead", "cancelled"] | None = None
    assignee: Owner | None = None
    cursor: requests.TodoId | None = None
    limit: Limit = 50


class Update(Fields):
    title: fields.Line | None = None
    payload: fields.Json = None
    priority: requests.Priority | None = None
    assignee: Owner | None = None
    available_at: fields.GivenTime | None = None


class Cancel(Fields):
    reason: fields.Note = ""


class TodoConflict(Conflict):
    """0.1 reported the state of the todo with each conflict."""

    def __init__(self, error: Conflict, todo: model.Todo) -> None:
        super().__init__(str(error), field=error.field, hint=error.hint)
        self.todo = todo

    def as_json(self) -> dict[str, dict[str, str]]:
        return {"error": super().as_json()["error"] | views.pick(show(self.todo), "state owner lease_expires_at")}


@asynccontextmanager
async def explain_conflict(call: Call) -> AsyncIterator[None]:
    try:
        yield
    except Conflict as error:
        raise TodoConflict(error, await read(call, call.path["id"])) from None


def show(todo: model.Todo, *, whole: bool = True) -> Json:
    return views.todo(views.dump(todo), whole=whole)


async def read(call: Call, id: str) -> model.Todo:
    return await scope.get(call.state.todos, call.caller, id)


def add_todo(new: Json) -> Json:
    return new | {"todo": views.todo(new)}


def _extend_created(new: Json) -> Json:
    return new | {"todo": views.todo(new["todo"]) | new["todo"]}


def _extend_page(new: Json) -> Json:
    return new | {"todos": [each | {"error": views.todo(each)["error"]} for each in new["todos"]]}


async def _create(call: Call, given: Sequence[NewTodo], worker: str | None) -> Stream[Json]:
    caller = await as_worker(call, worker)
    assignees = {name: await agent_of(call, name) for name in {each.assignee for each in given}}
    async with once(call, "create", given, worker, ids=[new_id("td") for _ in given]) as record:
        if record.is_finished:
            for id, is_new in record.ids:
                yield [{"todo": show(await read(call, id)), "created": is_new, "replayed": True}]
            return
        drafts = [
            requests.NewTodo.model_construct(**vars(each) | {"id": id, "assignee": assignees[each.assignee]})
            for id, each in zip(record.ids, given, strict=True)
        ]
        record.ids = []
        if drafts:
            async for chunk in await scope.create_streamed(call.state.todos, caller, drafts):
                record.ids += [(each.todo.id, each.created) for each in chunk]
                for each in chunk:
                    yield [{"todo": show(each.todo), "created": each.created}]


@route("POST", "/v1/todos", Shared(fields="worker assignee", keyed=True, extend=_extend_created))
async def create(call: Call, given: Create) -> Json:
    [result] = await collect(_create(call, [given], given.worker))
    call.status = 201 if result["created"] and "replayed" not in result else 200
    return result


@route("POST", "/v1/todos/batch", Shared(fields="worker", keyed=True))
async def create_many(call: Call, given: CreateMany) -> Json:
    def check(index: int, values: Any) -> NewTodo | Json:
        try:
            new = validate(NewTodo, values, f"todos.{index}.")
        except Invalid as error:
            return error.as_json()
        missing = NotFound(f"there is no queue {new.queue}", field=f"todos[{index}].queue")
        return new if call.caller.may_use(new.queue) else missing.as_json()

    async def results(checked: deque[NewTodo | Json]) -> Stream[object]:
        async for [result] in _create(call, [each for each in checked if isinstance(each, NewTodo)], given.worker):
            while not isinstance(refusal := checked.popleft(), NewTodo):
                yield [refusal]
            yield [result]
        for refusal in checked:
            yield [refusal]

    checked = await asyncio.to_thread(lambda: deque(check(*each) for each in enumerate(given.todos)))
    return {"results": results(checked)}


@route("GET", "/v1/todos", Shared(fields="state assignee limit", extend=_extend_page))
async def find(call: Call, given: Filter) -> Json:
    if given.queue and not call.caller.may_use(given.queue):
        raise NotFound(f"there is no queue {given.queue}", field="queue")
    rows = await call.query(
        "todos",
        queues=[given.queue] if given.queue else list(filter(call.caller.may_use, call.state.queues.known)),
        state=given.state,
        assignee=await agent_of(call, given.assignee),
        cursor=given.cursor,
        limit=given.limit + 1,
    )
    todos = [show(await read(call, id), whole=False) for (id,) in rows[: given.limit]]
    return {"todos": todos, "next_cursor": todos[-1]["id"] if len(rows) > given.limit else None}


@route("GET", "/v1/todos/{id}", Shared(extend=add_todo))
async def get(call: Call) -> Json:
    todo = await read(call, call.path["id"])
    if todo.state == "claimed":  # the holder's token sees the lease
        todo = await scope.get(call.state.todos, await as_own(call, todo.owner), todo.id)
    return {"todo": show(todo)}


async def _change(call: Call, request: object, change: Callable[[Caller, str], Awaitable[model.Todo]]) -> Json:
    todo = await read(call, call.path["id"])
    async with once(call, request) as record, explain_conflict(call):
        if not record.is_finished:
            caller = call.caller if call.caller.role == "admin" else await as_own(call, todo.created_by)
            todo = await change(caller, todo.id)
    return {"todo": show(todo)}


@route("PATCH", "/v1/todos/{id}", Shared(fields="available_at assignee", keyed=True, extend=add_todo))
async def update(call: Call, given: Update) -> Json:
    async def change(caller: Caller, id: str) -> Any:
        changed = await call.query(
            "update_todo",
            id=await call.state.todos.check_creator(caller, id),
            title=given.title,
            priority=given.priority,
            assignee="" if "assignee" in call.nulls else await agent_of(call, given.assignee),
            has_payload=given.payload is not None or "payload" in call.nulls,
            payload=None if given.payload is None else to_json(given.payload).decode(),
            at=0 if "available_at" in call.nulls else given.available_at,
        )
        return await call.state.todos.after_change(caller, id, bool(changed), "be updated")

    return await _change(call, given, change)


@route("POST", "/v1/todos/{id}/retry", Shared(keyed=True, extend=add_todo))
async def retry(call: Call) -> Json:
    return await _change(call, "retry", call.state.todos.retry)


@route("POST", "/v1/todos/{id}/cancel", Shared(keyed=True, extend=add_todo))
async def cancel(call: Call, given: Cancel) -> Json:
    return await _change(call, given, lambda caller, id: call.state.todos.cancel(caller, id, given.reason))
