"""Fit results into 24 KiB, with 0.1's markers for reading the rest."""

from bisect import bisect_right
from collections.abc import Iterable
from itertools import accumulate
from typing import Any

from pydantic_core import to_json

from postroom.compat.http.views import Json, pick
from postroom.core.http.mcp import MAX_ANSWER
from postroom.errors import Invalid

ROOM = MAX_ANSWER - 1024
HEAD = "id from to channel kind priority reply_to created_at"
DELIVERY = """mailbox carrier endpoint_id state attempts next_attempt_at reason last_failure_reason deferred_reason
delivered_at acknowledged_at"""
JSON_FIELDS = ("history", "result", "payload")


def size(value: Any) -> int:
    return len(to_json(value))


def present(values: Json) -> Json:
    return {key: value for key, value in values.items() if value is not None}


def _prefix(text: str, room: int) -> str:
    """Return the longest prefix that takes at most `room` bytes as JSON."""
    return text[: bisect_right(range(1, min(len(text), room) + 1), room, key=lambda end: size(text[:end]))]


def leading(items: Iterable[Json], room: int = ROOM) -> list[Json]:
    """Return the first items that fit, and at least one."""
    items = list(items)
    return items[: bisect_right(list(accumulate(size(item) + 1 for item in items)), room) or 1]


def part(text: str, *, id: str, field: str, offset: int) -> Json:
    if offset > len(text):
        raise Invalid(f"the text has only {len(text)} characters", field="offset")
    piece = _prefix(text[offset:], ROOM)
    end = offset + len(piece)
    position = {"offset": offset, "next_offset": end if end < len(text) else None, "length": len(text)}
    return {"part": {"id": id, "field": field, "text": piece} | position}


def text_of(todo: Json, field: str) -> str:
    return "" if todo[field] is None else to_json(todo[field]).decode() if field in JSON_FIELDS else todo[field]


def line(todo: Json) -> Json:
    return present(todo | dict.fromkeys((*JSON_FIELDS, "lease_id")) | {"error": todo["error"] and todo["error"][:200]})


def whole(todo: Json, room: int = ROOM) -> Json:
    """Truncate the largest fields until the todo fits."""
    shown = dict(todo)
    for field in sorted((*JSON_FIELDS, "error", "title", "idempotency_key"), key=lambda field: -size(todo[field])):
        if size(shown) <= room:
            break
        shown["whole"] = "call get_todo with a field and its offset from rest"
        shown |= {f"{field}_truncated": True} if field in JSON_FIELDS else {"cut": [*shown.get("cut", ()), field]}
        kept = "" if field == "history" else _prefix(text_of(todo, field), room - size(shown | {field: ""}) - 64)
        shown[field] = [] if field == "history" else kept + "…"
        shown.setdefault("rest", {})[field] = len(kept)
    return shown


def letter(message: Json, room: int = ROOM) -> Json:
    state = message.get("delivery", {}).get("state")
    shown = present(pick(message, f"{HEAD} payload handed_off_at read") | {"state": state})
    if size(shown) > room:
        kept = _prefix(shown["payload"], room - 1024)
        shown |= {"payload": kept + "…", "payload_truncated": True, "rest": len(kept)}
        shown["whole"] = "call swarm_read with this id, and rest as offset"
    return shown


def deliveries(message: Json) -> list[Json]:
    return [present(pick(each, DELIVERY)) for each in message["deliveries"]]


def receipt(message: Json, room: int = ROOM) -> Json:
    shown = present(pick(message, HEAD)) | {"deliveries": leading(deliveries(message), room - 1024)}
    if left_out := len(message["deliveries"]) - len(shown["deliveries"]):
        shown |= {"deliveries_left_out": left_out, "whole": "call swarm_read with this id and field=deliveries"}
    return shown
