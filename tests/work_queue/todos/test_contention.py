"""Statements that meet another transaction on PostgreSQL."""

import asyncio

import psycopg
import pytest

from engines import on_postgresql
from postroom.errors import Conflict
from processes import until
from work_queue.todos.support import act, claim

pytestmark = on_postgresql


async def test_a_claim_is_never_empty_while_its_todo_is_being_updated(anna, database_url):
    await anna.request("POST", "/v1/todos/batch", {"todos": [{"queue": "q", "title": "t"}] * 150})
    touch = "update todos set title = 'u' where id = (select min(id) from todos where state = 'pending')"

    def update():
        with psycopg.connect(database_url, autocommit=True) as connection:
            while not claiming.done():
                connection.execute(touch)

    async def claim_all():
        return [len(await anna.claim_next(["q"])) for _ in range(150)]

    claiming = asyncio.create_task(claim_all())
    await asyncio.to_thread(update)
    assert await claiming == [1] * 150


async def test_a_claim_waits_for_the_only_todo_if_it_is_locked(post, anna, database_url, monkeypatch):
    todo = await anna.create("q", "t")
    database, run = post.app.state.services.database, post.app.state.services.database.run
    with psycopg.connect(database_url) as other:
        other.execute("update todos set priority = 1")

        async def commit_after_the_first_claim(name, /, **values):
            rows = await run(name, **values)
            if name == "todos.claim":
                other.commit()
            return rows

        monkeypatch.setattr(database, "run", commit_after_the_first_claim)
        assert (await claim(anna, "q"))["id"] == todo["id"]


async def test_a_retry_that_loses_its_key_to_a_create_is_a_conflict(anna, database_url):
    await anna.create("q", "old", idempotency_key="k")
    dead = await act(anna, await claim(anna, "q"), "fail", retry=False)
    with psycopg.connect(database_url) as other:
        other.execute("""
            insert into todos (id, queue, title, kind, priority, idempotency_key, max_attempts, created_by, created_at,
                               updated_at)
            values ('td_new', 'q', 'new', '', 0, 'k', 5, 'bob', 0, 0)
        """)
        retrying = asyncio.create_task(anna.request("POST", f"/v1/todos/{dead['id']}/retry"))
        await until(lambda: other.execute("select from pg_locks where not granted").rowcount)
    with pytest.raises(Conflict, match="td_new has taken"):
        await retrying
