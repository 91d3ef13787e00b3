"""The operations of an embedded client: the declared ones, and what differs without a daemon."""

from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from typing import Any

from postroom.client.backend import Connection, Fields
from postroom.core.auth.model import Caller
from postroom.core.operations import Operation, render
from postroom.core.streams import render_whole
from postroom.queue.todos.model import Created
from postroom.queue.todos.requests import Claim, NewTodo
from postroom.server.core_services import OPERATIONS as DECLARED
from postroom.server.embedded.services import Services
from postroom.server.embedded.wire import Arguments

OPERATIONS = {
    f"{each.method} {each.path.replace(':path', '')}": Arguments(each) for part in DECLARED for each in part.all
}
"""By route, how to read an operation's fields."""
LISTING_QUEUES = {"GET /v1/todos", "GET /v1/queues"}
"""Another process may have added a queue since the last tick, and no signal tells this one."""


@dataclass(kw_only=True, slots=True)
class Call:
    """The context of an operation."""

    services: Services
    caller: Caller
    connection: "Connection | None"

    async def perform(self, route: str, fields: Fields) -> Any:
        """Validate the fields, and return the JSON value that the route would."""
        operation = OPERATIONS[route].operation
        result = await self._handle(route, fields)
        if operation.streams and route not in OWN:
            return await render_whole(result)
        return render(result, operation.exclude)

    async def _handle(self, route: str, fields: Fields) -> Any:
        """The arguments end with this call, so the garbage collector need not visit them during the rendering."""
        operation: Operation = OPERATIONS[route].operation
        arguments = OPERATIONS[route].read(fields)
        if route in LISTING_QUEUES:
            await self.services.queues.refresh()
        if own := OWN.get(route):
            return await own(self, **arguments)
        return await operation.handler(service=self.services.find(operation.service), caller=self.caller, **arguments)


async def create(call: Call, new: NewTodo) -> Created:
    """Create a todo, in the caller's transaction if there is one."""
    return (await create_many(call, [new]))[0]


async def create_many(call: Call, todos: list[NewTodo]) -> list[Created]:
    """Create todos, in the caller's transaction if there is one."""
    if call.connection is None:
        return await call.services.todos.create(call.caller, todos)
    from postroom.server.embedded.transaction import create_in_transaction  # imports psycopg

    return await create_in_transaction(call.connection, call.services.todos, call.caller, todos)


async def claim_next(call: Call, wanted: Claim) -> Fields:
    """Claim todos, without the list of those held before, which the client does not show."""
    todos = call.services.todos
    if not wanted.queues or not all(name in todos.queues.known for name in wanted.queues):
        await todos.queues.refresh()
    return {"todos": render(await todos.claim_next(call.caller, wanted))}


OWN: dict[str, Callable[..., Awaitable[Any]]] = {
    "POST /v1/todos": create,
    "POST /v1/todos/batch": create_many,
    "POST /v1/todos/claim": claim_next,
}
