"""How a route or tool reaches the daemon's services, whose class is in a higher package."""

from collections.abc import Awaitable, Callable
from typing import Protocol, TypeVar

from starlette.requests import Request

from postroom.core.http.limits import Admission

T = TypeVar("T")


class Provider(Protocol):
    """What every part may know of `server.services.Services`."""

    port: int
    admission: Admission
    identify: Callable[[Request], Awaitable[object]]
    """Raises Unauthenticated for a request without a valid token."""

    def find(self, kind: type[T]) -> T:
        """Return the one service of a class."""


def services_of(request: Request) -> Provider:
    """Return the services of the daemon that got a request."""
    services: Provider = request.app.state.services
    return services
