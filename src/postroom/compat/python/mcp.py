"""`mount`, with which release 0.3 served MCP tools in a FastAPI app."""

from collections.abc import Awaitable, Callable
from types import SimpleNamespace
from typing import Any

from fastapi import FastAPI, Request
from starlette.routing import Route
from starlette.types import Receive, Scope, Send

from postroom.core.http.limits import Admission
from postroom.core.http.mcp import ToolServer


def mount(app: FastAPI, server: ToolServer, identify: Callable[[Request], Awaitable[Any]]) -> None:
    """Serve the tools at `/mcp` to callers that `identify` knows, while `server.session_manager` runs."""
    if not hasattr(app.state, "services"):
        app.state.services = SimpleNamespace(admission=Admission())
    serve = server.as_app()

    class Endpoint:
        async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
            request = Request(scope)
            request.state.caller = await identify(request)
            await serve(scope, receive, send)

    app.router.routes.insert(0, Route("/mcp", Endpoint(), methods=["POST"]))  # routes are tried in order
