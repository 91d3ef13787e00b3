"""The limits that all runners of a machine share, and an issue's budget."""

import asyncio
from itertools import pairwise

import pytest

from patience import PATIENCE_S
from postroom.core.settings import Runner
from postroom.runners.limits import Capacity, MachineLimits
from processes import until
from runners.rig import emit, say

WORK = "echo $POSTROOM_RUN >> cart"


def spend(cost_usd):
    return WORK + emit(type="result", is_error=True, session_id="s1", total_cost_usd=cost_usd)


async def question_of(rig, id):
    async with asyncio.timeout(PATIENCE_S):
        while (todo := await rig.boss.get(id)).blocked != "answer":
            await asyncio.sleep(0.02)
    return todo.note


def test_a_runners_defaults_follow_the_machine(monkeypatch):
    monkeypatch.setattr(Capacity, "read", lambda: Capacity(32, 8))
    written = {"name": "fixer", "queues": ["a"], "program": "claude", "repository": "."}
    runner = MachineLimits(at_once=4).apply_to(Runner(**written))
    assert runner.at_once == 4
    assert runner.memory_limit_gb == 4
    explicit = Runner(**written, at_once=1, memory_limit_gb=9)
    assert MachineLimits(at_once=4).apply_to(explicit) == explicit
    assert MachineLimits().apply_to(Runner(**written)) == Runner(**written)


async def test_runners_take_turns_by_priority_and_then_by_age(rig):
    rig.top_level = {"at_once": 1}
    await rig.configure('case "$task" in *Slow*) hold; esac')
    await rig.configure(name="writer", queues=["docs"])
    slow = await rig.create("Slow")
    await until((rig.folder / "token").exists)
    old = await rig.create(queue="docs")
    new = await rig.create()
    urgent = await rig.create(queue="docs", priority=5)
    rig.let_go()
    runs = [(await rig.finish(id))[1] for id in (slow, urgent, old, new)]
    for earlier, later in pairwise(runs):
        assert earlier.ended_at <= later.started_at


async def test_an_issue_stops_at_its_budget_until_a_person_approves(rig):
    rig.top_level = {"issue_budget_usd": 0.5}
    await rig.configure(WORK + say("Done"), acts_as="claude", check="test $(wc -l < cart) = 3")
    todo, run = await rig.finish()
    assert run.changed
    assert "$0.50 of its budget of $0.50" in await question_of(rig, todo.id)
    assert "--max-budget-usd 0.500000" in rig.prompts[0]
    assert "--max-budget-usd 0.250000" in rig.prompts[1]

    await rig.boss.request("POST", f"/v1/todos/{todo.id}/answer", {"answer": "No, stop"})
    assert "budget" in await question_of(rig, todo.id)
    assert len(rig.prompts) == 2

    await rig.boss.request("POST", f"/v1/todos/{todo.id}/answer", {"answer": "approve"})
    todo, _ = await rig.finish(todo.id, 2)
    assert todo.state == "done"


async def test_the_daily_budget_interrupts_a_run_and_pauses_all_runners(rig):
    rig.top_level = {"daily_budget_usd": 1}
    await rig.configure(name="writer", queues=["docs"])
    await rig.configure(spend(1.1), acts_as="claude", arguments=["--max-budget-usd=9"])
    _, run = await rig.finish()
    assert run.outcome == "released"
    assert run.changed
    assert "--max-budget-usd 1.000000\n" in rig.prompts[0]
    await until(lambda: all(view.pause and view.pause.cause == "budget" for view in rig.runners.list_runners()))


@pytest.mark.parametrize(
    "script",
    [spend(0.35), WORK + emit(type="assistant", message={"id": "a", "usage": {"input_tokens": 9}})],
    ids=["its own budget is reached", "its cost is lost"],
)
async def test_no_retry_gets_around_a_budget(rig, script):
    rig.top_level = {"issue_budget_usd": 10}
    await rig.configure(script, acts_as="claude", arguments=["--max-budget-usd", "0.30"])
    todo, run = await rig.finish()
    assert todo.state == "failed"
    assert todo.reason
    assert run.changed
