"""What the daemon does with an answer that has no verdict."""

import asyncio

import pytest

from postroom.errors import CheckFailed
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


@pytest.mark.parametrize(
    ("verdict", "report"), [("unchecked", None), ("unchecked", {"findings": []}), ("incomplete", {"findings": []})]
)
async def test_an_answer_without_any_run_finishes_nothing(ann, person, verdict, report):
    """These are the answers of a checker whose files are gone."""
    todo = await person.create("inbox", "X")
    await ann.finish(todo, verdict, report=report, summary="[Errno 2] No such file")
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


async def test_status_reports_a_command_until_it_works_in_the_repository(ann, start, person):
    bob = await start("bob")
    await bob.call_as_checker("PUT", "/problem", {"text": "there is no program pytest"})
    todo = await person.create("inbox", "X")
    await ann.finish(todo, "unchecked", report=REPORT, summary="no test ran")
    assert (await person.get(todo)).state == "done"
    problems = {
        "the check of ann gives no verdict": "no test ran",
        "the check of bob gives no verdict": "there is no program pytest",
    }
    assert await list_problems(person) == problems

    await ann.finish(await person.create("inbox", "Y"), "unchanged")
    assert await list_problems(person) == problems
    await ann.finish(await person.create("inbox", "Z"), "passed", report=REPORT)
    assert await list_problems(person) == {}
