"""One suite for the verbs of every form of client."""

import asyncio
import io
from datetime import UTC, datetime, timedelta
from decimal import Decimal

import pytest

from postroom import Conflict, Invalid, NewTodo, NotFound, Todo, TodoFailed, TodoState


async def test_a_todo_from_creation_to_result(client, name):
    payload = {"when": datetime(2027, 1, 5, tzinfo=UTC), "price": Decimal("1.50"), 7: ("é", 2**70, None)}
    todo = await client.create(name, "Build", payload=payload, idempotency_key="k", kind="build", priority=3)
    assert todo.payload == {"when": "2027-01-05T00:00:00Z", "price": "1.50", "7": ["é", 2**70, None]}
    assert (todo.created, todo.state, todo.created_by, todo.kind, todo.priority) == (True, "pending", name, "build", 3)
    again = await client.create(name, "Build again", idempotency_key="k")
    assert (again, again.created) == (todo, False)
    await client.update(todo, assignee="bob")
    renamed = await client.update(todo, title="Ship")
    assert (renamed.title, renamed.assignee, renamed.payload) == ("Ship", "bob", todo.payload)
    assert (await client.update(todo, assignee=None)).assignee is None
    with pytest.raises(TimeoutError, match="still pending"):
        await client.wait(todo, timeout_s=timedelta(milliseconds=10))

    result = asyncio.create_task(client.result(todo))
    [held] = await client.claim_next(name, lease_s=timedelta(minutes=2))
    assert held.lease_expires_time - held.claimed_time == timedelta(minutes=2)
    assert await client.heartbeat([held]) == [None]
    assert (await client.complete(held, result=["half \ud800"])).state is TodoState.DONE
    assert await result == await client.result(todo.id, timeout_s=0) == ["half \ufffd"]
    assert (await client.heartbeat([held]))[0]["code"] == "conflict"
    assert (await client.follow_up(todo, "Once more")).payload["follow_up_of"] == todo.id


async def test_attempts_that_do_not_finish(client, name):
    todo = await client.create(name, "Build", trusted=False, delay_s=timedelta(hours=1))
    assert await client.claim_next([name]) == []
    assert (await client.approve(todo)).trusted is True
    assert (await client.run_now(todo)).available_time is None
    assert (await client.release(await client.claim(todo), note="later")).attempt == 0
    assert (await client.ask(await client.claim(todo), question="Which?")).blocked == "answer"
    assert (await client.answer(todo, "Both")).questions[0].answer == "Both"
    held = await client.claim(todo)
    await client.fail(held.id, held.lease_id, note="broken", retry=False)
    with pytest.raises(TodoFailed, match="broken") as failure:
        await client.result(todo)
    assert {attempt.note for attempt in failure.value.todo.attempts} == {"later", "Which?", "broken"}
    assert (await client.dismiss(todo)).dismissed_time
    assert (await client.retry(todo)).state == "pending"
    assert (await client.cancel(todo, reason="obsolete")).note.endswith("obsolete")
    with pytest.raises(NotFound):
        await client.get("td_unknown")


async def test_batches_pages_and_queues(client, name):
    queue = f"{name}/eu"
    assert (await client.update_queue(queue, paused=True, max_attempts=2)) in await client.list_queues()
    assert await client.create_many([]) == []
    todos = await client.create_many([NewTodo(queue, "a"), NewTodo(queue, "b"), {"queue": queue, "title": "c"}])
    assert [(todo.title, todo.max_attempts) for todo in todos] == [("a", 2), ("b", 2), ("c", 2)]
    first = await client.list_todos(queue=queue, state=TodoState.PENDING, limit=2)
    last = await client.list_todos(queue=queue, cursor=first.next_cursor)
    assert [todo.title for todo in first.todos + last.todos] == ["c", "b", "a"]
    assert await client.claim_next(queue) == []
    assert (await client.update_queue(queue, paused=False, keep_done_s=timedelta(days=1))).keep_done_s == 86_400
    held = await client.claim_next(queue, limit=5)
    assert (
        await client.finish([{"id": todo.id, "lease_id": todo.lease_id, "note": None} for todo in held]) == [None] * 3
    )
    await client.remove_queue(queue)
    assert queue not in [each.name for each in await client.list_queues()]


async def test_a_batch_is_stored_alike_with_and_without_keys(client, name):
    fields = {"kind": "k", "payload": [1], "priority": 3, "assignee": "bob", "max_attempts": 2, "trusted": False}
    waits = [{"available_at": "2099-01-01T00:00:00Z"}, {"available_at": "2001-09-10T00:00:00Z"}, {"delay_s": 60}]
    rows = [{"queue": name, "title": "t", **fields, **wait} for wait in waits] + [{"queue": name, "title": "t"}]
    plain = await client.create_many(rows)
    keyed = await client.create_many([row | {"idempotency_key": str(n)} for n, row in enumerate(rows)])
    for todo in plain[2], keyed[2]:
        assert todo.available_time - todo.created_time == timedelta(seconds=60)
        del todo["available_at"]
    varying = dict.fromkeys(("id", "idempotency_key", "created_at", "updated_at"))
    assert [todo | varying for todo in plain] == [todo | varying for todo in keyed]


async def test_a_batch_with_a_known_id_is_a_repeat_or_stores_nothing(client, name):
    first = await client.create(name, "first")
    with pytest.raises(Conflict):
        await client.create_many([NewTodo(name, "good"), NewTodo(name, "clash", id=first.id)])
    await client.create_many([NewTodo(name, "second"), NewTodo(name, "first", id=first.id)])
    assert [todo.title for todo in (await client.list_todos(queue=name)).todos] == ["second", "first"]


async def test_messages(client, name):
    question = (await client.send("Ready?", recipient=name, metadata={"n": 1}, ttl_s=timedelta(days=1))).message
    assert (await client.cancel_message(question.id)).deliveries[0].reason == "cancelled"
    await client.retry_message(question.id)
    assert (await client.inbox(peek=True)).messages == (await client.inbox(wait_s=30)).messages == [question]
    assert (await client.inbox()).messages == []
    assert (await client.inbox(since="")).messages[0].metadata == {"n": 1}
    assert (await client.ack(question.id)).deliveries[0].state == "acknowledged"
    await client.send("Yes", recipient=name, reply_to=question.id)
    assert (await client.get_message(question.id, until="answered", wait_s=30)).answers[0].body == "Yes"
    assert [each.message.body for each in (await client.list_messages(agent=name)).messages] == ["Yes", "Ready?"]


async def test_bad_input_is_named_and_stores_nothing(client, name):
    cycle = []
    cycle.append(cycle)
    payloads = [object(), {"a": [float("nan")]}, cycle, b"\xff", "\0", "\ud800", "x" * 2**20, 10**5000, {1: 1, "1": 2}]
    payloads += [iter([1]), {"file": io.StringIO("text")}]
    good = {"queue": name, "title": "good"}
    for field, value in [
        *(("payload", payload) for payload in payloads),
        ("queue", "No Queue"),
        ("title", None),
        ("title", 5),
        ("priority", 101),
        ("delay_s", -1),
        ("available_at", datetime(2027, 1, 5)),
        ("prioritty", 1),
    ]:
        with pytest.raises(Invalid, match=f"^{field}") as error:
            await client.create(**good | {field: value})
        assert error.value.field == field
        with pytest.raises(Invalid, match=f"^todos.1.{field}"):
            await client.create_many([good, good | {field: value}])
    for field, call in [
        ("todos", lambda: client.create_many([good] * 1001)),
        ("todos", lambda: client.create_many(NewTodo(name, "alone"))),
        ("todos", lambda: client.heartbeat(None)),
        ("outcomes", lambda: client.finish(None)),
        ("todos.0", lambda: client.create_many(["title"])),
        ("connection", lambda: client.create(name, "x", connection=object())),
        *(("id", lambda id=id: client.get(id)) for id in ("", None, 5, "a/b", "a?b=c")),
        ("lease_id", lambda: client.complete("td_1")),
        ("result", lambda: client.complete("td_1", "ls_1", result=object())),
        ("limit", lambda: client.claim_next(name, limit=0)),
        ("wait_s", lambda: client.claim_next(name, wait_s="long")),
        ("timeout_s", lambda: client.wait("td_1", timeout_s="long")),
        ("state", lambda: client.list_todos(state="lost")),
        ("name", lambda: client.update_queue("No Queue")),
        ("body", lambda: client.send("", recipient=name)),
    ]:
        with pytest.raises(Invalid, match=f"^{field}"):
            await call()
    assert (await client.list_todos(queue=name)).todos == []


async def test_a_bad_call_among_concurrent_ones_fails_alone(client, name):
    taken = await client.create(f"{name}-other", "taken")
    bad = {3: {"priority": 999}, 6: {"id": taken.id}}
    calls = [client.create(name, str(n), **bad.get(n, {})) for n in range(8)]
    created = await asyncio.gather(*calls, return_exceptions=True)
    assert [each.title if isinstance(each, Todo) else each.field for each in created] == [
        *"012",
        "priority",
        *"45",
        "id",
        "7",
    ]
    a, b, c, d, e, f = await client.claim_next(name, limit=10)
    ended = await asyncio.gather(
        client.complete(a),
        client.complete(b.id, "ls_wrong"),
        client.fail(c),
        client.fail(d, delay_s=-1),
        client.release(e),
        client.complete(f.id[-8:], f.lease_id),
        return_exceptions=True,
    )
    states = [each.state if isinstance(each, Todo) else type(each) for each in ended]
    assert states == ["done", Conflict, "failed", Invalid, "pending", "done"]
