"""Data written by release 0.1 opens whole, and work on it continues."""

import time
from contextlib import AsyncExitStack

import pytest

import postroom.server.app
from postroom.client import Client
from postroom.core.address import Daemon
from postroom.core.settings_loader import load
from postroom.errors import Forbidden, NotFound, Unauthenticated
from release.data_0_1 import install

pytestmark = pytest.mark.no_tables
TODO_FIELDS = """id queue title kind state priority lease_expires_at attempt max_attempts reason source event_id
    idempotency_key created_by created_at updated_at payload result"""
MESSAGE_FIELDS = "id channel kind priority reply_to metadata idempotency_key correlation_id created_by created_at"


@pytest.fixture
def expected(database_url, tmp_path):
    return install(tmp_path, database_url)


@pytest.fixture
def settings(expected, database_url, tmp_path, monkeypatch):
    """Open the data at the time it was written, so that no lease or retention period has passed."""
    connect = postroom.server.app.connect

    async def connect_in_the_past(*arguments, **options):
        database = await connect(*arguments, **options)
        database.clock_offset_ms = expected["written_at_ms"] - int(1000 * time.time())
        return database

    monkeypatch.setattr(postroom.server.app, "connect", connect_in_the_past)
    return load({}, {"POSTROOM_DATA": str(tmp_path), "POSTROOM_DATABASE": database_url})


@pytest.fixture
async def login(post, expected):
    """Return a function that makes a client with a token of 0.1."""
    async with AsyncExitStack() as stack:

        async def login(token, agent=None):
            daemon = Daemon(f"unix:{post.settings.socket}", expected["tokens"][token], agent or token)
            return await stack.enter_async_context(Client(daemon))

        yield login


def pick(record, fields):
    return [record[name] for name in fields.split()]


def ids_of(records):
    return {label: record["id"] for label, record in records.items()}


async def test_released_data_opens_whole(post, login, expected):
    admin = await login("admin")
    await check_todos(admin, expected)
    await check_messages(admin, expected)
    await check_events(admin, expected)
    await check_rights(login, expected)
    await check_mail_continues(post, login, expected)
    await check_todos_continue(post, login, expected)


async def check_todos(admin, expected):
    todos = {label: await admin.request("GET", f"/v1/todos/{id}") for label, id in ids_of(expected["todos"]).items()}
    for label, old in expected["todos"].items():
        assert pick(todos[label], f"{TODO_FIELDS} note") == pick(old, f"{TODO_FIELDS} error")
        assert todos[label]["available_at"] == (old["available_at"] or old["next_retry_at"])
        assert (await admin.request("GET", f"/v1/trace/{old['id']}"))["steps"]
    assert {label: pick(each, "owner outcome") for label in todos for each in todos[label]["attempts"]} == {
        **{label: ["w1", "released"] for label in ("released", "done")},
        **{label: ["w1", "failed"] for label in ("retrying", "refused", "exhausted")},
        **{label: ["w1", "expired"] for label in ("lapsed", "interrupted")},
    }
    assert {label for label in todos if not todos[label]["trusted"]} == {"inbox", "stars"}
    queues = {queue["name"]: queue for queue in await admin.request("GET", "/v1/queues")}
    assert queues.keys() == {"builds", "deploys", "inbox", "stars", "team/web"}
    assert pick(queues["deploys"], "paused max_running lease_s max_attempts") == [True, 2, 90, 3]
    assert pick(queues["builds"], "backoff_s backoff_cap_s") == [5, 900]


async def check_messages(admin, expected):
    states = {}
    for label, old in expected["messages"].items():
        new = await admin.request("GET", f"/v1/messages/{old['id']}")
        assert pick(new["message"], MESSAGE_FIELDS) == pick(old, MESSAGE_FIELDS)
        assert pick(new["message"], "sender recipient body") == pick(old, "from to payload")
        replies = [each["id"] for each in expected["messages"].values() if each["reply_to"] == old["id"]]
        assert [each["id"] for each in new["answers"]] == replies
        states[label] = " ".join(each["reason"] or each["state"] for each in new["deliveries"])
    assert states == {
        "read": "delivered",
        "unacknowledged": "awaiting_ack",
        "broadcast": "delivered pending pending pending",
        **{label: label for label in ("acknowledged", "expired", "cancelled")},
        **dict.fromkeys(("unread", "reply", "private", "delegated", "queued"), "pending"),
    }
    [bob] = [agent for agent in await admin.request("GET", "/v1/agents") if agent["name"] == "bob"]
    topics = "channels repositories queues"
    assert pick(bob, f"endpoint_id {topics}") == pick(expected["endpoints"]["bob"], f"id {topics}")


async def check_events(admin, expected):
    events = {event["id"]: event for event in await admin.request("GET", "/v1/events")}
    for label, old in expected["events"].items():
        new, fields = events[old["id"]], "source kind title deliveries received_at"
        assert pick(new, fields) == pick(old, fields)
        assert [pick(todo, "id rule") for todo in new["todos"]] == [pick(todo, "todo_id rule") for todo in old["todos"]]
        assert new["copy_of"] == (expected["events"]["issue"]["id"] if label == "copy" else None)
        assert (await admin.http.get(f"/v1/events/{old['id']}/body")).text == expected["webhooks"][label]["content"]
    without_id = expected["events"]["ignored"]
    assert events[without_id["id"]]["key"] == f"{without_id['digest']} {without_id['received_at'][:10]}"

    again = (await admin.http.post("/hooks/github", **expected["webhooks"]["issue"])).json()
    assert pick(again, "event_id duplicate") == [expected["events"]["issue"]["id"], True]
    star = expected["webhooks"]["star"]
    star["headers"]["x-github-delivery"] = "another"
    [id] = (await admin.http.post("/hooks/github", **star)).json()["todos"]
    assert pick(await admin.get(id), "queue title") == ["stars", "Star for acme/shop"]  # a stored rule


async def check_rights(login, expected):
    builder, operator = await login("builder"), await login("operator")
    tokens = await operator.request("GET", "/v1/tokens")
    assert [token["name"] for token in tokens] == ["anna", "bob", "builder", "operator"]
    assert await builder.get(expected["todos"]["team"]["id"])
    assert (await builder.request("GET", "/v1/inbox?agent=helper-1"))["messages"]
    for client, path, error in [
        (await login("revoked"), "/v1/todos", Unauthenticated),
        (builder, f"/v1/todos/{expected['todos']['paused']['id']}", NotFound),
        (builder, "/v1/tokens", Forbidden),
        *[(await login("anna", name), "/v1/inbox", Forbidden) for name in ("bob", "carol", "helper-1", "w2")],
    ]:
        with pytest.raises(error):
            await client.request("GET", path)


async def check_mail_continues(post, login, expected):
    anna, bob, ids = await login("anna"), await login("bob"), ids_of(expected["messages"])
    repeat = {"body": expected["messages"]["read"]["payload"], "client_id": "script", "idempotency_key": "read"}
    assert (await anna.request("POST", "/v1/messages", {"recipient": "bob", **repeat}))["message"]["id"] == ids["read"]
    new = (await anna.request("POST", "/v1/messages", {"channel": "team", "body": "upgraded"}))["message"]["id"]
    await post.let_pass(60)  # past the TTL of the unread message, which had arrived in time
    for path in ("/v1/inbox", f"/v1/inbox?since={ids['broadcast']}"):
        assert [message["id"] for message in (await bob.request("GET", path))["messages"]] == [ids["unread"], new]
    notices = (await (await login("operator")).request("GET", "/v1/inbox"))["messages"]
    assert len(notices) == 3  # one for each dead letter, however many ticks have passed


async def check_todos_continue(post, login, expected):
    worker, ids = await login("builder", "w1"), ids_of(expected["todos"])

    async def claim(client):
        return [todo["id"] for todo in await client.claim_next(["builds"], limit=1)]

    assert (await worker.create("builds", "again", idempotency_key="pending"))["id"] == ids["pending"]
    for verb in ("heartbeat", "complete"):
        await worker.request("POST", f"/v1/todos/{ids['claimed']}/{verb}", {"lease_id": expected["leases"]["claimed"]})
    ids["new"] = (await worker.create("builds", "new"))["id"]
    for label in ("urgent", "pending", "released", "new"):
        assert await claim(worker) == [ids[label]], label
    assert await claim(worker) == []
    assert await claim(await login("builder", "w2")) == [ids["assigned"]]
    await post.let_pass(86_400)
    assert {ids["retrying"], ids["delayed"]} <= {todo["id"] for todo in await worker.claim_next(["builds"], limit=20)}
    await post.let_pass(30 * 86_400)
    assert (await worker.get(ids["done"]))["state"] == "done"  # its queue keeps done todos for ten years
