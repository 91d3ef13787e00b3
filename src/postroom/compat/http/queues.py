"""Queues with their settings and depths."""

import math
import time
from collections import defaultdict
from typing import Annotated

from pydantic import Field

from postroom.compat.http.claims import Ttl
from postroom.compat.http.route import Call, Fields, Json, Shared, route, validate
from postroom.core.fields import QueueName
from postroom.errors import NotFound
from postroom.queue.queues.model import KEEP_DEAD_S, KEEP_DONE_S, MaxAttempts, Queue, QueueChanges

DEFAULTS = {
    "lease_s": 0,
    "max_attempts": 5,
    "max_in_flight": 0,
    "backoff_s": 30,
    "backoff_cap_s": 900,
    "keep_done_s": KEEP_DONE_S,
    "keep_dead_s": KEEP_DEAD_S,
}
DEPTHS = {"running": "claimed", "failed": "parked", "dead": "dead"}
EMPTY: Json = {"pending": 0, "claimed": 0, "parked": 0, "dead": 0, "oldest_pending_age_s": None}


class Name(Fields):
    name: QueueName


class Settings(Fields):
    paused: bool | None = None
    lease_s: Ttl | None = None
    max_attempts: MaxAttempts | None = None
    max_in_flight: Annotated[int, Field(ge=1, le=100_000)] | None = None
    backoff_s: float | None = None
    backoff_cap_s: float | None = None
    keep_done_s: float | None = None
    keep_dead_s: float | None = None


def _settings(name: str, queue: Queue | None) -> Json:
    """Null stands for a default."""
    values = vars(queue) | {"max_in_flight": queue.max_running} if queue else DEFAULTS
    shown = {key: None if values[key] == default else values[key] for key, default in DEFAULTS.items()}
    return {"name": name, "paused": bool(queue and queue.paused)} | shown


async def _depths(call: Call) -> defaultdict[str, Json]:
    depths: defaultdict[str, Json] = defaultdict(EMPTY.copy)
    for name, state, count, oldest_at in await call.state.database.run("status.queues"):
        depths[name][DEPTHS.get(state, "pending")] += count
        if oldest_at:
            depths[name]["oldest_pending_age_s"] = max(0, round(time.time() - oldest_at / 1000, 3))
    return depths


@route("GET", "/v1/queues", Shared())
async def find(call: Call) -> Json:
    depths, queues = await _depths(call), call.state.queues.list_queues(call.caller)
    return {"queues": [_settings(queue.name, queue) | depths[queue.name] for queue in queues]}


@route("GET", "/v1/queues/{name:path}")
async def get(call: Call) -> Json:
    name = validate(Name, dict(call.path)).name
    if not call.caller.may_use(name):
        raise NotFound(f"there is no queue {name}", field="name")
    return {"queue": _settings(name, call.state.queues.known.get(name)) | (await _depths(call))[name]}


@route("PUT", "/v1/queues/{name:path}")
async def put(call: Call, given: Settings) -> Json:
    name = validate(Name, dict(call.path)).name
    values = vars(given) | {key: DEFAULTS.get(key, False) for key in call.nulls}
    values["max_running"] = values.pop("max_in_flight")
    values |= {key: math.ceil(values[key]) for key in ("lease_s", "keep_done_s", "keep_dead_s") if values[key]}
    changes = validate(QueueChanges, values)
    return {"queue": _settings(name, await call.state.queues.update(call.caller, name, changes))}
