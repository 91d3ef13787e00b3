"""The backend that calls a daemon: it makes calls idempotent, and joins concurrent ones."""

from collections.abc import AsyncGenerator
from functools import partial
from typing import Any, Self
from urllib.parse import quote, urlencode

from pydantic_core import to_json

from postroom.client.backend import Connection, Fields, PerLoop
from postroom.client.encoding import encode
from postroom.client.joining import Joiner
from postroom.client.transport import Transport
from postroom.core.ids import new_id
from postroom.errors import Invalid, read_error

CREATE = "POST /v1/todos"
CREATE_MANY = "POST /v1/todos/batch"
JOINED = {"postroom-joined": "true"}
"""The daemon then refuses a batch that would wait for a lock."""
KEYS = {
    "POST /v1/plans": ("key", "pk"),
    CREATE: ("id", "td"),
    "POST /v1/todos/claim": ("claim_key", "ck"),
    "POST /v1/messages": ("id", "msg"),
}
"""The field that makes a route idempotent, and the prefix of its generated value."""
OUTCOMES = {
    "POST /v1/todos/{id}/complete": "done",
    "POST /v1/todos/{id}/fail": "failed",
    "POST /v1/todos/{id}/release": "released",
}
IDEMPOTENT = {
    *KEYS,
    *OUTCOMES,
    CREATE_MANY,
    "POST /v1/todos/outcomes",
    "POST /v1/todos/heartbeats",
    "POST /v1/todos/{id}/claim",
    "POST /v1/todos/{id}/ask",
    "POST /v1/todos/{id}/cancel",
    "POST /v1/messages/{id}/ack",
    "PATCH /v1/queues/{name}",
    "POST /v1/plans/{id}/cancel",
    "PUT /v1/schedules/{name}",
    "POST /v1/reservations",
    "POST /v1/reservations/release",
}


class Remote:
    """A `Backend` over HTTP."""

    runs_inline = False

    def __init__(self, transport: Transport) -> None:
        self.transport = transport
        self.joiners = PerLoop(_joiners)

    def clone(self) -> Self:
        return type(self)(self.transport.clone())

    async def open(self) -> None:
        """Connections are made as calls need them."""

    async def close(self) -> None:
        await self.joiners.close()
        await self.transport.close()

    async def call(self, route: str, fields: Fields, agent: str | None, connection: "Connection | None") -> Any:
        if connection is not None:
            raise Invalid("a daemon cannot join your transaction", field="connection", hint="use postroom.connect(url)")
        if route in KEYS:
            key, prefix = KEYS[route]
            fields.setdefault(key, new_id(prefix))
        elif route == CREATE_MANY:
            for todo in fields["todos"]:
                todo.setdefault("id", new_id("td"))
        if route == CREATE:
            send, item = self._create_all, fields
        elif route in OUTCOMES:
            send, item = self._finish_all, fields | {"outcome": OUTCOMES[route]}
        else:
            return await self._request(route, fields, agent)
        joiners = await self.joiners.get()
        if (send, agent) not in joiners:
            joiners[send, agent] = Joiner(partial(send, agent))
        return await joiners[send, agent].submit(_dump(item), partial(self._request, route, fields, agent))

    async def _request(self, route: str, fields: Fields, agent: str | None) -> Any:
        method, path = route.split()
        if name := path.partition("{")[2].partition("}")[0]:
            fields = dict(fields)
            path = path.format_map({name: _segment(name, fields.pop(name, None))})
        if method == "GET" and fields:
            path += "?" + urlencode(fields, errors="replace")
        body = None if method in ("GET", "DELETE") else _dump(fields)
        wait_s = fields.get("wait_s")
        return await self.transport.request(
            method,
            path,
            body,
            agent=agent,
            idempotent=method == "GET" or route in IDEMPOTENT,
            wait_s=max(wait_s, 0) if isinstance(wait_s, int | float) else 0,
        )

    async def _create_all(self, agent: str | None, items: list[bytes]) -> Any:
        body = b'{"todos":[%b]}' % b",".join(items)
        return await self.transport.request(
            "POST", "/v1/todos/batch", body, agent=agent, idempotent=True, headers=JOINED
        )

    async def _finish_all(self, agent: str | None, items: list[bytes]) -> Any:
        body = b'{"return_todos":true,"outcomes":[%b]}' % b",".join(items)
        response = await self.transport.request(
            "POST", "/v1/todos/outcomes", body, agent=agent, idempotent=True, headers=JOINED
        )
        return [todo or read_error(error) for todo, error in zip(response["todos"], response["results"], strict=True)]


async def _joiners() -> AsyncGenerator[dict[object, Joiner], None]:
    yield {}


def _segment(name: str, value: Any) -> str:
    """Quote a path parameter; raise Invalid if it would lead to another route."""
    if not isinstance(value, str) or not value.strip(".") or (name == "id" and "/" in value):
        raise Invalid(f"{value!r:.100} is not a valid {name}", field=name)
    return quote(value, safe="", errors="replace")


def _dump(fields: Fields) -> bytes:
    try:
        return to_json(fields)
    except ValueError:  # half a surrogate pair, which the daemon replaces or refuses by name
        return encode(fields).encode()
