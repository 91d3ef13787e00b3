"""Todos that are created in the caller's PostgreSQL transaction."""

import asyncio
import inspect

import psycopg
import pytest
from psycopg.rows import dict_row, scalar_row

from patience import PATIENCE_S
from postroom import Conflict, Invalid, NewTodo
from processes import until

pytestmark = pytest.mark.parametrize("form", ["postgresql"])


async def finish(result):
    return await result if inspect.isawaitable(result) else result


@pytest.fixture(params=["sync", "async"])
async def connection(request, shared_postgresql):
    if request.param == "sync":
        with psycopg.connect(shared_postgresql, row_factory=dict_row, cursor_factory=psycopg.RawCursor) as connection:
            connection.isolation_level = psycopg.IsolationLevel.SERIALIZABLE
            yield connection
    else:
        async with await psycopg.AsyncConnection.connect(shared_postgresql, row_factory=scalar_row) as connection:
            yield connection


async def test_rollback_leaves_nothing_and_commit_wakes_a_worker(
    client, connection, name, shared_postgresql, only_signals
):
    claim = asyncio.create_task(client.claim_next(name, wait_s=50))
    with psycopg.connect(shared_postgresql, autocommit=True) as observer:
        listeners = "select 1 from pg_stat_activity where datname = current_database() and query = 'listen postroom'"
        await until(lambda: observer.execute(listeners).fetchall())
    await client.create(name, "undone", connection=connection)
    await finish(connection.rollback())
    assert name not in [queue.name for queue in await client.list_queues()]
    todo = await client.create(name, "100% kept", payload={"é": [1]}, connection=connection)
    assert (await client.list_todos(queue=name)).todos == []
    await finish(connection.commit())
    [held] = await asyncio.wait_for(claim, PATIENCE_S)
    assert (held.id, held.payload) == (todo.id, todo.payload) == (todo.id, {"é": [1]})


@pytest.mark.parametrize("autocommit", [False, True])
async def test_a_refused_batch_stores_nothing_and_keeps_the_transaction(client, connection, name, autocommit):
    await finish(connection.set_autocommit(autocommit))
    first = await client.create(name, "first", connection=connection)
    with pytest.raises(Conflict):
        await client.create_many([NewTodo(name, "good"), NewTodo(name, "clash", id=first.id)], connection=connection)
    await finish(connection.rollback() if autocommit else connection.commit())
    assert [todo.title for todo in (await client.list_todos(queue=name)).todos] == ["first"]


async def test_an_open_transaction_does_not_hold_up_its_queue(client, connection, name):
    await client.update_queue(name, max_running=1)
    await client.create(name, "uncommitted", connection=connection)
    await client.create(name, "committed")
    assert [todo.title for todo in await client.claim_next(name)] == ["committed"]


async def test_pipeline_mode_is_refused(client, name, shared_postgresql):
    with (
        psycopg.connect(shared_postgresql) as connection,
        connection.pipeline(),
        pytest.raises(Invalid, match="pipeline mode"),
    ):
        await client.create(name, "lost", connection=connection)
