"""The asynchronous client. Its verbs are in the modules of this package, which need nothing of the server."""

import os
import sys
from contextlib import suppress
from pathlib import Path
from types import TracebackType
from typing import TYPE_CHECKING, Any, Self

from postroom.client.backend import Backend
from postroom.client.claims import ClaimVerbs
from postroom.client.encoding import encode
from postroom.client.messages import MessageVerbs
from postroom.client.model import Todo
from postroom.client.plans import PlanVerbs
from postroom.client.queues import QueueVerbs
from postroom.client.remote import Remote
from postroom.client.reservations import ReservationVerbs
from postroom.client.schedules import ScheduleVerbs
from postroom.client.transport import MAX_WAIT_S, Transport
from postroom.core import caller
from postroom.core.address import Daemon, find_daemon
from postroom.core.files import expand_path
from postroom.errors import Invalid, PostroomError

if TYPE_CHECKING:
    import httpx2

__all__ = ["Client", "Todo", "encode"]


class Client(ClaimVerbs, QueueVerbs, PlanVerbs, ScheduleVerbs, MessageVerbs, ReservationVerbs):
    """An asynchronous client of a daemon. Use it with `async with`, or call `aclose`.

    Args:
        daemon: The daemon's URL. By default `POSTROOM_URL`, or else this user's local daemon.
        token: By default `POSTROOM_TOKEN`. The local admin token is the fallback, but not for a remote URL given here.
        name: The agent name to work under. By default `POSTROOM_AGENT`, or else the token's name.
        socket: The path of the daemon's Unix socket, instead of a URL.
        timeout: Seconds that a request may take, besides the time that it was asked to wait.
    """

    _is_view = False

    def __init__(
        self,
        daemon: Daemon | str | None = None,
        token: str | None = None,
        *,
        name: str | None = None,
        socket: str | Path | None = None,
        timeout: float = 30,
    ) -> None:
        for field, is_valid, expected in (
            ("daemon", isinstance(daemon, Daemon | str | None), "a URL"),
            ("token", isinstance(token, str | None), "a string"),
            ("name", isinstance(name, str | None), "a string"),
            ("socket", isinstance(socket, str | os.PathLike | None), "a path"),
            ("timeout", isinstance(timeout, int | float) and timeout > 0, "a positive number of seconds"),
        ):
            if not is_valid:
                raise Invalid(f"{field} must be {expected}", field=field)
        # Under `postroom run` the agent's name is inherited, so the daemon must check which process is calling.
        identity = caller.headers() if not (daemon or socket or name) and caller.LAUNCH in os.environ else {}
        if not isinstance(daemon, Daemon):
            daemon = find_daemon(f"unix:{expand_path(socket)}" if socket else daemon)
        daemon = daemon._replace(token=token or daemon.token, agent=name or daemon.agent)
        if not daemon.url.startswith(("http://", "https://", "unix:")):
            hint = "to open a database, use postroom.connect(url)"
            raise Invalid("a daemon's URL starts with http://, https:// or unix:", field="daemon", hint=hint)
        if not daemon.is_safe:
            raise Invalid(f"anybody could read the token on its way to {daemon.url}", hint="use https")
        self._backend = Remote(Transport(daemon, identity | daemon.headers, timeout))
        self._unconfirmed = {}

    @classmethod
    def _over(cls, backend: Backend, agent: str | None = None) -> Self:
        client = cls.__new__(cls)
        client._backend, client._agent = backend, agent
        client._unconfirmed = {}
        return client

    async def __aenter__(self) -> Self:
        await self._backend.open()
        return self

    async def __aexit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        await self.aclose()

    async def aclose(self) -> None:
        """Close the connections. Later calls raise `Unavailable`."""
        if self._is_view:
            return
        try:
            if sys.exception() is None:  # else the program may not have handled its last messages
                for agent in list(self._unconfirmed):
                    with suppress(PostroomError):  # they are offered again
                        await self._confirm(agent)
        finally:
            await self._backend.close()

    def as_agent(self, name: str) -> Self:
        """Return a view that works under another agent name. It shares this client's connections and lifetime."""
        view = self._derive(self._backend)
        view._agent, view._is_view = name, True
        return view

    def clone(self) -> Self:
        """Return a client with the same target and identity but its own connections, as for another thread."""
        client = self._derive(self._backend.clone())
        client._unconfirmed = {}
        return client

    def _derive(self, backend: Backend) -> Self:
        client = self._over(backend)
        vars(client).update(vars(self), _backend=backend, _is_view=False)
        return client

    async def request(self, method: str, path: str, body: dict[str, Any] | None = None) -> dict[str, Any]:
        """Call any route of the [HTTP API](http.md), and return its JSON. Needs a daemon."""
        content = None if body is None else encode(body).encode()
        response: dict[str, Any] = await self._transport.request(
            method, path, content, agent=self._agent, idempotent=False, wait_s=MAX_WAIT_S
        )
        return response

    @property
    def daemon(self) -> Daemon:
        """The daemon's URL, the token and the agent name. Needs a daemon."""
        daemon = self._transport.daemon
        return daemon._replace(agent=self._agent) if self._agent else daemon

    @daemon.setter
    def daemon(self, daemon: Daemon) -> None:
        self._transport.daemon = daemon

    @property
    def http(self) -> "httpx2.AsyncClient":
        """An httpx2 client for the daemon. Once you access it, all calls use it and its settings, which is slower."""
        return self._transport.use_httpx()

    @http.setter
    def http(self, http: "httpx2.AsyncClient") -> None:
        self._transport.httpx = http

    @property
    def _transport(self) -> Transport:
        if not isinstance(self._backend, Remote):
            raise Invalid("an embedded client has no daemon to send HTTP requests to", hint="use postroom.Client()")
        return self._backend.transport
