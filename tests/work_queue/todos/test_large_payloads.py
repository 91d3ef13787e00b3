"""Batches of todos end at their bytes, long before their rows."""

import pytest

from engines import on_sqlite
from postroom.queue.todos.store import TodoStore

PAYLOAD = "x" * 1_000_000
FIT = 17
"""The todo that crosses 16 MiB is the last of its batch."""


async def create_large(client, **fields):
    return [(await client.create("q", "large", payload=PAYLOAD, **fields)).id for _ in range(FIT + 2)]


async def test_a_claim_ends_at_its_bytes_and_the_next_one_goes_on(anna):
    ids = await create_large(anna)
    first, second = await anna.claim_next(limit=500), await anna.claim_next(limit=500)
    assert ([todo.id for todo in first], [todo.id for todo in second]) == (ids[:FIT], ids[FIT:])


async def test_delays_end_in_batches(post, anna):
    await create_large(anna, delay_s=3600)
    database = post.app.state.services.database

    async def end_delays(tx):
        await tx.execute("update todos set available_at = 1")
        return [len(await TodoStore(tx).make_available()) for _ in range(3)]

    assert await database.transaction(end_delays) == [FIT, 2, 0]


@pytest.mark.matrix
@on_sqlite
async def test_one_tick_ends_the_delays_of_all_batches(post, anna):
    await create_large(anna, delay_s=3600)
    await post.let_pass(7200)
    assert not any(todo.available_time for todo in (await anna.list_todos()).todos)
