"""An application's open transaction holds up only the calls that need its locks."""

import asyncio

import psycopg
import pytest

from conftest import create_database
from postroom import Worker, connect
from processes import client, serve, until


@pytest.fixture
def database(postgres):
    """A daemon would take the upkeep of a shared one from later tests."""
    return create_database(postgres)


@pytest.fixture(params=["embedded", "daemon"])
async def other(request, database, tmp_path, name):
    if request.param == "embedded":
        async with connect(database, name=name) as embedded:
            yield embedded
    else:
        with serve(tmp_path, POSTROOM_DATABASE=database):
            async with client(tmp_path, name) as remote:
                yield remote


@pytest.fixture
async def application(database, name):
    async with connect(database) as embedded:
        await embedded.update_queue(name)
        with psycopg.connect(database) as connection:
            yield embedded, connection


async def test_only_the_creators_of_the_same_key_wait(application, other, name):
    embedded, connection = application
    held = await embedded.create(name, "x", idempotency_key="k", connection=connection)
    waiting = [asyncio.create_task(other.create(name, "x", idempotency_key="k")) for _ in range(12)]
    async with asyncio.timeout(10):
        await asyncio.gather(*(other.create(name, "joined") for _ in range(5)))
        await other.create(name, "later")
    assert not any(each.done() for each in waiting)
    connection.commit()
    assert {each.id for each in await asyncio.gather(*waiting)} == {held.id}


async def test_only_the_completion_of_a_held_predecessor_waits(application, other, name):
    embedded, connection = application
    await other.create_many([{"queue": name, "title": "t"}] * 4)
    first, *rest = await other.claim_next(name, limit=4)
    dependent = await embedded.create(name, "after", after=first, connection=connection)
    waiting = asyncio.create_task(other.complete(first))
    async with asyncio.timeout(10):
        await asyncio.gather(*map(other.complete, rest))
    assert not waiting.done()
    connection.commit()
    await waiting
    assert (await other.get(dependent)).blocked is None


async def test_a_worker_reports_the_other_todos(application, other, name):
    embedded, connection = application
    first, *rest = await other.create_many([{"queue": name, "title": "t"}] * 20)

    async def handle(todo):
        if todo.id == first.id:
            await embedded.create(name, "after", after=first, connection=connection)

    worker = Worker(other, name, handle)
    working = asyncio.create_task(worker.run(signals=False))
    async with asyncio.timeout(12):
        await asyncio.gather(*map(other.wait, rest))
    connection.rollback()
    await until(lambda: worker.stats.completed == 20)
    worker.stop()
    await working
