"""Create todos inside the caller's own psycopg transaction."""

import asyncio
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from typing import Any

import psycopg
from psycopg.pq import TransactionStatus
from psycopg.rows import tuple_row
from pydantic_core import to_json

from postroom.client.backend import Connection
from postroom.client.frameworks import unwrap_any
from postroom.core.auth.model import Caller
from postroom.core.db import Change, Row
from postroom.core.db.engine import bind
from postroom.core.db.postgres import PostgreSQL
from postroom.errors import Invalid
from postroom.queue.todos.model import Created
from postroom.queue.todos.requests import Draft, NewTodo
from postroom.queue.todos.service import Todos
from postroom.queue.todos.store import TodoStore
from postroom.queue.todos.transitions import TodoTransaction

OWN = ("begin", "commit", "rollback")
NESTED = ("savepoint postroom", "release postroom", "rollback to postroom")


class CallersTransaction:
    """Runs named statements on the caller's connection, whatever its row and cursor factories."""

    def __init__(self, database: PostgreSQL, connection: Connection) -> None:
        self.database = database
        self.connection = connection
        # Not a shared pool: calls that wait for this transaction's locks could take all its threads.
        self.thread = ThreadPoolExecutor(1, "postroom-transaction")

    async def run(self, name: str, /, **values: Any) -> list[Row]:
        return await self.execute(self.database.statements[name], bind(values, self.database.clock_offset_ms))

    async def execute(self, sql: str, values: dict[str, Any] | None = None) -> list[Row]:
        if isinstance(self.connection, psycopg.Connection):
            return await asyncio.get_running_loop().run_in_executor(
                self.thread, _execute_blocking, self.connection, sql, values
            )
        async with psycopg.AsyncCursor(self.connection, row_factory=tuple_row) as cursor:
            await cursor.execute(sql, values)
            return [] if cursor.rownumber is None else await cursor.fetchall()


async def create_in_transaction(
    connection: Connection, todos: Todos, caller: Caller, new: list[NewTodo]
) -> list[Created]:
    """Create all todos or none, leaving the transaction usable. psycopg's errors reach the caller unchanged."""
    if not isinstance(todos.db, PostgreSQL):
        hint = "on SQLite, create the todo after your commit, without `connection`"
        raise Invalid("only PostgreSQL can join your transaction", field="connection", hint=hint)
    connection = await unwrap_any(connection)
    if not isinstance(connection, psycopg.Connection | psycopg.AsyncConnection):
        hint = "Django's connection and SQLAlchemy's session work too, if their driver is psycopg 3"
        kind = f"{type(connection).__module__.partition('.')[0]}.{type(connection).__name__}".removeprefix("builtins.")
        raise Invalid(f"expected a psycopg 3 connection, not {kind}", field="connection", hint=hint)
    if not connection.closed and connection.pgconn.pipeline_status:  # its statements would seem to return no rows
        raise Invalid("a connection in pipeline mode cannot be used", field="connection")
    tx = CallersTransaction(todos.db, connection)
    is_outside = connection.autocommit and connection.info.transaction_status == TransactionStatus.IDLE
    begin, commit, rollback = OWN if is_outside else NESTED
    try:
        await tx.execute(begin)
        created = await _create(tx, todos, caller, new)
        await tx.execute(commit)
        return created
    except BaseException:
        with suppress(psycopg.Error):  # the first error says more
            await tx.execute(rollback)
        raise
    finally:
        tx.thread.shutdown(wait=False)


async def _create(tx: CallersTransaction, todos: Todos, caller: Caller, new: list[NewTodo]) -> list[Created]:
    if any(todo.plan for todo in new):  # its last step might have to be taken from an agent, who would not be told
        raise Invalid("a todo cannot join a plan inside your own transaction", field="plan")
    new = [todo.including_revised() for todo in new]
    await todos.check_new(caller, new, tx)
    queues = sorted({todo.queue for todo in new})
    await tx.run("embedded.add_queues", rows=[{"name": name} for name in queues])
    created = await todos.create_in(TodoTransaction(tx), [Draft(todo=todo, created_by=caller.name) for todo in new])
    await tx.run("embedded.notify", payloads=[to_json(["", Change(f"queue:{name}")]).decode() for name in queues])
    await TodoStore(tx).fill_in(created)
    for each in created:
        if each.todo.owner != caller.name:
            each.todo.lease_id = None
    return created


def _execute_blocking(connection: psycopg.Connection[Any], sql: str, values: dict[str, Any] | None) -> list[Row]:
    with psycopg.Cursor(connection, row_factory=tuple_row) as cursor:
        cursor.execute(sql, values)
        return [] if cursor.rownumber is None else cursor.fetchall()
