"""Which todo a runner starts, and when it starts none."""

import asyncio
import time

import pytest

from engines import on_sqlite
from patience import PATIENCE_S
from postroom.core.version import VERSION, VERSION_HEADER
from postroom.errors import Conflict
from postroom.unattended.runners.start_decision import StartDecision
from processes import until
from unattended.runners.rig import emit, make_repository, say
from unattended.runners.support import find_processes, git, run_command


@on_sqlite
async def test_each_repository_gets_its_own_todos(rig):
    blog = make_repository(rig.folder / "blog")
    git(rig.shop, "remote", "add", "origin", "git@localhost:Acme/Shop.git")
    git(blog, "remote", "add", "origin", "https://localhost/acme/blog")
    await rig.configure()
    await rig.configure(name="writer", repository=str(blog))
    foreign = await rig.create(payload={"repository": "acme/other"}, priority=9)
    about = ["acme/blog", {"full_name": "acme/shop"}, "sentry-project"]
    ids = [await rig.create(payload={"repository": repository}) for repository in about]
    assert [(await rig.finish(id))[1].runner for id in ids][:2] == ["writer", "fixer"]
    assert [problem["what"] for problem in await rig.problems()] == ["1 todo about acme/other waiting in fixes"]
    await rig.configure(name="local", repository=str(make_repository(rig.folder / "no-remote")))
    assert (await rig.finish(foreign))[1].runner == "local"
    first = await rig.boss.http.get("/v1/runs?limit=3")
    second = await rig.boss.http.get(first.links["next"]["url"])
    assert sorted(run["todo_id"] for run in first.json() + second.json()) == sorted([foreign, *ids])


@on_sqlite
async def test_untrusted_work_starts_after_approval(rig):
    await rig.configure()
    id = await rig.create(trusted=False, priority=9)
    await rig.finish(await rig.create(payload="any JSON"))
    await rig.post.let_pass(0)
    assert ((await rig.boss.get(id))["blocked"], await rig.runners.list_runs(id)) == ("approval", [])
    await rig.boss.request("POST", f"/v1/todos/{id}/approve", {})
    assert (await rig.finish(id))[0]["state"] == "done"


@on_sqlite
async def test_a_usage_limit_pauses_until_its_reset_and_uses_no_attempt(rig):
    resets_at = int(time.time()) + 7200
    limit = (
        emit(type="rate_limit_event", rate_limit_info={"status": "rejected", "resetsAt": resets_at})
        + emit(type="assistant", error="rate_limit", api_error_status=429, message={"content": [{"text": "Limit"}]})
        + "exit 1"
    )
    await rig.configure(f"if ! test -e x; then touch x {limit}; fi; touch y" + say("Done"), acts_as="claude")
    todo, _ = await rig.finish(await rig.create(max_attempts=1))
    [view], [problem] = rig.runners.list_runners(), await rig.problems()
    assert (todo["state"], todo["attempt"]) == ("pending", 0)
    assert (view.status, view.pause.cause, view.pause.ends_at) == ("paused", "usage_limit", 1000 * resets_at)
    assert (problem["kind"], problem["fix"]) == ("runner", "postroom runner resume fixer")
    assert "is running, but fixer is paused" in await asyncio.to_thread(run_command, rig.folder, "status")
    await rig.boss.request("POST", "/v1/runners/fixer/resume")
    assert (await rig.finish(todo["id"], 2))[0]["state"] == "done"


@on_sqlite
@pytest.mark.parametrize(
    ("options", "reason"),
    [
        ({"setup": "no-such-tool ci"}, "exit code 127"),
        ({"setup": "sleep 1000", "command_limit_s": 1}, "it took longer than 1 s"),
        ({"setup": "cat /dev/zero"}, "it wrote more than"),
        ({"check": "no-such-tool test", "pause_on_broken_base": False}, "there is no command no-such-tool"),
        ({"base": "no-branch"}, "'no-branch' is not a commit"),
        ({"wrapper": ["false"]}, "cannot be started inside the wrapper"),
        ({"program": "./missing"}, "./missing cannot run"),
        ({"acts_as": "opencode", "silence_limit_s": 1}, "got no answer from its model"),
    ],
)
async def test_trouble_that_would_hit_any_todo_pauses_the_runner(rig, options, reason):
    await rig.configure("sleep 1000", **options)
    todo, _ = await rig.finish()
    [problem] = await rig.problems()
    assert (todo["state"], todo["attempt"], find_processes(rig.folder)) == ("pending", 0, [])
    assert reason in problem["why"]


@on_sqlite
async def test_settings_are_reloaded_and_a_broken_runner_claims_nothing(rig):
    id = await rig.create()
    for options, reason in [
        ({"program": "brush"}, "there is no program brush"),
        ({"copy": ["../admin-token"]}, "must be inside the repository"),
        ({"environment": {"KEY": "env:NOT_SET"}}, "has no variable NOT_SET"),
        ({"repository": str(rig.folder / "gone")}, "is not a git repository"),
        ({"at_once": 0}, "is not a git repository"),  # an invalid file changes nothing
    ]:
        await rig.configure(**options)
        [view] = rig.runners.list_runners()
        assert (view.status, reason in view.fault) == ("broken", True)
    await rig.configure(setup="false")
    assert (await rig.finish(id))[1].note.startswith("setup `false` failed")
    await rig.configure()
    assert (await rig.finish(id, 2))[0]["state"] == "done"


@pytest.mark.parametrize("limit", [{"daily_budget_usd": 0.2}, {"daily_budget_tokens": 110}, {"runs_an_hour": 1}])
async def test_costs_add_up_and_limits_hold_until_their_period_ends(rig, limit):
    await rig.post.let_pass(86_400 - time.time() % 86_400 + 60)  # far from the next midnight
    await rig.configure("touch x" + say("Done"), acts_as="claude", **limit)
    first, second = await rig.create(), await rig.create()
    _, run = await rig.finish(first)
    rig.boss.http.headers[VERSION_HEADER] = VERSION
    await rig.boss.request("POST", f"/v1/runs/{run.id}", {"outcome": "done", "cost_usd": 0.25})  # a repeated report
    [day] = await rig.boss.request("GET", "/v1/runners/costs")
    assert (day["runs"], day["input_tokens"], day["output_tokens"], day["cost_usd"]) == (1, 100, 10, 0.25)
    [setting] = limit
    assert any(setting in problem["why"] for problem in await rig.problems())
    with pytest.raises(Conflict, match="stays paused"):
        await rig.runners.resume("fixer")
    assert (await rig.boss.get(second))["state"] == "pending"
    await rig.post.let_pass(86_400)
    await rig.finish(second)
    assert 'postroom_run_cost_usd_total{runner="fixer"} 0.5' in (await rig.boss.http.get("/metrics")).text


@on_sqlite
async def test_the_hook_vetoes_defers_or_supplies_revisions(rig):
    git(rig.shop, "checkout", "-qb", "other")
    git(rig.shop, "commit", "--allow-empty", "-qm", "theirs")
    decisions = {"closed": StartDecision(veto="the issue is closed"), "behind": StartDecision(merge=["other"])}

    async def decide(runner, todo):
        return decisions[todo.title]

    rig.runners.before_start = decide
    await rig.configure("touch x", base="main")
    closed, unknown, behind = [await rig.create(title) for title in ("closed", "raises", "behind")]
    _, run = await rig.finish(behind)
    assert "theirs" in git(rig.shop, "log", run.branch)
    assert (await rig.boss.get(closed))["note"] == "cancelled by fixer: the issue is closed"
    deferred = await rig.boss.get(unknown)
    assert (deferred["state"], deferred["attempt"], len(rig.prompts)) == ("pending", 0, 1)


async def test_a_pause_stops_a_start_that_is_under_way(rig):
    async def pause(runner, todo):
        await rig.runners.db.run(
            "runners.pause", holder="fixer", cause="failures", reason="x", ends_at=0, default_ms=10**6
        )
        return StartDecision()

    rig.runners.before_start = pause
    await rig.configure("touch x")
    id = await rig.create()
    async with asyncio.timeout(PATIENCE_S):
        while (todo := await rig.boss.get(id))["note"] is None and todo["state"] != "done":
            await asyncio.sleep(0.05)
    assert (todo["state"], todo["attempt"], todo["note"]) == ("pending", 0, "its runner is paused")
    assert await rig.runners.list_runs(id) == []
    rig.runners.before_start = None
    await rig.runners.resume("fixer")
    assert (await rig.finish(id))[0]["state"] == "done"


@on_sqlite
async def test_a_run_outlives_the_removal_of_its_runner(rig):
    await rig.configure("hold")
    id = await rig.create()
    async with await rig.held():
        rig.post.settings.config.write_text("")
        await until(lambda: not rig.runners.list_runners())
    rig.let_go()
    assert (await rig.finish(id))[0]["state"] == "done"
