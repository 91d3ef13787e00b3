"""The limits that all runners of a machine share, and an issue's budget."""

import asyncio
import time
from itertools import pairwise

import pytest

from engines import on_sqlite
from patience import PATIENCE_S
from postroom.core.settings import Runner
from postroom.server.app import create_app
from postroom.server.collaborators import Collaborators
from postroom.unattended.runners.configuration.budget import Balance
from postroom.unattended.runners.requests import Progress
from postroom.unattended.runners.store import RunStore
from processes import until
from server.pages.support import OWN, read
from unattended.runners.rig import emit, say
from unattended.runners.support import kill_supervisor

WORK = "echo $POSTROOM_RUN >> cart"
ANSWERED = emit(type="assistant", message={"id": "a", "usage": {"input_tokens": 250_000}})
"""A request for $1, which is estimated at $1.10."""
AT_USAGE_LIMIT = emit(type="system", subtype="api_retry", error_status=429, error="rate_limit")


def spend(cost_usd):
    return WORK + emit(type="result", is_error=True, session_id="s1", total_cost_usd=cost_usd)


async def question_of(rig, id):
    async with asyncio.timeout(PATIENCE_S):
        while (todo := await rig.boss.get(id)).blocked != "answer":
            await asyncio.sleep(0.02)
    return todo.note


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


@on_sqlite
async def test_an_issue_stops_at_its_budget_until_a_person_approves(rig, browser):
    rig.top_level = {"issue_budget_usd": 0.5}
    await rig.configure(WORK + say("Done"), acts_as="claude", check="test ! -e cart || test $(wc -l < cart) = 3")
    todo, run = await rig.finish()
    assert run.changed
    question = await question_of(rig, todo.id)
    assert "the work on `Fix it` at its budget of $0.50" in question
    assert "has used $0.50, at list prices" in question
    assert "After one run, its changes are saved, and fail the checks." in question
    assert "--max-budget-usd 0.500000" in rig.prompts[0]
    assert "--max-budget-usd 0.250000" in rig.prompts[1]

    assert "Approve more spending?" in await read(browser, f"/runs/{run.id}")
    refusal = await browser.post(f"/runs/{run.id}/messages", data={"text": "Also add a test"}, headers=OWN)
    assert "at its budget" in refusal.text

    await rig.boss.request("POST", f"/v1/todos/{todo.id}/answer", {"answer": "No, stop"})
    assert "not an approval" in await question_of(rig, todo.id)
    assert len(rig.prompts) == 2

    await rig.boss.request("POST", f"/v1/todos/{todo.id}/answer", {"answer": "approve"})
    todo, _ = await rig.finish(todo.id, 2)
    assert todo.state == "done"


async def test_an_issues_spending_outlasts_its_todos(rig):
    rig.top_level = {"issue_budget_usd": 0.25}
    await rig.configure(WORK + say("Done"), acts_as="claude")
    first, _ = await rig.finish(await rig.create(subject="issue-7"))
    assert first.state == "done"
    await rig.post.let_pass(15 * 86_400)
    assert not await rig.runners.list_runs()
    assert "has used $0.25" in await question_of(rig, await rig.create(subject="issue-7"))


@pytest.mark.parametrize(
    ("limits", "cost_usd", "left_tokens"),
    [({}, None, 0), ({}, 20, None), ({"daily_budget_tokens": False}, None, None)],
    ids=["by default", "not if dollars count them", "not if it is turned off"],
)
async def test_tokens_without_a_cost_have_a_daily_budget(rig, limits, cost_usd, left_tokens):
    await rig.post.let_pass(86_400 - time.time() % 86_400 + 60)  # far from the next midnight
    rig.top_level = {"daily_budget_usd": 50}
    await rig.configure("hold", **limits)
    await rig.create()
    await until((rig.folder / "token").exists)
    [run] = await rig.runners.list_runs()
    store = RunStore(rig.post.app.state.services.database)
    await store.observe(run.id, Progress(input_tokens=110_000_000, cost_usd=cost_usd))
    [day] = await rig.runners.list_costs()
    assert day.left_tokens == left_tokens
    assert (day.left_usd is None) == (cost_usd is None)
    rig.let_go()
    await rig.finish(run.todo_id)
    if left_tokens == 0:
        [problem] = [problem for problem in await rig.problems() if "paused" in problem["what"]]
        assert "(daily_budget_tokens)" in problem["why"]


async def test_the_daily_budget_interrupts_a_run_and_pauses_all_runners(rig):
    rig.top_level = {"daily_budget_usd": 1, "at_once": 1}
    await rig.configure(name="writer", queues=["docs"])
    await rig.configure(spend(1.1), acts_as="claude", arguments=["--max-budget-usd=9"])
    _, run = await rig.finish()
    assert run.outcome == "released"
    assert run.changed
    assert "--max-budget-usd 1.000000\n" in rig.prompts[0]
    await until(lambda: all(view.pause and view.pause.cause == "budget" for view in rig.runners.list_runners()))


@pytest.mark.parametrize(
    "script",
    [spend(0.35), WORK + ANSWERED, AT_USAGE_LIMIT + spend(0.35), "propose complete result Done;" + spend(0.35)],
    ids=["its own budget is reached", "its cost is lost", "also at a usage limit", "the check fails"],
)
@on_sqlite
async def test_no_retry_gets_around_a_budget(rig, script):
    rig.top_level = {"issue_budget_usd": 10}
    await rig.configure(script, acts_as="claude", arguments=["--max-budget-usd", "0.30"], check="test ! -e cart")
    todo, run = await rig.finish()
    assert todo.state == "failed"
    assert todo.reason
    assert run.changed
    assert len(rig.prompts) == 1


async def test_a_run_that_is_killed_again_and_again_reaches_its_budget(rig):
    rig.top_level = {"issue_budget_usd": 2, "daily_budget_usd": 3}
    await rig.configure(f"{WORK}{ANSWERED}kill -9 $$", acts_as="claude")
    id = await rig.create()
    for number in (1, 2):
        await rig.finish(id, number)
        await rig.boss.request("POST", f"/v1/todos/{id}/run-now")
    assert "has used $2.00 estimated, at list prices" in await question_of(rig, id)
    assert "--max-budget-usd 0.900000" in rig.prompts[1]
    [day] = await rig.runners.list_costs()
    assert (day.cost_usd, day.unreported_usd, day.shared_budget_usd, day.left_usd) == (None, 2, 3, 1)
    await rig.finish()
    assert "--max-budget-usd 1.000000" in rig.prompts[2]


@on_sqlite
async def test_a_runners_own_budget_counts_estimates(rig):
    await rig.configure(f"{WORK}{ANSWERED}kill -9 $$", acts_as="claude", daily_budget_usd=1)
    await rig.finish()
    [problem] = [problem for problem in await rig.problems() if "paused" in problem["what"]]
    assert "(daily_budget_usd)" in problem["why"]


async def test_only_a_better_informed_report_lowers_an_estimate(rig):
    await rig.post.let_pass(86_400 - time.time() % 86_400 + 60)  # far from the next midnight
    await rig.configure("hold")
    await rig.create()
    await until((rig.folder / "token").exists)
    [run] = await rig.runners.list_runs()
    store = RunStore(rig.runners.db)

    async def costs_after(**observed):
        await store.observe(run.id, Progress(**observed))
        return [(day.cost_usd, day.unreported_usd) for day in await rig.runners.list_costs()]

    assert await costs_after(input_tokens=10, unreported_usd=0.1) == [(None, 0.1)]
    assert await costs_after(input_tokens=30, unreported_usd=0.3) == [(None, 0.3)]
    assert await costs_after(input_tokens=10, unreported_usd=0.1) == [(None, 0.3)]
    assert await costs_after() == [(None, 0.3)]
    await rig.post.let_pass(86_400)
    assert await costs_after(input_tokens=30, cost_usd=0.25, unreported_usd=0) == [(0.25, None), (None, None)]


@on_sqlite
@pytest.mark.journey
async def test_a_killed_supervisor_renews_no_budget(rig):
    rig.top_level = {"issue_budget_usd": 10}
    await rig.configure(ANSWERED + "hold", acts_as="claude", arguments=["--max-budget-usd=3"])
    id = await rig.create()
    await until(lambda: list(rig.folder.glob("runs/*.usage")))
    kill_supervisor(rig.folder)
    todo, run = await rig.finish(id)
    assert run.unreported_usd == 1.1
    assert todo.reason


@pytest.mark.parametrize(
    ("spent", "reserved", "runs", "share"), [(0, 0, 4, 25), (10, 30, 2, 30), (92, 0, 4, 5), (98, 0, 4, 2)]
)
def test_a_share_leaves_as_much_for_the_other_runs(spent, reserved, runs, share):
    assert Balance(100, spent, reserved, 0).share_usd(runs) == share


@on_sqlite
async def test_concurrent_runs_divide_the_daily_budget_and_return_what_is_left(rig):
    rig.top_level = {"daily_budget_usd": 4, "at_once": 2}
    await rig.configure(f'case "$task" in *Slow*) hold; esac; {WORK}{say("Done")}', acts_as="claude")
    slow = await rig.create("Slow")
    await until((rig.folder / "token").exists)
    assert (await rig.finish())[1].budget_usd == 2
    assert (await rig.finish())[1].budget_usd == 1.75
    rig.let_go()
    assert (await rig.finish(slow))[1].budget_usd == 2


@pytest.mark.parametrize("database_url", ["postgresql"], indirect=True)
async def test_two_daemons_cannot_reserve_the_same_money(rig, settings, monkeypatch):
    """Each is about to start a run with the whole budget."""
    together = asyncio.Barrier(2)
    start = RunStore.start
    refusals = []

    async def start_together(*arguments, **options):
        await together.wait()
        refusal = await start(*arguments, **options)
        refusals.append(refusal)
        return refusal

    async def share_all(*_):
        return 4

    monkeypatch.setattr(RunStore, "start", start_together)
    monkeypatch.setattr("postroom.unattended.runners.scheduling.slots.Slots.find_share_usd", share_all)
    rig.top_level = {"daily_budget_usd": 4}
    await rig.configure(name="writer", queues=["nothing"])
    await rig.configure("hold")
    runners = [Runner(**rig.tables[name] | {"queues": [name]}) for name in rig.tables]
    data = rig.folder / "other"
    data.mkdir()
    changes = {"data": data, "config": data / "postroom.toml", "runner": runners, **rig.top_level}
    other = create_app(settings.model_copy(update=changes), Collaborators(launcher=lambda *_: None))
    async with other.router.lifespan_context(other):
        await rig.create()
        await rig.create(queue="writer")
        await until(lambda: len(refusals) == 2)
        assert refusals.count(None) == 1
        for daemon in (rig.runners, other.state.services.runners):
            await until(lambda daemon=daemon: any(view.waits_for_slot for view in daemon.list_runners()))


@on_sqlite
async def test_a_recheck_takes_the_next_slot(rig, monkeypatch):
    runs_at_its_end = []

    async def recheck(*_):
        await until(lambda: rig.runners.list_runners()[0].waits_for_slot)
        runs_at_its_end.extend(await rig.runners.list_runs())

    monkeypatch.setattr("postroom.unattended.runners.rechecks.rechecking.run_process", recheck)
    rig.top_level = {"at_once": 1}
    await rig.configure('case "$task" in *Slow*) hold; esac')
    await rig.create("Slow")
    await until((rig.folder / "token").exists)
    waiting = await rig.create()
    rechecking = asyncio.create_task(rig.runners.rechecker.perform(Runner(**rig.tables["fixer"]), None, {}))
    await until(lambda: rig.runners._scheduler.slots._checks)
    rig.let_go()
    await rechecking
    assert [run.outcome for run in runs_at_its_end] == ["done"]
    await rig.finish(waiting)
