"""The connection that the pool keeps at hand."""

import asyncio

import psycopg
import pytest
from psycopg_pool import PoolTimeout

from postroom.core.db.connections import Connection
from postroom.core.db.pool import Pool


@pytest.fixture
async def pool(postgres, monkeypatch):
    monkeypatch.setattr("postroom.core.db.pool.IDLE_S", 3600)
    async with Pool(postgres, min_size=2, open=False, connection_class=Connection, kwargs={"autocommit": True}) as pool:
        await pool.wait()
        yield pool


async def use(pool):
    async with pool.connection() as connection:
        await connection.run("select 1", {})
        return connection


async def test_successive_callers_share_one_connection_until_it_is_idle(pool, monkeypatch):
    first = await use(pool)
    assert await use(pool) is first
    monkeypatch.setattr("postroom.core.db.pool.IDLE_S", -1)
    assert await use(pool) is not first


async def test_a_waiting_caller_gets_the_next_free_connection(pool):
    first = await pool.getconn()
    second = await pool.getconn()
    with pytest.raises(PoolTimeout):
        await pool.getconn(0.01)
    waiting = asyncio.create_task(pool.getconn())
    await asyncio.sleep(0)
    await pool.putconn(first)
    assert await waiting is first
    await pool.putconn(first)
    await pool.putconn(second)
    assert await use(pool) is await use(pool)


async def test_a_broken_connection_is_not_kept(pool):
    broken = await pool.getconn()
    await broken.run("select 1", {})
    with pytest.raises(psycopg.OperationalError):
        await broken.execute("select pg_terminate_backend(pg_backend_pid())")
    await pool.putconn(broken)
    assert await use(pool) is not broken


async def test_closing_the_pool_closes_the_connection_at_hand(pool):
    connection = await use(pool)
    await pool.close()
    assert connection.closed
