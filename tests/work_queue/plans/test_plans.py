"""Plans over HTTP, MCP, the command line and the pages."""

import asyncio
import json

import pytest

from cli.in_process import run_command
from core.http.support import mcp_over_http
from engines import on_sqlite
from postroom import Client, Conflict, Invalid, NewTodo, NotFound
from postroom.cli.tree import draw_tree
from postroom.core.auth.model import Caller, RunScope
from postroom.queue.plans import plan_file, upkeep
from postroom.queue.plans.model import NewPlan
from server.pages.support import OWN, press, read

AFTER = {"a": [], "b": ["a"], "c": ["a"], "d": ["b", "c"]}
DIAMOND = [{"ref": ref, "title": f"<i>{ref}", "after": after} for ref, after in AFTER.items()]


async def create(client, steps=DIAMOND, **more):
    return await client.request("POST", "/v1/plans", {"title": "Plan", "queue": "q", "steps": steps, **more})


async def drain(client):
    while todos := await client.claim_next():
        await client.complete(todos[0])


async def test_importing_again_adds_only_new_steps(post, anna, monkeypatch):
    twins = await asyncio.gather(*(create(anna, reuse=True) for _ in range(3)))
    assert (sorted(each["added"] for each in twins), len({each["id"] for each in twins})) == ([0, 0, 4], 1)
    await drain(anna)
    longer = [{"title": "e", "after": "d"}, *DIAMOND]
    assert (await create(anna, longer, reuse=True, dry_run=True))["added"] == 1
    assert (await create(anna, longer, reuse=True))["counts"] == {"done": 4, "waiting": 1}
    monkeypatch.setattr(upkeep, "CLEAN_INTERVAL_S", 0)
    await post.let_pass(15 * 86_400)
    assert (await create(anna, longer, reuse=True))["counts"] == {"done": 4, "waiting": 1}
    with pytest.raises(Conflict, match=r"its step 'd' \(td_.*\) is different"):
        await create(anna, [*longer[:4], {"ref": "d", "title": "Changed"}], reuse=True)
    assert (await create(anna, [DIAMOND[0], {"ref": "b", "title": "Unrelated"}], key="other"))["added"] == 2
    assert [(await create(anna, reuse=True, key="again"))["added"] for _ in range(2)] == [4, 0]
    await drain(anna)
    await post.let_pass(15 * 86_400)
    assert (await anna.list_plans()).plans == []


async def test_a_plan_remembers_how_its_deleted_steps_ended(post, anna):
    steps = [{"title": "good"}, {"title": "bad"}, {"title": "slow"}]
    await create(anna, steps, key="k", notify=True)
    good, bad = await anna.claim_next(limit=2)
    await anna.complete(good)
    await anna.fail(bad, retry=False)
    await post.let_pass(100 * 86_400)
    with pytest.raises(Conflict, match="'new' comes after 'bad', which did not succeed and has been deleted"):
        await create(anna, [*steps, {"title": "new", "after": "bad"}], key="k")
    for dry_run in (True, False):
        plan = await create(anna, [*steps, {"title": "new", "after": "good"}], key="k", dry_run=dry_run)
        assert plan["counts"] == {"done": 1, "dead": 1, "waiting": 2}
    await drain(anna)
    assert (await anna.get_plan(plan["id"])).state == "failed"


async def test_a_refused_plan_names_the_cause_and_stores_nothing(anna):
    secret = await anna.create("secret", "t")
    token = await anna.request("POST", "/v1/tokens", {"name": "guest", "queues": ["q"]})
    async with Client(anna.daemon._replace(token=token["token"], agent=None)) as guest:
        for steps, cause in [
            ([DIAMOND[0] | {"after": ["b"]}, DIAMOND[1]], "a cycle: a after b after a"),
            (DIAMOND[1:], "'b' comes after 'a', which is not a step"),
            (DIAMOND * 2, "two steps are called 'a'"),
            ([{"title": "t", "after": secret.id}], f"no todo {secret.id}"),
            ([*DIAMOND, {"title": "t", "queue": "secret"}], "no queue secret"),
            ([{"title": "t"}] * 10_001, "at most 10,000"),
        ]:
            with pytest.raises((Invalid, NotFound), match=cause):
                await create(guest, steps)
        assert [queue.name for queue in await anna.list_queues()] == ["secret"]
        assert (await anna.list_plans()).plans == []
        hidden = await create(anna, queue="secret")
        assert (await guest.list_plans()).plans == []
        with pytest.raises(NotFound):
            await guest.get_plan(hidden["id"])


async def test_the_creator_hears_once_that_a_plan_is_stuck_and_once_that_it_has_finished(post, anna, bob):
    async def news():
        await asyncio.gather(
            *(upkeep.PlanUpkeep(post.app.state.services.todos, post.app.state.services.plans).tick() for _ in range(2))
        )
        return [message.body.split(" ", 3)[3][:12] for message in (await anna.inbox()).messages]

    await create(anna, notify=True)
    assert await news() == []
    dead = await bob.fail((await bob.claim_next())[0], retry=False)
    assert await news() == ["is stuck beh"]
    await anna.dismiss(dead)
    [problem] = (await anna.request("GET", "/v1/status"))["problems"]
    assert (problem["what"], problem["fix"]) == (
        "2 todos waiting for a cancelled one",
        f"postroom todo retry {dead.id}",
    )
    assert await news() == []
    await anna.retry(dead)
    await drain(bob)
    assert (await news(), await news()) == (["has finished"], [])


async def test_linked_todos_without_a_plan_have_a_graph(anna):
    a, b, _ = await anna.create_many(NewTodo("q", title) for title in "abx")
    await anna.create("q", "c", after=[a, b])
    assert [(step.title, len(step.waits_for)) for step in (await anna.get_plan(b.id)).steps] == [
        ("a", 0),
        ("b", 0),
        ("c", 2),
    ]


@on_sqlite
async def test_a_runs_plan_needs_approval_and_is_withheld_from_runs(post, anna):
    scope = RunScope(id="run_1", runner="r", todo_id="td_1", delegate_to=frozenset())
    caller = Caller(name="r", role="agent", token="run:r", run=scope, trusted_only=True)
    plan = await post.app.state.services.plans.create(
        caller, NewPlan(title="secret", queue="q", steps=[{"title": "secret"}])
    )
    assert "secret" not in repr(plan)
    assert not (await anna.get(plan.steps[0].id)).trusted


@on_sqlite
async def test_one_mcp_call_files_a_plan(anna):
    async with mcp_over_http(anna) as agent:
        arguments = {"queue": "q", "title": "Plan", "steps": DIAMOND, "idempotency_key": "k"}
        first, again = [(await agent.call_tool("create_for", arguments)).structured_content for _ in range(2)]
        assert (
            (await agent.call_tool("get_todo", {"id": first["id"]})).structured_content == again == first | {"added": 0}
        )
        await anna.complete((await anna.claim_next())[0], result={"rows": 3})
        [claimed] = (await agent.call_tool("claim_next", {})).structured_content["todos"]
        assert claimed["after"][0]["result"] == {"rows": 3}


@on_sqlite
async def test_a_file_reads_the_same_however_it_was_saved(post, tmp_path):
    lines, file, added = list(map(json.dumps, DIAMOND)), tmp_path / "plan", []
    for content in (
        "\n".join(lines).encode(),
        ("\r\n" + "\r\n \r\n".join(lines)).encode("utf-8-sig"),
        json.dumps({"steps": DIAMOND}, indent=2, sort_keys=True).encode("utf-16"),
    ):
        file.write_bytes(content)
        added.append((await run_command(post, "todo", "import", str(file), "-q", "q", "--json"))[1]["added"])
    assert added == [4, 0, 0]
    file.write_text(f'{lines[0]}\n\n{{"titel": "x"}}')
    assert "line 3, titel: there is no such field" in (await run_command(post, "todo", "import", str(file)))[2]
    file.write_text('{"title": "x", "after": "td_abcdef"}')
    assert "by its whole id" in (await run_command(post, "todo", "import", str(file), "-q", "q"))[2]


@pytest.mark.parametrize(
    ("text", "cause"), [(" ", "empty"), ("{}\n\n{", "line 3"), ("{}\n" * 10_001, "10,000")], ids=len
)
def test_a_malformed_file_is_refused(text, cause):
    with pytest.raises(Invalid, match=cause):
        plan_file.parse(text)


@pytest.mark.parametrize("dry_run", [False, True])
async def test_a_blocked_step_is_shown_with_its_assignee(anna, dry_run):
    steps = [{"ref": "a", "title": "Build"}, {"ref": "b", "title": "Ship", "after": ["a"], "assignee": "bob"}]
    plan = await anna.request("POST", "/v1/plans", {"title": "Plan", "queue": "q", "steps": steps, "dry_run": dry_run})
    assert "for bob" in draw_tree(plan["steps"]).splitlines()[1]


def test_the_tree_of_a_long_chain_stays_narrow_and_in_order():
    step = {"ref": None, "status": "done", "blocked": None, "waits_for": {}}
    lines = draw_tree([step | {"id": str(n), "title": "t", "after": [str(n - 1)]} for n in range(3000)]).split("\n")
    assert [int(line.split()[0]) for line in lines] == list(range(3000))
    assert max(map(len, lines)) < 80


@on_sqlite
@pytest.mark.parametrize(("key", "named", "advice"), [("", "“Plan”", "a key"), ("v1", "the key “v1”", "another key")])
async def test_the_form_says_that_a_plan_exists_already(anna, browser, key, named, advice):
    form = {"title": "Plan", "queue": "q", "key": key, "steps": "steps:\n  - title: Tag it\n"}
    path = (await browser.post("/plans/new", data=form, headers=OWN)).headers["location"]
    assert "existed already" not in await read(browser, path)
    await drain(anna)
    again = await browser.post("/plans/new", data=form, headers=OWN)
    assert again.status_code == 409
    assert f"{named} has all these steps, and is done. To create them again, enter {advice}." in again.text
    assert f'href="{path}"' in again.text
    assert form["steps"] in again.text

    form["steps"] += "  - title: Announce it\n"
    longer = await browser.post("/plans/new", data=form, headers=OWN, follow_redirects=True)
    assert "This plan existed already. The import has added 1 step to it." in longer.text


@on_sqlite
async def test_the_pages_import_draw_and_free_a_plan(anna, browser):
    form = {"title": "Plan", "queue": "q", "key": "", "steps": json.dumps(DIAMOND[1:])}
    assert "which is not a step" in (await browser.post("/plans/new", data=form, headers=OWN)).text
    path = (await browser.post("/plans/new", data=form | {"steps": json.dumps(DIAMOND)}, headers=OWN)).headers[
        "location"
    ]
    dead = await anna.fail((await anna.claim_next())[0], retry=False)
    page = await read(browser, path)
    assert (page.count('data-status="held"'), page.count('class="edge'), "<i>" in page) == (2, 4, False)
    assert "2 todos waiting for a dead one" in await read(browser, "/")
    assert "&lt;i&gt;a</a> (did not succeed)" in await read(browser, "/todos")
    await press(browser, path, unblock=(await anna.get_plan(dead.id)).steps[1].id)
    await press(browser, path, retry=dead.id)
    assert (await anna.get_plan(dead.id)).counts == {"waiting": 2, "blocked": 2}
    await press(browser, path, cancel="yes")
    assert "4 cancelled" in await read(browser, "/plans")
    keyed = form | {"steps": json.dumps({"title": "In the file", "key": "k", "steps": DIAMOND})}
    paths = {
        (await browser.post("/plans/new", data=keyed | {"key": key}, headers=OWN)).headers["location"] for key in "ab"
    }
    assert (len(paths), (await anna.list_plans()).plans[0].title) == (2, "Plan")
    large = await create(anna, [{"title": "t"}] * 150)
    assert "101 to 150 of 150" in await read(browser, f"/plans/{large['id']}?start=100")
