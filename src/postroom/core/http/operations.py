"""The HTTP routes of declared operations."""

import inspect
from collections.abc import Awaitable, Callable, Iterator
from contextlib import contextmanager, nullcontext
from typing import Annotated, Any

from fastapi import Body, Depends, Query, Request, Response
from pydantic_core import to_json

from postroom.core.http.busy import BusyRoute
from postroom.core.http.http import while_connected
from postroom.core.http.services import services_of
from postroom.core.http.spool import spool_json
from postroom.core.locks import is_joined
from postroom.core.operations import Operation, Operations, is_model, render
from postroom.errors import Conflict, Contended

Identify = Callable[[Request], Awaitable[object]]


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


@contextmanager
def _refusing_at_locks() -> Iterator[None]:
    before = is_joined.set(True)
    try:
        yield
    except Contended as error:
        raise Conflict(str(error)) from None
    finally:
        is_joined.reset(before)
