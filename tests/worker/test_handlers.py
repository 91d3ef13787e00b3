"""The worker's prefetching, threads and handling of ordinary Python values."""

import asyncio
import os
import sys
import threading
from contextlib import asynccontextmanager
from datetime import UTC, datetime, timedelta
from decimal import Decimal

import pytest

from engines import on_sqlite
from hanging import HANG_S
from patience import PATIENCE_S
from postroom.worker import Retry, Worker

pytestmark = on_sqlite


@asynccontextmanager
async def running(worker):
    task = asyncio.create_task(worker.run())
    try:
        async with asyncio.timeout(PATIENCE_S):
            yield
    finally:
        worker.stop()
        worker.stop()
        await task


async def create(client, *titles):
    return [(await client.create("emails", title))["id"] for title in titles]


async def drain(client, handler, **options):
    await asyncio.wait_for(Worker(client, ["emails"], handler, **options).run(until_empty=True), PATIENCE_S)


async def test_a_busy_worker_leaves_the_next_todo_untouched(anna, bob):
    started = asyncio.Queue()

    async def handler(todo):
        started.put_nowait(todo["id"])
        await asyncio.Event().wait()

    first, second = await create(anna, "first", "second")
    async with running(Worker(anna, ["emails"], handler)):
        assert await started.get() == first
        for _ in range(5):
            assert (await anna.get(second))["attempt"] == 0  # so a crash costs it nothing
        async with running(Worker(bob, ["emails"], handler)):
            assert await started.get() == second


async def test_prefetched_todos_are_released_when_a_handler_turns_slow(anna, bob):
    stuck = asyncio.Event()

    async def handler(todo):
        if todo["title"] == "slow":
            stuck.set()
            await asyncio.Event().wait()

    *_, last = await create(anna, *["fast"] * 20, "slow", "last")
    async with running(Worker(anna, ["emails"], handler)):
        await stuck.wait()
        [todo] = await bob.claim_next(wait_s=20)
    assert (todo["id"], todo["attempt"]) == (last, 1)


@pytest.mark.parametrize("fast", [0, 20])
async def test_a_todo_cancelled_behind_a_slow_handler_never_starts(anna, fast):
    seen = []

    async def handler(todo):
        seen.append(todo["title"])
        if todo["title"] == "slow":
            await asyncio.sleep(0.6)
            await anna.request("POST", f"/v1/todos/{last}/cancel", {})

    *_, last = await create(anna, *["fast"] * fast, "slow", "cancelled")
    await drain(anna, handler)
    assert seen == [*["fast"] * fast, "slow"]


async def test_a_retry_with_an_unusable_delay_fails_the_attempt(anna):
    def handler(todo):
        retry = Retry("later")
        retry.delay_s = float("inf")
        raise retry

    ids = await create(anna, "first", "second")
    await drain(anna, handler)
    assert [(await anna.get(id)).note.partition(" ")[0] for id in ids] == ["delay_s"] * 2


async def test_exceptions_are_logged_with_their_traceback(anna, caplog):
    [id] = await create(anna, "x")
    await drain(anna, lambda todo: 1 / 0)
    [record] = [record for record in caplog.records if record.name == "postroom.worker"]
    assert id in record.getMessage()
    assert record.exc_info[0] is ZeroDivisionError


async def test_plain_handlers_reach_the_concurrency(anna):
    barrier = threading.Barrier(40, timeout=PATIENCE_S)
    ids = await create(anna, *["x"] * 40)
    await drain(anna, lambda todo: barrier.wait(), concurrency=40)
    assert {(await anna.get(id))["result"] for id in ids} == set(range(40))


async def test_a_released_plain_handler_does_not_continue(anna):
    started, resume, ended, continued = (threading.Event() for _ in range(4))

    def handler(todo):
        try:
            started.set()
            resume.wait(PATIENCE_S)
            continued.set()
        finally:
            ended.set()

    [id] = await create(anna, "x")
    async with running(Worker(anna, ["emails"], handler)):
        await asyncio.to_thread(started.wait, PATIENCE_S)
    assert (await anna.get(id))["state"] == "pending"
    resume.set()
    assert ended.wait(PATIENCE_S)
    assert not continued.is_set()


@pytest.mark.matrix
async def test_two_signals_end_a_process_whose_handler_is_blocked(post, anna):
    program = f"""
import asyncio, os, signal, time
from postroom.client import Client
from postroom.worker import Worker

def handler(todo):
    os.kill(os.getpid(), signal.SIGTERM)
    os.kill(os.getpid(), signal.SIGINT)
    time.sleep({HANG_S})

asyncio.run(Worker(Client(), ["emails"], handler).run())
"""
    [id] = await create(anna, "x")
    environment = {**os.environ, "POSTROOM_DATA": str(post.settings.data)}
    process = await asyncio.create_subprocess_exec(sys.executable, "-c", program, env=environment)
    assert await asyncio.wait_for(process.wait(), PATIENCE_S) == 0
    todo = await anna.get(id)
    assert (todo["state"], todo["attempt"]) == ("pending", 0)


async def test_a_string_names_one_queue(anna):
    first, second = await create(anna, "x", "y")
    assert [todo["id"] for todo in await anna.claim_next("emails")] == [first]
    await Worker(anna, "emails", lambda todo: 1).run(until_empty=True)
    assert (await anna.get(second))["state"] == "done"


async def test_a_retry_delay_may_be_a_timedelta(anna):
    def handler(todo):
        raise Retry("later", delay_s=timedelta(hours=2))

    [id] = await create(anna, "x")
    await drain(anna, handler)
    todo = await anna.get(id)
    delay = datetime.fromisoformat(todo["available_at"]) - datetime.fromisoformat(todo["updated_at"])
    assert delay.total_seconds() == pytest.approx(7200, abs=60)


async def test_a_returned_coroutine_is_awaited(anna):
    [id] = await create(anna, "x")
    await drain(anna, lambda todo: asyncio.sleep(0, result="sent"))
    assert (await anna.get(id))["result"] == "sent"


async def test_payloads_and_results_may_hold_common_types(anna):
    value = {"at": datetime(2027, 1, 5, tzinfo=UTC), "price": Decimal("3.10"), "took": timedelta(minutes=1)}
    id = (await anna.create("emails", "x", payload=value))["id"]
    await drain(anna, lambda todo: value)
    todo = await anna.get(id)
    assert todo["payload"] == todo["result"] == {"at": "2027-01-05T00:00:00Z", "price": "3.10", "took": 60}


@pytest.mark.matrix
@pytest.mark.parametrize("result", ["é" * 300_000, [0] * 90_000], ids=["bytes", "values"])
async def test_reports_stay_within_the_body_limits(anna, result):
    statuses = set()

    async def record(response):
        statuses.add(response.status_code)

    async def handler(todo):
        return result

    ids = await create(anna, *["x"] * 12)
    anna.http.event_hooks["response"].append(record)
    await drain(anna, handler, concurrency=12)
    assert {(await anna.get(id))["state"] for id in ids} == {"done"}
    assert statuses == {200}


@pytest.mark.matrix
async def test_a_result_beyond_the_body_limit_makes_a_dead_letter(anna):
    [id] = await create(anna, "x")
    await drain(anna, lambda todo: "x" * 2**24)
    todo = await anna.get(id)
    assert (todo["state"], todo["reason"]) == ("failed", "refused")
    assert "its result was refused" in todo["note"]
