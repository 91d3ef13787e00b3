"""`Idempotency-Key`: for 24 hours, a token's request with the same key takes effect once."""

import hashlib
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager
from dataclasses import dataclass
from typing import Any

from pydantic_core import from_json, to_json

from postroom.compat.http.route import Call
from postroom.errors import Conflict, Invalid, PostroomError, Unavailable


@dataclass(kw_only=True)
class Record:
    ids: list[Any]
    """The ids that the first request reserved, or what it stored here before it finished."""
    is_finished: bool = False


@asynccontextmanager
async def once(call: Call, *request: object, ids: Sequence[str] = ()) -> AsyncIterator[Record]:
    """Provide the record of a request; raise Conflict if the key belongs to a different request.

    A repeat of an unfinished request runs again with the same reserved ids, so a crash or race creates no duplicate.
    """
    if call.key is None:
        yield Record(ids=list(ids))
        return
    if not (0 < len(call.key) <= 256 and call.key.isprintable()):
        raise Invalid("the key must have 1 to 256 printable characters", field="request_id")
    key = {"token": call.caller.run.id if call.caller.run else call.caller.token, "key": call.key}
    digest = hashlib.sha256(to_json([call.path, sorted(call.nulls), request])).hexdigest()
    await call.query("forget_keys")
    [(known, reserved, is_finished)] = await call.query("reserve_key", digest=digest, ids=to_json(ids).decode(), **key)
    if known != digest:
        raise Conflict(f"the key {call.key} was used for a different request", field="request_id")
    record = Record(ids=from_json(reserved), is_finished=bool(is_finished))
    try:
        yield record
    except PostroomError as error:
        if not isinstance(error, Unavailable):  # whose outcome is unknown
            await call.query("free_key", **key)
        raise
    await call.query("finish_key", ids=to_json(record.ids).decode(), **key)
