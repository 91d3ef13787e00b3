"""What concurrent requests load of todos is bounded. `make strangers ARGS=--only-stored` measures the effect."""

import asyncio

import pytest

from postroom.core.auth.model import Caller
from postroom.core.db import engine
from postroom.queue.todos.requests import Claim
from postroom.queue.todos.transitions import Observer

ANNA = Caller(name="anna", role="admin")


@pytest.fixture
def settings(settings, monkeypatch):
    """Let a batch end at its third todo of 10 kB."""
    monkeypatch.setattr(engine, "BATCH_BYTES", 25_000)
    monkeypatch.setattr(engine, "_read_statements", engine._read_statements.__wrapped__)
    return settings


async def create(client, count, **fields):
    todos = [{"queue": "q", "title": "x", **fields}] * count
    return [each["todo"]["id"] for each in await client.request("POST", "/v1/todos/batch", {"todos": todos})]


def watch(post, monkeypatch, statement):
    """Return a list with a pair for each run of a statement: how many were under way, and how many rows it returned."""
    database, run, running, seen = post.app.state.services.database, post.app.state.services.database.run, [], []

    async def watched(name, /, **values):
        if name != statement:
            return await run(name, **values)
        running.append(name)
        await asyncio.sleep(0.02)  # lets the others catch up
        rows = await run(name, **values)
        seen.append((len(running), len(rows)))
        running.pop()
        return rows

    monkeypatch.setattr(database, "run", watched)
    return seen


@pytest.mark.parametrize(("statement", "key"), [("todos.claim", None), ("todos.repeat_claim", "k")])
async def test_claims_of_several_todos_take_turns(post, anna, monkeypatch, statement, key):
    await create(anna, 26)
    wanted = Claim(queues=["q"], limit=2, claim_key=key)
    await post.app.state.services.todos.claim_next(ANNA, wanted)
    seen = watch(post, monkeypatch, statement)
    claims = await asyncio.gather(*(post.app.state.services.todos.claim_next(ANNA, wanted) for _ in range(12)))
    assert [len(claim) for claim in claims] == [2] * 12
    assert max(running for running, _ in seen) == 8


async def test_single_claims_and_reads_are_joined_up_to_a_limit(post, anna, monkeypatch):
    ids, todos = await create(anna, 110), post.app.state.services.todos
    claims, reads = watch(post, monkeypatch, "todos.claim"), watch(post, monkeypatch, "todos.get")
    await asyncio.gather(*(todos.claim_next(ANNA, Claim(queues=["q"])) for _ in ids))
    read = await asyncio.gather(*(todos.get(ANNA, id) for id in ids))
    assert [(todo.id, todo.state) for todo in read] == [(id, "claimed") for id in ids]
    assert [rows for _, rows in claims] == [100, 10]
    assert [rows for _, rows in reads] == [50, 50, 10]


async def test_observers_get_large_todos_in_batches(post, anna):
    ids, batches = await create(anna, 4, payload="x" * 10_000), []
    claimed = await anna.claim_next(limit=3) + await anna.claim_next()

    async def handle(_, transitions):
        batches.append([each.todo.id for each in transitions])

    post.app.state.services.todos.observe(Observer(kinds={"done"}, handle=handle))
    await anna.finish([{"id": todo.id, "lease_id": todo.lease_id} for todo in claimed])
    assert batches == [ids[:3], ids[3:]]
