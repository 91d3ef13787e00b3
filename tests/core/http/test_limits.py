"""Requests over a limit are refused before parsing, and the largest legitimate ones are served."""

import json
import random
import socket

import pytest

from core.http.support import TODO, call_tool
from engines import on_sqlite
from postroom.core import text
from postroom.core.address import SOCKET
from postroom.core.http import limits
from processes import serve


def count(value):
    if isinstance(value, dict):
        return 1 + len(value) + sum(map(count, value.values()))
    return 1 + sum(map(count, value)) if isinstance(value, list) else 1


def test_values_are_counted_whatever_the_strings_contain(monkeypatch):
    rng = random.Random(1)
    for chunk in range(1, 200):
        monkeypatch.setattr(text, "_CHUNK", chunk)
        a, b, c = ("".join(rng.choices('\\",:[]{}∀', k=rng.randrange(9))) for _ in range(3))
        value = [a, {b: [c], "n": [1, None]}, [[a]]]
        data = json.dumps(value, ensure_ascii=False).encode(rng.choice(["utf-8", "utf-16"]))
        assert text.count_values(data, 100) == count(value)


@on_sqlite
async def test_every_json_route_checks_its_limit_before_parsing(post, anna):
    routes = [route for route in post.app.routes if getattr(route, "body_field", None)]
    assert limits.ROUTES.keys() <= {route.path for route in routes}
    targets = [(*route.methods, route.path, limits.ROUTES.get(route.path, limits.DEFAULT)) for route in routes]
    for method, path, limit in [*targets, ("POST", "/mcp", limits.MCP)]:
        for malformed, most in ((b"," * limit.values, f"{limit.values:,}"), (b"x" * (limit.bytes + 1), limit.bytes)):
            answer = await anna.http.request(method, path, content=malformed)
            assert (answer.status_code, str(most) in answer.text) == (413, True), path


@on_sqlite
async def test_json_inside_a_tool_argument_is_limited_too(anna):
    answer = await call_tool(anna, "create_for", **TODO, payload="[" + "{}," * 700_000)
    assert "more than 600,000" in answer.text


@pytest.mark.matrix
@on_sqlite
async def test_the_largest_legitimate_requests_are_served(anna):
    for payload in ([0] * (2**19 - 1), "é" * (2**19 - 1), "," * (2**20 - 2)):
        answer = await anna.http.post("/v1/todos", content=json.dumps(TODO | {"payload": payload}))
        assert answer.json()["todo"]["payload"] == payload
        assert not (await call_tool(anna, "create_for", **TODO, payload=payload)).json()["result"].get("isError")
    batch = [{"queue": "batch", "title": "t", "payload": list(range(100)), "delay_s": None}] * 1000
    assert len(await anna.request("POST", "/v1/todos/batch", {"todos": batch})) == 1000
    wrong = await anna.http.post("/v1/todos/batch", json={"todos": [*batch[1:], {"queue": "q"}]})
    assert wrong.json()["error"]["field"] == "todos.999.title"

    [todo] = (await anna.request("POST", "/v1/todos/claim", {"queues": ["batch"]}))["todos"]
    ending = {"lease_id": todo["lease_id"], "result": ["x" * 20] * 500_000}
    refusal = await anna.http.post(f"/v1/todos/{todo['id']}/complete", json=ending)
    assert "the limit is 1 MiB" in refusal.json()["error"]["message"]
    outcomes = [{"id": f"td{n % 999}", "lease_id": "x", "result": {"ok": True}} for n in range(10_000)]
    assert len((await anna.request("POST", "/v1/todos/outcomes", {"outcomes": outcomes}))["results"]) == 10_000


@on_sqlite
async def test_only_large_requests_wait_for_each_other(post, anna, monkeypatch):
    monkeypatch.setattr(limits, "ADMISSION_TIMEOUT_S", 0.01)
    large = TODO | {"payload": [0] * limits.LARGE_VALUES}
    assert (await anna.http.post("/v1/todos", json=large | {"title": ""})).status_code == 400
    async with limits.slot(post.app.state.services.admission.parsing):
        assert (await anna.http.post("/v1/todos", json=large)).status_code == 503
        assert (await anna.http.post("/v1/todos", json=TODO)).status_code == 201
    assert (await anna.http.post("/v1/todos", json=large)).status_code == 201


@on_sqlite
async def test_form_fields_are_limited(anna):
    link = await anna.request("POST", "/v1/links", {})
    await anna.http.get("/sign-in?" + link["url"].partition("?")[2])
    answer = await anna.http.post("/todos", content="a&" * 100_000, headers={"origin": "http://localhost"})
    assert answer.status_code == 413


@pytest.mark.matrix
def test_headers_are_limited(tmp_path):
    with serve(tmp_path):
        for size, status in ((60_000, b" 200 "), (70_000, b" 400 ")):
            with socket.socket(socket.AF_UNIX) as connection:
                connection.connect(str(tmp_path / SOCKET))
                connection.sendall(b"GET /health HTTP/1.1\r\nhost: localhost\r\nx: " + b"x" * size + b"\r\n\r\n")
                assert status in connection.recv(100)
