"""The outbox: atomicity, order, retries, and who can see it."""

import asyncio

import pytest

from engines import on_sqlite
from postroom.errors import Conflict, Invalid, NotFound
from postroom.queue.outbox import worker
from postroom.queue.outbox.model import Effect, EffectFailed, PermanentFailure, RetryAfter
from postroom.queue.outbox.service import Outbox
from postroom.queue.todos.requests import Search
from processes import until
from server.pages.support import press, read
from work_queue.outbox.support import PERSON, add, handle, problems, reaches


async def test_an_effect_is_undone_with_its_cause(post):
    attempts = handle(post)

    async def work(tx):
        await post.app.state.services.outbox.add(tx, Effect(kind="push", title="Push", payload="undone", subject="s"))
        raise Conflict("no")

    with pytest.raises(Conflict):
        await post.app.state.services.todos.transaction(work)
    await reaches(post, await add(post, payload="kept", subject="s"), "done")
    assert [each.payload for each in attempts] == ["kept"]


async def test_a_subject_keeps_its_order_through_an_outage_of_hours(post, anna):
    attempts = handle(post, *[EffectFailed("502")] * 24)
    first, second = [await add(post, payload=number, subject="shop#7") for number in (1, 2)]
    assert (await anna.create("q", "work", subject="shop#7", delay_s=0))["blocked"] is None
    for count in range(1, 25):
        await reaches(post, first, "failed", count)
        if count == 2:
            assert [each.why for each in await problems(post) if each.todo_id == first] == ["Push the branch: 502"]
        await post.let_pass(1000)
    await reaches(post, second, "done")
    assert [(each.payload, each.is_repeat) for each in attempts] == [(1, False), *[(1, True)] * 24, (2, False)]


@on_sqlite
@pytest.mark.parametrize(("asked", "waited"), [(120, 120), (10**12, 3600)])
async def test_retry_after_uses_no_attempt(post, asked, waited):
    handle(post, RetryAfter("429", seconds=asked))
    todo = await reaches(post, await add(post), "waiting", 1)
    assert (todo.attempt, todo.available_at - todo.updated_at) == (0, 1000 * waited)
    await post.let_pass(waited)
    await reaches(post, todo.id, "done")


@on_sqlite
async def test_missing_hanging_and_crashing_handlers_fail_the_attempt(post):
    assert "no handler for push" in (await reaches(post, await add(post), "failed")).note
    handle(post, asyncio.Event().wait, KeyError("secret"), timeout_s=0.05)
    assert (await reaches(post, await add(post), "failed")).note == "timed out after 0.05 s"
    assert (await reaches(post, await add(post), "failed")).note == "KeyError; the daemon's log has the traceback"


@on_sqlite
async def test_cancelling_an_effect_stops_its_handler(post, monkeypatch):
    monkeypatch.setattr(worker, "HEARTBEAT_S", 0.02)
    never = asyncio.get_running_loop().create_future()
    attempts = handle(post, lambda: never)
    id = await add(post)
    await until(lambda: attempts)
    await post.app.state.services.todos.cancel(PERSON, id)
    await until(never.cancelled)


async def test_a_pinned_effect_waits_for_its_daemon(post):
    handle(post)
    other = Outbox(post.app.state.services.todos, "elsewhere")
    other.handlers = post.app.state.services.outbox.handlers
    pinned = await add(post, daemon=other.daemon)
    await reaches(post, await add(post), "done")
    await post.let_pass(301)
    assert [each.why for each in await problems(post)] == [f"Push the branch: waits for {other.daemon}"]
    running = asyncio.create_task(worker.OutboxWorker(other).run())
    assert (await reaches(post, pinned, "done")).owner == other.daemon
    running.cancel()


async def test_only_waiting_effects_are_merged(post):
    proceed = asyncio.Event()
    attempts = handle(post, proceed.wait, merge=lambda waiting, new: waiting + new)
    await add(post, payload=["first"], merge_key="k", subject="s")
    await until(lambda: attempts)
    [id] = set(await asyncio.gather(*(add(post, payload=[n], merge_key="k", subject="s") for n in range(8))))
    proceed.set()
    await reaches(post, id, "done")
    assert [sorted(each.payload) for each in attempts] == [["first"], list(range(8))]


async def test_a_person_sees_and_retries_a_dead_effect(post, browser):
    handle(post, PermanentFailure("push rejected"))
    id = (await reaches(post, await add(post, merge_key="k"), "dead")).id
    await post.let_pass(3 * 86_400)
    waiting = await add(post, merge_key="k", daemon="daemon:other")
    await post.app.state.services.todos.add_queues(["q"])
    assert 'value="_outbox"' in await read(browser, "/")
    assert "push rejected" in (await read(browser, f"/todos/{id}")).lower()
    assert "daemon:other" in await read(browser, f"/todos/{waiting}")
    await press(browser, "/", retry="_outbox")
    await reaches(post, id, "done")
    assert await problems(post) == []


async def test_agents_and_lists_do_not_see_effects(post, anna):
    state = post.app.state.services
    handle(post, PermanentFailure("no"), EffectFailed("later"), asyncio.Event().wait)
    ids = [(await reaches(post, await add(post), shown)).id for shown in ("dead", "failed", "running", "done")]
    ids.append(await add(post, daemon="admin"))
    await post.let_pass(1)
    for id in ids:
        with pytest.raises(NotFound):
            await anna.request("GET", f"/v1/todos/{id}")
    async with post.agent("admin") as person:
        assert await person.claim_next() == []
        assert (await person.request("GET", "/v1/todos"))["todos"] == []
        with pytest.raises(Conflict, match="only the daemon"):
            await person.request("POST", f"/v1/todos/{ids[-1]}/claim", {})
        with pytest.raises(Invalid):
            await person.request("POST", "/v1/todos/claim", {"queues": ["_outbox"]})
    with pytest.raises(Invalid, match="reserved"):
        await anna.create("q", "work", subject="_outbox:shop#7")
    status = await anna.request("GET", "/v1/status")
    assert status["queues"] == status["problems"] == status["mail"] == []
    for wanted in (Search(q="push"), *(Search(state=s) for s in ("waiting", "running", "failed", "dead", "done"))):
        found = await state.search.search(PERSON, wanted)
        assert (found.todos, sum(found.counts.values())) == ([], 0)
    assert await state.activity.running() == await state.activity.ended(0) == []
    assert await state.database.run("sessions.queues", agent="admin") == []
