"""A handler that kills its worker's process costs no other todo its life."""

import asyncio
import sys

import pytest

from patience import PATIENCE_S

WORKER = """
import asyncio, os, sys
from postroom import Client, Worker

async def handle(todo):
    await asyncio.sleep(0.001)
    if todo.title == "poison":
        os._exit(9)

async def main():
    async with Client(socket=sys.argv[1], token=sys.argv[2]) as client:
        await Worker(client, "jobs", handle, concurrency=int(sys.argv[3]), lease_s=60).run(until_empty=True)

asyncio.run(main())
"""


@pytest.mark.matrix
@pytest.mark.parametrize("concurrency", [1, 4])
async def test_only_the_todos_that_crash_their_worker_die(post, anna, concurrency):
    titles = ["poison" if number in (30, 31, 90) else "harmless" for number in range(120)]
    await anna.create_many([{"queue": "jobs", "title": title, "max_attempts": 2} for title in titles])
    arguments = [str(post.settings.socket), post.settings.token_file.read_text(), str(concurrency)]
    async with asyncio.timeout(PATIENCE_S):
        while await (await asyncio.create_subprocess_exec(sys.executable, "-c", WORKER, *arguments)).wait() == 9:
            await post.let_pass(61)
    todos = (await anna.list_todos(queue="jobs", limit=200))["todos"]
    assert {(todo["title"], todo["state"]) for todo in todos} == {("harmless", "done"), ("poison", "failed")}


async def prefetch(post, anna, *, started=False):
    """Return a todo with one attempt, whose lease has expired."""
    await anna.create("jobs", "Build", max_attempts=1)
    [todo] = await anna.claim_next("jobs", lease_s=5, prefetch=True)
    await anna.heartbeat([todo], started=started)
    await post.let_pass(6)
    return todo


@pytest.mark.parametrize(("started", "state", "attempt"), [(False, "pending", 0), (True, "failed", 1)])
async def test_a_prefetched_todo_loses_an_attempt_only_once_it_has_started(post, anna, started, state, attempt):
    todo = await anna.get(await prefetch(post, anna, started=started))
    assert todo["state"] == state
    assert todo["attempt"] == attempt


@pytest.mark.parametrize(("verb", "attempt"), [("complete", 1), ("fail", 1), ("release", 0)])
async def test_a_late_outcome_of_a_prefetched_todo_counts_as_usual(post, anna, verb, attempt):
    todo = await getattr(anna, verb)(await prefetch(post, anna))
    assert todo["attempt"] == attempt
    assert todo["reason"] == ("exhausted" if verb == "fail" else None)
