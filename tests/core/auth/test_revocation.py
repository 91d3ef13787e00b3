"""Long polls and streams end when their token is revoked."""

import asyncio

import pytest

from core.http.support import call_tool
from postroom.core.auth.model import Caller
from postroom.core.auth.service import Auth
from processes import until


@pytest.mark.parametrize("work_arrives", [True, False])
@pytest.mark.usefixtures("quick_polls")
async def test_no_long_poll_outlives_its_token(post, anna, bob, work_arrives):
    token = await anna.request("POST", "/v1/tokens", {"name": "bob"})
    bob.http.headers["authorization"] = f"Bearer {token['token']}"
    await bob.request("POST", "/v1/messages", {"id": "msg_1", "recipient": "anna", "body": "x"})
    polls = asyncio.gather(
        bob.http.get("/v1/stream?queue=quiet"),
        bob.http.post("/v1/todos/claim", json={"queues": ["http"], "wait_s": 50}),
        call_tool(bob, "claim_next", queues=["mcp"], wait_s=50),
        bob.http.get("/v1/inbox?wait_s=50"),
        bob.http.get("/v1/messages/msg_1?until=answered&wait_s=50"),
    )
    database = post.app.state.services.database
    topics = ("queue:http", "queue:mcp", "agent:bob", "message:msg_1")
    await until(lambda: database.signals.watching and all(map(post.awaits, topics)))

    # Like another daemon, this service shares only the database with the first.
    await Auth(database, post.settings.token_file).remove(Caller("admin", "admin"), "bob")
    if work_arrives:
        await anna.create("http", "x")
        await anna.create("mcp", "x")
        await anna.request("POST", "/v1/messages", {"id": "msg_2", "recipient": "bob", "body": "x"})

    stream, *answers = await asyncio.wait_for(polls, 20)
    assert "data:" not in stream.text
    assert ["unauthenticated" in answer.text for answer in answers] == [True] * 4
    if work_arrives:
        todos = (await anna.request("GET", "/v1/todos"))["todos"]
        assert [(todo["state"], todo["attempt"]) for todo in todos] == [("pending", 0)] * 2
        assert (await anna.request("GET", "/v1/messages/msg_2"))["deliveries"][0]["state"] == "pending"
