"""Runs whose supervisor is gone: after an upgrade, or in any step."""

import json

import pytest

from engines import on_sqlite
from postroom.unattended.runners.job import Job
from postroom.unattended.runners.supervision.steps import Steps
from processes import serve, until
from unattended.runners.repositories import files
from unattended.runners.rig import make_repository
from unattended.runners.support import configure, create, find_processes, git, kill_supervisor, wait_for_end


@on_sqlite
async def test_the_work_of_a_job_from_release_0_2_is_saved_and_continued(rig):
    id = await rig.create()
    [todo] = await rig.boss.claim_next()
    worktree, branch = rig.folder / "worktrees" / id, f"postroom/{id}"
    git(rig.shop, "worktree", "add", "-qb", branch, str(worktree))
    (worktree / "half").write_text("Half of it")
    job = {"id": "run_0", "title": "Fix it", "task": "", "agent": "anna", "data": str(rig.folder), "lease_s": 300}
    job |= {"worktree": str(worktree), "branch": branch, "runner": {"repository": str(rig.shop), "base": "HEAD"}}
    (rig.folder / "runs").mkdir()
    (rig.folder / "runs/run_0.json").write_text(json.dumps(job))
    row = dict.fromkeys(
        ("subject", "program", "protocol", "repository", "workspace", "base", "check_command", "taken_by")
    )
    row |= {"id": "run_0", "runner": "anna", "agent": "anna", "todo_id": id, "lease_id": todo["lease_id"]}
    await rig.runners.db.run("runners.start", daemon=None, machine=None, has_foreign_code=False, is_review=False, **row)
    assert (await rig.finish(id))[1].branch == branch
    await rig.configure("cat half")
    todo, run = await rig.finish(id, 2)
    assert (todo["attempt"], run.summary, worktree.exists()) == (1, "Half of it", False)


@pytest.mark.journey
async def test_a_verdict_survives_the_death_of_daemon_and_supervisor(tmp_path):
    data, shop = tmp_path / "data", make_repository(tmp_path / "shop")
    check = f"test -e x || exit 0; touch {data}/checking; while test -e {data}/checking; do sleep 0.05; done"
    configure(data, shop, "echo x > x", f"check = '{check}'")
    with serve(data):
        id = await create(data)
        await until((data / "checking").exists)
    (data / "checking").unlink()
    await until(lambda: list(data.glob("runs/*.report")))
    kill_supervisor(data)
    with serve(data):
        todo, [run] = await wait_for_end(data, id)
    assert (todo["state"], run["check_exit_code"], git(shop, "show", f"{run['commit']}:x")) == ("done", 0, "x")


@on_sqlite
async def test_an_unexpected_error_ends_the_run_and_keeps_its_work(rig, monkeypatch):
    await rig.configure("echo x >> x")
    with monkeypatch.context() as patch:
        patch.setattr(Steps, "save", lambda *_: [][0])
        todo, run = await rig.finish()
    assert (todo["state"], "IndexError" in todo["note"], "stays in" in run.warnings[0]) == ("failed", True, True)
    await rig.boss.request("POST", f"/v1/todos/{todo['id']}/run-now")
    _, run = await rig.finish(todo["id"], 2)
    assert git(rig.shop, "show", f"{run.branch}:x").split() == ["x", "x"]


def test_a_job_from_release_0_4_keeps_its_check(tmp_path):
    flat = dict.fromkeys(("id", "title", "agent", "data", "repository", "workspace", "branch", "base"), "x")
    flat |= {"lease_s": 1, "position": 2, "setup": "", "check": "make", "directory": "", "written": ["setup", "name"]}
    flat |= {"clean_check": False, "evidence": False}
    (tmp_path / "job").write_text(json.dumps(flat))
    job = Job.read(tmp_path / "job")
    assert (job.config.commands, job.slot.position) == ({"setup": "", "check": "make"}, 2)


HANG = "echo none > $RIG/token; sleep 1000"


async def kill_when_held(rig, **todo):
    """Kill the supervisor of a new todo, and return what the next one reports."""
    id = await rig.create(**todo)
    async with await rig.held():
        kill_supervisor(rig.folder)
    return await rig.finish(id)


@on_sqlite
@pytest.mark.journey
async def test_a_supervisor_that_is_killed_is_replaced(rig):
    await rig.configure("echo half > half; hold")
    todo, run = await kill_when_held(rig)
    assert todo.state == "failed"
    assert todo.note == "its supervisor was killed"
    assert find_processes(rig.folder) == []
    assert git(rig.shop, "show", f"{run.branch}:half") == "half"


@on_sqlite
@pytest.mark.journey
async def test_a_supervisor_killed_during_the_check_saves_none_of_its_files(rig):
    await rig.configure("touch fix", check=f"test -e fix || exit 0; touch coverage; {HANG}")
    _, run = await kill_when_held(rig)
    assert files(rig.shop, run.branch) == {"fix"}
    assert git(rig.shop, "branch", "--list", "postroom/*") == run.branch
