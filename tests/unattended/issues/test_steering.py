"""The text boxes that start a task and steer a run."""

import asyncio
import re

import pytest

from engines import on_sqlite
from postroom.unattended.task_text import todo_for
from processes import until
from server.pages.support import OWN, read, read_text
from standins.night_shift import wait_for_run
from unattended.issues import agent
from unattended.issues.publishing.project import FIX, settle

WISH = "Round to <b>cents</b>"


@pytest.fixture
async def start(talk, browser):
    """Return a function that starts a task on the pages, and returns its run, which waits for `finish`."""

    async def start(script=FIX):
        await talk.configure(runner={"publish_to": "forge"})
        talk.script(talk.gated(script))
        await submit(browser, "/tasks", "# Fix the cart\n\nIt counts twice.", runner="fixer")
        await until((talk.data / "started").exists)
        [run] = await talk.state.runners.list_runs()
        return run

    return start


async def submit(browser, path, text, **fields):
    """Send a form twice, as a double click does."""
    for _ in range(2):
        answer = await browser.post(path, data={"text": text, "nonce": "1", **fields}, headers=OWN)
        assert answer.status_code == 303, answer.text


async def find_question(browser, run):
    """Return how a run's page names the question that it shows."""
    return re.search('name="question" value="(.*?)"', await read(browser, f"/runs/{run.id}"))[1]


async def finish(talk):
    """Let all work end, and return the titles of the runs, oldest first."""
    (talk.data / "go").touch()
    await settle(talk.post)
    await asyncio.gather(talk.post.let_pass(0), talk.state.runners.steering.pass_on_unread())
    assert await settle(talk.post) == []
    return [run.title for run in reversed(await talk.state.runners.list_runs())]


async def test_a_message_reaches_the_working_agent_and_costs_no_run(talk, start, browser, hosted):
    run = await start(f"{FIX}; {agent.READ_MAIL} > {talk.data}/mail")
    await submit(browser, f"/runs/{run.id}/messages", WISH)
    assert "waits for the agent" in await read(browser, f"/runs/{run.id}")

    assert await finish(talk) == ["Fix the cart"]
    mail = (talk.data / "mail").read_text()
    assert mail.count("Round to") == 1
    assert "for whom you work" in mail
    page = await read_text(browser, f"/runs/{run.id}")
    assert WISH in page
    assert "reached the agent" in page
    assert [pull.title for pull in hosted.pulls()] == ["Fix the cart"]


@pytest.mark.parametrize("has_ended", [False, True])
async def test_a_message_that_the_run_misses_becomes_one_follow_up(talk, start, browser, hosted, has_ended):
    run = await start()
    if has_ended:
        await finish(talk)
    await submit(browser, f"/runs/{run.id}/messages", WISH)

    assert await finish(talk) == ["Fix the cart", WISH]
    assert "became a follow-up" in await read(browser, f"/runs/{run.id}")
    assert len(hosted.pulls()) == 1


@on_sqlite
async def test_the_agents_next_task_does_not_get_the_message(talk, start, browser):
    talk.state.ticks.remove(talk.state.runners.steering.pass_on_unread)
    run = await start(f"test -f {talk.data}/mail && {agent.READ_MAIL} >> {talk.data}/mail; touch {talk.data}/mail")
    await submit(browser, "/tasks", "Something else", runner="fixer")
    await submit(browser, f"/runs/{run.id}/messages", WISH)
    assert await finish(talk) == ["Fix the cart", "Something else", WISH]
    assert "Round to" not in (talk.data / "mail").read_text()


@on_sqlite
async def test_a_message_answers_an_open_question(talk, start, browser, anna):
    run = await start(FIX + agent.ask("How exact?"))
    await finish(talk)
    talk.script(FIX)
    await submit(browser, f"/runs/{run.id}/messages", WISH, question=await find_question(browser, run))
    assert await finish(talk) == ["Fix the cart", "Fix the cart"]
    assert (await anna.get(run.todo_id))["questions"][0]["answer"] == WISH


@on_sqlite
async def test_a_text_is_never_the_answer_to_a_question_that_its_author_has_not_seen(talk, start, browser, anna):
    run = await start(FIX + agent.ask("Which currency?"))
    await finish(talk)
    first = await find_question(browser, run)
    talk.script(agent.ask("May I DELETE the orders table?").lstrip("; &"))
    await anna.answer(run.todo_id, "EUR")
    await finish(talk)

    for named in (first, ""):
        form = {"text": "Yes, go ahead with EUR", "question": named}
        refusal = await browser.post(f"/runs/{run.id}/messages", data=form, headers=OWN)
        assert refusal.status_code == 409
        assert "May I DELETE the orders table?" in refusal.text
        assert "Yes, go ahead with EUR" in refusal.text
    assert (await anna.get(run.todo_id))["blocked"] == "answer"
    assert "May I DELETE the orders table?" in await read(browser, f"/runs/{run.id}")


async def test_an_earlier_runs_page_reaches_the_retry_and_a_stop_ends_the_task(talk, start, browser, anna, hosted):
    first = await start()
    await browser.post(f"/runs/{first.id}", headers=OWN)
    await wait_for_run(anna, first.todo_id)
    (talk.data / "started").unlink()
    await anna.retry(first.todo_id)
    await until((talk.data / "started").exists)
    retry, _ = await talk.state.runners.list_runs()

    sent = await browser.post(f"/runs/{first.id}/messages", data={"text": WISH}, headers=OWN)
    assert sent.headers["location"] == f"/runs/{retry.id}#steering"
    assert "waits for the agent" in await read(browser, f"/runs/{retry.id}")
    follow_up = await anna.follow_up(first.todo_id, "And the tax")
    await browser.post(f"/runs/{retry.id}", headers=OWN)
    await wait_for_run(anna, first.todo_id)

    assert await finish(talk) == ["Fix the cart", "Fix the cart"]
    assert (await anna.get(follow_up["id"]))["reason"] == "cancelled"
    assert hosted.pulls() == []


@on_sqlite
async def test_an_unread_message_does_not_undo_a_stop(talk, start, browser, anna):
    run = await start()
    await submit(browser, f"/runs/{run.id}/messages", WISH)
    await browser.post(f"/runs/{run.id}", headers=OWN)
    await wait_for_run(anna, run.todo_id)
    late = await browser.post(f"/runs/{run.id}/messages", data={"text": "Also this", "seen": "working"}, headers=OWN)
    assert "was stopped meanwhile" in late.text
    assert await finish(talk) == ["Fix the cart"]
    assert "was not read" in await read(browser, f"/runs/{run.id}")


@on_sqlite
async def test_a_refused_task_is_given_back_with_the_reason(talk, browser):
    await talk.configure(runner={"queues": ["fixes"]})
    assert 'name="queue" value="fixes"' in await read(browser, "/new-todo")
    cases = [(" \n", "fixer", "is empty"), ("x" * 60_001, "fixer", "than 60,000"), ("Fix it", "gone", "no longer")]
    for text, runner, reason in cases:
        answer = await browser.post("/tasks", data={"text": text, "runner": runner}, headers=OWN)
        assert answer.is_client_error
        assert reason in answer.text
        assert text.strip() in answer.text


def test_a_task_is_assigned_only_on_a_shared_queue():
    queues = {"shop": ["inbox"], "docs": ["docs", "inbox"]}
    assert todo_for("x", "shop", queues)["assignee"] == "shop"
    assert todo_for("x", "docs", queues)["assignee"] is None
