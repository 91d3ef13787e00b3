"""With `pause_on_broken_base`, no agent starts while the checks can say nothing about its work."""

import asyncio

import pytest

from checking.cart import PYTEST, add_cart, add_test
from engines import on_sqlite
from patience import PATIENCE_S
from postroom.errors import Conflict
from postroom.unattended.runners.rechecks import base_pauses
from processes import serve
from requirements import require
from unattended.runners.repositories import sh
from unattended.runners.rig import make_repository
from unattended.runners.support import configure, create, run_command, wait_for_end

PAUSING = {"pause_on_broken_base": True}


def add_suite(rig):
    """Commit four tests that fail while the machine has the file `down`."""
    body = f'assert not __import__("os").path.exists("{rig.folder}/down"), "No Redis"'
    sh(rig.shop, "".join(add_test(f"test_{number}", body, "test_cache.py") for number in range(4)))
    add_cart(rig.shop)
    return {"checks": [{"name": "unit", "command": PYTEST}], **PAUSING}


async def recheck(rig):
    """Return the runner's pause after the daemon's next look at the base."""

    async def no_credentials(runner):
        return {}

    await rig.runners.base_pauses.recheck_due(no_credentials)
    return rig.runners.list_runners()[0].pause


@on_sqlite
async def test_nothing_is_spent_until_the_machine_is_repaired(rig, monkeypatch):
    (rig.folder / "down").touch()
    await rig.configure("touch work", **add_suite(rig))
    todo, _ = await rig.finish()
    assert todo.state == "pending"
    assert todo.attempt == 0
    [problem] = await rig.problems()
    assert "4 of 5 tests of `unit` fail" in problem["why"]
    assert "No Redis" in problem["why"]
    link = await rig.boss.request("POST", "/v1/links")
    await rig.boss.http.get("/sign-in?" + link["url"].partition("?")[2])
    assert "Paused until its base is repaired" in (await rig.boss.http.get("/runs")).text

    await rig.post.let_pass(86_400)
    assert await recheck(rig)
    (rig.folder / "down").unlink()
    assert await recheck(rig)  # the same commit is not checked again so soon
    assert rig.prompts == []
    monkeypatch.setattr(base_pauses, "RECHECK_EVERY_S", 0)
    assert not await recheck(rig)
    todo, _ = await rig.finish(todo.id, 2)
    assert todo.state == "done"
    assert todo.attempt == 1


@on_sqlite
async def test_a_machine_that_breaks_after_the_base_has_passed_costs_one_turn_and_no_work(rig):
    await rig.configure('test -e work || touch work "$RIG/down"', **add_suite(rig))
    todo, run = await rig.finish()
    assert todo.attempt == 0
    assert "work" in sh(rig.shop, f"git ls-tree {run.branch}")
    await rig.runners.resume("fixer")
    await rig.finish(todo.id, 2)
    assert len(rig.prompts) == 1

    (rig.folder / "down").unlink()
    await rig.runners.resume("fixer")
    todo, _ = await rig.finish(todo.id, 3)
    assert todo.state == "done"


@on_sqlite
@pytest.mark.parametrize("script", ["sleep 600", "false"])
async def test_a_broken_base_that_is_checked_beside_the_agent_ends_its_turn_and_costs_no_attempt(rig, script):
    require("bwrap")
    await rig.configure(program="sh", arguments=["-c", script], check="./missing", sandbox=True, **PAUSING)
    todo, run = await rig.finish()
    assert run.rounds == 1
    assert todo.attempt == 0
    assert rig.runners.list_runners()[0].pause.cause == "broken_base"

    await rig.runners.resume("fixer")
    _, run = await rig.finish(todo.id, 2)
    assert run.rounds == 0


@on_sqlite
async def test_a_change_that_breaks_a_working_base_pauses_nothing(rig):
    await rig.configure("rm cart.py", check_rounds=1, **add_suite(rig))
    _, run = await rig.finish()
    assert run.outcome == "failed"
    assert not rig.runners.list_runners()[0].pause


@on_sqlite
async def test_a_working_base_is_checked_once_for_all_runs(rig):
    check = 'test -e work || echo base >> "$RIG/checked"'
    await rig.configure("touch work", check=check, **PAUSING)
    await rig.finish()
    await rig.finish()
    assert (rig.folder / "checked").read_text() == "base\n"


async def test_a_person_starts_the_repair_while_other_work_waits(rig):
    await rig.configure("echo $POSTROOM_RUN > lock", setup="cat lock", check="true", **PAUSING)
    waiting, _ = await rig.finish()
    repair_id = await rig.create("Repair the base", subject="repair")
    for _ in range(2):
        await rig.boss.request("POST", f"/v1/todos/{repair_id}/start")
    repair, _ = await rig.finish(repair_id)
    assert repair.state == "done"
    assert "setup `cat lock` failed" in rig.prompts[0]
    follow_up, run = await rig.finish(await rig.create("Address the review", subject="repair"))
    assert follow_up.state == "done"
    assert await recheck(rig)
    assert len(await rig.runners.list_runs(waiting.id)) == 1

    sh(rig.shop, f"git merge {run.branch}")
    assert not await recheck(rig)
    waiting, _ = await rig.finish(waiting.id, 2)
    assert waiting.state == "done"
    with pytest.raises(Conflict, match="has already ended"):
        await rig.boss.request("POST", f"/v1/todos/{waiting.id}/start")
    with pytest.raises(Conflict, match="no runner of fixes is paused"):
        await rig.boss.request("POST", f"/v1/todos/{await rig.create(delay_s=600)}/start")


@on_sqlite
async def test_a_failing_service_pauses_until_the_recipe_is_repaired(rig):
    require("bwrap")
    check = {"command": "true", "services": [{"command": "echo no such module; false", "port": 9200}]}
    await rig.configure("touch work", sandbox=True, checks=[check], check_rounds=1, **PAUSING)
    todo, run = await rig.finish()
    assert not run.changed
    assert todo.attempt == 0
    assert "no such module" in (await recheck(rig)).reason

    started = await rig.create(max_attempts=1)
    await rig.boss.request("POST", f"/v1/todos/{started}/start")
    _, run = await rig.finish(started)
    assert run.changed
    assert run.outcome == "failed"  # if it were released, it would be paid for again and again

    await rig.configure("touch work", sandbox=True, check="true", **PAUSING)
    todo, _ = await rig.finish(todo.id, 2)
    assert todo.state == "done"


@pytest.mark.matrix
@pytest.mark.journey
async def test_the_pause_outlasts_a_killed_daemon_and_ends_by_itself(tmp_path):
    data = tmp_path / "data"
    shop = make_repository(tmp_path / "shop")
    settings = "setup = 'cat lock'\ncheck = 'true'\npause_on_broken_base = true"
    configure(data, shop, "echo $POSTROOM_RUN > lock", settings)
    async with asyncio.timeout(PATIENCE_S):
        with serve(data):
            waiting = await create(data)
            await wait_for_end(data, waiting)
        with serve(data):
            repair = await create(data, "Repair the base")
            assert "no longer wait" in run_command(data, "runner", "start", repair[-6:])
            _, [run] = await wait_for_end(data, repair)
            assert "fixer is paused" in run_command(data, "status")
            sh(shop, f"git merge {run['branch']}")
            todo, runs = await wait_for_end(data, waiting, 2)
    assert todo["state"] == "done"
    assert todo["attempt"] == 1
    assert [run["rounds"] for run in runs] == [1, 0]
