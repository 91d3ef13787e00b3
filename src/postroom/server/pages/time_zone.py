"""The time zone in which pages are drawn: the one that `app.js` has put into a cookie, or else the daemon's."""

from contextvars import ContextVar
from datetime import datetime
from zoneinfo import ZoneInfo

from starlette.requests import HTTPConnection
from starlette.types import ASGIApp, Receive, Scope, Send

from postroom.core.fields import to_datetime
from postroom.core.machine import local_timezone
from postroom.queue.schedules.timing import find_zone

COOKIE = "postroom-zone"
_zone: ContextVar[ZoneInfo | None] = ContextVar("zone", default=None)


class UseBrowserZone:
    """Middleware that sets the zone for the length of a request."""

    def __init__(self, app: ASGIApp) -> None:
        self._app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] == "http":
            name = HTTPConnection(scope).cookies.get(COOKIE)
            _zone.set(find_zone(name) if name else None)
        await self._app(scope, receive, send)


def local_time(milliseconds: float) -> datetime:
    """Return a time as the reader's clock shows it."""
    return to_datetime(int(milliseconds)).astimezone(_zone.get())


def zone_name() -> str:
    """Return the IANA name of the reader's zone."""
    zone = _zone.get()
    return zone.key if zone else local_timezone()
