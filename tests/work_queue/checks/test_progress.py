"""What the daemon says of a check that runs or waits. The test plays the checker."""

import time

import pytest

from postroom.client import Client
from postroom.core.address import Daemon
from postroom.core.check_requests import CheckProgress
from postroom.queue.checks.service import Checks
from unattended.runners.tool_calls import tool_result

BEHIND_BOB = "ann's check waits for bob's check (about 10 min left)."


async def list_progress(client):
    return [text for agent in await client.request("GET", "/v1/agents") for text in agent["check_progress"]]


@pytest.fixture
async def waiting(ann, person):
    """A todo whose check waits for another agent's."""
    todo = await ann.claim(await person.create("inbox", "X"))
    await ann.propose(todo)
    assert await list_progress(person) == []
    await ann.show(state="behind_agent", holder="bob", ends_at=time.time() + 620)
    return todo


@pytest.mark.parametrize(
    ("ends_at", "estimate"),
    [
        (None, "no estimate"),
        (990, "taking longer than expected"),
        (1000.2, "about 1 s left"),
        (1040, "about 40 s left"),
        (1300, "about 5 min left"),
    ],
)
def test_an_estimate_counts_down_and_is_never_invented(monkeypatch, ends_at, estimate):
    monkeypatch.setattr(time, "time", lambda: 1000)
    assert CheckProgress(state="running", ends_at=ends_at).describe() == f"runs ({estimate})"


async def test_the_list_of_agents_the_trace_and_the_waiting_caller_have_the_same_sentence(ann, person, waiting):
    assert await list_progress(person) == [BEHIND_BOB]
    steps = (await person.request("GET", f"/v1/trace/{waiting.id}"))["steps"]
    assert [step["text"] for step in steps if step["what"] == "checking"] == [BEHIND_BOB]
    todo = await ann.client.request("POST", f"/v1/todos/{waiting.id}/await-verdict", {})
    assert todo["work"]["summary"] == BEHIND_BOB


async def test_the_tools_say_it_when_their_time_is_over(ann, person, monkeypatch):
    async def report_and_give_up(*_):
        await ann.show(state="behind_limit")

    monkeypatch.setattr(Checks, "_collect", report_and_give_up)
    todo = await ann.claim(await person.create("inbox", "X"))
    for tool, arguments in [("verify", {}), ("complete", {"id": todo.id, "lease_id": todo.lease_id})]:
        text = (await tool_result(ann.client, tool, **arguments))["content"][0]["text"]
        assert "End your turn" in text
        assert "waits, since the machine runs as many checks as it may (no estimate)." in text


@pytest.mark.parametrize("end", ["verdict", "cancellation", "death of the checker"])
async def test_it_vanishes_with_the_check(ann, person, post, waiting, end):
    if end == "verdict":
        await ann.answer("failed")
    elif end == "cancellation":
        await person.cancel(waiting)
    else:
        await post.let_pass(121)
    assert await list_progress(person) == []


@pytest.mark.parametrize(
    ("queue", "texts"),
    [("other", []), ("inbox", ["ann's check waits for another check of this repository (no estimate)."])],
)
async def test_a_limited_token_learns_nothing_of_other_queues(person, post, waiting, queue, texts):
    token = await person.request("POST", "/v1/tokens", {"name": "guest", "queues": [queue]})
    async with Client(Daemon(f"unix:{post.settings.socket}", token["token"])) as guest:
        assert await list_progress(guest) == texts


async def test_a_claim_ends_no_check_and_a_verify_ends_no_completion(ann, person, waiting, monkeypatch):
    monkeypatch.setattr("postroom.queue.checks.service.WAIT_S", 0)
    monkeypatch.setattr("postroom.queue.checks.service.START_WAIT_S", 0)
    await tool_result(ann.client, "verify")
    await ann.client.claim(await person.create("inbox", "Y"))
    assert [request["kind"] for request in await ann.requests()][:2] == ["completion", "verify"]
