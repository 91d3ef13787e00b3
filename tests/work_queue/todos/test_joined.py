"""Concurrent claims, completions and reads share statements, and each caller still gets its own answer."""

import asyncio

import pytest

from postroom.core.auth.model import Caller
from postroom.errors import Conflict, NotFound
from postroom.queue.todos.requests import Claim, NewTodo, Outcome

AGENTS = [Caller(name=f"agent-{number}", role="admin") for number in range(4)]


@pytest.fixture
def todos(post):
    return post.app.state.services.todos


async def create(todos, *contents):
    new = [NewTodo(**{"queue": "q", "title": str(number), **content}) for number, content in enumerate(contents)]
    return [each.todo for each in await todos.create(AGENTS[0], new)]


async def claim_at_once(todos, *wishes):
    claims = [Claim(**{"queues": ("q",), **wish}) for wish in wishes]
    return await asyncio.gather(*map(todos.claim_next, AGENTS, claims))


async def test_joined_claims_keep_the_order_and_their_own_leases(todos):
    await create(todos, {}, {"priority": 5}, {})
    *served, unserved = await claim_at_once(todos, {"lease_s": 7}, {"claim_key": None}, {"lease_s": 9}, {})
    assert [(todo.title, todo.owner, todo.lease_s, todo.renewed_by) for [todo] in served] == [
        ("1", "agent-0", 7, "heartbeat"),
        ("0", "agent-1", 3600, "work"),
        ("2", "agent-2", 9, "heartbeat"),
    ]
    assert unserved == []
    assert len({todo.lease_id for [todo] in served}) == 3
    held = await asyncio.gather(*map(todos.held, AGENTS))
    assert [[todo.title for todo in each] for each in held] == [["1"], ["0"], ["2"], []]


async def test_joined_claims_respect_assignees_queues_and_trust(todos):
    await create(todos, {"assignee": "agent-1"}, {}, {"queue": "other", "trusted": False})
    other = {"queues": ("other",)}
    claimed = await claim_at_once(todos, {}, {}, {**other, "trusted_only": True}, other)
    assert [[todo.title for todo in each] for each in claimed] == [["1"], ["0"], [], ["2"]]


async def test_a_bad_completion_among_joined_ones_fails_alone(todos):
    await create(todos, {}, {})
    [first], [second] = await claim_at_once(todos, {}, {})
    outcomes = [
        Outcome(id=first.id, lease_id="ls_stale", result=0),
        Outcome(id=first.id, lease_id=first.lease_id, result=1),
        Outcome(id=second.id, lease_id=second.lease_id, result=2),
        Outcome(id=second.id, lease_id="ls_stale", result=3),
    ]
    answers = await asyncio.gather(*map(todos.leases.finish_one, AGENTS, outcomes), return_exceptions=True)
    assert [getattr(answer, "result", type(answer)) for answer in answers] == [Conflict, "1", "2", Conflict]


async def test_waiting_ends_with_the_todo_but_not_with_a_failed_attempt(post, todos, only_signals):
    await create(todos, {})
    [[todo]] = await claim_at_once(todos, {})
    waiting = asyncio.create_task(todos.wait(AGENTS[1], todo.id, 50))
    await todos.leases.finish_one(AGENTS[0], Outcome(id=todo.id, lease_id=todo.lease_id, outcome="failed"))
    assert (await todos.wait(AGENTS[1], todo.id, 0.01)).shown == "failed"
    await todos.cancel(AGENTS[0], todo.id)
    assert (await waiting).shown == "cancelled"
    with pytest.raises(NotFound):
        await todos.wait(AGENTS[1], "td_unknown", 50)
