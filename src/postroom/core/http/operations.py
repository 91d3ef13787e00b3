"""The HTTP routes of declared operations."""

import inspect
from collections.abc import Awaitable, Callable, Iterator
from contextlib import contextmanager, nullcontext
from typing import Annotated, Any

from fastapi import Body, Depends, Query, Request, Response
from pydantic_core import to_json

from postroom.core.database_locks import is_joined
from postroom.core.http.busy import BusyRoute
from postroom.core.http.http import while_connected
from postroom.core.http.services import services_of
from postroom.core.http.spool import spool_json
from postroom.core.operations import Operation, Operations, is_model, render
from postroom.errors import Conflict, Contended, Invalid

Identify = Callable[[Request], Awaitable[object]]

MAX_HEADER_KEY = 250
"""A key has at most 256 characters, with the position in a batch."""


def derive_routes(operations: Operations, identify: Identify) -> list[BusyRoute]:
    """Return a route for each operation."""
    return [
        BusyRoute(
            each.path,
            _endpoint(each, identify),
            methods=[each.method],
            status_code=each.status,
            tags=[operations.tag],
            response_model=each.streams or each.signature.return_annotation,
        )
        for each in operations.all
    ]


def _endpoint(operation: Operation, identify: Identify) -> Callable[..., Awaitable[Response]]:
    async def respond(request: Request, arguments: dict[str, Any]) -> Response:
        result = await operation.handler(service=services_of(request).find(operation.service), **arguments)
        if operation.streams:
            return await spool_json(result, operation.status)
        if result is None:
            return Response(status_code=operation.status)
        status = operation.status if not operation.is_new or operation.is_new(result, arguments) else 200
        return Response(to_json(render(result, operation.exclude)), status, media_type="application/json")

    async def endpoint(request: Request, **arguments: Any) -> Response:
        if operation.keyed and "idempotency-key" in request.headers:
            arguments = _add_key(arguments, request.headers["idempotency-key"])
        work = respond(request, arguments)
        with _refusing_at_locks() if operation.joinable and "postroom-joined" in request.headers else nullcontext():
            return await (while_connected(request.receive, work) if operation.waits else work)

    keyword = inspect.Parameter.KEYWORD_ONLY
    parameters = [
        inspect.Parameter("request", keyword, annotation=Request),
        inspect.Parameter("caller", keyword, annotation=Annotated[object, Depends(identify)]),
        *(each.replace(kind=keyword, annotation=_locate(operation, each)) for each in operation.inputs),
    ]
    vars(endpoint)["__signature__"] = inspect.Signature(parameters)
    endpoint.__name__, endpoint.__doc__ = operation.handler.__name__, operation.handler.__doc__
    return endpoint


def _locate(operation: Operation, parameter: inspect.Parameter) -> Any:
    """Return a parameter's type, marked with the part of the request that holds it."""
    if f"{{{parameter.name}" in operation.path:
        return parameter.annotation
    if operation.method == "GET":
        return Annotated[parameter.annotation, Query()]
    return parameter.annotation if is_model(parameter) else Annotated[parameter.annotation, Body(embed=True)]


def _add_key(arguments: dict[str, Any], key: str) -> dict[str, Any]:
    """Give the key to the arguments that have none. The items of a batch get `KEY/0`, `KEY/1` and so on."""
    if not (0 < len(key) <= MAX_HEADER_KEY and key.isprintable()):
        raise Invalid(f"it must have 1 to {MAX_HEADER_KEY} printable characters", field="Idempotency-Key")
    keyed = dict(arguments)
    for name, value in arguments.items():
        if name == "idempotency_key":
            keyed[name] = value or key
        elif isinstance(value, list):
            keyed[name] = [_with_key(item, f"{key}/{position}") for position, item in enumerate(value)]
        elif hasattr(value, "idempotency_key"):
            keyed[name] = _with_key(value, key)
    return keyed


def _with_key(request: Any, key: str) -> Any:
    return request if request.idempotency_key else request.model_copy(update={"idempotency_key": key})


@contextmanager
def _refusing_at_locks() -> Iterator[None]:
    before = is_joined.set(True)
    try:
        yield
    except Contended as error:
        raise Conflict(str(error)) from None
    finally:
        is_joined.reset(before)
