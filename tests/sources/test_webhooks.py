"""Webhooks over HTTP: a provider posts, and an agent gets work."""

import asyncio
import json
import re
import time
import uuid
from collections.abc import AsyncIterator
from functools import partial
from pathlib import Path
from typing import Any
from urllib.parse import urlencode

import httpx2
import psycopg
import pytest

from cli.in_process import postroom
from conftest import Post
from core.http.support import mcp_over_http
from engines import on_sqlite
from patience import PATIENCE_S
from postroom.cli.output import short
from postroom.client import Client
from postroom.core.db import connect
from postroom.core.http import http
from postroom.errors import Conflict, Forbidden, Invalid, NotFound
from postroom.mail.identity.service import Agents
from postroom.queue.todos.service import Todos
from postroom.sources.providers import PROVIDERS
from postroom.sources.service import KEEP_REFUSALS, MAX_REFUSALS_PER_S
from postroom.sources.signatures import Signed, WebhookRequest
from processes import serve
from sources.receiver import build_receiver
from sources.support import configure

SETTINGS = """
format = 2

[[source]]
name = "github"
provider = "github"
secrets = ["a newer secret", "the secret"]  # the old one works until it is removed
accounts = ["shop-bot"]
max_bytes = 50000

[[source]]
name = "slack"
provider = "slack"
secrets = ["slack's secret"]

[[source]]
name = "cron"
provider = "generic"
secrets = ["t0ken"]
signature = { header = "?token", algorithm = "none" }
"""


@pytest.fixture
async def anna(post: Post, anna: Client) -> Client:
    """Anna, when the daemon has found the sources in its settings file."""
    await configure(post, SETTINGS)
    return anna


def signed(body: Any, kind: str = "pull_request", id: str = "", secret: str = "the secret") -> WebhookRequest:
    """Return a request as GitHub makes it."""
    raw = body if isinstance(body, bytes) else json.dumps(body).encode()
    headers = {"x-github-event": kind, "x-github-delivery": id or uuid.uuid4().hex, "x-api-key": "private"}
    return WebhookRequest(headers | PROVIDERS["github"].sign(secret, Signed(raw)), raw)


async def send(client: Client, request: WebhookRequest) -> dict[str, Any]:
    answer = await client.http.post("/hooks/github", content=request.body, headers=dict(request.headers))
    assert answer.status_code == 202, answer.text
    received: dict[str, Any] = answer.json()
    return received


def asked(commit: str, number: int = 55) -> dict[str, Any]:
    """Return what GitHub says when a review is requested."""
    return {
        "action": "review_requested",
        "pull_request": {"id": 1, "number": number, "title": "Cart", "head": {"sha": commit}},
        "requested_reviewer": {"login": "shop-bot"},
        "repository": {"full_name": "acme/shop"},
        "sender": {"login": "ann"},
    }


async def test_a_webhook_becomes_an_event_and_a_todo(anna: Client) -> None:
    waiting = asyncio.create_task(anna.claim_next(wait_s=20))
    received = await send(anna, signed(asked("a")))
    [todo] = await asyncio.wait_for(waiting, 5)
    assert ([todo["id"]], todo["event_id"]) == (received["todos"], received["event_id"])
    assert (todo["title"], todo["payload"]["ref"]) == ("Review acme/shop#55: Cart", "a")
    assert await anna.request("GET", f"/v1/events/{received['event_id'][:-6]}")
    found = await anna.request("GET", f"/v1/events/{received['event_id'][-6:]}")
    event = found["event"]
    assert (event["kind"], event["decision"]) == ("pull_request", "review-requested")
    assert found["rules"][-1] == "review-requested: todo"
    assert json.loads((await anna.http.get(f"/v1/events/{event['id']}/body")).content) == asked("a")


async def test_what_is_sent_again_is_the_same_event_for_all_daemons(
    post: Post, anna: Client, database_url: str
) -> None:
    second = await connect(database_url) if "postgres" in database_url else post.app.state.services.database
    other = build_receiver(Todos(second, Agents(second)), post.settings.config)
    await other.tick()
    for number in range(5):
        request = signed(asked("a", number))
        here = [send(anna, request) for _ in range(10)]
        there = [other.receive("github", request) for _ in range(10)]
        answers = [
            vars(answer) if not isinstance(answer, dict) else answer for answer in await asyncio.gather(*here, *there)
        ]
        assert [answer["duplicate"] for answer in answers].count(False) == 1
        assert len({(answer["event_id"], *answer["todos"]) for answer in answers}) == 1
    events: Any = await anna.request("GET", "/v1/events?source=github")
    assert [event["deliveries"] for event in events] == [20] * 5
    assert len(await anna.claim_next(limit=100)) == 5
    copy = signed(asked("a", 4), id="another")
    assert (await anna.request("GET", f"/v1/events/{(await send(anna, copy))['event_id']}"))["event"]["copy_of"]
    if second is not post.app.state.services.database:
        await second.close()


async def test_a_script_that_repeats_its_body_gets_a_todo_each_time(post, anna):
    async def call():
        return (await anna.http.post("/hooks/cron?token=t0ken", data={"title": "Nightly"})).json()

    first, copy = await asyncio.gather(call(), call())
    assert first["todos"] == copy["todos"]
    await anna.complete(await anna.claim(first["todos"][0]))
    second, copy = await asyncio.gather(call(), call())
    assert second["todos"] == copy["todos"] != first["todos"]
    await post.let_pass(3600)
    assert not (await call())["duplicate"]
    assert len(await anna.claim_next(limit=9)) == 2


async def test_a_signed_retry_without_an_id_makes_no_second_todo(post, anna):
    request = signed(asked("a"))
    del request.headers["x-github-delivery"]
    [id] = (await send(anna, request))["todos"]
    await anna.complete(await anna.claim(id))
    await post.let_pass(600)
    assert (await send(anna, request))["duplicate"]
    await post.let_pass(3600)
    assert not (await send(anna, request))["duplicate"]


async def test_an_event_is_kept_as_long_as_its_todo(post: Post, anna: Client) -> None:
    received = await send(anna, signed(asked("a")))
    await post.let_pass(100 * 86_400)
    assert (await anna.request("GET", f"/v1/events/{received['event_id']}"))["event"]
    await anna.request("POST", f"/v1/todos/{received['todos'][0]}/cancel", {})
    for _ in range(2):
        await post.let_pass(91 * 86_400)
    with pytest.raises(NotFound):
        await anna.request("GET", f"/v1/events/{received['event_id']}")


async def test_news_for_a_waiting_todo_replaces_its_content(anna: Client) -> None:
    answers = await asyncio.gather(*[send(anna, signed(asked(str(number)))) for number in range(20)])
    last = await send(anna, signed(asked("last")))
    assert {tuple(answer["todos"]) for answer in answers} == {tuple(last["todos"])}
    [todo] = await anna.claim_next(limit=5)
    assert (todo["payload"]["ref"], todo["event_id"]) == ("last", last["event_id"])


@on_sqlite
@pytest.mark.parametrize("ending", ["complete", "fail", "expire"])
async def test_news_for_a_claimed_todo_waits_for_its_end(post: Post, anna: Client, bob: Client, ending: str) -> None:
    await send(anna, signed(asked("a")))
    [todo] = await anna.claim_next(lease_s=60)
    [first], [second] = [(await send(anna, signed(asked(commit))))["todos"] for commit in "bc"]
    assert first == second != todo["id"]
    lease = {"lease_id": todo["lease_id"]}
    assert (await anna.request("POST", f"/v1/todos/{todo['id']}/heartbeat", lease))["followed_by"] == first
    if ending == "expire":
        await post.let_pass(400)
        [todo] = await bob.claim_next(limit=5)
        assert todo["payload"]["ref"] == "a"
        lease, ending = {"lease_id": todo["lease_id"]}, "complete"
    assert await bob.claim_next() == []
    holder = bob if todo["owner"] == "bob" else anna
    more = {"retry": False} if ending == "fail" else {}
    assert (await holder.request("POST", f"/v1/todos/{todo['id']}/{ending}", lease | more))["followed_by"] == first
    await post.let_pass(1)
    [todo] = await bob.claim_next(limit=5)
    assert (todo["id"], todo["payload"]["ref"], todo["follows"]) == (first, "c", None)
    assert (await send(anna, signed(asked("d"))))["todos"] != [first]


async def test_refused_requests_are_kept_without_secrets(post: Post, anna: Client) -> None:
    forged = signed(b"the secret", secret="wrong")
    sending = [anna.http.post("/hooks/github", content=forged.body, headers=dict(forged.headers)) for _ in range(60)]
    answers = await asyncio.gather(*sending)
    assert {(answer.status_code, answer.text) for answer in answers} == {(401, answers[0].text)}
    assert "secret" not in answers[0].text
    refusals: Any = await anna.request("GET", "/v1/refusals")
    assert MAX_REFUSALS_PER_S <= len(refusals) < 60  # only ten a second are stored
    assert refusals[0]["reason"] == "the x-hub-signature-256 header matches no secret of this source"
    assert [word for word in ("private", "sha256=", "the secret") if word in str(refusals)] == []
    store = post.app.state.services.webhooks.store
    for _ in range(KEEP_REFUSALS):
        await store.refuse("github", "why", {}, "", KEEP_REFUSALS)
    assert len(await anna.request("GET", "/v1/refusals")) == KEEP_REFUSALS


async def test_what_a_provider_is_answered(anna: Client, monkeypatch: pytest.MonkeyPatch) -> None:
    assert (await send(anna, signed({}, "ping")))["todos"] == []
    assert (await send(anna, signed(b"\xff\0{")))["todos"] == []
    [event, _] = (await anna.http.get("/v1/events")).json()
    assert event["kind"] == "unreadable"
    cases = [("POST", "github", b"x" * 50_001, 413), ("POST", "nobody", b"", 404), ("GET", "github", b"", 405)]
    cases += [("POST", "cron/?token=t0ken", b"title=Night", 202), ("POST", "cron?token=other", b"title=Night", 401)]
    for method, path, body, status in cases:
        assert (await anna.http.request(method, f"/hooks/{path}", content=body)).status_code == status
    assert (await anna.claim_next())[0]["title"] == "Night"
    for form, text in [
        ({"command": "/todo", "text": "x"}, ""),
        ({"type": "url_verification", "challenge": "abc"}, "abc"),
    ]:
        raw, now = urlencode(form).encode(), str(int(time.time()))
        proof = PROVIDERS["slack"].sign("slack's secret", Signed(raw, time=now))
        answer = await anna.http.post("/hooks/slack", content=raw, headers={"x-slack-request-timestamp": now, **proof})
        assert (answer.status_code, answer.text) == (200, text)

    async def slowly() -> AsyncIterator[bytes]:
        yield b"{"
        await asyncio.sleep(0.5)  # the client reads the answer when it has sent all

    monkeypatch.setattr(http, "MAX_BODY_S", 0.1)
    assert (await anna.http.post("/hooks/github", content=slowly())).status_code == 408


async def test_a_provider_comes_again_when_the_database_is_away(
    post: Post, anna: Client, request: pytest.FixtureRequest
) -> None:
    database = post.app.state.services.database
    if database.dialect == "sqlite":
        database.writer.execute("pragma max_page_count = 1")  # as if the disk were full
    else:
        [(name,)] = await database.transaction(lambda tx: tx.execute("select current_database()"))
        with psycopg.connect(request.getfixturevalue("postgres"), autocommit=True) as server:
            server.execute(f"alter database {name} allow_connections false".encode())
            server.execute("select pg_terminate_backend(pid) from pg_stat_activity where datname = %s", [name])
    sent = signed(asked("a") | {"filler": "x" * 40_000})
    answer = await anna.http.post("/hooks/github", content=sent.body, headers=dict(sent.headers))
    assert (answer.status_code, answer.headers["retry-after"]) == (503, "1")


@on_sqlite
async def test_rules_are_read_again_and_applied_to_old_events(post: Post, anna: Client) -> None:
    event = await send(anna, signed({"ref": "refs/heads/main"}, "push"))
    assert event["todos"] == []
    rule = '[[source.rule]]\nname = "pushes"\nwhen = { branch = "main" }\nkey = "{branch}"\n'
    changed = SETTINGS.replace('[[source]]\nname = "slack"', f'{rule}[[source]]\nname = "slack"')
    await configure(post, changed)
    assert (await anna.request("GET", f"/v1/events/{event['event_id']}"))["rules"] == ["pushes: todo"]
    tried = await anna.http.post(
        "/v1/sources/github/try", json={"ref": "refs/heads/x"}, headers={"x-github-event": "push"}
    )
    assert tried.json()["rules"][0] == "pushes: branch is x, not main"
    assert await anna.claim_next() == []
    replayed = [await anna.request("POST", f"/v1/events/{event['event_id']}/replay") for _ in range(2)]
    assert replayed[0]["todos"] == replayed[1]["todos"] != []
    await configure(post, changed.replace("branch =", "brunch ="))
    status = await anna.request("GET", "/v1/status")
    assert f"{post.settings.config}:13: source.rule.when: there is no brunch" in str(status["problems"])
    [github, *_] = (await anna.http.get("/v1/sources")).json()
    assert github["last"]["decision"] == "pushes"
    assert (await send(anna, signed({"ref": "refs/heads/main"}, "push")))["todos"] == replayed[0]["todos"]


async def test_sources_are_added_to_the_settings_file(post: Post, anna: Client) -> None:
    for wrong, field in [({"name": "shop"}, "provider"), ({"name": "Shop"}, "name")]:
        with pytest.raises(Invalid) as refused:
            await anna.request("POST", "/v1/sources", wrong)
        assert refused.value.field == field
    with pytest.raises(Conflict):
        await anna.request("POST", "/v1/sources", {"name": "github"})
    added = await anna.request("POST", "/v1/sources", {"name": "forge", "provider": "gitea"})
    rotated = await anna.request("POST", "/v1/sources/forge/rotate", {})
    text = post.settings.config.read_text()
    assert text.startswith(SETTINGS)
    assert f'["{rotated["secret"]}", "{added["secret"]}"]' in text
    assert post.settings.config.stat().st_mode & 0o777 == 0o600
    await anna.request("POST", "/v1/sources/forge/rotate", {"secret": "mine", "drop_old": True})
    assert 'secrets = ["mine"]' in post.settings.config.read_text()
    newest = (await anna.request("POST", "/v1/sources/forge/rotate", {}))["secret"]
    assert (await anna.request("POST", "/v1/sources/forge/rotate", {"drop_old": True}))["secret"] is None
    assert f'secrets = ["{newest}"]' in post.settings.config.read_text()
    assert (await anna.request("POST", "/v1/sources/forge/sample"))["todos"]
    for is_newest in (True, False):
        sources: Any = await anna.request("GET", "/v1/sources")
        assert sources[-1]["uses_newest_secret"] is is_newest
        await anna.request("POST", "/v1/sources/forge/rotate", {})


async def test_agents_read_the_events_of_their_todos(post: Post, anna: Client) -> None:
    event = await send(anna, signed(asked("a") | {"log": "x" * 20_000}))
    async with mcp_over_http(anna) as agent:
        parts = [await agent.call_tool("get_event", {"id": event["event_id"], "part": part}) for part in (1, 2, 3)]
        assert '"title":"Cart"' in str(parts[0].content)
        assert "xxx" in str(parts[2].content)
    token = (await anna.request("POST", "/v1/tokens", {"name": "carl", "queues": ["other"]}))["token"]
    async with post.agent("carl") as carl:
        carl.http.headers["authorization"] = f"Bearer {token}"
        with pytest.raises(NotFound):
            await carl.request("GET", f"/v1/events/{event['event_id']}")
        with pytest.raises(Forbidden):
            await carl.request("GET", "/v1/events")
        rule = 'max_bytes = 50000\nrule = [{ name = "for carl", queue = "other", continue = true }]'
        await configure(post, SETTINGS.replace("max_bytes = 50000", rule))
        await anna.request("POST", f"/v1/events/{event['event_id']}/replay")
        [todo] = (await carl.request("GET", f"/v1/events/{event['event_id']}"))["event"]["todos"]
        assert todo["queue"] == "other"


@pytest.mark.matrix
async def test_the_first_day_at_the_command_line(tmp_path: Path) -> None:
    run = partial(postroom, tmp_path)
    with serve(tmp_path):
        assert "Added github" in run("source", "add", "github")
        assert f"data {tmp_path} POSTROOM_DATA" in " ".join(run("config").split())
        assert "created in inbox, by the rule issue-opened" in run("source", "test", "github")
        [event] = json.loads(run("event", "list", "--json"))
        assert re.search("The cart is empty .* the newest secret", run("source", "list"))
        assert "kind=issues.opened" in run("rule", "list", "github")
        for words in (["event", "show", short(event["id"])], ["rule", "test", event["id"]]):
            assert "rule issue-opened: todo" in run(*words)
        assert run("event", "replay", "@last").strip() == short(event["todos"][0]["id"])
        assert "The new secret of github" in run("source", "rotate", "github")
        for _ in range(2):
            run("source", "remove", "github")
            run("source", "add", "github")
        url = json.loads(run("source", "list", "--json"))[0]["url"]
        async with httpx2.AsyncClient(headers={"host": "abc.trycloudflare.com"}, timeout=PATIENCE_S) as outside:
            paths = {"/hooks/github": 405, "/health": 200, "/v1/todos": 403, "/mcp": 403, "/openapi.json": 403}
            for path, status in paths.items():
                assert (await outside.get(url.replace("/hooks/github", path))).status_code == status
