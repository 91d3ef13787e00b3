"""Subjects, questions and approval."""

import asyncio

import pytest

from cli.in_process import run_command
from engines import on_sqlite
from postroom.errors import Conflict, Invalid
from work_queue.todos.support import act, claim, post_to


async def claim_trusted(client):
    return (await client.request("POST", "/v1/todos/claim", {"trusted_only": True}))["todos"]


async def test_a_subject_runs_one_todo_at_a_time_in_order(post, anna, bob):
    todos = [await anna.create(f"q{n}", str(n), subject="shop#7", priority=n) for n in range(4)]
    assert [(todo["blocked"], todo["available_at"]) for todo in todos[:2]] == [(None, None), ("subject", None)]
    await act(anna, await claim(anna, limit=9), "fail")
    await post.let_pass(1)
    assert await bob.claim_next() == []
    with pytest.raises(Conflict, match="earlier todo about shop#7"):
        await post_to(bob, todos[1], "claim")
    await post.let_pass(60)
    await act(anna, await claim(anna, "q0"), "fail", retry=False)
    await post.let_pass(1)
    second = await claim(bob, "q1")
    assert (await post_to(anna, todos[0], "retry"))["blocked"] == "subject"
    await act(bob, second, "complete")
    await post_to(anna, await claim(anna, "q0"), "cancel")
    assert (await claim(bob, limit=9))["title"] == "2"
    [left] = (await anna.request("GET", "/v1/todos?subject=shop%237&state=blocked"))["todos"]
    assert left["title"] == "3"


async def test_concurrent_creates_activate_one_todo_a_subject(post, anna):
    await asyncio.gather(*(anna.create("q", "t", subject=f"s{n % 3}") for n in range(30)))
    await post.let_pass(1)
    assert sorted(todo["subject"] for todo in await anna.claim_next(limit=30)) == ["s0", "s1", "s2"]


async def test_a_delayed_todo_keeps_its_delay_and_does_not_hold_its_subject(post, anna):
    assert (await anna.create("q", "later", subject="s", delay_s=100))["blocked"] is None
    await anna.create("q", "now", subject="s")
    first = await claim(anna)
    await post.let_pass(101)
    assert (first["title"], await anna.claim_next()) == ("now", [])
    await act(anna, first, "complete")
    assert (await claim(anna))["title"] == "later"


async def test_a_question_blocks_without_using_an_attempt(post, anna, bob):
    for title in ("first", "second"):
        await anna.create("q", title, subject="s", max_attempts=1)
    todo = await claim(bob)
    with pytest.raises(Invalid):
        await act(bob, todo, "ask", question=" ")
    for _ in range(2):
        asked = await act(bob, todo, "ask", question="Which colour?")
    assert (asked["blocked"], asked["attempt"], len(asked["questions"])) == ("answer", 0, 1)
    await post.let_pass(86_400)
    assert await bob.claim_next() == []
    with pytest.raises(Conflict, match="waits for an answer"):
        await post_to(anna, todo, "run-now")
    [problem] = (await anna.request("GET", "/v1/status"))["problems"]
    assert (problem["kind"], problem["why"]) == ("answer", "Which colour?")
    assert (await run_command(post, "todo", "answer", todo["id"], "Blue"))[0] == 0
    await post_to(anna, todo, "answer", answer="Blue")
    with pytest.raises(Conflict):
        await post_to(anna, todo, "answer", answer="Red")
    again = await claim(bob)
    assert (again["id"], again["attempt"], again["questions"][0]["answer"]) == (todo["id"], 1, "Blue")
    steps = (await anna.request("GET", f"/v1/trace/{todo['id']}"))["steps"]
    assert [step["what"] for step in steps[2:4]] == ["asked", "answered"]


@pytest.mark.parametrize("flags", [(), ("--subject", "s")])
async def test_approval_restrains_only_unattended_claims(post, anna, flags):
    _, todo, _ = await run_command(post, "todo", "create", "q", "t", "--untrusted", "--json", *flags)
    assert await claim_trusted(anna) == []
    await post.app.state.services.blocking.require_approval({"q"})
    assert (await anna.get(todo["id"]))["blocked"] == "approval"
    assert await claim_trusted(anna) == []
    taken = await claim(anna)
    assert (taken["trusted"], taken["blocked"]) == (False, None)
    await act(anna, taken, "release")
    await post.app.state.services.blocking.require_approval({"q"})
    with pytest.raises(Conflict, match="changed since you read"):
        await post_to(anna, todo, "approve", event_id="ev_older")
    assert (await run_command(post, "todo", "approve", todo["id"]))[0] == 0
    [approved] = await claim_trusted(anna)
    assert (approved["approved_by"], approved["attempt"]) == ("anna", 1)


async def test_an_unapproved_todo_does_not_hold_its_subject(post, anna):
    stranger = await anna.create("q", "stranger", subject="s", trusted=False)
    await anna.create("q", "owner", subject="s")
    await post.app.state.services.blocking.require_approval({"q"})
    await post.let_pass(1)
    assert [todo["title"] for todo in await claim_trusted(anna)] == ["owner"]
    assert await anna.claim_next() == []
    with pytest.raises(Conflict):
        await post_to(anna, stranger, "claim")
    assert (await post_to(anna, stranger, "follow-up", text="More"))["trusted"] is False


async def test_a_follow_up_waits_for_its_todo(post, anna):
    await run_command(post, "todo", "create", "q", "t", "--payload", '{"repository": "acme/shop", "text": "old"}')
    [todo] = await claim_trusted(anna)
    await run_command(post, "todo", "follow-up", todo["id"], "Add a test\nfor Mondays")
    assert await anna.claim_next() == []
    await act(anna, todo, "complete")
    await post.let_pass(1)
    new = await claim(anna)
    assert (new["title"], new["subject"]) == ("Add a test", f"todo:{todo['id']}")
    assert new["payload"] == {"repository": "acme/shop", "text": "Add a test\nfor Mondays", "follow_up_of": todo["id"]}


async def test_a_retried_todo_waits_for_its_running_follow_up(anna, bob):
    todo = await anna.create("q", "first")
    await act(anna, await claim(anna), "fail", retry=False)
    await post_to(anna, todo, "follow-up", text="Try another way")
    follow_up = await claim(anna)
    await post_to(anna, todo, "retry")
    assert await bob.claim_next() == []
    await act(anna, follow_up, "complete")
    assert (await claim(bob))["id"] == todo["id"]


@on_sqlite
async def test_sqlite_finds_the_next_todo_of_a_subject_by_its_index(post):
    database = post.app.state.services.database
    for name in ("blocking.idle_subjects", "blocking.advance"):
        sql = "explain query plan " + database.statements[name].replace(":rows", "'[]'")
        plan = str(await database.transaction(lambda tx, sql=sql: tx.execute(sql)))
        assert "idx_todos_next" in plan, name
        assert "idx_todos_blocked" not in plan, name


async def test_a_todo_with_a_subject_is_signalled_once(post, anna):
    with post.app.state.services.database.signals.watch() as changes:
        ids = [(await anna.create("q", title, subject="shop#7")).id for title in ("active", "behind it")]
    signalled = [changes.get_nowait().id for _ in range(changes.qsize())]
    assert [id for id in signalled if id in ids] == ids


async def test_an_answer_can_name_its_question(post, anna, bob):
    id = (await anna.create("q", "x"))["id"]
    first = await bob.ask(await bob.claim(id), question="Which currency?")
    await anna.answer(id, "EUR", question=1)
    await bob.ask(await bob.claim(id), question="Delete the table?")

    with pytest.raises(Conflict, match="now asks question 2: Delete the table"):
        await anna.answer(first, "Yes")
    assert (await run_command(post, "todo", "answer", id, "Yes", "--question", "1"))[0] == 1
    repeated = await anna.answer(id, "EUR", question=1)
    assert repeated["blocked"] == "answer"

    assert (await run_command(post, "todo", "answer", id, "No", "--question", "2"))[0] == 0
    assert [question["answer"] for question in (await anna.get(id))["questions"]] == ["EUR", "No"]
