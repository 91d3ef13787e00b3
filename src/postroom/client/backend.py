"""What the verbs run on: a daemon's HTTP API, or the same services in this process."""

import asyncio
from collections.abc import AsyncGenerator, Callable
from typing import TYPE_CHECKING, Any, Generic, Protocol, Self, TypeAlias, TypeVar

from postroom.client.encoding import to_fields
from postroom.errors import Invalid, Unavailable

if TYPE_CHECKING:
    import psycopg

T = TypeVar("T")
Fields = dict[str, Any]
Connection: TypeAlias = "psycopg.Connection[Any] | psycopg.AsyncConnection[Any] | Any"
"""Also Django's connection, and SQLAlchemy's session or connection."""


class Backend(Protocol):
    """Performs operations. Each is named after its route, such as `POST /v1/todos/{id}/retry`."""

    @property
    def runs_inline(self) -> bool:
        """Whether another thread may now make calls that wait for nothing, with `core.inline.drive`."""

    async def call(self, route: str, fields: Fields, agent: str | None, connection: "Connection | None") -> Any:
        """Return the route's JSON response. `fields` holds its path, query and body parameters as JSON values."""

    def clone(self) -> Self:
        """Return an unopened backend with the same target and identity."""

    async def open(self) -> None:
        """Prepare for calls. The first call does this too."""

    async def close(self) -> None:
        """Close the connections."""


class Verbs:
    """The base of each group of verbs."""

    _backend: Backend
    _agent: str | None = None

    async def _call(self, route: str, /, **arguments: Any) -> Any:
        return await self._send(route, to_fields(arguments))

    async def _send(self, route: str, fields: Fields, connection: "Connection | None" = None) -> Any:
        try:
            return await self._backend.call(route, fields, self._agent, connection)
        except Invalid as error:
            if error.field:
                error.args = (f"{error.field}: {error}",)
            raise


class PerLoop(Generic[T]):
    """A resource that is opened on first use in each event loop.

    `opener` yields it once. asyncio closes that generator at the end of the loop if the program has not.
    """

    def __init__(self, opener: Callable[[], AsyncGenerator[T, None]]) -> None:
        self.opener = opener
        self.opened: dict[asyncio.AbstractEventLoop, tuple[T, AsyncGenerator[T, None]]] = {}
        self.locks: dict[asyncio.AbstractEventLoop, asyncio.Lock] = {}
        self.is_closed = False

    async def get(self) -> T:
        """Return the running loop's resource."""
        loop = asyncio.get_running_loop()
        if loop not in self.opened:
            for ended in [each for each in list(self.locks) if each.is_closed()]:
                self.locks.pop(ended, None)
                self.opened.pop(ended, None)
            async with self.locks.setdefault(loop, asyncio.Lock()):
                if self.is_closed:
                    raise Unavailable("the client is closed")
                if loop not in self.opened:
                    holder = self.opener()
                    self.opened[loop] = await anext(holder), holder
        return self.opened[loop][0]

    async def close(self) -> None:
        """Close the running loop's resource, and open no other."""
        self.is_closed = True
        if opened := self.opened.pop(asyncio.get_running_loop(), None):
            await opened[1].aclose()
