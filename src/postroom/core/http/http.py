"""What every HTTP route has in common: strict JSON, one shape for errors, and clients that leave."""

import asyncio
import re
from collections.abc import AsyncIterable, AsyncIterator, Awaitable, Callable, Coroutine
from typing import Any, TypeVar

from fastapi import FastAPI, Request
from fastapi.exceptions import RequestValidationError
from fastapi.responses import JSONResponse, Response, StreamingResponse
from starlette.datastructures import Headers, MutableHeaders
from starlette.exceptions import HTTPException
from starlette.requests import ClientDisconnect
from starlette.routing import Match
from starlette.types import ASGIApp, Receive, Scope, Send

from postroom.core.http import limits
from postroom.core.http.body import MAX_BODY_S as MAX_BODY_S
from postroom.core.http.body import LimitedRequest, process
from postroom.core.http.lazy import LazyRoute
from postroom.core.http.services import services_of
from postroom.core.http.shape import shape_of
from postroom.core.text import explain, read_json
from postroom.core.version import VERSION_HEADER
from postroom.errors import Forbidden, Invalid, NotFound, PostroomError, Unauthenticated, Unavailable

T = TypeVar("T")
Handler = Callable[[Request], Coroutine[Any, Any, Response]]
Refuse = Callable[[Request, Exception], Awaitable[Response]]

RECHECK_S = 1.0
"""How often an idle stream checks that its token is still valid."""
OPEN_PATHS = ("/hooks/", "/health")
"""These are also called from elsewhere, through a tunnel."""
LOCAL_HOSTS = {"localhost", "postroom.localhost", "127.0.0.1", "[::1]"}
SOCKET_HOSTS = LOCAL_HOSTS | {"postroom"}
METHODS = ("GET", "POST", "PUT", "PATCH", "DELETE")
STATUS = {
    "invalid": 400,
    "unauthenticated": 401,
    "forbidden": 403,
    "not_found": 404,
    "timeout": 408,
    "conflict": 409,
    "check_failed": 409,
    "too_large": 413,
    "rate_limited": 429,
    "unavailable": 503,
}


class LocalOnly:
    """Refuses what web pages of others could have a browser send here: their Host or Origin is not this machine.

    The configured address of the pages counts as this machine.
    Of the port for webhooks, which a tunnel leads to, only the open paths can be reached.
    """

    def __init__(self, app: ASGIApp, hooks_port: int, refuse: Refuse, pages_url: str = "") -> None:
        self.app = app
        self.own_origins = {pages_url} if pages_url else set()
        self.hosts = {_without_port(origin.partition("://")[2]) for origin in self.own_origins}
        self.hooks_port = hooks_port
        self.refuse = refuse

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] == "http" and not scope["path"].startswith(OPEN_PATHS):
            headers = Headers(scope=scope)
            host, origin = headers.get("host", ""), headers.get("origin")
            _, port = scope.get("server") or ("", None)
            allowed = LOCAL_HOSTS if scope.get("client") else SOCKET_HOSTS
            foreign = port == self.hooks_port or _without_port(host) not in allowed | self.hosts
            has_own_origin = origin is None or origin in self.own_origins or origin.partition("://")[2] == host
            if foreign or not has_own_origin:
                refusal = Forbidden(
                    "the request comes from another site", hint="use http://localhost, or set pages_url"
                )
                answer = await (refuse if foreign else self.refuse)(Request(scope), refusal)
                return await answer(scope, receive, send)
        return await self.app(scope, receive, send)


def _without_port(host: str) -> str:
    return re.sub(r":\d+$", "", host).lower()


class StrictRequest(LimitedRequest):
    """A request whose JSON must be unambiguous and within its route's limit."""

    def __init__(self, request: Request, route: "StrictRoute") -> None:
        super().__init__(request.scope, request.receive)
        self.route = route

    async def body(self) -> bytes:
        if not hasattr(self, "_body"):
            is_long = int(self.headers.get("content-length", 0)) > limits.DEFAULT.bytes
            if self.client and (is_long or "transfer-encoding" in self.headers):
                await services_of(self).identify(self)  # spend no memory on a caller without a token
            self._body = await self.read_json_body(limits.ROUTES.get(self.route.path, limits.DEFAULT))
        return self._body

    async def json(self) -> Any:
        body = await self.body()
        return await process(body, lambda: self.route.parse(body))


class StrictRoute(LazyRoute):
    """A route that reads its body with `StrictRequest`, in the way that FastAPI documents."""

    def endpoint_handler(self) -> Handler:
        """Return what validates a request and calls the endpoint."""
        return super().get_route_handler()

    def get_route_handler(self) -> Handler:
        handler = self.endpoint_handler()
        annotation = self.body_field.field_info.annotation if self.body_field else None
        self.shape = shape_of(annotation, closed=self._embed_body_fields)

        async def handle(request: Request) -> Response:
            if self.body_field:  # it is JSON, even if curl calls it a form
                MutableHeaders(scope=request.scope)["content-type"] = "application/json"
            strict = StrictRequest(request, self)
            async with strict.slots:
                response = await handler(strict)
            if isinstance(response, StreamingResponse):
                response.body_iterator = _while_authenticated(request, response.body_iterator)
            return response

        return handle

    def parse(self, body: bytes) -> Any:
        """Return the value of a body for FastAPI; raise Invalid if it is malformed."""
        try:
            value = read_json(body)
        except ValueError as error:
            raise Invalid(f"the body is not usable JSON: {error}") from None
        if self.shape and isinstance(value, dict):
            self.shape.prepare(value)
            if len(body) > limits.DEFAULT.bytes:
                return self._validate(value)
        return value

    def _validate(self, value: dict[str, Any]) -> Any:
        """Build the models of a large body in the parser's thread. FastAPI would do it on the event loop."""
        assert self.body_field
        model, errors = self.body_field.validate(value)
        if errors:
            raise Invalid(explain(errors[0]), field=".".join(map(str, errors[0]["loc"])) or None)
        if self._embed_body_fields:
            return {field.alias: getattr(model, field.name) for field in self.dependant.body_params}
        return model


async def _while_authenticated(request: Request, stream: AsyncIterable[T]) -> AsyncIterator[T]:
    """Pass a stream on, and end it if its token is revoked while it is idle."""
    chunks = aiter(stream)
    while True:
        pending = asyncio.ensure_future(anext(chunks, None))
        try:
            while not (await asyncio.wait([pending], timeout=RECHECK_S))[0]:
                await services_of(request).identify(request)
        except (Unauthenticated, Unavailable):
            return
        finally:
            pending.cancel()
        if (chunk := pending.result()) is None:
            return
        yield chunk


async def while_connected(receive: Receive, work: Coroutine[Any, Any, T]) -> T:
    """Return the outcome of `work`. If the client leaves first, cancel it and raise ClientDisconnect.

    Call it after the body has been read.
    """

    async def disconnected() -> None:
        while (await receive())["type"] != "http.disconnect":
            pass

    working, watching = asyncio.create_task(work), asyncio.create_task(disconnected())
    try:
        await asyncio.wait({working, watching}, return_when=asyncio.FIRST_COMPLETED)
        if not working.done():
            raise ClientDisconnect
        return working.result()
    finally:
        working.cancel()
        watching.cancel()


async def refuse(request: Request, error: Exception) -> Response:
    """Answer any error in the same shape, wherever it was raised."""
    headers = {}
    if isinstance(error, HTTPException) and isinstance(error.__cause__, PostroomError | ClientDisconnect):
        error = error.__cause__  # FastAPI hides why it could not read a body
    match error:
        case PostroomError():
            refusal, status = error, STATUS.get(error.code, 500)
        case RequestValidationError():
            first = error.errors()[0]
            field = ".".join(str(part) for part in first["loc"][1:])
            refusal, status = Invalid(explain(first), field=field or None), 400
        case HTTPException(status_code=405):
            headers["allow"] = ", ".join(_allowed(request))
            refusal, status = Invalid(f"{request.url.path} takes {headers['allow']}"), 405
        case HTTPException(status_code=404):
            refusal, status = NotFound(f"there is no {request.url.path}", hint="GET /openapi.json"), 404
        case HTTPException():
            refusal, status = Invalid(error.detail), error.status_code
        case ClientDisconnect():
            return Response()  # nobody is there to read it
        case _:
            refusal, status = PostroomError("an internal error occurred; the daemon's log has the details"), 500
    if status < 500:
        _release_frames(error)
    if status == 401:
        headers["www-authenticate"] = "Bearer"
    if status in (429, 503):
        headers["retry-after"] = "1"
    return JSONResponse(refusal.as_json(), status, headers=headers)


def _release_frames(error: BaseException | None) -> None:
    """Free a refused body now: reference cycles in tracebacks would keep it until the next garbage collection."""
    while error:
        error.__traceback__ = None
        error = error.__context__


def _allowed(request: Request) -> list[str]:
    """Return the methods that a path takes."""
    scopes = {method: {**request.scope, "method": method} for method in METHODS}
    routes = request.app.routes
    return [
        method for method, scope in scopes.items() if any(route.matches(scope)[0] is Match.FULL for route in routes)
    ]


def add_error_handlers(app: FastAPI, refuse: Refuse) -> None:
    """Let one function answer all errors."""
    for kind in (PostroomError, RequestValidationError, HTTPException, ClientDisconnect, Exception):
        app.add_exception_handler(kind, refuse)


def describe(app: FastAPI) -> dict[str, Any]:
    """Return the OpenAPI document with what FastAPI does not know of our routes: tokens, errors and strict bodies."""
    document = FastAPI.openapi(app)
    components = document["components"]
    components["securitySchemes"] = {"token": {"type": "http", "scheme": "bearer"}}
    document["security"] = [{"token": []}]
    texts = {key: {"type": "string"} for key in ("code", "message", "field", "hint")}
    schema = {"type": "object", "properties": {"error": {"type": "object", "properties": texts}}}
    refusal = {"description": "Why the request was refused", "content": {"application/json": {"schema": schema}}}
    for methods in document["paths"].values():
        for operation in methods.values():
            operation["responses"].pop("422", None)
            operation["responses"]["default"] = refusal
            if any(parameter["name"] == VERSION_HEADER for parameter in operation.get("parameters", ())):
                operation["x-internal"] = True
                operation["tags"] = ["internal"]
    for name, schema in components["schemas"].items():
        if name.startswith("Body_"):
            schema["additionalProperties"] = False
    return document
