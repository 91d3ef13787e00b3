"""The one gate for readers. Every request with a token or a browser session passes it."""

from starlette.types import Scope

from postroom.core.auth.model import Caller
from postroom.errors import Forbidden

READER_ROUTES = frozenset(
    {
        "/",
        "/changes",
        "/issues",
        "/issues/{name:path}",
        "/runs",
        "/runs/{id}",
        "/runs/{id}.log",
        "/runs/{id}/check",
        "/runs/{id}/diff",
        "/runs/{id}/screenshots/{name}",
        "/runs/{id}/time",
        "/v1/issues",
        "/v1/issues/{name:path}",
        "/v1/runners",
        "/v1/runners/costs",
        "/v1/runs",
        "/v1/runs/{id}",
        "/v1/runs/{id}/log",
        "/v1/runs/{id}/transcript",
    }
)
"""The routes that a reader may GET. Each must leave out what `unattended/runners/status/visibility.py` hides."""
FOR_READER = "postroom.reader"
"""The key in the ASGI scope of a reader's request."""


def admit(caller: Caller, scope: Scope) -> None:
    """Raise Forbidden if a reader asks for anything but a listed route."""
    if not caller.is_reader:
        return
    route = scope.get("route")
    if scope["method"] != "GET" or route is None or route.path not in READER_ROUTES:
        raise Forbidden(f"a reader may only look at issues, runs, logs and costs, and {caller.name} is a reader")
    scope[FOR_READER] = True
