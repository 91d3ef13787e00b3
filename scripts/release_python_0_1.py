"""A program written for the Python library of 0.1, which uses each of its calls and arguments.

Run it with that release's Python to record its names and results in tests/release/0.1.0/python.jsonl.
"""

import asyncio
import dataclasses
import inspect
import json
import os
import re
import subprocess
import sys
import tempfile
import time
from datetime import UTC, datetime
from importlib import import_module
from pathlib import Path

from postroom.desk import UNSET, ClaimNext
from postroom.endpoint import EndpointFilter
from postroom.happening import HappeningFilter
from postroom.message import MessageFilter
from postroom.model import NewTodo, OutcomeItem, Verb

import postroom
from postroom.worker import Refuse, Release, Retry, Worker

RECORDING = Path(__file__).parent.parent / "tests/release/0.1.0/python.jsonl"
MODULES = "client coordination desk endpoint errors happening mail_client message model post worker"
MOMENT = datetime(2026, 1, 1, tzinfo=UTC)


async def refusal(call):
    try:
        return await call
    except postroom.PostroomError as error:
        return [error.as_dict()["code"], error.field, error.details.get("state"), bool(error.message and error.advice)]


async def todos(desk):
    made = await desk.create("q", "a", kind="k", payload={"é": 1}, priority=2, idempotency_key="a", max_attempts=3)
    yield "create", made
    id = made.todo.id
    yield "create again", (await desk.create("q", "a", idempotency_key="a")).created
    for step in ("request", "request again"):
        other = await desk.create("r", "b", assignee="w", delay_s=60, worker="w", request_id="1")
        yield step, [other.created, other.replayed, other.todo.assignee, other.todo.available_at]
    yield "invalid", await refusal(desk.create("q", "c", priority=1000, available_at=MOMENT))
    yield "update", await desk.update(other.todo.id, title="c", assignee=None, available_at=None, request_id="2")
    yield "unset", (await desk.update(id, payload=UNSET, priority=3)).payload
    [todo] = await desk.claim_next(["q"], ttl_s=60, limit=2, wait_s=1, claim_key="k", worker="w")
    yield "claim_next", todo
    yield "conflict", await refusal(desk.claim(id))
    yield "heartbeat", (await desk.heartbeat(id, todo.lease_id, ttl_s=600)).lease_expires_at > todo.lease_expires_at
    yield "fail", (await desk.fail(id, todo.lease_id, error="no", result=1, retry=True, retry_in_s=60)).todo.error
    yield "get", await desk.get(id)
    page = await desk.list_todos(queue="q", state="parked", assignee=None, cursor=None, limit=5)
    yield "list", [[each.title for each in page.todos], page.next_cursor]
    yield "list all", [[each.title, each.error, each.live] for each in (await desk.list_todos(limit=None)).todos]
    yield "cancel", (await desk.cancel(id, reason="why", request_id="3")).reason
    yield "retry", (await desk.retry(id, request_id="4")).state is postroom.TodoState.PENDING
    todo = await desk.claim(id, ttl_s=60, claim_key="l", worker="w")
    yield "release", (await desk.release(id, todo.lease_id, note="later", delay_s=0)).todo.state
    [todo] = await desk.claim_next(None)
    for step in ("complete", "complete again"):
        ended = await desk.complete(id, todo.lease_id, result=[1])
        yield step, [ended.replayed, ended.todo.result_json]
    batch = [
        NewTodo("m", "a"),
        NewTodo("m", ""),
        NewTodo("m", "b", available_at=1000),
        NewTodo("m", "c", delay_ms=10**6),
    ]
    results = await desk.create_many(batch, worker="w", request_id="5")
    yield "create_many", [isinstance(each, postroom.Invalid) or each.todo.title for each in results]
    [todo] = await desk.claim_next(["m"])
    items = [OutcomeItem(todo.id, Verb.FAIL, todo.lease_id, error="no", retry_in_ms=10**6)]
    results, claimed = await desk.outcomes(items, ClaimNext(["m"], limit=5))
    yield "outcomes", [results, [each.title for each in claimed]]


async def worker(desk):
    raised = {"a": Retry(600, "later"), "b": Refuse("never"), "c": Release("not me", 600), "d": KeyError("x")}
    made, errors = await desk.create_many([NewTodo("w", title) for title in "abcde"]), []

    def handle(todo):
        if todo.title in raised:
            raise raised[todo.title]
        return todo.owner.endswith("seven")

    worker = Worker(
        desk=desk,
        queues=["w"],
        handler=handle,
        concurrency=2,
        prefetch=0,
        lease_s=None,
        name="seven",
        wait_s=1,
        flush_s=0,
        shutdown_s=1,
        on_error=lambda error, todo: errors.append(todo.title),
        clock=time.monotonic,
        jitter=float,
        keys=lambda: os.urandom(8).hex(),
    )
    yield "stats", [await worker.run(drain=True, signals=False), errors]
    ended = [await desk.get(each.todo.id) for each in made]
    yield (
        "handled",
        [[todo.state, todo.dead, todo.result, [old.note for old in todo.history[:1] if todo.live]] for todo in ended],
    )


async def monitoring(client):
    yield "put_queue", await client.put_queue("s", max_in_flight=2)
    stream = client.stream(HappeningFilter(queues=("s",), whats=("todo",)))
    yield "lagged", (await anext(stream)).what
    made = await client.create("s", "a")
    happening = await anext(stream)
    yield "stream", [happening.at, happening.what, happening.id, happening.queue]
    await stream.aclose()
    yield "queue", (await client.queue("s"))["pending"]
    yield "queues", "s" in [each["name"] for each in (await client.queues())["queues"]]
    yield "trace", sorted(await client.trace(made.todo.id))
    yield "event", (await refusal(client.event(made.todo.id.replace("td", "ev"))))[0]


async def messages(client):
    post = client.post
    endpoint = await post.attach(
        "inbox",
        {},
        name="bo",
        repositories=(),
        queues=["x"],
        channels=(),
        ack_mode=None,
        max_attempts=2,
        spill=False,
        rings=True,
        pid=None,
    )
    yield "attach", endpoint
    yield "heartbeat_endpoint", (await post.heartbeat_endpoint(endpoint.id)).mailbox
    yield "endpoints", [each.name for each in await post.endpoints(EndpointFilter(name="bo", live=True))]
    yield "subscribe", [await post.subscribe("news", "bo"), await post.channels()]
    yield "who", [each for each in await post.who() if each.name == "bo"]
    sent = await post.send(
        "hi",
        to="bo",
        sender="al",
        kind="chat",
        priority="low",
        client_id="c",
        idempotency_key="k",
        ack_mode="acknowledged",
        ttl_s=600,
        metadata={"a": 1},
        correlation_id="x",
    )
    yield "send", [sent.id, sent.deduplicated, sent.rebound]
    yield "message", await post.message(sent.id, until="handed_off", wait_s=5)
    page = await post.inbox("bo", since=None, limit=5, wait_s=5)
    yield "inbox", [page.unread, [[each.message.payload, each.delivery.mailbox, each.read] for each in page.letters]]
    yield "mark_read", (await post.mark_read("bo", page.next_since)).unread
    yield "cancel_message", (await post.cancel_message(sent.id, reason="no", request_id="6")).delivery.reason
    yield "retry_message", (await post.retry_message(sent.id, request_id="7")).delivery.live
    yield "ack", (await post.ack(sent.id, endpoint.id)).delivery.state
    await post.send("yes", channel="news", reply_to=sent.id, msg_id="msg_answer")
    reply = await post.reply(sent.id, wait_s=0)
    yield "reply", [reply.asked.message.payload, reply.answer and reply.answer.message.payload, reply.in_vain]
    yield "messages", [each.message.payload for each in (await post.messages(MessageFilter(sender="al"))).messages]
    yield "unsubscribe", await post.unsubscribe("news", "bo")
    yield "detach", (await post.detach(endpoint.id)).ended_at


def observe(value, like=None):
    """Return JSON without ids and times. Of an object, take the attributes in `like`, or else all."""
    if isinstance(value, list | tuple):
        likes = iter(like if isinstance(like, list) else ())
        return [observe(item, next(likes, None)) for item in value]
    if type(value) is dict:
        return value
    if isinstance(value, str):
        return re.sub(r"\b(td|ep|msg|dl|ls)_[\w-]+", r"\1_", value)
    if isinstance(value, int | float | None):
        return "TIME" if value and value > 10**12 else value
    names = like or [name for name in dir(value) if name[0] != "_"]
    return {name: observe(getattr(value, name), like and like[name]) for name in names}


def inventory():
    """Return each public name, with the keyword-only parameters of a function."""
    found = {f"postroom:{name}": [] for name in postroom.__all__}
    for module in (import_module(f"postroom.{name}") for name in MODULES.split()):
        for name, value in vars(module).items():
            if inspect.isclass(value) and value.__module__ == module.__name__:
                found[f"{module.__name__}:{name}"] = []
                for key, member in {} if dataclasses.is_dataclass(value) else vars(value).items():
                    if inspect.isfunction(member) and (key[0] != "_" or key == "__init__"):
                        found[f"{module.__name__}:{name}.{key}"] = inspect.getfullargspec(member).kwonlyargs
                    elif key.isupper():
                        found[f"{module.__name__}:{name}.{key}"] = []
    return found


async def record(folder):
    lines = [["inventory", inventory()]]
    async with postroom.Client(
        socket=folder / "postroom.sock", token=(folder / "admin-token").read_text().strip()
    ) as client:
        for scenario in (todos, worker, monitoring, messages):
            lines += [[step, observe(value)] async for step, value in scenario(client)]
    return "".join(json.dumps(line, separators=(",", ":")) + "\n" for line in lines)


def main():
    with tempfile.TemporaryDirectory() as home:
        command = [sys.executable, "-m", "postroom", "serve", "--data", home, "--port", "0", "--json"]
        with subprocess.Popen(command, env={"HOME": home}, cwd=home, stdout=subprocess.PIPE) as daemon:
            try:
                daemon.stdout.readline()
                RECORDING.write_text(asyncio.run(asyncio.wait_for(record(Path(home)), 60)))
            finally:
                daemon.terminate()


if __name__ == "__main__":
    main()
