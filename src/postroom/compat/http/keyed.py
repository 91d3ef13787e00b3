"""`Idempotency-Key` on a request in today's form. 0.2 ignored the header, so it only makes an exact repeat harmless."""

import hashlib
import json
from collections.abc import Awaitable, Callable
from dataclasses import replace

from fastapi import Response

from postroom.compat.http.idempotency import once
from postroom.compat.http.route import Call
from postroom.core.http.body import process
from postroom.core.ids import new_id
from postroom.core.text import read_json
from postroom.errors import Invalid


async def serve_once(call: Call, path: str, body: bytes, serve: Callable[[bytes], Awaitable[Response]]) -> Response:
    """A repeated create is served again with the ids of the first. Any other repeat gets the stored response."""
    try:
        value = await process(body, lambda: read_json(body or b"{}"))
    except ValueError as error:
        raise Invalid(f"the body is not usable JSON: {error}") from None
    match path, value:
        case "/v1/todos", dict():
            new = [value]
        case "/v1/todos/batch", {"todos": list(todos)} if len(todos) <= 1000:
            new = [todo for todo in todos if isinstance(todo, dict)]
        case _:
            new = []
    key = hashlib.sha256(repr((call.key, path, body)).encode()).hexdigest()
    async with once(replace(call, key=key), ids=[new_id("td") for _ in new]) as record:
        if new:
            for todo, id in zip(new, record.ids, strict=True):
                todo["id"] = todo.get("id") or id
            return await serve(json.dumps(value).encode())
        if record.ids:
            content, status = record.ids
            return Response(content, status, media_type="application/json")
        response = await serve(body)
        if response.status_code < 300:
            record.ids = [bytes(response.body).decode(), response.status_code]
        return response
