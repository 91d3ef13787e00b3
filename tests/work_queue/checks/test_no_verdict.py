"""What the daemon does with an answer that has no verdict."""

import asyncio

import pytest

from postroom.errors import CheckFailed, Unavailable
from work_queue.checks.conftest import REPORT


async def list_problems(person):
    problems = (await person.request("GET", "/v1/status"))["problems"]
    return {problem["what"]: problem["why"] for problem in problems if problem["kind"] == "agent"}


async def test_a_checkers_question_goes_to_the_person(ann, person):
    todo = await ann.claim(await person.create("inbox", "X"))
    completing = asyncio.create_task(ann.client.complete(todo))
    await ann.answer("unchecked", REPORT, is_refused=True, question="Start the database.")
    with pytest.raises(CheckFailed) as refusal:
        await completing
    assert "waits for a person" in refusal.value.hint
    asked = await person.get(todo)
    assert asked.blocked == "answer"
    assert asked.questions[0].question.startswith("Start the database.\nAnswer to give the todo back")


@pytest.mark.parametrize("report", [None, {"findings": []}, REPORT])
async def test_an_answer_without_a_verdict_finishes_nothing(ann, person, report):
    todo = await person.create("inbox", "X")
    await ann.finish(todo, "unchecked", report=report, summary="[Errno 2] No such file")
    asked = await person.get(todo)
    assert asked.blocked == "answer"
    assert "Postroom has failed: [Errno 2] No such file" in asked.questions[0].question


async def test_a_refusal_without_a_verdict_is_no_try_and_does_not_repeat_for_ever(ann, person):
    todo = await ann.claim(await person.create("inbox", "X"))
    for verdict in ("failed", "unchecked", "failed", "unchecked"):
        await ann.propose(todo)
        await ann.answer(verdict, REPORT, is_refused=True)
    assert (await person.get(todo)).state == "claimed"

    await ann.propose(todo)
    await ann.answer("unchecked", REPORT, is_refused=True, summary="the database has changed")
    [question] = (await person.get(todo)).questions
    assert question.question.startswith("The work of ann still cannot be checked: the database has changed")


async def test_status_reports_a_command_and_nobody_is_woken_until_it_works_in_the_repository(start, person):
    ann = await start("ann", queues=["inbox"])
    bob = await start("bob")
    await bob.call_as_checker("PUT", "/problem", {"text": "there is no program pytest"})
    [message] = await bob.mail()
    assert "there is no program pytest" in message
    waiting = await person.create("inbox", "X")
    assert await ann.mail(after_s=1) == []

    await bob.finish(await person.create("other", "Y"), "unchanged")
    problems = {"the check of bob gives no verdict, so todos wait": "there is no program pytest"}
    assert await list_problems(person) == problems
    await ann.finish(await person.create("other", "Z"), "passed", report=REPORT)
    assert await list_problems(person) == {}
    [notice] = await ann.mail(after_s=1)
    assert waiting.id in notice


async def test_a_shared_cause_is_asked_about_once(ann, start, person):
    bob = await start("bob")
    first, second = [await person.create("inbox", title) for title in "XY"]
    await ann.finish(first, "unchecked", report=REPORT, is_refused=True, question="Start the database.")
    with pytest.raises(Unavailable, match="asks about this already"):
        await bob.finish(second, "unchecked", report=REPORT, is_refused=True, question="Start the database.")
    assert await bob.requests() == []
    assert (await person.get(second)).state == "claimed"

    await person.answer(first, "Started")
    await bob.answer("passed", REPORT)
    assert (await person.get(second)).state == "done"


async def test_each_refusal_stays_with_a_done_todo(ann, person):
    todo = await ann.claim(await person.create("inbox", "X"))
    for verdict, summary in [("failed", "test_tax fails"), ("failed", "test_fee fails"), ("passed", "")]:
        await ann.propose(todo)
        await ann.answer(verdict, REPORT, summary=summary)
    done = await person.request("GET", f"/v1/todos/{todo.id}")
    assert done["state"] == "done"
    assert [rejection["reason"] for rejection in done["rejections"]] == ["test_tax fails", "test_fee fails"]
