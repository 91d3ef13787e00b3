"""The overview and `postroom status` name what waits for the user."""

import pytest

from cli.in_process import run_command
from engines import on_sqlite
from postroom.core.plans import PlanPull
from postroom.core.work import Work
from postroom.server.monitoring import status, waits
from postroom.server.monitoring.watcher import OPERATOR
from server.pages.support import press, read, read_text

START = {"directory": "/shop", "repository": "shop", "commit": "a" * 40, "target": "main", "remote": "origin"}
PULL = {"url": "https://forge.example/1", "forge": "gitea", "forge_url": "https://forge.example"}
PULL |= {"repository": "acme/shop", "branch": "gift-cards"}


async def list_entries(client, name="waits"):
    return [(entry["what"], entry["why"]) for entry in (await client.request("GET", "/v1/status"))[name]]


async def end_next(client, verb, **fields):
    [todo] = await client.claim_next()
    await client.request("POST", f"/v1/todos/{todo['id']}/{verb}", {"lease_id": todo["lease_id"], **fields})
    return todo["id"]


async def finish_plan(post, client, start=START):
    """Return the ids of a team's finished plan and of its only step."""
    new = {"title": "Gift cards", "queue": "team", "steps": [{"title": "Add them"}], "start": start}
    plan = await client.request("POST", "/v1/plans", new)
    assert await list_entries(client) == []
    step = await end_next(client, "complete")
    work = Work(agent="anna", verdict="passed", commit="b" * 40).dump()
    await post.app.state.services.database.transaction(lambda tx: tx.execute(f"update todos set work = '{work}'"))
    return plan["id"], step


async def test_a_message_to_the_user_is_named_until_it_is_read(post, anna, browser):
    await anna.request("POST", "/v1/messages", {"recipient": "admin", "body": "Is **EUR** right?"})
    entry = ("1 unread message from anna", "Is EUR right?")
    assert await list_entries(anna) == [entry]
    page = await read_text(browser, "/")
    assert "1 thing waits for you" in page
    assert " ".join(entry) in page
    assert ": ".join(entry) in (await run_command(post, "status"))[1]

    await post.let_pass(600)
    assert await list_entries(anna) == []
    assert await list_entries(anna, "problems") == [entry]

    conversation = await read_text(browser, "/messages?agent=admin,anna")
    assert "delivered" in conversation
    assert "queued" not in conversation
    assert await list_entries(anna, "problems") == []


async def test_each_question_is_named_and_the_rest_is_counted(post, anna, browser, monkeypatch):
    monkeypatch.setattr(status, "MOST_NAMED", 2)
    monkeypatch.setattr(waits, "MOST_NAMED", 2)
    ids = []
    for question in ("Which **colour**?", "Which size?", "Which price?"):
        await anna.create("shop", "x")
        ids.append(await end_next(anna, "ask", question=question))
    page = await read_text(browser, "/")
    _, printed, *_ = await run_command(post, "status")
    for text in ("Which colour?", "Which size?", "1 more"):
        assert text in page
        assert text in printed
    assert "3 waiting" in page
    assert f'href="/todos/{ids[1]}"' in await read(browser, "/")
    assert "Waits for an answer: Which colour?" in await read_text(browser, "/todos")


@on_sqlite
async def test_each_failed_predecessor_is_named(anna, browser):
    for title in ("Build", "Test"):
        first = await anna.create("shop", title)
        await anna.create("shop", "Deploy", after=[first["id"]])
        await end_next(anna, "fail", note="no disk", retry=False)
    assert "waiting for a dead one BuildTest blocks others too" in await read_text(browser, "/")


@on_sqlite
async def test_a_paused_queue_and_an_old_dead_todo_are_named(post, anna, browser):
    for title in ("Build", "Test"):
        await anna.create("shop", title)
    await end_next(anna, "fail", note="no disk", retry=False)
    await press(browser, "/", pause="shop")
    await post.let_pass(2 * 86_400)
    page = await read_text(browser, "/")
    assert "1 todo waiting in shop The queue is paused" in page
    assert "1 todo dead in shop for over a day" in page


@pytest.mark.parametrize(
    ("pull", "state"),
    [
        (None, "without a pull request"),
        ({"state": "open"}, "last seen with an open pull request"),
        ({"state": "open", "step": "td_earlier"}, "with unpublished changes"),
        ({"state": "merged"}, None),
        ({"state": "closed"}, None),
    ],
)
async def test_a_finished_plan_is_named_until_its_pull_request_ends(post, anna, browser, pull, state):
    id, step = await finish_plan(post, anna)
    if pull:
        record = PlanPull(**PULL | {"number": 1, "step": step} | pull)
        await post.app.state.services.plans.set_pull_request(OPERATOR, id, record)
    assert await list_entries(anna) == ([(f"1 finished plan {state}", "Gift cards (checked)")] if state else [])
    assert (f'href="/plans/{id}"' in await read(browser, "/")) == bool(state)


@on_sqlite
async def test_a_plan_without_a_remote_is_named_for_a_day(post, anna):
    await finish_plan(post, anna, START | {"remote": ""})
    assert await list_entries(anna) == [("1 finished plan to review", "Gift cards (checked)")]
    await post.let_pass(86_401)
    assert await list_entries(anna) == []
