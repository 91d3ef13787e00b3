"""Steps that are added to a plan that exists."""

import pytest

from postroom import Conflict, Invalid

TASK = [{"ref": "task", "title": "Gift cards", "assignee": "anna"}]


async def create(client, steps=TASK):
    plan = await client.request("POST", "/v1/plans", {"title": "Plan", "queue": "q", "steps": steps})
    return plan["id"], *(step["id"] for step in plan["steps"])


async def add(client, id, *steps):
    return await client.request("POST", f"/v1/plans/{id}/steps", {"queue": "q", "steps": steps})


async def test_the_last_step_is_released_and_waits_for_the_new_ones(anna):
    plan, task = await create(anna)
    await anna.claim(task)
    steps = [{"ref": "a", "title": "A"}, {"ref": "b", "title": "B", "after": ["a"]}]
    assert [(await add(anna, task, *steps))["added"] for _ in range(2)] == [2, 0]
    await anna.create("q", "C", plan=plan)

    order = []
    while todos := await anna.claim_next():
        order.append((todos[0].title, todos[0].attempt))
        await anna.complete(todos[0])
    assert order == [("A", 1), ("B", 1), ("C", 1), ("Gift cards", 1)]
    with pytest.raises(Conflict, match="another step called 'a'"):
        await add(anna, plan, {"ref": "a", "title": "Other"})


async def test_a_finished_plan_gets_a_new_last_step(anna):
    plan, task = await create(anna)
    await anna.complete(await anna.claim(task))
    added = await anna.create("q", "More", plan=plan, assignee="bob")
    steps = (await anna.get_plan(plan)).steps
    assert [(step.assignee, sorted(step.after)) for step in steps] == [
        ("anna", []),
        ("bob", [task]),
        ("anna", sorted([task, added.id])),
    ]


async def test_a_cycle_is_refused_and_nothing_is_stored(anna):
    plan, task = await create(anna)
    with pytest.raises(Invalid, match="a cycle"):
        await anna.create("q", "Later", plan=plan, after=[task])
    with pytest.raises(Invalid, match="cycle"):
        await add(anna, plan, {"ref": "a", "title": "A", "after": ["b"]}, {"ref": "b", "title": "B", "after": ["a"]})
    assert [todo["id"] for todo in (await anna.request("GET", "/v1/todos"))["todos"]] == [task]
