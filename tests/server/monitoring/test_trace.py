"""What people see of the daemon's state."""

import asyncio
import json
import os
import sys
from asyncio.subprocess import PIPE, Process
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any

import httpx2
import pytest

from cli.in_process import run_command
from conftest import Post
from engines import on_sqlite
from patience import PATIENCE_S
from postroom.cli.output import short
from postroom.client import Client
from postroom.errors import Unavailable
from processes import until

SOURCE = """
[[source]]
name = "cron"
provider = "generic"
secrets = ["t0ken"]
signature = { header = "?token", algorithm = "none" }
"""


async def steps(client: Client, id: str) -> list[tuple[str, str | None]]:
    """Return what happened and who did it."""
    return [(step["what"], step["who"]) for step in (await client.request("GET", f"/v1/trace/{id}"))["steps"]]


async def end(client: Client, todo: dict[str, Any], verb: str, **more: Any) -> None:
    await client.request("POST", f"/v1/todos/{todo['id']}/{verb}", {"lease_id": todo["lease_id"], **more})


async def test_the_story_of_a_todo_begins_with_its_webhook(post: Post, anna: Client, bob: Client) -> None:
    post.settings.config.write_text(SOURCE)
    await post.let_pass(1)
    received = (await anna.http.post("/hooks/cron?token=t0ken", json={"title": "Night run"})).json()
    [id] = received["todos"]
    [todo] = await anna.claim_next()
    await post.let_pass(1)
    await end(anna, todo, "fail", note="no network")
    assert (await steps(anna, id))[-1] == ("due", None)
    await post.let_pass(60)
    [todo] = await bob.claim_next()
    assert (await steps(anna, id))[-1] == ("due", "bob")
    await post.let_pass(1)
    await end(bob, todo, "complete")
    story = [("received", "cron"), ("created", "source:cron"), ("claimed", "anna"), ("failed", "anna")]
    story += [("claimed", "bob"), ("done", "bob")]
    for name in (id, id[-6:], received["event_id"]):
        assert await steps(anna, name) == story


async def test_a_trace_says_why_something_waits(post: Post, anna: Client, bob: Client) -> None:
    async def why(id: str) -> str:
        step = (await anna.request("GET", f"/v1/trace/{id}"))["steps"][-1]
        assert step["what"] in ("waiting", "queued")
        return str(step["text"])

    todo = await anna.create("builds", "x")
    assert await why(todo["id"]) == "no agent listens to builds"
    await bob.request("POST", "/v1/agents", {"queues": ["builds"]})
    assert await why(todo["id"]) == "bob is idle"
    await post.let_pass(1)
    assert ("notified", "bob") in await steps(anna, todo["id"])
    second = await anna.create("builds", "y", follows=todo["id"])
    assert await why(second["id"]) == f"for the end of {todo['id']}"
    await anna.request("PATCH", "/v1/queues/builds", {"max_running": 1})
    await anna.claim_next()
    third = await anna.create("builds", "z")
    assert await why(third["id"]) == "builds runs as many todos as it may"
    await anna.request("PATCH", "/v1/queues/builds", {"paused": True})
    assert await why(third["id"]) == "builds is paused"
    sent = await anna.request("POST", "/v1/messages", {"recipient": "bob", "body": "Hello"})
    assert await why(sent["message"]["id"]) == "has not read its inbox"
    await bob.request("GET", "/v1/inbox")
    await bob.request("POST", f"/v1/messages/{sent['message']['id']}/ack", {})
    assert await steps(anna, sent["message"]["id"]) == [("sent", "anna"), ("delivered", "bob"), ("acknowledged", "bob")]


async def test_mail_for_an_agent_that_has_gone_names_that_cause(post, anna):
    await anna.request("POST", "/v1/agents", {"name": "robin", "place": "ses_1"})
    await anna.request("DELETE", "/v1/agents/robin")
    sent = await anna.request("POST", "/v1/messages", {"recipient": "robin", "body": "Hello"})
    await post.let_pass(600)
    trace = await anna.request("GET", f"/v1/trace/{sent['message']['id']}")
    assert trace["steps"][-1]["text"] == "is away"
    [problem] = (await anna.request("GET", "/v1/status"))["problems"]
    assert problem["why"] == "is away"


async def test_a_todo_that_has_ended_gets_no_more_notices(post: Post, anna: Client, bob: Client) -> None:
    await bob.request("POST", "/v1/agents", {"queues": ["builds"]})
    for title in "ab":
        todo = await anna.create("builds", title)
        await post.let_pass(1)
        await anna.request("POST", f"/v1/todos/{todo['id']}/cancel", {})
        await post.let_pass(1)
    [second, first] = (await anna.request("GET", "/v1/todos"))["todos"]
    for todo in (first, second):
        assert await steps(anna, todo["id"]) == [("created", "anna"), ("notified", "bob"), ("cancelled", None)]


async def test_the_status_counts_and_says_what_is_stuck(post: Post, anna: Client) -> None:
    post.settings.config.write_text(SOURCE)
    await post.let_pass(1)
    for title in ("dead", "retried", "running", "1", "2"):
        await anna.create("builds", title)
    for todo, retry in zip(await anna.claim_next(limit=2), (False, True), strict=True):
        await end(anna, todo, "fail", note="no network", retry=retry, delay_s=3600)
    await anna.claim_next(lease_s=3600)
    await anna.create("docs", "x")
    await anna.create("builds", "later", delay_s=3600)
    await anna.request("POST", "/v1/messages", {"recipient": "carl", "body": "Hello"})
    assert (await anna.http.post("/hooks/cron?token=wrong", json={})).status_code == 401
    await post.let_pass(600)
    status = await anna.request("GET", "/v1/status")
    queue = status["queues"][0]
    counts = [queue[name] for name in ("queue", "waiting", "delayed", "running", "failed", "dead")]
    assert counts == ["builds", 2, 1, 1, 1, 1]
    assert [(problem["what"], problem["why"]) for problem in status["problems"]][:3] == [
        ("1 todo waiting in docs", "no agent listens to it"),
        ("1 todo dead in builds", "no network"),
        ("1 message waiting for carl", "it has not read its inbox"),
    ]
    assert "cron" in status["problems"][3]["what"]
    metrics = (await anna.http.get("/metrics")).text
    assert 'postroom_todos{queue="builds",state="waiting"} 2.0' in metrics


@on_sqlite
@pytest.mark.usefixtures("quick_polls")
async def test_a_daemon_that_cannot_store_anything_is_not_ready(post: Post, anna: Client) -> None:
    async def ready() -> int:
        return (await anna.http.get("/ready", headers={"authorization": ""})).status_code

    ticker = post.app.state.services.monitor.ticker
    ticker.parts, last = [], ticker.finished_at  # a tick's small write would still fit, and clear the fault
    await until(lambda: ticker.finished_at > last)
    assert await ready() == 200
    post.app.state.services.database.writer.execute("pragma max_page_count = 1")  # as if the disk were full
    with pytest.raises(Unavailable):
        await anna.create("builds", "x", payload="x" * 2**19)
    assert await ready() == 503
    assert "full" in (await anna.request("GET", "/v1/status"))["fault"]
    post.app.state.services.database.writer.execute("pragma max_page_count = 1000000")
    await anna.create("builds", "x")
    assert await ready() == 200


@asynccontextmanager
async def stream(client: Client, query: str = "") -> AsyncIterator[asyncio.Queue[Any]]:
    """Give what the daemon tells while it happens."""
    changes: asyncio.Queue[Any] = asyncio.Queue()

    async def read(answer: httpx2.Response) -> None:
        async for line in answer.aiter_lines():
            if line.startswith("data:"):
                changes.put_nowait(json.loads(line[5:]))

    async with client.http.stream("GET", f"/v1/stream?{query}") as answer:
        assert answer.headers["content-type"].startswith("text/event-stream")
        reading = asyncio.create_task(read(answer))
        yield changes
        reading.cancel()


async def test_everybody_hears_what_concerns_them(post: Post, anna: Client) -> None:
    token = (await anna.request("POST", "/v1/tokens", {"name": "carl", "queues": ["open"]}))["token"]
    async with post.agent("carl") as carl:
        carl.http.headers["authorization"] = f"Bearer {token}"
        async with stream(anna) as all_, stream(anna, "queue=open&kind=todo") as open_, stream(carl) as carls:
            await anna.create("secret", "x")
            todo = await anna.create("open", "y")
            assert (await asyncio.wait_for(all_.get(), PATIENCE_S))["topic"] == "queue:secret"
            for changes in (open_, carls):
                change = await asyncio.wait_for(changes.get(), PATIENCE_S)
                assert (change["topic"], change["id"], change["state"]) == ("queue:open", todo["id"], "pending")


async def test_a_stream_ends_with_its_token(post: Post, anna: Client) -> None:
    token = (await anna.request("POST", "/v1/tokens", {"name": "carl"}))["token"]
    async with post.agent("carl") as carl:
        carl.http.headers["authorization"] = f"Bearer {token}"
        async with carl.http.stream("GET", "/v1/stream") as answer, asyncio.timeout(PATIENCE_S):
            await until(lambda: post.app.state.services.database.signals.watching)
            await anna.request("DELETE", "/v1/tokens/carl")
            await anna.create("builds", "x")
            assert await answer.aread() == b""


async def test_the_commands_show_the_same(post: Post, anna: Client) -> None:
    async def start(*words: str) -> Process:
        environment = {**os.environ, "POSTROOM_DATA": str(post.settings.data)}
        return await asyncio.create_subprocess_exec(
            sys.executable, "-m", "postroom", *words, env=environment, stdout=PIPE
        )

    watching = len(post.app.state.services.database.signals.watching)
    tail = await start("tail", "--queue", "builds")
    try:
        await until(lambda: len(post.app.state.services.database.signals.watching) > watching)
        todo = await anna.create("builds", "Build it")
        await anna.claim_next()
        assert tail.stdout
        for words in (["waiting"], ["running", "anna"]):
            line = (await asyncio.wait_for(tail.stdout.readline(), PATIENCE_S)).decode()
            assert line.split()[1:] == [short(todo["id"]), *words]
    finally:
        tail.kill()
        await tail.wait()
    _, output, _ = await run_command(post, "trace", short(todo["id"]))
    assert [line.split()[1] for line in output.splitlines()] == ["WHAT", "created", "claimed", "due"]
    _, output, _ = await run_command(post, "status")
    assert "healthy" in output.splitlines()[0]
