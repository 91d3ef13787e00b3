"""Read and replay webhook events."""

from contextlib import suppress
from dataclasses import replace
from typing import Annotated, Literal

from fastapi import Response
from pydantic import Field
from pydantic_core import from_json

from postroom.compat.http import differences, views
from postroom.compat.http.idempotency import once
from postroom.compat.http.route import Call, Fields, Json, Limit, Shared, route
from postroom.core.fields import GivenTime, Id, Key, Note
from postroom.errors import Invalid, NotFound, PostroomError, Unavailable

PAGE = 200


class Filter(Fields):
    source: Key | None = None
    kind: Key | None = None
    action: Key | None = None
    state: Literal["routed", "ignored", "unparsed", "held"] | None = None
    since: GivenTime = 0
    until: GivenTime = 2**62
    suspected_replay: bool | None = None
    cursor: Annotated[Id, Field(pattern=r"^ev_[\w-]+$")] = "ew"
    limit: Limit = 50


class ReplayMany(Filter):
    ids: Annotated[list[Id], Field(min_length=1, max_length=PAGE)] | None = None
    limit: Limit = PAGE


class Discard(Fields):
    note: Note = ""


async def _show(call: Call, id: str, *, whole: bool = False, replayed: dict[str, bool] | None = None) -> Json:
    """`replayed` holds the only todos to show, each with whether it is new."""
    webhooks = call.state.webhooks
    event = await webhooks.get(call.caller, id)
    source = webhooks.sources.get(event.source)
    explained = source and await webhooks.explain(call.caller, event.id)
    [(digest, size, headers)] = await call.query("event", id=event.id)
    rows = await call.query("made_by_event", ids=[todo.id for todo in event.todos], received_at=event.received_at)
    made = {id for (id,) in rows}
    created = {todo.id: todo.id in made for todo in event.todos} if replayed is None else replayed
    state, _, reason = event.decision.partition(": ")  # as imported from 0.1
    if state not in ("ignored", "unparsed", "held"):
        state, reason = "ignored", event.decision
    shown = views.pick(views.dump(event), "id source kind title deliveries received_at rules_version") | {
        "provider": source and source.provider,
        "action": explained.facts.action if explained else "",
        "state": "routed" if created else state,
        "reason": None if created else reason,
        "verification": event.secret,
        "delivery_key": event.key,
        "digest": digest,
        "last_delivery_at": views.time(event.received_at),
        "body_bytes": size,
        "suspected_replay": event.copy_of is not None,
        "todos": [
            {"todo_id": todo.id, "queue": todo.queue, "rule": todo.rule, "created": created[todo.id]}
            for todo in event.todos
            if todo.id in created
        ],
    }
    if whole:
        shown["trace"] = explained and explained.rules
        shown["headers"] = [] if call.caller.run else list(from_json(headers).items())
        shown["body"] = await webhooks.read_body(call.caller, event.id)
    return shown


@route("GET", "/v1/events", Shared(fields="limit", query="(kind|action|state|since|until|suspected_replay)="))
async def find(call: Call, given: Filter) -> Json:
    events: list[Json] = []
    values = views.pick(vars(given), "source kind since until cursor")
    while rows := await call.query("events", is_copy=given.suspected_replay, limit=PAGE, **values):
        for (id,) in rows:
            with suppress(NotFound):  # an agent sees only the events behind its todos
                event = await _show(call, id)
                if given.action in (None, event["action"]) and given.state in (None, event["state"]):
                    if len(events) == given.limit:
                        return {"events": events, "next_cursor": events[-1]["id"]}
                    events.append(event)
        values["cursor"] = rows[-1][0]
    return {"events": events, "next_cursor": None}


@route("GET", "/v1/events/{id}", Shared())
async def get(call: Call) -> Json:
    return {"event": await _show(call, call.path["id"], whole=True)}


@route("GET", "/v1/events/{id}/raw")
async def get_raw(call: Call) -> Response:
    body = await call.state.webhooks.get_body(call.caller, call.path["id"])
    return Response(body, media_type="application/octet-stream")


@route("POST", "/v1/events/{id}/replay", Shared(keyed=True))
async def replay(call: Call) -> Json:
    """Answer with the todos that this replay created or joined, rather than all that the event has led to."""
    async with once(call, "replay") as record:
        if record.is_finished:
            return {"event": await _show(call, call.path["id"]), "repeated": True}
        before = await call.state.webhooks.get(call.caller, call.path["id"])
        ids = (await call.state.webhooks.replay(call.caller, before.id)).todos
    own = {id for (id,) in await call.query("created_from_event", ids=ids, event_id=before.id)}
    created = own - {todo.id for todo in before.todos}
    return {"event": await _show(call, before.id, replayed={id: id in created for id in ids}), "repeated": False}


@route("POST", "/v1/events/replay")
async def replay_many(call: Call, given: ReplayMany) -> Json:
    call.caller.check_admin()
    if bool(given.ids) == ("since" in given.model_fields_set):
        raise Invalid("give either ids or since", field="ids")
    page, results = {} if given.ids else await find(call, given), []
    for id in given.ids or [event["id"] for event in reversed(page["events"])]:
        try:
            result = await replay(replace(call, path={"id": id}, key=call.key and f"{id} {call.key}"[:256]))
        except Unavailable:
            raise
        except PostroomError as error:
            result = error.as_json()
        results.append({"event_id": id} | result)
    return {"results": results, "next_cursor": page.get("next_cursor")}


@route("POST", "/v1/events/{id}/release")
@route("POST", "/v1/events/{id}/discard")
async def decide_held(call: Call, given: Discard) -> Json:
    raise differences.HELD_EVENTS.error()
