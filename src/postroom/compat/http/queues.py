"""Queues with their settings and depths."""

import math
import time
from collections import defaultdict
from typing import Annotated

from pydantic import Field

from postroom.compat.http import differences, views
from postroom.compat.http.claims import Ttl
from postroom.compat.http.route import Call, Fields, Json, Shared, route, validate
from postroom.errors import NotFound
from postroom.fields import QueueName
from postroom.queues.model import MaxAttempts, Queue, QueueChanges

FIXED = {"backoff_s": 30, "backoff_cap_s": 900, "keep_done_s": 14 * 86_400, "keep_dead_s": 90 * 86_400}
DEFAULTS = {"paused": False, "lease_s": 0, "max_attempts": 5, "max_in_flight": 0}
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
    shown = views.pick(vars(queue) if queue else {}, " ".join(Settings.model_fields))
    if shown["max_attempts"] == DEFAULTS["max_attempts"]:
        shown["max_attempts"] = None
    return {"name": name} | shown | {"paused": bool(shown["paused"]), "max_in_flight": queue and queue.max_running}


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
    for key, fixed in FIXED.items():
        if getattr(given, key) not in (None, fixed):
            raise differences.QUEUE_SETTINGS.error(key)
    values = vars(given) | {key: DEFAULTS.get(key) for key in call.nulls}
    changes = QueueChanges(
        paused=values["paused"],
        lease_s=values["lease_s"] and math.ceil(values["lease_s"]),
        max_attempts=values["max_attempts"],
        max_running=values["max_in_flight"],
    )
    return {"queue": _settings(name, await call.state.queues.update(call.caller, name, changes))}
