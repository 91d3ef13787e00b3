"""Plans and schedules, on every form of client."""

from datetime import timedelta

from postroom import NewTodo


async def test_a_plan(client, name):
    outside = await client.create(name, "outside")
    steps = {
        "a": NewTodo(name, "A", after=outside),
        "b": {"queue": name, "title": "B", "after": "a", "on_failure": "run"},
    }
    plan = await client.create_plan("Plan", steps)
    await client.complete(await client.claim(outside), result=[1])
    [first] = await client.claim_next(name, limit=9)
    assert [(each.title, each.result) for each in first.after] == [("outside", [1])]
    assert [step.status for step in (await client.get_plan(plan.id)).steps] == ["running", "blocked"]
    assert (await client.cancel_plan(plan.id)).counts == {"cancelled": 2}
    assert (await client.list_plans(limit=1)).plans[0].state == "failed"
    assert (await client.unblock(await client.create(name, "C", after=first))).blocked is None


async def test_a_schedule(client, name):
    schedule = await client.set_schedule(name, name, "Tick", every_s=timedelta(seconds=1), payload=[1])
    assert schedule.next_runs[1] - schedule.next_runs[0] == timedelta(seconds=1)
    [todo] = await client.claim_next(name, wait_s=50)
    assert ((await client.pause_schedule(name)).last_todo_id, todo.payload) == (todo.id, [1])
    await client.complete(todo)
    assert (await client.run_schedule(name)).id == (await client.get_schedule(name)).last_todo_id
    assert not (await client.resume_schedule(name)).paused
    await client.remove_schedule(name)
    assert (await client.list_schedules()).schedules == []
