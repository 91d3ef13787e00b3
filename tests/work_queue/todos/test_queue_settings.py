"""Backoff and retention for each queue, and tokens for a family of queues."""

from datetime import datetime

import pytest

from postroom.client import Client
from postroom.core.address import Daemon
from postroom.errors import NotFound
from postroom.queue.todos import retention


async def end(client, queue, verb, **details):
    [todo] = await client.claim_next([queue])
    return await client.request("POST", f"/v1/todos/{todo['id']}/{verb}", {"lease_id": todo["lease_id"], **details})


async def test_backoff_doubles_up_to_the_cap_of_the_queue(post, anna):
    await anna.request("PATCH", "/v1/queues/q", {"backoff_s": 100.5, "backoff_cap_s": 300})
    await anna.create("q", "t")
    for expected in (100.5, 201, 300):
        todo = await end(anna, "q", "fail")
        delay = datetime.fromisoformat(todo["next_retry_at"]) - datetime.fromisoformat(todo["updated_at"])
        assert expected <= delay.total_seconds() <= 1.1 * expected
        await post.let_pass(400)


async def test_each_queue_has_its_own_retention(post, anna, monkeypatch):
    monkeypatch.setattr(retention, "DUTY_CYCLE", float("inf"))
    await anna.request("PATCH", "/v1/queues/own", {"keep_done_s": 30 * 86_400, "keep_dead_s": 60})
    for queue in ("own", "default"):
        for verb in ("complete", "fail"):
            await anna.create(queue, f"{queue} {verb}")
            await end(anna, queue, verb, retry=False)
    await post.let_pass(15 * 86_400)
    left = (await anna.request("GET", "/v1/todos"))["todos"]
    assert {todo["title"] for todo in left} == {"own complete", "default fail"}


async def test_a_token_may_name_queues_by_a_glob(post, anna):
    token = await anna.request("POST", "/v1/tokens", {"name": "team", "queues": ["team/*"]})
    async with Client(Daemon(anna.daemon.url, token["token"], None)) as team:
        assert (await team.create("team/new", "t"))["queue"] == "team/new"
        with pytest.raises(NotFound):
            await team.create("teams", "t")
        await team.request("POST", "/v1/agents", {"place": "inbox", "channels": ["dead-letters"]})
        await anna.create("teams", "t")
        for queue in ("teams", "team/new"):
            await end(anna, queue, "fail", retry=False)
        await post.let_pass(1)
        [notice] = (await team.request("GET", "/v1/inbox"))["messages"]
        assert "in the queue team/new" in notice["body"]
