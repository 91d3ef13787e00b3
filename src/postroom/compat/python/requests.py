"""Calls the routes of 0.1 in `compat.http`: through the daemon, or directly for an embedded client."""

from types import SimpleNamespace
from typing import Any
from urllib.parse import quote, urlencode

from postroom.client.encoding import encode, to_fields
from postroom.client.remote import Remote
from postroom.compat.python.errors import from_dict
from postroom.errors import Invalid, NotFound, PostroomError

PREFIX = "/v0.1"
KEYS = ("claim_key", "idempotency_key", "lease_id", "msg_id")
"""The fields that make a request safe to repeat."""


async def request(
    client: Any, method: str, /, *segments: str, request_id: str | None = None, nulls: Any = (), **fields: Any
) -> Any:
    """Return the JSON response. A field's name may end with `_`; None is sent only for the names in `nulls`."""
    if not all(
        isinstance(each, str) and each.strip(".") and ("/" not in each or "queues" in segments) for each in segments
    ):
        raise NotFound("there is no such id or name", field="id")
    if request_id is not None and not (
        isinstance(request_id, str) and request_id.isascii() and request_id.isprintable()
    ):
        raise Invalid("request_id must be printable ASCII", field="request_id")
    values = dict.fromkeys(nulls) | to_fields({name.removesuffix("_"): value for name, value in fields.items()})
    if segments[0] == "todos" and not isinstance(client._backend, Remote):  # 0.1 embedded nothing else
        return await _call_directly(client, method, "/".join(("/v1", *segments)), values, request_id)
    path = "/".join((PREFIX, "v1", *(quote(each, safe="", errors="replace") for each in segments)))
    return await client._transport.request(
        method,
        f"{path}?{urlencode(values, errors='replace')}" if method == "GET" else path,
        None if method == "GET" else encode(values).encode(),
        agent=client._agent,
        headers={"idempotency-key": request_id} if request_id else None,
        idempotent=method not in ("POST", "PATCH") or bool(request_id or values.keys() & KEYS),
        wait_s=max(wait_s, 0) if isinstance(wait_s := values.get("wait_s"), int | float) else 0,
    )


async def _call_directly(client: Any, method: str, path: str, values: dict[str, Any], key: str | None) -> Any:
    from postroom.compat.http.route import Call, bind, find_route
    from postroom.core.streams import has_streams, render_whole

    found = find_route(method, path)
    assert found
    route, parameters = found
    services = await client._backend.get_services()
    state = SimpleNamespace(**vars(services) | {"queues": services.todos.queues})
    caller = await services.identify(client._agent or client._backend.name)
    try:
        answer = await bind(route.handler, Call(state=state, caller=caller, path=parameters, key=key), values)()
        return await render_whole(answer) if has_streams(answer) else answer
    except PostroomError as error:
        raise from_dict(error.as_json()["error"]) from None
