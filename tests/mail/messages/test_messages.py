"""Mail between agents, seen over HTTP."""

import asyncio
import errno
from typing import Any
from unittest import mock

import pytest

from cli.in_process import refuse, run_command
from commands import postroom
from conftest import Post
from engines import on_sqlite
from patience import PATIENCE_S
from postroom.cli.output import short
from postroom.client import Client
from postroom.core.auth.model import Caller
from postroom.errors import Conflict, Forbidden, Invalid, NotFound, RateLimited
from postroom.mail.identity.model import ReplyWait
from postroom.mail.messages.model import Inbox
from postroom.mail.messages.service import find_deadlock
from processes import until


async def send(agent: Client, recipient: str | None, body: str = "Hello", **more: Any) -> dict[str, Any]:
    return await agent.request("POST", "/v1/messages", {"recipient": recipient, "body": body, **more})


async def inbox(agent: Client, query: str = "") -> list[str]:
    return [message["body"] for message in (await agent.request("GET", f"/v1/inbox?{query}"))["messages"]]


async def test_a_message_waits_until_it_is_fetched_and_read(anna: Client, bob: Client) -> None:
    sent = await send(anna, "bob", "Naïve <b>\n", priority="urgent", metadata={"a": 1}, correlation_id="7")
    [delivery] = sent["deliveries"]
    assert (sent["message"]["sender"], delivery["agent"], delivery["state"]) == ("anna", "bob", "pending")
    assert await inbox(bob) == ["Naïve <b>\n"]
    assert await inbox(bob) == []
    assert await inbox(bob, "since=") == ["Naïve <b>\n"]
    id = sent["message"]["id"]
    assert (await anna.request("GET", f"/v1/messages/{id}"))["deliveries"][0]["state"] == "delivered"
    for _ in range(2):
        [delivery] = (await bob.request("POST", f"/v1/messages/{id[-6:]}/ack"))["deliveries"]
        assert delivery["state"] == "acknowledged"


async def test_a_sender_is_warned_if_nobody_is_there(post: Post, anna: Client, bob: Client) -> None:
    assert "nobody has used the name bob yet" in (await send(anna, "bob"))["warning"]
    await inbox(bob)
    assert (await send(anna, "bob"))["warning"] is None
    await post.let_pass(1)
    await post.let_pass(61)
    assert "nobody has used the name bob lately" in (await send(anna, "bob"))["warning"]


async def test_the_most_urgent_comes_first_then_the_oldest(anna: Client, bob: Client) -> None:
    for body, priority in [("3", "normal"), ("5", "low"), ("1", "urgent"), ("4", "normal"), ("2", "urgent")]:
        await send(anna, "bob", body, priority=priority)
    assert await inbox(bob, "limit=2") + await inbox(bob) == ["1", "2", "3", "4", "5"]


async def test_a_channel_reaches_its_subscribers_but_not_the_sender(post: Post, anna: Client, bob: Client) -> None:
    for agent in (anna, bob):
        await agent.request("POST", "/v1/agents", {"channels": ["#news"]})
    sent = await send(anna, None, channel="#news")
    assert [delivery["agent"] for delivery in sent["deliveries"]] == ["bob"]
    assert (await inbox(bob), await inbox(anna)) == (["Hello"], [])
    assert "nobody listens" in (await send(anna, None, channel="#old"))["warning"]


async def test_the_same_message_is_sent_once(anna: Client, bob: Client) -> None:
    for key in ({"id": "msg_1"}, {"client_id": "engine", "idempotency_key": "1"}):
        answers = await asyncio.gather(*[send(anna, "bob", **key) for _ in range(5)])
        assert sorted(answer["deduplicated"] for answer in answers) == [False, True, True, True, True]
        assert len({answer["message"]["id"] for answer in answers}) == 1
        with pytest.raises(Conflict):
            await send(anna, "bob", "Something else", **key)
    assert await inbox(bob) == ["Hello", "Hello"]


@pytest.mark.parametrize(
    ("wrong", "field"),
    [
        ({"body": ""}, "body"),
        ({"body": "\x00"}, "body"),
        ({"body": "ä" * 2**15 + "x"}, "body"),
        ({"recipient": "x;y"}, "recipient"),
        ({"recipient": None}, None),
        ({"channel": "news"}, None),
        ({"priority": "high"}, "priority"),
        ({"metadata": [1]}, "metadata"),
        ({"id": "a b"}, "id"),
    ],
)
@on_sqlite
async def test_a_wrong_message_is_refused_by_name(anna: Client, wrong: dict[str, Any], field: str | None) -> None:
    with pytest.raises(Invalid) as refused:
        await anna.request("POST", "/v1/messages", {"recipient": "bob", "body": "x", **wrong})
    assert refused.value.field == field
    assert (await anna.request("GET", "/v1/messages"))["messages"] == []


@pytest.mark.usefixtures("only_signals")
async def test_who_waits_is_woken(post: Post, anna: Client, bob: Client) -> None:
    waiting = asyncio.create_task(inbox(bob, "wait_s=20"))
    await until(lambda: post.awaits("agent:bob"))
    id = (await send(anna, "bob"))["message"]["id"]
    assert await asyncio.wait_for(waiting, 20) == ["Hello"]
    waits = {
        state: asyncio.create_task(anna.request("GET", f"/v1/messages/{id}?until={state}&wait_s=20"))
        for state in ("delivered", "acknowledged", "answered")
    }
    await asyncio.wait_for(waits["delivered"], 20)
    await asyncio.sleep(0.2)
    await bob.request("POST", f"/v1/messages/{id}/ack")
    await asyncio.wait_for(waits["acknowledged"], 20)
    await asyncio.sleep(0.2)
    await send(bob, "anna", "Yes", reply_to=id)
    assert (await asyncio.wait_for(waits["answered"], 20))["answers"][0]["body"] == "Yes"


async def test_a_message_is_cancelled_and_sent_again(post: Post, anna: Client, bob: Client) -> None:
    id = (await send(anna, "bob", ttl_s=60))["message"]["id"]
    path = f"/v1/messages/{id}"
    assert (await anna.request("POST", f"{path}/cancel"))["deliveries"][0]["reason"] == "cancelled"
    assert await inbox(bob) == []
    await anna.request("POST", f"{path}/retry")
    await post.let_pass(61)
    assert await inbox(bob) == []
    assert (await anna.request("GET", path))["deliveries"][0]["reason"] == "expired"
    with pytest.raises(Conflict, match="too old"):
        await anna.request("POST", f"{path}/retry")


async def test_who_leaves_before_the_answer_takes_no_mail(post: Post, anna: Client, bob: Client) -> None:
    for number in range(30):
        await send(anna, "bob", str(number))
    read, carl = post.app.state.services.messages.read_inbox, Caller("bob", "admin")
    reads = [asyncio.create_task(read(carl, limit=1)) for _ in range(30)]
    for reading in reads:
        await asyncio.sleep(0.0005)
        reading.cancel()
    answers = await asyncio.gather(*reads, return_exceptions=True)
    kept = [message.body for answer in answers if isinstance(answer, Inbox) for message in answer.messages]
    await until(lambda: not post.app.state.services.database.signals.undoing)
    assert sorted(kept + await inbox(bob), key=int) == [str(number) for number in range(30)]


@pytest.mark.parametrize("why", ["its reader has left", "it was not acknowledged"])
async def test_a_message_that_comes_again_keeps_its_place(post: Post, anna: Client, bob: Client, why: str) -> None:
    await bob.request("POST", "/v1/agents", {"ack_within_s": 5})
    for id in ("z", "a"):
        await send(anna, "bob", id, id=id)
    await inbox(bob)
    await bob.request("POST", "/v1/messages/a/ack")
    if why == "its reader has left":
        await post.app.state.services.messages.store.give_back("bob", ["z"])
    else:
        await post.let_pass(6)
    assert await inbox(bob, "since=z") == ["a"]
    assert await inbox(bob) == ["z"]
    assert [await inbox(bob, f"since={id}") for id in ("", "z", "a")] == [["z", "a"], ["a"], []]


async def test_a_message_that_moves_to_another_agent_is_new_there(post: Post, anna: Client, bob: Client) -> None:
    await send(anna, "bob", "Earlier")
    await inbox(bob)
    async with post.agent("carl") as carl:
        for name, agent in {"carl": carl, "bob": bob}.items():
            attached = await agent.request("POST", "/v1/agents", {"ack_within_s": 60})
            await send(anna, None, "Moved", id="m1", endpoint_id=attached["endpoint_id"])
            assert await inbox(agent) == ["Moved"]
            await agent.request("DELETE", f"/v1/agents/{name}")
    assert await inbox(bob, "since=") == ["Earlier", "Moved"]


async def test_all_of_a_long_inbox_is_shown(post: Post, anna: Client, bob: Client) -> None:
    bodies = [str(number) for number in range(55)]
    for body in bodies:
        await send(bob, "anna", body)
    await inbox(anna, "limit=55")
    assert [message["body"] for message in (await run_command(post, "inbox", "--all", "--json"))[1]] == bodies


async def test_old_mail_is_emptied_and_later_forgotten(post: Post, anna: Client, bob: Client) -> None:
    await send(anna, "bob", id="m1")
    await inbox(bob)
    await send(anna, "bob", "Too late", id="m3")
    await anna.request("POST", "/v1/messages/m3/cancel")
    await post.let_pass(31 * 86_400)
    again = await send(anna, "bob", id="m1")
    assert (again["deduplicated"], again["message"]["body"]) == (True, "")
    with pytest.raises(Conflict, match="too old"):
        await anna.request("POST", "/v1/messages/m3/retry")
    await post.let_pass(370 * 86_400)
    with pytest.raises(NotFound):
        await anna.request("GET", "/v1/messages/m1")


async def test_mail_for_an_unused_name_fails_and_is_later_deleted(post, anna, bob):
    async def read(id):
        receipt = await anna.request("GET", f"/v1/messages/{id}")
        return receipt["deliveries"][0]["reason"], receipt["message"]["body"]

    await send(anna, "typo", id="unused")
    await send(anna, "typo", id="with-ttl", ttl_s=90 * 86_400)
    await send(anna, "bob", id="in-use")
    await post.let_pass(20 * 86_400)
    await inbox(bob, "peek=true")
    await post.let_pass(11 * 86_400)
    assert await read("unused") == ("unclaimed", "Hello")
    assert await read("with-ttl") == await read("in-use") == (None, "Hello")
    await anna.request("POST", "/v1/messages/unused/retry")
    await post.let_pass(1)
    assert await read("unused") == (None, "Hello")
    for _ in range(2):
        await post.let_pass(200 * 86_400)
    assert (await anna.request("GET", "/v1/status"))["mail"] == []
    with pytest.raises(NotFound):
        await read("unused")


async def test_a_partial_inbox_says_so(anna, bob, monkeypatch):
    monkeypatch.setattr("postroom.mail.messages.swarm.MOST", 2)
    for id in "abcd":
        await send(anna, "bob", id=id)
    for query, ids, has_more in [
        ("peek=true", "ab", True),
        ("", "ab", True),
        ("", "cd", False),
        ("since=", "ab", True),
        ("since=b", "cd", False),
    ]:
        page = await bob.request("GET", f"/v1/inbox?limit=2&{query}")
        assert ("".join(each["id"] for each in page["messages"]), page["has_more"]) == (ids, has_more)
    assert (await bob.request("GET", "/swarm/inbox?session=bob"))["has_more"]


@on_sqlite
async def test_commands_say_when_there_are_more_messages(post, bob):
    for number in range(51):
        await send(bob, "anna", str(number))
    *_, hint = await run_command(post, "message", "list", "-n", "50")
    assert "--cursor" in hint
    _, rest, hint = await run_command(post, "message", "list", "--json", *hint.split()[-2:])
    assert ([each["message"]["body"] for each in rest], hint) == (["0"], "")
    assert "More messages are queued" in (await run_command(post, "inbox"))[2]


async def test_an_agent_that_writes_without_end_is_stopped(
    post: Post, anna: Client, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("postroom.mail.messages.service.MOST_A_MINUTE", 2)
    token = (await anna.request("POST", "/v1/tokens", {"name": "carl"}))["token"]
    async with post.agent("carl") as carl:
        carl.http.headers["authorization"] = f"Bearer {token}"
        for _ in range(3):
            await send(anna, "carl")
            await send(carl, "anna", id="m1")  # repeats cost nothing
        await send(carl, "anna")
        with pytest.raises(RateLimited):
            await send(carl, "anna")


async def test_mail_is_private(post: Post, anna: Client, bob: Client) -> None:
    await inbox(bob)
    id = (await send(anna, "bob"))["message"]["id"]
    token = (await anna.request("POST", "/v1/tokens", {"name": "carl"}))["token"]
    async with post.agent("") as carl:
        carl.http.headers["authorization"] = f"Bearer {token}"
        own = (await send(carl, "anna", "From carl"))["message"]["id"]
        with pytest.raises(Forbidden):
            await carl.request("POST", f"/v1/messages/{own}/ack", {"agent": "anna"})
        for path in (f"messages/{id}", f"messages/{id}/ack", "inbox?agent=bob"):
            with pytest.raises((NotFound, Forbidden)):
                await carl.request("POST" if "ack" in path else "GET", f"/v1/{path}")
        listed = (await carl.request("GET", "/v1/messages"))["messages"]
        assert [receipt["message"]["sender"] for receipt in listed] == ["carl"]


async def test_only_who_may_read_a_message_answers_it_and_answers_are_private(
    post: Post, anna: Client, bob: Client
) -> None:
    token = (await anna.request("POST", "/v1/tokens", {"name": "carl"}))["token"]
    async with post.agent("") as carl:
        carl.http.headers["authorization"] = f"Bearer {token}"
        await send(anna, "bob", "May I deploy?", id="msg_012")
        with pytest.raises(NotFound):
            await send(carl, "anna", "Yes", reply_to="msg_012")
        assert (await send(carl, "anna", reply_to="msg_01"))["message"]["reply_to"] == "msg_01"
        await carl.as_agent("carls-helper").inbox()
        await send(anna, "carls-helper", id="m1")
        await send(carl, "anna", sender="carls-helper", reply_to="m1")
        await send(anna, "carl", "May I deploy?", id="m2")
        await send(bob, "anna", "Do not ask carl", reply_to="m2")
        await send(carl, "anna", "Yes", reply_to="m2")
        for agent, bodies in [(anna, ["Do not ask carl", "Yes"]), (carl, ["Yes"])]:
            assert [each["body"] for each in (await agent.request("GET", "/v1/messages/m2"))["answers"]] == bodies


async def test_mail_at_the_command_line(post: Post, bob: Client) -> None:
    assert "postroom inbox carl --all" in (await run_command(post, "inbox", "carl"))[1]
    assert "--all" not in (await run_command(post, "inbox", "carl", "--all"))[1]
    code, answer, _ = await run_command(post, "send", "carl", "Are you there?", "--urgent")
    assert (code, "queued: nobody has used the name carl yet" in answer) == (0, True)
    words = ("send", "bob", "Ready?", "--wait", "20")  # in a process, since another command runs meanwhile
    asking = asyncio.create_task(asyncio.to_thread(postroom, post.settings.data, *words, POSTROOM_AGENT="anna"))
    [question] = (await bob.request("GET", "/v1/inbox?wait_s=20"))["messages"]
    await run_command(post, "send", "anna", "Yes\x1b[2J", "--reply-to", short(question["id"]), agent="bob")
    assert "    Yes\ufffd[2J\n" in await asking
    code, messages, _ = await run_command(post, "inbox", "--wait", "5", "--json")
    assert (code, [message["body"] for message in messages]) == (0, ["Yes\x1b[2J"])
    assert (await run_command(post, "inbox", "--wait", "0.1"))[0] == 4
    assert "Yes" in (await run_command(post, "inbox", "--all"))[1]
    id = messages[0]["id"]
    assert (await run_command(post, "ack", id))[0] == 0
    assert "acknowledged" in (await run_command(post, "message", "show", id[-6:]))[1]
    assert "bob" in (await run_command(post, "message", "list", "--agent", "anna"))[1]
    assert (await run_command(post, "message", "cancel", id))[0] == 1
    assert "anna" in (await run_command(post, "agents"))[1]


@pytest.mark.parametrize("command", ["ack msg_123456", "inbox --follow", "inbox --wait 1h"])
def test_a_sandbox_is_not_taken_for_a_missing_daemon(tmp_path, command):
    denial = PermissionError(errno.EPERM, "Operation not permitted")
    with mock.patch("postroom.core.request._open_socket", side_effect=denial):
        error = refuse(tmp_path, *command.split())
    assert "Operation not permitted" in error
    assert "MCP tools" in error
    assert "postroom serve" not in error


@pytest.mark.parametrize(
    ("flags", "writes", "left"), [("", 0, "abc"), ("--json", 0, "abc"), ("", 2, "c"), ("--follow", 1, "bc")]
)
async def test_a_message_that_was_not_printed_stays_queued(post, anna, bob, flags, writes, left):
    for body in "abc":
        await send(anna, "bob", body)
    with (
        mock.patch("click.echo", side_effect=[*[None] * writes, OSError("full")]),
        pytest.raises(OSError, match="full"),
    ):
        await run_command(post, "inbox", "bob", *flags.split())
    assert await inbox(bob) == list(left)


async def test_another_token_can_neither_peek_nor_mark(post, anna, bob):
    await inbox(bob)
    sent = await send(anna, "bob")
    stranger = Caller("carl", "agent", token="carl")
    with pytest.raises(Forbidden):
        await post.app.state.services.messages.peek(stranger, agent="bob")
    with pytest.raises(Forbidden):
        await post.app.state.services.messages.confirm(stranger, [sent["message"]["id"]], "bob")
    await post.app.state.services.messages.confirm(stranger, [sent["message"]["id"]])
    assert await inbox(bob) == ["Hello"]


@pytest.mark.parametrize(
    ("pairs", "own", "question"),
    [
        ("ab ba", "ba", "ab"),
        ("ab ba", "ab", None),
        ("ab bc", "bc", None),
        ("ab bc ca", "ca", "bc"),
        ("ab ba ca", "ca", None),
        ("ab", "ba", None),
    ],
)
def test_only_the_wait_that_closes_a_circle_gives_way(pairs, own, question):
    waits = [ReplyWait(pair[0], pair[1], pair, seq) for seq, pair in enumerate(pairs.split())]
    assert find_deadlock(own, waits) == question


async def test_of_two_who_wait_for_each_other_the_second_is_shown_the_question(post, anna, bob):
    await send(anna, "bob", "Which port?", id="first")
    waiting = asyncio.create_task(anna.request("GET", "/v1/messages/first?until=answered&or_asked=true&wait_s=50"))
    async with asyncio.timeout(PATIENCE_S):
        while "waits for a reply from bob" not in (await run_command(post, "agents"))[1]:
            await asyncio.sleep(0.02)
    code, output, errors = await run_command(post, "send", "anna", "Which host?", "--wait", "50", agent="bob")
    assert code == 4
    assert output == ""
    assert "Which port?" in errors
    assert "postroom send anna TEXT --reply-to" in errors
    assert await inbox(bob) == []
    await send(bob, "anna", "5432", reply_to="first")
    assert (await waiting)["answers"][0]["body"] == "5432"
    assert "waits for" not in (await run_command(post, "agents"))[1]
    assert "Which host?" in await inbox(anna)
