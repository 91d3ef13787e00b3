"""A step starts from the work of its predecessors."""

import shutil

from engines import on_sqlite
from postroom import NewTodo
from postroom.core.auth.model import Caller
from postroom.core.repository import repository_name
from postroom.queue.todos import retention
from postroom.queue.todos.lineage import read_lineage
from postroom.unattended.runners.handover import add_missing_work
from postroom.unattended.runners.start_decision import StartDecision
from unattended.runners.rig import make_repository
from unattended.runners.support import git

NAME = """name=$(echo "$task" | sed -n 's/^# Step //p')\n"""
WRITE = NAME + "echo $name > $name; echo wrote $name"


def files(repository, run):
    return git(repository, "ls-tree", "--name-only", run.branch).split()


async def plan(rig, **after):
    steps = {
        name: NewTodo("fixes", f"Step {name}", after=list(others), max_attempts=1) for name, others in after.items()
    }
    return [step.id for step in (await rig.boss.create_plan("Plan", steps)).steps]


async def test_the_last_branch_of_a_diamond_has_all_four_changes(rig):
    for name in ("one", "two"):
        await rig.configure(WRITE, name=name)
    *_, last = await plan(rig, a="", b="a", c="a", d="bc")
    todo, run = await rig.finish(last)
    assert (todo.state, files(rig.shop, run)) == ("done", ["a", "b", "c", "d"])
    assert "- Step b" in rig.prompts[-1]
    assert "wrote c" in rig.prompts[-1]


@on_sqlite
async def test_each_conflict_is_handed_to_the_agent(rig):
    await rig.configure(NAME + "echo $name >> cart; grep '^[a-z]$' cart | sort -u > new; mv new cart")
    *_, last = await plan(rig, a="", b="", c="", d="abc")
    todo, run = await rig.finish(last)
    assert (todo.state, git(rig.shop, "show", f"{run.branch}:cart").split()) == ("done", ["a", "b", "c", "d"])
    assert ["left conflicts in cart" in prompt for prompt in rig.prompts[3:]] == [True, True]


@on_sqlite
async def test_a_step_that_drops_a_predecessor_is_not_done(rig):
    await rig.configure(NAME + "git merge --abort; echo $name > cart")
    *_, last = await plan(rig, a="", b="", c="ab")
    todo, _ = await rig.finish(last)
    assert (todo.state, "lacks the work of its predecessors" in todo.note) == ("failed", True)


@on_sqlite
async def test_work_passes_through_a_persons_step_whose_untrusted_text_stays_out(rig):
    await rig.configure(WRITE)
    review = await rig.create("A stranger's title", queue="reviews", trusted=False, after=await plan(rig, a=""))
    last = await rig.create("Step c", after=[review])
    [claimed] = await rig.boss.claim_next("reviews", wait_s=50)
    await rig.boss.complete(claimed, result="A stranger's result")
    assert files(rig.shop, (await rig.finish(last))[1]) == ["a", "c"]
    assert "stranger" not in rig.prompts[-1]


@on_sqlite
async def test_work_passes_through_a_persons_step_on_a_subject_with_a_branch(rig):
    await rig.configure(WRITE)
    await rig.finish(await rig.create("Step x", subject="cart"))
    review = await rig.create("Review", queue="reviews", subject="cart", after=await plan(rig, a=""))
    last = await rig.create("Step c", after=[review])
    [claimed] = await rig.boss.claim_next("reviews", wait_s=50)
    await rig.boss.complete(claimed)
    assert files(rig.shop, (await rig.finish(last))[1]) == ["a", "c", "x"]


@on_sqlite
async def test_another_clone_fetches_the_work_and_fails_if_it_cannot(rig):
    for name in ("near", "far"):
        git(rig.folder, "clone", "--quiet", "--no-local", "shop", f"{name}.git")
    git(make_repository(rig.folder / "other.git"), "commit", "--amend", "--allow-empty", "--message=other")
    git(rig.shop, "commit", "--allow-empty", "--message=second")
    for name in ("near", "far", "other"):
        if name != "other":
            git(rig.folder / f"{name}.git", "pull", "--quiet")
        await rig.configure(WRITE, name=name, queues=[name], repository=str(rig.folder / f"{name}.git"))
    await rig.configure(WRITE)
    first = await plan(rig, a="")
    for name, expected in (("near", ["a", "b"]), ("other", ["b"])):
        _, run = await rig.finish(await rig.create("Step b", queue=name, after=first))
        assert files(rig.folder / f"{name}.git", run) == expected
    shutil.rmtree(rig.shop)
    todo, _ = await rig.finish(await rig.create("Step b", queue="far", after=first))
    assert (todo.state, "Push its branch" in todo.note) == ("failed", True)


async def test_retention_keeps_the_work_that_a_later_step_starts_from(rig, monkeypatch):
    monkeypatch.setattr(retention, "DUTY_CYCLE", float("inf"))
    monkeypatch.setattr(retention, "BATCH", 1)
    await rig.configure(WRITE)
    [first] = await plan(rig, a="")
    review = await rig.create("Review", queue="reviews", after=[first])
    last = await rig.create("Step c", after=[review], delay_s=100 * 86_400)
    await rig.finish(first)
    await rig.finish((await rig.boss.follow_up(first, "Step b")).id)
    await rig.create("Unrelated", queue="reviews")
    for todo in await rig.boss.claim_next("reviews", limit=2):
        await rig.boss.complete(todo)
    for _ in range(4):
        await rig.post.let_pass(15 * 86_400)
    assert len((await rig.boss.list_todos()).todos) == 4
    await rig.boss.run_now(last)
    assert files(rig.shop, (await rig.finish(last))[1]) == ["a", "b", "c"]
    for _ in range(4):
        await rig.post.let_pass(15 * 86_400)
    assert (await rig.boss.list_todos()).todos == []


async def test_a_finished_todo_gets_its_work_once_another_depends_on_it(rig):
    await rig.configure(WRITE, check="true")
    first, run = await rig.finish(await rig.create("Step a"))
    assert first.work is None
    later = await rig.create("Review", queue="reviews", after=[first.id])
    [predecessor] = (await rig.boss.get(later)).after
    assert predecessor.work["commit"] == run.commit
    assert predecessor.work["verdict"] == "passed"


async def test_a_step_that_an_earlier_release_has_finished_gets_its_work(rig):
    await rig.configure(WRITE, check="true")
    [id] = await plan(rig, a="")
    _, run = await rig.finish(id)
    await rig.runners.db.transaction(lambda tx: tx.execute("update todos set work = null"))
    await add_missing_work(rig.runners.db, None, daemon=run.daemon)
    assert (await rig.boss.get(id)).work["commit"] == run.commit


async def test_a_forks_code_is_withheld_from_terminals_until_it_is_approved(rig):
    async def decide(runner, todo):
        return StartDecision(has_foreign_code=todo.title == "Step a")

    rig.runners.before_start = decide
    await rig.configure(WRITE)
    fork, after_fork = await plan(rig, a="", b="a")
    _, run = await rig.finish(after_fork)
    assert files(rig.shop, run) == ["a", "b"]
    last = await rig.create("Merge", queue="reviews", after=[after_fork])
    lead = Caller("lead", "agent", repository=repository_name(rig.shop))
    todos = rig.post.app.state.services.todos

    for approved in (fork, after_fork):
        todo = await todos.get(lead, last)
        assert todo.merge_command is None
        assert f"postroom todo approve {approved}" in todo.warnings[0]
        assert not (await read_lineage(todos.db, last)).predecessors[-1].is_trusted
        await rig.boss.request("POST", f"/v1/todos/{approved}/approve", {})
    todo = await todos.get(lead, last)
    assert run.commit[:12] in todo.merge_command
    assert todo.warnings == ()
    assert all(handover.is_trusted for handover in (await read_lineage(todos.db, last)).predecessors)
