"""A token that is limited to some queues, on every route, page and tool."""

import re
from pathlib import Path

import pytest

from core.http.calls import list_calls, send
from engines import on_sqlite
from postroom.client import Client
from postroom.core.address import Daemon
from postroom.errors import NotFound
from postroom.server.tools import build_server
from work_queue.checks.conftest import COMMIT

QUEUE = "payroll"
SECRET = "Salaries"
FLEETING = re.compile("(seen|worked|ticked|look)_at|held_|waiting_for|gap_ms")
"""Columns that change by themselves, or with any call."""
MAIL = re.compile("message|swarm|inbox|channels|endpoints")


async def create_limited(post, person, *queues):
    token = await person.request("POST", "/v1/tokens", {"name": "builder", "queues": queues})
    return Client(Daemon(f"unix:{post.settings.socket}", token["token"]))


async def fill_queue(post, person, ann):
    """Put one of everything into the queue. Return the names and ids of those things, as a request's fields."""
    await person.request("POST", "/v1/sources", {"name": "wages", "provider": "github", "queue": QUEUE})
    event = await person.request("POST", "/v1/sources/wages/sample")
    await person.request("PUT", "/v1/schedules/wages", {"queue": QUEUE, "title": SECRET, "cron": "0 0 1 1 *"})
    steps = [{"ref": "a", "title": SECRET}, {"ref": "b", "title": SECRET, "after": ["a"]}]
    plan = await person.request("POST", "/v1/plans", {"title": SECRET, "queue": QUEUE, "steps": steps})
    held, checked, dead, asked = [await person.create(QUEUE, SECRET, payload=SECRET) for _ in range(4)]

    async with post.agent("builder") as earlier_token:
        await earlier_token.request("POST", "/v1/todos/claim", {"queues": [QUEUE], "claim_key": "earlier"})
        held = await earlier_token.claim(held)
    await person.fail(await person.claim(dead), note=SECRET, retry=False)
    await person.ask(await person.claim(asked), question=SECRET)
    checked = await ann.claim(checked)
    await ann.propose(checked)
    await ann.answer("failed", summary=SECRET)
    reservation = {"repository": "shop", "paths": ["cart.py"], "reason": SECRET, "todo_id": checked.id}
    await ann.client.request("POST", "/v1/reservations", reservation)
    await person.request("POST", "/v1/messages", {"id": "msg_1", "recipient": "ann", "body": SECRET})

    leases = {held.id: held.lease_id, checked.id: checked.lease_id}
    ids = [*leases, dead.id, asked.id, plan["id"], event["event_id"], ann.checker, "msg_1"]
    return [{"id": id, "lease_id": leases.get(id, "ls_1")} for id in ids]


async def list_all_calls(post, things):
    tools = await build_server().list_tools()
    common = {"wait_s": 0, "client": "claude", "event": "Stop", "page": "/", "request_id": "chk_1"}
    common |= {"claim_key": "earlier", "source": "wages", "repository": "shop", "commit": "b" * 40}
    common |= {"program": "pid:far:1:1", "process": "pid:far:2:1", "since": "", "session_id": "s1"}
    common |= {
        "cron": "0 0 1 1 *",
        "steps": [{"ref": "a", "title": "x"}],
        "channels": ["#x"],
        "address": {"session": "ses_1"},
    }
    common |= dict.fromkeys(
        ["worker", "cursor", "channel", "endpoint_id", "reply_to", "idempotency_key", "timezone", "every_s"]
    )
    common |= dict.fromkeys(["start", "feedback"])  # only an admin may give these
    calls = []
    for number, thing in enumerate(things):
        known = common | {"todo_id": thing["id"], "name": (QUEUE, "wages", "ann")[number % 3], "queue": QUEUE} | thing
        known |= {"after": [thing["id"]], "verb": "fail" if number % 2 else "complete"}
        for call in list_calls(post.app, tools, known):
            if thing["id"] == "msg_1" or not MAIL.search(call.name):  # the caller would read back what it has sent
                calls.append(call)
    return list(dict.fromkeys(calls))


async def count_writes(post):
    return await post.app.state.services.database.transaction(lambda tx: tx.execute("select total_changes()"))


async def read_rows(post):
    async def read(tx):
        rows = set()
        for (table,) in await tx.execute("select name from sqlite_schema where type = 'table'"):
            columns = [name for _, name, *_ in await tx.execute(f"pragma table_info({table})")]
            lasting = ", ".join(name for name in columns if not FLEETING.match(name))
            if table not in ("clock", "dispatchers", "outlets", "refusals"):
                rows |= {f"{table} {row}" for row in await tx.execute(f"select {lasting} from {table}")}
        return rows

    return await post.app.state.services.database.transaction(read)


def read_table():
    """Return for each route and tool whether a limited token is `refused`, or gets an answer that is `filtered`."""
    lines = Path(__file__).with_name("queue_limits.txt").read_text().splitlines()
    rows = (line.split(maxsplit=1) for line in lines if not line.startswith("#"))
    return {name: treatment for treatment, name in rows}


@on_sqlite
async def test_the_table_has_every_route_and_tool(post):
    calls = await list_all_calls(post, [{"id": "msg_1", "lease_id": "ls_1"}])
    assert {f"{call.method} {call.name}" for call in calls} == set(read_table())


@pytest.mark.matrix
@on_sqlite
async def test_no_route_shows_or_changes_another_queue(post, person, ann):
    async with await create_limited(post, person, "other") as limited:
        things = await fill_queue(post, person, ann)
        marks = [QUEUE, SECRET, COMMIT, *(value for thing in things for value in thing.values())]
        await post.app.state.services.background.stop()  # so that only requests change anything
        await limited.request("GET", "/v1/todos")  # the first call makes the token's name known
        treatments = {}
        before = await read_rows(post)
        writes = await count_writes(post)
        for call in await list_all_calls(post, [*things, things[0] | {"queue": "other", "name": "wages"}]):
            status, text = await send(limited.http, call, {"origin": "http://localhost"})
            assert status < 500, (call, text)
            assert [mark for mark in marks if mark in text and mark not in call.path + call.body] == [], (call, text)

            name = f"{call.method} {call.name}"
            is_refused = status >= 400 or '"isError":true' in text
            if not is_refused:
                treatments[name] = "filtered"
            elif '"code":"invalid"' not in text or "changed since Postroom 0.1" in text:  # else it has proved nothing
                treatments.setdefault(name, "refused")

            if await count_writes(post) != writes:
                after = await read_rows(post)
                assert [row for row in before - after if any(mark in row for mark in marks)] == [], call
                assert not (is_refused and before ^ after), (call, before ^ after)
                before = after
                writes = await count_writes(post)
    assert treatments == read_table()


@pytest.mark.parametrize("verb", ["heartbeat", "complete", "fail", "release", "ask"])
async def test_a_lease_serves_only_in_the_tokens_queues(post, person, verb):
    async with await create_limited(post, person, "build-*") as limited:
        hidden, own = [await person.claim(await person.create(queue, "X")) for queue in (QUEUE, "build-1")]
        body = {"question": "Why?"} if verb == "ask" else {}
        await post.let_pass(1)
        with pytest.raises(NotFound):
            await limited.request("POST", f"/v1/todos/{hidden.id}/{verb}", body | {"lease_id": hidden.lease_id})
        assert await person.get(hidden) == hidden

        post.app.state.services.queues.known.pop("build-1")  # as if another daemon had just added it
        changed = await limited.request("POST", f"/v1/todos/{own.id}/{verb}", body | {"lease_id": own.lease_id})
        assert changed["updated_at"] != own["updated_at"]
