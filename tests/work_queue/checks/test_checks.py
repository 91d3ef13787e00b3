"""The daemon's rules for a checked completion. tests/checker/ has the real checkers."""

import asyncio

import pytest

import postroom
from engines import on_postgresql
from postroom.errors import CheckFailed, Conflict, Forbidden, Invalid, NotFound
from postroom.queue.todos.requests import Outcome
from postroom.queue.todos.store import TodoStore
from unattended.runners.tool_calls import tool_result
from work_queue.checks.conftest import COMMIT

OTHER = "b" * 40


async def test_a_completion_waits_for_its_verdict(ann, person):
    todo = await ann.claim(await person.create("inbox", "X"))
    completing = asyncio.create_task(ann.client.complete(todo, result="First"))
    await ann.answer("failed")
    with pytest.raises(CheckFailed, match="It has failed"):
        await completing
    assert (await person.get(todo)).state == "claimed"

    completing = asyncio.create_task(ann.client.complete(todo, result="Second"))
    await ann.answer("passed")
    done = await completing
    assert done.state == "done"
    assert done.result == "Second"
    assert done.work.verdict == "passed"
    assert await ann.mail(after_s=60) == []


async def test_no_interface_completes_without_a_verdict(ann, person, post):
    batched, embedded, old = [await ann.claim(await person.create("inbox", "X")) for _ in range(3)]
    assert await ann.client.finish([{"id": batched.id, "lease_id": batched.lease_id}]) == [None]
    async with postroom.connect(post.settings.database_url, name="ann") as client:
        assert await client.finish([{"id": embedded.id, "lease_id": embedded.lease_id}]) == [None]
    await person.request("POST", f"/v1/todos/{old.id}/complete", {"lease_id": old.lease_id})
    assert {todo.work.verdict for todo in (await person.list_todos(state="claimed")).todos} == {"checking"}
    assert len(await ann.requests()) == 3


async def test_the_tool_reports_a_refusal_as_an_error(ann, person):
    todo = await ann.claim(await person.create("inbox", "X"))
    calling = asyncio.create_task(tool_result(ann.client, "complete", id=todo.id, lease_id=todo.lease_id))
    await ann.answer("failed", output="\n1 failed")
    result = await calling
    assert result["isError"]
    assert result["content"][0]["text"].startswith("check_failed: It has failed.\n1 failed\n\nthe todo is still yours")


@pytest.mark.parametrize(("verdict", "mails"), [("failed", 1), ("passed", 0)])
async def test_a_late_verdict_is_mailed_only_if_there_is_something_to_do(ann, person, verdict, mails):
    await ann.propose(await ann.claim(await person.create("inbox", "X")))
    await ann.answer(verdict)
    assert len(await ann.mail(after_s=4)) == mails
    assert await ann.mail(after_s=60) == []


async def test_a_late_report_is_mailed(ann, monkeypatch):
    monkeypatch.setattr("postroom.queue.checks.service.WAIT_S", 0)
    result = await tool_result(ann.client, "verify")
    assert "its report comes as a message" in result["content"][0]["text"]
    await ann.answer("passed", branch="tax")
    assert await ann.mail(after_s=4) == [
        "Your report is about tax at aaaaaaaaaaaa. Later changes make it out of date. Go on with your work.\n"
        "It has passed."
    ]


async def test_a_report_that_a_dead_checker_owes_names_no_commit(ann, monkeypatch):
    monkeypatch.setattr("postroom.queue.checks.service.WAIT_S", 0)
    await tool_result(ann.client, "verify")
    [mail] = await ann.mail(after_s=121)
    assert mail.startswith("Nothing was checked, since the checker of ann has died.")


async def test_the_lease_lasts_as_long_as_the_check(ann, person):
    await person.update_queue("inbox", lease_s=30)
    todo = await ann.claim(await person.create("inbox", "X"))
    await ann.propose(todo)
    for _ in range(3):
        assert await ann.mail(after_s=100) == []
        await ann.requests()
    [agent] = await person.request("GET", "/v1/agents")
    assert agent["awaits"] == "its check"
    await ann.answer("passed")
    assert (await person.get(todo)).attempts == []


async def test_the_third_refusal_asks_the_person_and_an_answer_starts_the_count_again(ann, person):
    todo = await person.create("inbox", "X")
    for _ in range(2):
        claimed = await ann.claim(todo)
        for _ in range(3):
            await ann.propose(claimed)
            await ann.answer("failed", summary="test_total fails")
        asked = await person.get(todo)
        assert asked.blocked == "answer"
        assert asked.questions[-1].question.startswith("The work of ann was sent back 3 times: test_total fails")
        assert await ann.mail(after_s=4) == []
        await person.answer(todo, "Try again")


async def test_a_person_can_overrule_a_check_and_that_is_shown(ann, person):
    todo = await ann.claim(await person.create("inbox", "X"))
    following = await person.create("inbox", "Y", after=[todo])
    with pytest.raises(Conflict, match="no agent has proposed"):
        await person.request("POST", f"/v1/todos/{todo.id}/accept")
    await ann.propose(todo)
    await ann.answer("failed", summary="test_total fails")
    with pytest.raises(Forbidden):
        await ann.client.request("POST", f"/v1/todos/{todo.id}/accept")

    done = await person.request("POST", f"/v1/todos/{todo.id}/accept")
    assert done["result"] == "OK"
    assert done["work"]["verdict"] == "by_hand"
    assert done["work"]["warnings"] == ["test_total fails"]
    assert (await person.get(following)).blocked is None
    assert await ann.mail(after_s=4) == [f"Stop working on the todo {todo.id}: admin has completed it by hand."]


async def test_a_verdict_for_replaced_files_or_a_lost_lease_changes_nothing(ann, person, post):
    todo = await ann.claim(await person.create("inbox", "X"))
    passed = {"work": {"agent": "ann", "verdict": "passed"}, "text": ""}
    await ann.propose(todo)
    [first] = await ann.requests()
    await ann.propose(todo)
    await ann.call_as_checker("PUT", f"/answers/{first['id']}", passed)
    [second] = await ann.requests()

    await ann.client.release(todo)
    assert await ann.requests() == []
    await ann.call_as_checker("PUT", f"/answers/{second['id']}", passed)
    await post.let_pass(0)
    claimed = await person.claim(todo)
    assert claimed.work is None


async def test_a_silent_checker_asks_the_person_and_its_agent_is_not_woken(start, person):
    ann = await start("ann", queues=["inbox"])
    todo = await ann.claim(await person.create("inbox", "X"))
    await ann.propose(todo)
    await person.create("inbox", "Y")
    assert await ann.mail(after_s=121) == []
    asked = await person.get(todo)
    assert "the checker of ann has died" in asked.questions[0].question
    assert asked.work.verdict == "unchecked"

    await ann.requests()
    assert len(await ann.mail()) == 1


async def test_a_checker_that_leaves_gives_back_its_agents_todos(ann, person):
    todo = await ann.claim(await person.create("inbox", "X"))
    await ann.call_as_checker("DELETE", "")
    assert (await person.get(todo)).attempts[0].note == "ann has gone"
    with pytest.raises(Conflict):
        await ann.client.complete(todo)


async def test_a_strangers_todo_wakes_no_checked_agent_and_is_not_checked(start, person):
    ann = await start("ann", queues=["inbox"])
    strangers = [await person.create("inbox", "X", trusted=False) for _ in range(30)]
    assert await ann.mail() == []
    await person.approve(strangers[-1])
    [notice] = await ann.mail()
    assert strangers[-1].id in notice

    todo = await ann.claim(strangers[0])
    assert "is not checked" in (await tool_result(ann.client, "verify"))["content"][0]["text"]
    with pytest.raises(Conflict, match="waits for an answer"):
        await ann.client.complete(todo)
    assert "nobody has approved it" in (await person.get(todo)).questions[0].question
    assert await ann.requests() == []


async def test_a_step_gets_the_commits_of_its_repository_and_the_plans_start(ann, start, person):
    lead = await start("lead")
    steps = {"a": [], "b": ["a"], "c": [], "d": ["b", "c"]}
    steps = {ref: {"title": "X", "queue": "inbox", "after": after} for ref, after in steps.items()}
    plan = await lead.client.create_plan("P", steps, notify=True)
    a, b, c, d = (step.id for step in plan.steps)
    await ann.finish(a)
    await ann.finish(b, commit=OTHER, branch="agent/ann", warnings=["test_total is now skipped"])
    await ann.finish(c, repository="docs", warnings=[f"{'test_total, ' * 50}and 3 more are gone"])

    claimed = await lead.claim(d, commit=OTHER)
    assert claimed.merge_command == f"git merge --ff --no-edit {OTHER[:12]}"
    assert claimed.after[0].work.warnings == ["test_total is now skipped"]
    await lead.propose(claimed)
    request = await lead.answer("passed")
    assert [handover["todo_id"] for handover in request["predecessors"]] == [a, b, c]
    assert [start["commit"] for start in request["plan_starts"]] == [COMMIT]
    assert [start["commit"] for start in request["starts"]] == [OTHER]
    [notice] = await lead.mail()
    in_shop, in_docs = (await lead.client.get_plan(plan.id)).results
    assert f"{in_shop.text}\n⚠️ b: test_total is now skipped\n{in_docs.text}" in notice
    assert "[…]" in notice
    assert "and 3 more are gone" in notice


async def test_an_agent_is_not_told_to_merge_its_own_uncommitted_files(ann, person):
    first = await person.create("inbox", "X")
    second = await person.create("inbox", "Y", after=[first])
    await ann.finish(first, is_uncommitted=True)
    assert (await ann.claim(second)).merge_command is None


async def test_only_its_own_token_speaks_for_a_checker_and_a_commit_is_no_command(ann, person, post):
    token = await person.request("POST", "/v1/tokens", {"name": "other"})
    async with postroom.Client(socket=post.settings.socket, token=token["token"]) as other:
        with pytest.raises(NotFound):
            await other.request("GET", f"/v1/checkers/{ann.checker}")
    await ann.propose(await ann.claim(await person.create("inbox", "X")))
    with pytest.raises(Invalid, match="whole id of a commit"):
        await ann.answer("passed", commit="HEAD; make clean")


async def test_three_broken_turns_are_mailed_and_then_none_until_a_person_begins_one(start, post):
    ann = await start("ann", checks_turns=True)

    async def break_turn():
        """Return the mail about a turn. That mail is the cause of a turn that follows at once."""
        for working in (1, 0):
            await post.app.state.services.database.run(
                "sessions.save", agent="ann", inbox=None, working=working, memory="{}"
            )
            await post.let_pass(0)
        turn = (await ann.call_as_checker("GET", ""))["turn"]
        await ann.call_as_checker("POST", "/turn-failures", {"turn": turn, "text": "test_total fails"})
        return await ann.mail()

    assert [len(await break_turn()) for _ in range(4)] == [1, 1, 1, 0]
    await post.let_pass(10)
    assert await break_turn() == ["Your last turn has broken the check.\ntest_total fails"]


@on_postgresql
async def test_a_completion_does_not_read_all_todos(post, person):
    for _ in range(3):
        await person.request("POST", "/v1/todos/batch", {"todos": [{"queue": "inbox", "title": "X"}] * 1000})
    [todo] = await person.claim_next(["inbox"])
    count_scans = "select seq_scan from pg_stat_xact_user_tables where relid = 'todos'::regclass"

    async def complete(tx):
        before = await tx.execute(count_scans)
        assert await TodoStore(tx).complete([Outcome(id=todo.id, lease_id=todo.lease_id, outcome="done")])
        assert await tx.execute(count_scans) == before

    await post.app.state.services.database.transaction(complete)
