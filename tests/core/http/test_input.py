"""Ordinary input is accepted or corrected, and whatever is accepted can be read back."""

import json
import random
import re

import pytest

from core.http.support import TODO, call_tool
from engines import on_sqlite
from postroom.core.auth.model import Caller
from postroom.core.text import explain
from postroom.queue.todos.requests import NewTodo


async def assert_readable(client, todos, messages=()):
    link = await client.request("POST", "/v1/links", {})
    await client.http.get("/sign-in?" + link["url"].partition("?")[2])
    paths = [f"/v1/{name}" for name in ("todos", "messages", "agents", "queues", "tokens", "status")]
    paths += ["/metrics", "/", "/todos", "/messages", "/agents"]
    paths += [f"{path}/{id}" for id in todos for path in ("/v1/todos", "/v1/trace", "/todos")]
    paths += [f"{path}/{id}" for id in messages for path in ("/v1/messages", "/v1/trace")]
    for path in paths:
        assert (await client.http.get(path)).status_code == 200, path
    for tool, arguments in [("list_todos", {}), ("who", {}), *(("get_todo", {"id": id}) for id in todos)]:
        assert not (await call_tool(client, tool, **arguments)).json()["result"].get("isError"), tool


@on_sqlite
async def test_null_means_omitted(anna):
    new = dict.fromkeys(NewTodo.model_fields) | TODO
    await anna.request("POST", "/v1/todos", new)
    [second] = await anna.request("POST", "/v1/todos/batch", {"todos": [new | {"payload": {"kept": None}}]})
    assert second["todo"]["payload"] == {"kept": None}
    [todo] = (await anna.request("POST", "/v1/todos/claim", dict.fromkeys(["queues", "limit", "wait_s"])))["todos"]
    outcome = {"id": todo["id"], "lease_id": todo["lease_id"], "outcome": None, "note": None}
    assert await anna.request("POST", "/v1/todos/outcomes", {"outcomes": [outcome]}) == {"results": [None]}
    await anna.request("POST", f"/v1/todos/{second['todo']['id']}/cancel", {"reason": None})
    await anna.request("POST", "/v1/messages", {"recipient": "bob", "body": "x", "id": None, "priority": None})
    await anna.request("POST", "/v1/hooks/claude/PostToolUse", {"session_id": "s", "cwd": None, "agent_id": None})
    assert not (await call_tool(anna, "create_for", **TODO, delay_s=None)).json()["result"].get("isError")
    for field in ("title", "unknown"):
        assert (await anna.http.post("/v1/todos", json=TODO | {field: None})).json()["error"]["field"] == field


@on_sqlite
async def test_a_byte_order_mark_is_skipped(anna):
    assert (await anna.http.post("/v1/todos", content="\ufeff" + json.dumps(TODO))).status_code == 201
    assert (await call_tool(anna, "who", prefix="\ufeff")).status_code == 200


@on_sqlite
async def test_a_misspelled_name_gets_a_suggestion(anna):
    for path, body, right in [
        ("/v1/sources", {"name": "GitHub"}, "github"),
        ("/v1/todos", TODO | {"queue": "Inbox"}, "inbox"),
        ("/v1/todos", TODO | {"queue": "Code Review"}, "code-review"),
        ("/v1/todos", TODO | {"assignee": "@Shop"}, "Shop"),
        ("/v1/tokens", {"name": "@shop"}, "shop"),
    ]:
        message = (await anna.http.post(path, json=body)).json()["error"]["message"]
        assert message.endswith(f"did you mean {right!r}?")


@on_sqlite
async def test_every_pattern_is_explained_in_words(post):
    patterns = set(re.findall(r'"pattern": ("[^"]+")', json.dumps(post.app.openapi())))
    assert len(patterns) > 8
    for pattern in patterns:
        message = explain({"type": "string_pattern_mismatch", "input": "!", "ctx": {"pattern": json.loads(pattern)}})
        assert re.fullmatch(r"'!' does not match the format \([^][^$\\]+\).*", message), pattern


@on_sqlite
async def test_times_are_read_as_meant_or_refused(anna):
    for time in ("9999-12-31T23:59:59-05:00", "20270105", 20270105, "202701051200", "20270105120000"):
        answer = await anna.http.post("/v1/todos", json=TODO | {"available_at": time})
        assert (answer.status_code, answer.json()["error"]["field"]) == (400, "available_at")
    assert (await anna.request("GET", "/v1/todos"))["todos"] == []
    for time in ("2100-01-01T01:00:00+01:00", 4102444800, "4102444800", 4102444800000):
        created = await anna.request("POST", "/v1/todos", TODO | {"available_at": time})
        assert created["todo"]["available_at"] == "2100-01-01T00:00:00.000Z"


@on_sqlite
async def test_a_stored_time_beyond_the_calendar_is_readable(post, anna):
    new = NewTodo(**TODO).model_copy(update={"available_at": 253_402_318_799_000})
    [created] = await post.app.state.services.todos.create(Caller("anna", "admin"), [new])
    await assert_readable(anna, [created.todo.id])


@pytest.mark.matrix
async def test_whatever_is_accepted_can_be_listed_and_shown(anna):
    rng = random.Random(1)
    texts = ["x", "", " ", "é😀", "\0", "\ud800", "\\u0000", "<b>{{%s'\"", "\u202e\x85", "x" * 500, "a/b", "[NaN]"]
    numbers = [0, -1, 1, 100, 1e-9, 31_536_000, 2**63, 1e308, 10**4299, -(10**4299)]
    times = [
        f"{day}T23:59:59{zone}" for day in ("0001-01-01", "9998-12-30", "9999-12-31") for zone in ("+23:59", "-05:00")
    ]
    nested = ["[" * depth + "]" * depth for depth in (60, 150, 230)]
    values = [*texts, *numbers, *nested, *map(json.loads, nested), *({text: [text]} for text in texts)]
    messages = []

    async def submit(method, path, body, /, **choices):
        body = body | {field: rng.choice(choices[field]) for field in rng.sample(list(choices), min(2, len(choices)))}
        answer = await anna.http.request(method, path, content=json.dumps(body))
        assert answer.status_code < 500, (path, body)
        return answer.json() if answer.is_success else None

    for value in values:
        await submit("POST", "/v1/todos", TODO | {"payload": value})
        await call_tool(anna, "create_for", **TODO, payload=value)
        await submit("POST", "/v1/todos", TODO, title=texts, kind=texts, available_at=times, delay_s=numbers)
        for todo in (await anna.request("POST", "/v1/todos/claim", {}))["todos"]:
            ending = {"lease_id": todo["lease_id"], "result": value}
            path = f"/v1/todos/{todo['id']}/{rng.choice(['complete', 'complete', 'fail'])}"
            await submit("POST", path, ending, note=texts)
        message = {"recipient": "bob", "body": "x", "metadata": {"a": value}}
        if sent := await submit("POST", "/v1/messages", message, body=texts, client_id=texts, ttl_s=numbers):
            messages.append(sent["message"]["id"])
        await submit("POST", "/v1/agents", {"place": "inbox"}, name=texts, repositories=[[text] for text in texts])
        await submit("POST", "/v1/tokens", {}, name=texts)
        await submit("PATCH", "/v1/queues/other", {}, max_running=numbers, lease_s=numbers)
    todos = [todo["id"] for todo in (await anna.http.get("/v1/todos?limit=200")).json()["todos"]]
    assert len(todos) > 40
    assert len(messages) > 3
    await assert_readable(anna, todos, messages)
