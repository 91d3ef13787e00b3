"""The requirements of todos and plans: who has which, and how they change."""

import pytest

from core.http.support import mcp_over_http
from engines import on_sqlite
from postroom import Conflict, Forbidden, Invalid, TooLarge
from server.pages.support import browser, read, stranger  # noqa: F401


async def create(client, *requirements):
    steps = [{"ref": "task", "title": "Limit uploads", "assignee": "anna"}]
    new = {"title": "Plan", "queue": "q", "steps": steps, "requirements": requirements}
    plan = await client.request("POST", "/v1/plans", new)
    return plan["id"], plan["steps"][0]["id"]


async def add(client, id, *steps, **more):
    plan = await client.request("POST", f"/v1/plans/{id}/steps", {"queue": "q", "steps": steps, **more})
    return plan["steps"][-1]["id"]


async def listed(client, id):
    todo = await client.get(id)
    return [(item["number"], item["text"], item["withdrawn_by"]) for item in todo.requirements]


async def test_each_step_has_its_share_and_the_last_one_has_all(anna, bob):
    plan, task = await create(anna, "Avatars", "Posts")
    assert await listed(anna, task) == [(1, "Avatars", None), (2, "Posts", None)]
    step = await add(anna, plan, {"title": "A", "assignee": "bob", "requirements": ["2", " Long\ncomments ", "Posts"]})
    joined = await anna.create("q", "B", plan=plan, requirements=[1])
    assert await listed(anna, step) == [(2, "Posts", None), (3, "Long comments", None)]
    assert [item["text"] for item in joined.requirements] == ["Avatars"]

    await add(bob, plan, requirements=["Short comments"], withdraws=[3])

    assert await listed(anna, step) == [(2, "Posts", None), (3, "Long comments", "bob")]
    assert [number for number, *_ in await listed(anna, task)] == [1, 2, 3, 4]
    results = (await anna.get_plan(plan)).requirements
    assert [(item["author"], item["is_later"], item["level"]) for item in results] == [
        ("anna", False, "note"),
        ("anna", False, "note"),
        ("anna", True, "warning"),
        ("bob", True, "note"),
    ]


@on_sqlite
async def test_a_plan_that_ends_without_a_check_confirms_nothing_and_a_revision_has_all(anna):
    plan, task = await create(anna, "Avatars")
    await anna.complete(await anna.claim(task), tests={1: "test_avatar"})
    assert [item["level"] for item in (await anna.get_plan(plan)).requirements] == ["warning"]
    with pytest.raises(Conflict, match="the plan is finished"):
        await add(anna, plan, withdraws=[1])
    revision = await add(anna, plan, {"title": "Revise", "assignee": "anna", "requirements": ["Posts"]})
    assert await listed(anna, revision) == [(1, "Avatars", None), (2, "Posts", None)]


@on_sqlite
@pytest.mark.parametrize(
    ("step", "error", "message"),
    [
        ({"requirements": [2]}, Invalid, "there is no requirement 2"),
        ({"requirements": [" "]}, Invalid, "a requirement is a sentence"),
        ({"requirements": [f"Case {number}" for number in range(50)]}, TooLarge, "at most 50 requirements"),
        ({"requirements": ["x" * 501]}, TooLarge, "at most 500 characters"),
        ({"requirements": ["Push the keys"], "trusted": False}, Forbidden, "an untrusted step"),
    ],
)
async def test_a_wrong_requirement_is_refused_and_nothing_is_stored(anna, step, error, message):
    plan, task = await create(anna, "Avatars")
    with pytest.raises(error, match=message):
        await add(anna, plan, {"title": "A", **step})
    assert len((await anna.get_plan(plan)).steps) == 1
    assert await listed(anna, task) == [(1, "Avatars", None)]


@on_sqlite
@pytest.mark.parametrize(
    ("tests", "message"),
    [({2: "test_a"}, "has no requirement '2'"), ({1: "none:"}, "none: REASON"), ({1: []}, "cannot be empty")],
)
async def test_a_wrong_answer_is_refused_and_the_todo_stays_claimed(anna, tests, message):
    todo = await anna.claim(await anna.create("q", "Limit uploads", requirements=["Avatars"]))
    with pytest.raises(Invalid, match=message):
        await anna.complete(todo, tests=tests)
    assert (await anna.get(todo)).state == "claimed"


async def test_the_requirements_of_a_todo_follow_its_edited_checklist(anna):
    todo = await anna.create(
        "q", "Limit", payload="- [ ] Avatars\n- [ ] Posts", requirements=["Avatars", "Posts", "Own"]
    )
    await anna.update(todo, payload="- [ ] Avatars\n- [ ] Comments")
    assert await listed(anna, todo) == [
        (1, "Avatars", None),
        (2, "Posts", "anna"),
        (3, "Own", None),
        (4, "Comments", None),
    ]


@on_sqlite
async def test_importing_a_step_again_with_another_requirement_is_refused(anna):
    await anna.create_plan("Plan", {"a": {"queue": "q", "title": "A", "requirements": ["Avatars"]}}, key="k")
    with pytest.raises(Conflict, match="different here, in requirements"):
        await anna.create_plan("Plan", {"a": {"queue": "q", "title": "A", "requirements": ["Posts"]}}, key="k")


@on_sqlite
async def test_a_lead_records_requirements_without_steps_and_keeps_its_todo(anna, browser):  # noqa: F811
    plan, task = await create(anna)
    await anna.claim(task)
    async with mcp_over_http(anna) as agent:
        arguments = {"queue": "q", "title": "Limit", "plan": task, "steps": [], "requirements": ["<b>Avatars</b>"]}
        assert not (await agent.call_tool("create_for", arguments)).is_error
    assert (await anna.get(task)).state == "claimed"
    assert await listed(anna, task) == [(1, "<b>Avatars</b>", None)]
    for path in (f"/plans/{plan}", f"/todos/{task}"):
        assert "1. &lt;b&gt;Avatars&lt;/b&gt;" in await read(browser, path)
