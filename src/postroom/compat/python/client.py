"""The client's methods of 0.1. A call with an argument that only 0.1 had goes to that release's route."""

import secrets
from collections import OrderedDict
from collections.abc import Awaitable, Iterable
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Any

from postroom.client import Client
from postroom.client.encoding import encode, to_rows
from postroom.client.model import Todo, TodoPage, TodoState
from postroom.client.remote import Remote
from postroom.compat.python.errors import from_dict
from postroom.compat.python.extend import extend, given
from postroom.compat.python.model import UNSET, ClaimNext, OutcomeItem, OutcomeResult, read_todo
from postroom.compat.python.requests import request
from postroom.errors import Conflict, NotFound, PostroomError

Desk = Client

BATCH_BYTES = 1024 * 1024
MAX_REMEMBERED = 1000
"""How many outcomes a client remembers, for `Ended.replayed`."""


@dataclass(frozen=True)
class Address:
    base: str
    socket: str | None
    token: str | None = field(repr=False)

    def __str__(self) -> str:
        return f"unix://{self.socket}" if self.socket else self.base


@extend(Client)
class _Client:
    def __init__(
        self: Any,
        *values: Any,
        url: Any = None,
        transport: Any = None,
        keys: Any = None,
        jitter: Any = None,
        **fields: Any,
    ) -> None:
        _Client.__init__(self, *values, **given(daemon=url), **fields)
        if transport:
            import httpx2

            http = self.http
            self.http = httpx2.AsyncClient(
                base_url=http.base_url, headers=http.headers, timeout=http.timeout, transport=transport
            )

    @property
    def address(self: Any) -> Address:
        socket = self._transport.socket
        return Address(self._transport.base_url, socket and socket.removeprefix("//"), self.daemon.token or None)

    @property
    def post(self) -> Any:
        from postroom.compat.python.post import ClientPost

        return ClientPost(self)

    def stream(self: Any, wanted: Any = None) -> Any:
        from postroom.compat.python.stream import HappeningFilter, follow

        return follow(self, wanted or HappeningFilter())

    async def create(self, queue: str, title: str, **fields: Any) -> Any:
        if _is_old(fields, "worker", "request_id"):
            return _todo(await request(self, "POST", "todos", queue=queue, title=title, **fields))
        return await _Client.create(self, queue, title, **fields)

    async def create_many(self, todos: Any, **fields: Any) -> Any:
        if _is_old(fields, "worker", "request_id"):
            rows = [given(**(todo if isinstance(todo, dict) else vars(todo))) for todo in todos]
            results = (await request(self, "POST", "todos", "batch", todos=rows, **fields))["results"]
            return [from_dict(each["error"]) if "error" in each else _todo(each) for each in results]
        return await _Client.create_many(self, todos, **fields)

    async def list_todos(self, **fields: Any) -> Any:
        if _is_old(fields) or fields.get("state") in ("parked", "cancelled"):
            page = await request(self, "GET", "todos", **fields)
            return TodoPage(page, todos=list(map(read_todo, page["todos"])))
        return await _Client.list_todos(self, **fields)

    async def claim_next(self, queues: Any = (), **fields: Any) -> Any:
        if _is_old(fields, "ttl_s", "worker"):
            queues = [queues] if isinstance(queues, str) else queues
            claimed = await request(self, "POST", "todos", "claim", queues=queues, **_with_claim_key(fields))
            return list(map(read_todo, claimed["todos"]))
        return await _Client.claim_next(self, queues, **fields)

    async def claim(self, id: Any, **fields: Any) -> Any:
        if _is_old(fields, "ttl_s", "worker", "claim_key"):
            return _todo(await request(self, "POST", "todos", _id(id), "claim", **_with_claim_key(fields)))
        return await _explained(self, id, _Client.claim(self, id, **fields))

    async def heartbeat(self, *values: Any, **fields: Any) -> Any:
        is_old = isinstance(values[0], str) if values else "id" in fields
        return await (_heartbeat if is_old else _Client.heartbeat)(self, *values, **fields)

    async def complete(self, id: Any, lease_id: str | None = None, **fields: Any) -> Any:
        return await _end(self, "complete", id, lease_id, fields)

    async def release(self, id: Any, lease_id: str | None = None, **fields: Any) -> Any:
        return await _end(self, "release", id, lease_id, fields)

    async def fail(self, id: Any, lease_id: str | None = None, **fields: Any) -> Any:
        if _is_old(fields, "error", "retry_in_s"):
            if isinstance(id, dict):
                id, lease_id = id["id"], lease_id or id["lease_id"]
            lease_id = await _lease_id(self, id, lease_id)
            return _todo(await request(self, "POST", "todos", id, "fail", lease_id=lease_id, **fields))
        return await _end(self, "fail", id, lease_id, fields)

    async def outcomes(self: Any, items: Iterable[OutcomeItem], claim: ClaimNext | None = None) -> Any:
        rows = [_in_seconds(item) | {"lease_id": await _lease_id(self, item.id, item.lease_id)} for item in items]
        results = []
        for batch in _batches(rows):
            results += (await request(self, "POST", "todos", "outcomes", items=batch))["results"]
        claimed = []
        if claim:
            with suppress(PostroomError):  # the outcomes are stored, so their results must be returned
                claimed = await self.claim_next(**vars(claim))
        return list(map(_outcome_result, results)), claimed

    async def retry(self, id: Any, **fields: Any) -> Any:
        return await _change(self, "retry", id, fields)

    async def cancel(self, id: Any, **fields: Any) -> Any:
        return await _change(self, "cancel", id, fields)

    async def update(self: Any, id: Any, **fields: Any) -> Any:
        fields = {name: value for name, value in fields.items() if value is not UNSET}
        nulls = [name for name in ("payload", "assignee", "available_at") if fields.get(name, UNSET) is None]
        if nulls or _is_old(fields, "available_at", "request_id"):
            await request(self, "PATCH", "todos", _id(id), nulls=nulls, **fields)
            return await self.get(id)
        return await _explained(self, id, _Client.update(self, id, **fields))

    async def queues(self) -> Any:
        return await request(self, "GET", "queues")

    async def queue(self, name: str) -> Any:
        return (await request(self, "GET", "queues", name))["queue"]

    async def put_queue(self, name: str, **settings: Any) -> Any:
        return await request(self, "PUT", "queues", name, nulls=settings, **settings)

    async def event(self, id: str) -> Any:
        return await request(self, "GET", "events", id)

    async def trace(self, id: str) -> Any:
        return await request(self, "GET", "trace", id)


def _is_old(fields: dict[str, Any], *names: str) -> bool:
    """Return whether a call has one of these arguments, or an assignee of the form TOKEN/WORKER."""
    return not fields.keys().isdisjoint(names) or ("assignee" in fields and "/" in str(fields["assignee"]))


def _id(todo: Any) -> Any:
    return todo["id"] if isinstance(todo, dict) else todo


def _with_claim_key(fields: dict[str, Any]) -> dict[str, Any]:
    return {"claim_key": secrets.token_urlsafe(12)} | given(**fields)


def _todo(response: dict[str, Any]) -> Todo:
    return read_todo(response.pop("todo"), **response)


async def _lease_id(client: Any, id: str, lease_id: str | None) -> str | None:
    """An embedded client of 0.1 could leave out the lease of a todo that it held."""
    if lease_id is None and not isinstance(client._backend, Remote):
        with suppress(NotFound):
            lease_id = (await request(client, "GET", "todos", id))["todo"].get("lease_id")
    return lease_id


async def _heartbeat(client: Any, id: str, lease_id: str | None = None, *, ttl_s: float | None = None) -> Todo:
    lease_id = await _lease_id(client, id, lease_id)
    return _todo(await request(client, "POST", "todos", id, "heartbeat", lease_id=lease_id, ttl_s=ttl_s))


async def _end(client: Any, verb: str, id: Any, lease_id: str | None, fields: dict[str, Any]) -> Any:
    end = getattr(_Client, verb)
    if not isinstance(id, str):
        return await end(client, id, lease_id, **fields)
    lease_id = await _lease_id(client, id, lease_id)
    todo = await _explained(client, id, end(client, id, lease_id, **fields))
    ended = vars(client).setdefault("_ended", OrderedDict())
    todo.replayed = (id, lease_id) in ended
    ended[id, lease_id] = None
    if len(ended) > MAX_REMEMBERED:
        ended.popitem(last=False)
    return todo


async def _change(client: Any, verb: str, id: Any, fields: dict[str, Any]) -> Any:
    if _is_old(fields, "request_id"):
        return _todo(await request(client, "POST", "todos", _id(id), verb, **fields))
    return await _explained(client, id, getattr(_Client, verb)(client, id, **fields))


async def _explained(client: Any, id: Any, call: Awaitable[Todo]) -> Any:
    """Add the todo's state to the `details` of a conflict."""
    try:
        return await call
    except Conflict as error:
        with suppress(PostroomError):
            todo = await client.get(id)
            vars(error)["details"] |= {name: todo[name] for name in ("state", "owner", "lease_expires_at")}
        raise


def _in_seconds(item: OutcomeItem) -> dict[str, Any]:
    row = given(**vars(item))
    for name in row.keys() & {"retry_in_ms", "delay_ms"}:
        row[name.replace("_ms", "_s")] = row.pop(name) / 1000
    return row


def _batches(rows: list[dict[str, Any]]) -> list[list[dict[str, Any]]]:
    """Halve a list until each part fits into one request."""
    if (half := len(rows) // 2) and len(encode(to_rows("items", rows))) > BATCH_BYTES:
        return _batches(rows[:half]) + _batches(rows[half:])
    return [rows]


def _outcome_result(view: dict[str, Any]) -> OutcomeResult:
    if "error" in view:
        return OutcomeResult(id=view["id"], error=from_dict(view["error"]))
    return OutcomeResult(id=view["id"], state=TodoState(view["state"]), replayed=view["replayed"])
