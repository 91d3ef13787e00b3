"""What a run's token may create and read: untrusted text neither enters nor leaves a run as trusted."""

from dataclasses import replace

from postroom.core.auth.model import Caller
from postroom.core.streams import Stream, collect
from postroom.queue.todos.model import Created, Page, Todo
from postroom.queue.todos.requests import NewTodo, TodoFilter
from postroom.queue.todos.service import Todos


async def create(todos: Todos, caller: Caller, new: list[NewTodo]) -> list[Created]:
    if not caller.run:
        return await todos.create(caller, new)
    return await collect(await create_streamed(todos, caller, new))


async def create_streamed(todos: Todos, caller: Caller, new: list[NewTodo]) -> Stream[Created]:
    if not caller.run:
        return await todos.create_streamed(caller, new)
    return (
        [replace(each, todo=_withhold(caller, each.todo, is_author=each.created)) for each in chunk]
        async for chunk in await todos.create_streamed(caller, limit_trust(caller, new))
    )


def limit_trust(caller: Caller, new: list[NewTodo]) -> list[NewTodo]:
    return [todo if caller.may_vouch(todo.queue) else todo.model_copy(update={"trusted": False}) for todo in new]


async def get(todos: Todos, caller: Caller, id: str, wait_s: float = 0) -> Todo:
    todo = await todos.wait(caller, id, wait_s)
    await todos.brief(caller, todo)
    return _withhold(caller, todo)


async def find(todos: Todos, caller: Caller, wanted: TodoFilter) -> Page:
    page = await todos.find(caller, wanted)
    return replace(page, todos=[_withhold(caller, todo) for todo in page.todos])


def _withhold(caller: Caller, todo: Todo, *, is_author: bool = False) -> Todo:
    if not caller.trusted_only:
        return todo
    safe = todo.without_untrusted_text()
    return replace(todo, after=safe.after) if is_author else safe
