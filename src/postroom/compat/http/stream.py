"""`GET /stream`: today's changes as the server-sent events of 0.1."""

import asyncio
import time
from collections.abc import AsyncIterator
from contextlib import suppress
from typing import Annotated

from fastapi.responses import StreamingResponse
from pydantic import Field
from pydantic_core import to_json

from postroom.compat.http import views
from postroom.compat.http.names import find_agents, own_names
from postroom.compat.http.route import Call, Fields, Json, route
from postroom.compat.http.todos import read
from postroom.core.db import Change
from postroom.core.db.signals import wait_guard
from postroom.core.fields import Key
from postroom.core.http.http import RECHECK_S
from postroom.errors import NotFound, Unauthenticated, Unavailable
from postroom.queue.todos.model import Todo

KEEPALIVE_S = 15
MAIL = {
    "pending": "message.admitted",
    "acknowledged": "message.acknowledged",
    "delivered": "delivery.injected",
    "awaiting_ack": "delivery.awaiting_ack",
    "failed": "delivery.failed",
}
ENDPOINTS = {"attached": "endpoint.attached", "gone": "endpoint.ended"}
What = Annotated[str, Field(pattern=r"^(todo|event|message|delivery|endpoint|queue|mailbox)(\.[a-z_]+)?$")]


class Filter(Fields):
    queue: tuple[Key, ...] = ()
    mailbox: tuple[Key, ...] = ()
    what: tuple[What, ...] = ()
    id: Key | None = None

    def matches(self, event: Json) -> bool:
        return (
            (not self.queue or event["queue"] in self.queue)
            and (not self.mailbox or event["mailbox"] in self.mailbox)
            and (not self.what or event["what"] in self.what or event["what"].partition(".")[0] in self.what)
            and self.id in (None, event["id"], *event["about"])
        )


def _event(what: str, id: str, **more: object) -> Json:
    empty = {"queue": None, "mailbox": None, "who": None, "words": "", "about": ()}
    return {"at": views.now(), "what": what, "id": id, **empty, **more}


def _verb(change: Change, todo: Todo) -> str:
    """A change names only the new state, so its cause is inferred from the todo."""
    if change.state != "pending":
        return "cancelled" if change.state == "failed" and todo.reason == "cancelled" else change.state
    if not (change.agent and todo.attempts):
        is_changed = todo.state == "pending" and not todo.claimed_at and todo.updated_at > todo.created_at
        return "updated" if is_changed else "created"
    outcome = todo.attempts[-1].outcome
    return views.OUTCOMES.get(outcome, outcome) if outcome != "failed" else "due" if todo.attempt else "retried"


async def _translate(call: Call, change: Change) -> list[Json]:
    topic, _, name = change.topic.partition(":")
    if topic in ("queue", "todos") and call.caller.may_use(name):
        if change.id.startswith("ev_"):
            event = await call.state.webhooks.get(call.caller, change.id)
            return [_event("event.received", event.id, queue=name, who=event.source, words=event.title)]
        if not change.id.startswith("td_"):
            return [_event("queue.changed", name, queue=name)]
        todo = await read(call, change.id)
        who, about = change.agent or todo.created_by, [todo.event_id] if todo.event_id else []
        return [_event(f"todo.{_verb(change, todo)}", todo.id, queue=name, who=who, words=todo.title, about=about)]
    if topic == "agent" and (call.caller.role == "admin" or name in await own_names(call)):
        agent = (await find_agents(call, name)).get(name)
        if change.state in ENDPOINTS:
            return [_event(ENDPOINTS[change.state], (agent and agent.endpoint_id) or name, mailbox=name)]
        for receipt in await call.state.messages.load([change.id] if change.state in MAIL else []):
            message, whats = receipt.message, [MAIL[change.state]]
            if change.state == "failed" and any(each.reason == "cancelled" for each in receipt.deliveries):
                whats = ["message.cancelled"]
            if agent and views.carrier(agent) == "inbox":  # mail for a plain inbox arrived when it was sent
                whats = {"pending": [*whats, MAIL["delivered"]], "delivered": []}.get(change.state, whats)
            more = {"mailbox": name, "who": message.sender, "words": message.kind}
            about = list(filter(None, (message.reply_to, message.correlation_id)))
            return [_event(what, message.id, about=about, **more) for what in whats]
    return []


async def _chunks(call: Call, wanted: Filter) -> AsyncIterator[bytes]:
    signals, check_token, sent_at = call.state.database.signals, wait_guard.get(), time.monotonic()
    with signals.watch() as changes, suppress(Unauthenticated, Unavailable):
        yield b"retry: 2000\n\n"
        while not signals.ending:
            change, events = Change(""), []
            with suppress(TimeoutError):
                async with asyncio.timeout(RECHECK_S):
                    change = await changes.get()
            if changes.qsize() >= changes.maxsize - 1:
                events.append(_event("lagged", ""))
            if check_token:
                await check_token()
            with suppress(NotFound):
                events += filter(wanted.matches, await _translate(call, change))
            for event in events:
                yield b"event: %b\ndata: %b\n\n" % (event["what"].encode(), to_json(event))
            if time.monotonic() > sent_at + KEEPALIVE_S:
                sent_at = time.monotonic()
                yield b": keepalive\n\n"


@route("GET", "/stream")
async def stream(call: Call, given: Filter) -> StreamingResponse:
    return StreamingResponse(
        _chunks(call, given), media_type="text/event-stream", headers={"cache-control": "no-store"}
    )
