"""Agents are told of each todo that they can claim, for as long as that is so."""

import asyncio
import subprocess

import pytest

from cli.in_process import invoke
from engines import on_sqlite
from postroom.client.model import NewTodo
from postroom.queue.waking.service import Waker


async def problems(person):
    status = await person.request("GET", "/v1/status")
    return {problem["what"]: problem["why"] for problem in status["problems"]}


async def test_an_assignee_is_woken_again_after_an_answer_a_retry_and_a_restart(team, person):
    ann = await team.start("ann")
    todo = await person.create("inbox", "X", assignee="ann")
    assert await team.woken_for(ann) == [todo.id]

    await ann.ask(await ann.claim(todo), question="Which one?")
    assert await team.woken_for(ann) == []
    await person.answer(todo, "This one")
    assert await team.woken_for(ann) == [todo.id]

    await ann.fail(await ann.claim(todo), note="No network", delay_s=30)
    assert await team.woken_for(ann) == []
    assert await team.woken_for(ann, after_s=31) == [todo.id]

    await ann.claim(todo)
    await team.kill(ann, "ann")
    await team.post.let_pass(3600)
    assert (await problems(person))["1 todo waiting in inbox"] == "ann is away"
    ann = await team.start("ann")
    assert await team.woken_for(ann) == [todo.id]
    assert (await ann.claim(todo)).attempts[-1].directory == "/work/ann"


@pytest.mark.parametrize("holds_task", [False, True])
async def test_a_lead_is_woken_for_its_own_step(team, person, holds_task):
    lead = await team.start("lead")
    if holds_task:
        await lead.claim(await person.create("inbox", "The whole task"))
    steps = [await lead.create("inbox", title, assignee="ann") for title in "ab"]
    last = await lead.create("inbox", "Merge", assignee="lead", after=steps)
    ann = await team.start("ann")
    for step in steps:
        assert await team.woken_for(lead) == []
        assert await team.woken_for(ann) == [step.id]
        await ann.complete(await ann.claim(step))
    assert await team.woken_for(lead) == [last.id]


async def test_a_follow_up_wakes_the_last_owner(team, person):
    ann = await team.start("ann")
    todo = await ann.create("inbox", "X")
    await ann.complete(await ann.claim(todo))
    bob = await team.start("bob")
    for _ in range(2):
        follow_up = await person.follow_up(todo, "More")
        assert follow_up.repository == "shop"
        assert await team.woken_for(bob) == []
        assert await team.woken_for(ann) == [follow_up.id]
        await ann.complete(await ann.claim(follow_up))


@on_sqlite
async def test_a_todo_from_a_worktree_wakes_an_agent_in_its_repository(team, person, tmp_path):
    script = """
        git init -q shop && cd shop && git remote add origin https://me:secret@example.com/acme/shop.git
        git -c user.name=a -c user.email=a@example.com commit -q --allow-empty -m a && git worktree add -q ../other
    """
    await asyncio.to_thread(subprocess.run, script, shell=True, cwd=tmp_path, check=True)
    shop = await team.start("shop", "example.com/acme/shop")
    blog = await team.start("blog", "example.com/acme/blog")
    place = {"variables": {"POSTROOM_DATA": str(tmp_path)}, "folder": tmp_path / "other"}
    await asyncio.to_thread(invoke, "todo", "create", "inbox", "Tidy the README", **place)
    [todo] = (await person.list_todos()).todos
    assert todo.repository == "example.com/acme/shop"
    assert await team.woken_for(blog) == []
    assert await team.woken_for(shop) == [todo.id]
    assert "another repository" in (await team.mail(blog, after_s=61))[0]


async def test_a_notice_is_withdrawn_and_traced_only_with_its_todo(team, person):
    ann = await team.start("ann")
    first, second = [await person.create("inbox", title) for title in "ab"]
    await team.post.let_pass(0)
    assert "notified" not in str(await person.request("GET", f"/v1/trace/{second.id}"))
    await person.claim(first)
    assert await team.woken_for(ann) == [second.id]


@pytest.mark.parametrize("releases", [False, True])
@pytest.mark.parametrize(("count", "pauses"), [(1, [1, 5, 20, 60, 60]), (30, [None, None, 1, 5, 20, 60, 60])])
async def test_an_agent_that_does_no_work_is_woken_ever_more_rarely(team, person, releases, count, pauses):
    """Among many todos, the pauses begin with the third one."""
    await person.create_many([NewTodo("inbox", "X")] * count)
    ann = await team.start("ann")
    [id] = await team.woken_for(ann)
    for minutes in pauses:
        if releases:
            await ann.release(await ann.claim(id))
        if minutes:
            assert await team.woken_for(ann, after_s=60 * minutes - 30) == []
        else:
            await person.update(id, priority=-1)
        [id] = await team.woken_for(ann, after_s=31 if minutes else 0 if releases else 61)
    stuck = await problems(person)
    assert "ann was told of a todo, and has not taken it" in stuck

    claimed = await ann.claim(id)
    await team.post.let_pass(0)
    urgent = await person.create("inbox", "Y", priority=1)
    await ann.complete(claimed)
    assert await team.woken_for(ann) == [urgent.id], "work ends the backoff"


@pytest.mark.parametrize("is_added_by_lead", [True, False])
async def test_a_lead_is_woken_at_once_however_often_its_step_has_waited_for_more(team, person, is_added_by_lead):
    lead = await team.start("lead")
    plan = await person.create_plan("Plan", {"task": {"queue": "inbox", "title": "X", "assignee": "lead"}})
    task = plan.steps[0].id
    for _ in range(3):
        assert await team.woken_for(lead) == [task]
        await lead.claim(task)
        step = await (lead if is_added_by_lead else person).create("steps", "More", plan=plan.id)
        assert bool(await team.mail(lead, after_s=3)) != is_added_by_lead
        await person.complete(await person.claim(step))


async def test_a_token_is_told_of_no_queue_that_it_may_not_use(team, person):
    token = await person.request("POST", "/v1/tokens", {"name": "carl", "queues": ["open"]})
    async with team.post.agent("carl") as carl:
        carl.http.headers["authorization"] = f"Bearer {token['token']}"
        await carl.request("GET", "/v1/inbox")
        secret = await person.create("secret", "X", assignee="carl")
        assert await team.mail(carl) == []
        await carl.request("POST", "/v1/agents", {"place": "inbox"})
        assert await team.mail(carl) == []
        allowed = await person.create("open", "Y", assignee="carl")
        assert await team.woken_for(carl) == [allowed.id]
    assert "carl has a token that may not use" in str(await person.request("GET", f"/v1/trace/{secret.id}"))


async def test_todos_that_were_left_for_a_name_cause_no_flood(team, person):
    todos = await person.create_many([NewTodo("inbox", "X", assignee="ann")] * 30)
    await team.post.let_pass(0)
    ann = await team.start("ann")
    [notice] = await team.mail(ann)
    assert todos[0].id in notice


async def test_concurrent_daemons_send_one_notice(team, person):
    agents = [await team.start(name) for name in ("ann", "bob")]
    for _ in range(5):
        todo = await person.create("inbox", "X")
        await asyncio.gather(*(Waker(team.post.app.state.services.database).reconcile() for _ in range(4)))
        assert [id for agent in agents for id in await team.woken_for(agent)] == [todo.id]
        await person.claim(todo)


@on_sqlite
@pytest.mark.parametrize("has_tools", [True, False])
async def test_a_notice_names_what_the_agent_has(team, person, has_tools):
    ann = await team.start("ann", has_tools=has_tools)
    await person.create("inbox", "X")
    [notice] = await team.mail(ann)
    assert ("claim tool" in notice) == has_tools
    assert ("postroom todo claim" in notice) != has_tools
