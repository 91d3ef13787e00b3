"""What every HTTP route and MCP tool has in common."""

import asyncio
import json
import re
import socket
from contextlib import nullcontext
from itertools import cycle, product
from pathlib import Path
from typing import Any

import apsw
import httpx2
import pytest
import uvicorn
from mcp import MCPError
from starlette.responses import StreamingResponse

import postroom.server.serve
from conftest import Post
from core.http.calls import OPEN, list_calls, send
from core.http.support import mcp_over_http
from engines import on_sqlite
from overload import Plan, find_leaks, run
from patience import PATIENCE_S
from postroom.client import Client
from postroom.core import request as connect
from postroom.core.address import SOCKET, TERMINAL_SOCKET, Daemon
from postroom.core.http import limits
from postroom.core.settings import Settings
from postroom.errors import Unavailable
from postroom.server.app import create_app
from processes import client, free_port, serve, until

OPEN_ON_THE_SOCKET = {"/swarm/send", "/swarm/inbox"}
"""The clients of the swarm's first daemon have no token, and only their user can open the socket."""
SECRET = "only for Anna"
FLEETING = re.compile("(seen|worked|renewed|ticked|look)_at|lease_expires_at|held_|waiting_for|gap_ms")
"""Columns that change by themselves."""
ANOTHERS = re.compile(r"tokens|events|runs|todos (?!.*'open')")
"""Rows that Mallory, who may use only the queue `open`, cannot add."""


async def give_things(boss: Client, anna: Client) -> list[dict[str, Any]]:
    """Let Anna have one of everything, and return what she has by the names of fields, in several ways."""
    await anna.request("POST", "/v1/agents", {"place": "ses_anna", "channels": ["#kept"]})
    await boss.request("POST", "/v1/sources", {"name": "kept", "provider": "github", "queue": "kept"})
    event = await boss.request("POST", "/v1/sources/kept/sample")
    for id in ("td_1", "td_2", "td_3"):
        await anna.create("kept", SECRET, id=id, payload=SECRET, idempotency_key=id, priority=1)
    first, _ = await anna.claim_next(["kept"], limit=2)
    await anna.finish([{"id": first["id"], "lease_id": first["lease_id"], "outcome": "failed", "retry": False}])
    for sender, message in ((anna, {"id": "msg_1", "recipient": "boss"}), (boss, {"id": "msg_2", "recipient": "anna"})):
        await sender.request("POST", "/v1/messages", {"body": SECRET, **message})
    same: dict[str, Any] = {"idempotency_key": "td_3", "follows": "td_3", "reply_to": "msg_1", "lease_id": ""}
    same |= {"since": "", "wait_s": 0, "place": "ses_anna", "session_id": "anna", "source": "kept"}
    same |= {"client": "claude", "event": "Stop", "page": "/", "channel": None, "endpoint_id": None}
    same |= {"request_id": "chk_1", "program": "pid:far:1:1", "process": "pid:far:2:1", "commit": "a" * 40}
    names = ("name", "agent", "sender", "from", "session", "recipient", "to", "remove")
    ids = ("td_1", "td_2", "td_3", "msg_1", "msg_2", event["event_id"])
    ways = zip(ids, cycle(("kept", "anna", "ses_anna")), cycle(("kept", "open")), strict=False)
    return [{**same, **dict.fromkeys(names, name), "id": id, "queue": queue} for id, name, queue in ways]


def read_all(data: Path) -> set[str]:
    """Return the settings and all rows of the database, without what changes by itself."""
    database = apsw.Connection(str(data / "postroom.db"), apsw.SQLITE_OPEN_READONLY)
    found = {(data / "postroom.toml").read_text()}
    for (table,) in database.execute("select name from sqlite_schema where type = 'table'").fetchall():
        columns = [name for _, name, *_ in database.execute(f"pragma table_info({table})") if not FLEETING.match(name)]
        found |= {f"{table} {row}" for row in database.execute(f"select {', '.join(columns)} from {table}")}
    return found


@pytest.mark.matrix  # it sends a thousand requests
async def test_nobody_reads_or_changes_what_is_anothers(tmp_path: Path) -> None:
    port, hooks_port = free_port(), free_port()
    on_socket = httpx2.AsyncHTTPTransport(uds=str(tmp_path / SOCKET))
    with serve(tmp_path, POSTROOM_PORT=str(port), POSTROOM_HOOKS_PORT=str(hooks_port)):
        async with (
            client(tmp_path, "boss") as boss,
            client(tmp_path, "anna") as anna,
            httpx2.AsyncClient(base_url=f"http://127.0.0.1:{port}", timeout=PATIENCE_S) as web,
            httpx2.AsyncClient(base_url=f"http://127.0.0.1:{hooks_port}", timeout=PATIENCE_S) as hooks,
            httpx2.AsyncClient(base_url="http://localhost", transport=on_socket, timeout=PATIENCE_S) as unix,
        ):
            admin = {"authorization": boss.http.headers["authorization"]}
            new: list[dict[str, Any]] = [{"name": "anna"}, {"name": "mallory", "queues": ["open"]}]
            tokens = [(await boss.request("POST", "/v1/tokens", each))["token"] for each in new]
            anna.http.headers["authorization"] = f"Bearer {tokens[0]}"
            ways = await give_things(boss, anna)
            async with mcp_over_http(boss) as agent:
                tools = (await agent.list_tools()).tools
            app = create_app(Settings(data=tmp_path, config=tmp_path / "postroom.toml"))
            assert {(tmp_path / name).stat().st_mode & 0o777 for name in (SOCKET, TERMINAL_SOCKET)} == {0o600}
            before = read_all(tmp_path)

            attempts = [
                (web, {"authorization": "Bearer tk_wrong", "cookie": f"postroom-{port}=9999999999.x"}),
                (web, {**admin, "host": "evil.example"}),
                (web, {**admin, "origin": "https://evil.example"}),
                (hooks, admin),
                (unix, {}),
            ]
            calls = {(call.name, call.method): call for call in list_calls(app, tools, ways[0])}
            for call, (way, headers) in product(calls.values(), attempts):
                if call.name not in OPEN and (way, call.name) not in [(unix, path) for path in OPEN_ON_THE_SOCKET]:
                    status, text = await send(way, call, headers)
                    assert (status in (401, 403), SECRET in text) == (True, False), (call, headers, status)
            assert (await web.post("/v1/todos", content=b"{" * 100_000)).status_code == 401  # it was not even parsed
            assert {row for row in before ^ read_all(tmp_path) if not row.startswith("refusals")} == set()

            understood = set()
            for call in dict.fromkeys(call for known in ways for call in list_calls(app, tools, known)):
                status, text = await send(web, call, {"authorization": f"Bearer {tokens[1]}"})
                assert (status < 500, SECRET in text) == (True, False), (call, status, text)
                understood |= {call.name} if status != 400 else set()
            assert {name for name, _ in calls} == understood  # else what `fill` makes has proved nothing
            after = read_all(tmp_path)
            assert (before - after, [row for row in after - before if ANOTHERS.match(row)]) == (set(), [])


@pytest.mark.parametrize(
    ("headers", "allowed"),
    [
        ({"host": "LocalHost:7373"}, True),
        ({"host": "postroom.localhost:7373", "origin": "http://postroom.localhost:7373"}, True),
        ({"host": "[::1]:7373"}, True),
        ({"host": "evil.example"}, False),
        ({"host": "localhost.evil.example"}, False),
        ({"host": "127.0.0.1:80@evil.example"}, False),
        ({"host": "192.168.1.5:7373"}, False),
        ({"host": "localhost:7373", "origin": "http://localhost:3000"}, False),
        ({"origin": "https://evil.example"}, False),
        ({"origin": "null"}, False),
        ({"origin": ""}, False),
    ],
)
@on_sqlite
async def test_pages_of_others_are_refused(anna: Client, headers: dict[str, str], allowed: bool) -> None:
    for method, path in [
        ("GET", "/v1/todos"),
        ("POST", "/mcp"),
        ("GET", "/static/style.css" if allowed else "/openapi.json"),
    ]:
        answer = await anna.http.request(method, path, headers=headers, json={})
        assert (answer.status_code != 403) == allowed, path
    assert (await anna.http.get("/health", headers=headers)).status_code == 200


@on_sqlite
async def test_errors_have_one_shape(post: Post, anna: Client) -> None:
    async def ask(method: str, path: str, body: Any = None) -> tuple[int, str, str | None]:
        answer = await anna.http.request(method, path, json=body)
        headers = answer.headers
        return answer.status_code, answer.json()["error"]["code"], headers.get("allow") or headers.get("retry-after")

    assert await ask("GET", "/v1/nothing") == (404, "not_found", None)
    assert await ask("DELETE", "/v1/todos") == (405, "invalid", "GET, POST")
    assert await ask("GET", "/mcp") == await ask("DELETE", "/mcp") == (405, "invalid", "POST")
    post.app.state.services.database.writer.execute("pragma max_page_count = 1")  # as if the disk were full
    large = {"queue": "builds", "title": "x", "payload": "x" * 2**19}
    assert await ask("POST", "/v1/todos", large) == (503, "unavailable", "1")


@on_sqlite
async def test_every_body_is_json_whatever_curl_calls_it(anna: Client) -> None:
    for kind in ("application/x-www-form-urlencoded", "text/plain", ""):
        headers = {"content-type": kind}
        answer = await anna.http.post("/v1/todos", content='{"queue": "builds", "title": "x"}', headers=headers)
        assert answer.status_code == 201


@on_sqlite
async def test_a_body_that_does_not_arrive_whole_stores_nothing(
    post: Post, anna: Client, monkeypatch: pytest.MonkeyPatch
) -> None:
    todo = b'{"queue": "builds", "title": "x"}'

    async def send(body: bytes, length: int, leave: bool = False, path: str = "/v1/todos") -> bytes:
        reader, writer = await asyncio.open_unix_connection(str(post.settings.socket))
        head = (
            f"POST {path} HTTP/1.1\r\nhost: localhost\r\ncontent-type: application/json\r\ncontent-length: {length}\r\n"
        )
        writer.write(f"{head}authorization: {anna.http.headers['authorization']}\r\n\r\n".encode() + body)
        if leave:
            writer.write_eof()
        answer = await asyncio.wait_for(reader.read(12), 5)
        writer.close()
        return answer[9:]

    with monkeypatch.context() as impatient:
        impatient.setattr("postroom.core.http.body.MAX_BODY_S", 0.2)
        assert await send(todo, 1000) == b"408"
    assert await send(todo, 1000, leave=True) == b""
    assert await send(todo, limits.PAYLOAD.bytes + 1) == b"413"
    assert await send(b" " * (4 * 2**20 + 1), 4 * 2**20 + 1, path="/mcp") == b"413"
    assert (await anna.request("GET", "/v1/todos"))["todos"] == []


@on_sqlite
async def test_prompts_and_resources_are_refused_without_a_line_in_the_log(
    anna: Client, caplog: pytest.LogCaptureFixture
) -> None:
    async with mcp_over_http(anna) as client:
        for refused in (client.get_prompt("x"), client.read_resource("file:///etc/passwd")):
            with pytest.raises(MCPError):
                await refused
    assert caplog.records == []


def build_server(app):
    config = uvicorn.Config(app, http=postroom.server.serve.HeadLimitProtocol, lifespan="off", log_level="error")
    return postroom.server.serve.Server(config)


async def test_a_long_download_goes_on_while_its_client_reads(monkeypatch):
    megabyte = bytes(2**20)
    monkeypatch.setattr(postroom.server.serve, "PATIENCE", 10**6)
    monkeypatch.setattr(postroom.server.serve.Server, "capture_signals", lambda _: nullcontext())
    listener = socket.create_server(("127.0.0.1", 0))
    server = build_server(StreamingResponse([megabyte] * 300))
    serving = asyncio.create_task(server.serve([listener]))
    reader, writer = await asyncio.open_connection(*listener.getsockname())
    writer.write(b"GET / HTTP/1.1\r\nhost: localhost\r\n\r\n")
    connections = server.server_state.connections
    for _ in range(3):
        await until(lambda: any(connection.flow.write_paused for connection in connections))
        await server.on_tick(0)
        await reader.readexactly(50 * len(megabyte))  # more than the kernel buffers
    assert len(connections) == 1
    writer.transport.abort()
    server.should_exit = True
    await serving


@pytest.mark.matrix
@on_sqlite
async def test_slow_clients_are_dropped_and_patient_ones_are_not(post: Post, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(postroom.server.serve, "PATIENCE", 3)
    monkeypatch.setattr(postroom.server.serve.Server, "capture_signals", lambda _: nullcontext())
    listener = socket.create_server(("127.0.0.1", 0))
    server = build_server(post.app)
    serving = asyncio.create_task(server.serve([listener]))
    daemon = Daemon(f"http://127.0.0.1:{listener.getsockname()[1]}", post.settings.token_file.read_text(), "anna")
    async with Client(daemon) as anna:
        waiting = asyncio.create_task(anna.claim_next(["builds"], wait_s=20))
        slow = [await asyncio.open_connection(*listener.getsockname()) for _ in range(2)]
        slow[0][1].write(b"GET /health HTTP/1.1\r\nhost:")
        slow[1][1].transport.pause_reading()  # type: ignore[attr-defined]
        slow[1][1].write(b"GET /openapi.json HTTP/1.1\r\nhost: localhost\r\n\r\n" * 100)
        await until(lambda: len(server.server_state.connections) == 3)
        await until(lambda: len(server.server_state.connections) == 1)
        todo = await anna.create("builds", "x")
        assert [claimed["id"] for claimed in await waiting] == [todo["id"]]
    for _, writer in slow:
        writer.transport.abort()
    server.should_exit = True
    await serving


@pytest.mark.skipif(not Path("/proc/self/fd").exists(), reason="only Linux says what a process has open")
@pytest.mark.matrix
async def test_strangers_leave_nothing_behind(tmp_path: Path) -> None:
    """This is a short form of `make bench NAME=overload`."""
    assert find_leaks(await run(Plan(2, 100, 50, tmp_path, free_port(), free_port()))) == []


@pytest.mark.parametrize("body", ["<h1>Bad Gateway</h1>", "", '{"message": "Bad Gateway"}'])
async def test_what_a_proxy_answers_in_the_daemons_place_is_no_refusal(
    body: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def answer(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        await reader.readuntil(b"\r\n\r\n")
        writer.write(f"HTTP/1.1 502 Bad Gateway\r\ncontent-length: {len(body)}\r\n\r\n{body}".encode())
        writer.close()

    async with await asyncio.start_server(answer, "127.0.0.1", 0) as server:
        url = f"http://127.0.0.1:{server.sockets[0].getsockname()[1]}"
        async with Client(Daemon(url, "tk_x")) as anna:
            with pytest.raises(Unavailable):
                await anna.get("td_1")
        monkeypatch.setenv("POSTROOM_URL", url)
        with pytest.raises(Unavailable):
            await asyncio.to_thread(connect.call, "GET", "/v1/todos")


async def test_a_token_that_is_refused_is_not_made(anna: Client) -> None:
    assert (await anna.http.post("/v1/tokens", json={"name": "admin"})).status_code == 409
    assert not await anna.request("GET", "/v1/tokens")


async def test_a_lease_is_shown_to_its_holder_alone(anna: Client, bob: Client) -> None:
    new = {"queue": "builds", "title": "x", "idempotency_key": "a"}
    id = (await anna.request("POST", "/v1/todos", new))["todo"]["id"]
    [todo] = await anna.claim_next()
    for agent, is_shown in [(anna, True), (bob, False)]:
        for answer in (await agent.request("POST", "/v1/todos", new), await agent.get(id)):
            assert (todo["lease_id"] in str(answer)) == is_shown
        for path in ("todos", "status", f"trace/{id}"):
            assert todo["lease_id"] not in str(await agent.request("GET", f"/v1/{path}"))


@pytest.mark.parametrize("protocol", ["legacy", "auto"])
@on_sqlite
async def test_long_answers_are_cut_and_can_be_read_in_parts(anna: Client, protocol: Any) -> None:
    payload = {"text": "é\n" * 20_000, "lines": list(range(5000)), "number": 2**60, "small": "whole"}
    todo = await anna.create("builds", "x", payload=payload)
    async with mcp_over_http(anna, protocol) as client:
        answer: Any = await client.call_tool("claim_next", {"queues": ["builds"]})
        assert len(answer.content[0].text.encode()) <= 24 * 1024
        assert "get_todo" in answer.structured_content["cut"]
        [claimed] = answer.structured_content["todos"]
        assert (claimed["id"], claimed["payload"]["small"], claimed["payload"]["number"]) == (
            todo["id"],
            "whole",
            str(2**60),
        )
        text, part = "", 0
        while not text.endswith("}"):
            answer = await client.call_tool("get_todo", {"id": todo["id"], "part": (part := part + 1)})
            text += answer.content[0].text.partition("\n")[2]
        assert json.loads(text)["payload"]["text"] == payload["text"]
        assert len(str((await client.list_tools()).model_dump_json(by_alias=True, exclude_none=True))) < 8200
