"""The synchronous client. Each method takes its signature and docstring from `Client`."""

import copy
import sys
import weakref
from collections.abc import Callable, Coroutine
from functools import wraps
from typing import Any, Concatenate, ParamSpec, Self, TypeVar

from postroom.client import Client
from postroom.client.frameworks import unwrap
from postroom.client.portal import Portals
from postroom.errors import Invalid

P = ParamSpec("P")
T = TypeVar("T")


def _blocking(
    verb: Callable[Concatenate[Client, P], Coroutine[Any, Any, T]], *, inline: bool = False
) -> Callable[Concatenate["SyncClient", P], T]:
    """With `inline`, the verb waits for nothing but the database, and so needs no event loop."""

    @wraps(verb)
    def call(self: "SyncClient", /, *args: P.args, **kwargs: P.kwargs) -> T:
        if kwargs.get("connection") is not None:  # Django's belongs to this thread
            kwargs["connection"] = unwrap(kwargs["connection"])
        portal = self._portals.get()
        return (portal.run_here if inline else portal.run)(lambda client: verb(self._identify(client), *args, **kwargs))

    return call


class SyncClient:
    """The methods of `Client` without `await`. Thread-safe, fork-safe, and usable while an event loop runs.

    Args:
        client: What to connect to: `Client(url, token)` or `connect(database_url)`. By default `Client()`.
    """

    _agent: str | None = None
    _parent: "SyncClient | None" = None
    """Set in a view, whose connections would close if the parent were garbage collected."""

    def __init__(self, client: Client | None = None) -> None:
        if not isinstance(client, Client | None):
            raise Invalid("client must be a Client(url) or a connect(database_url)", field="client")
        self._portals = Portals(client or Client())
        weakref.finalize(self, self._portals.abandon).atexit = False

    def __enter__(self) -> Self:
        self._portals.get().run(Client.__aenter__)
        return self

    def __exit__(self, *error: object) -> None:
        self.close()

    def close(self) -> None:
        """Close the connections. Later calls raise `Unavailable`."""
        if self._parent is None:
            portal = self._portals.get()
            if sys.exception():  # the client is closed in another thread, which would not see it
                portal.client._unconfirmed.clear()
            portal.close(wait=True)

    def as_agent(self, name: str) -> Self:
        """Return a view that works under another agent name. It shares this client's connections and lifetime."""
        view = copy.copy(self)
        view._agent, view._parent = name, self
        return view

    def _identify(self, client: Client) -> Client:
        return client if self._agent is None else client.as_agent(self._agent)

    create = _blocking(Client.create, inline=True)
    create_many = _blocking(Client.create_many, inline=True)
    get = _blocking(Client.get, inline=True)
    wait = _blocking(Client.wait)
    result = _blocking(Client.result)
    list_todos = _blocking(Client.list_todos, inline=True)
    update = _blocking(Client.update, inline=True)
    cancel = _blocking(Client.cancel, inline=True)
    retry = _blocking(Client.retry, inline=True)
    run_now = _blocking(Client.run_now, inline=True)
    dismiss = _blocking(Client.dismiss, inline=True)
    answer = _blocking(Client.answer, inline=True)
    approve = _blocking(Client.approve, inline=True)
    follow_up = _blocking(Client.follow_up, inline=True)
    claim_next = _blocking(Client.claim_next)
    claim = _blocking(Client.claim, inline=True)
    heartbeat = _blocking(Client.heartbeat, inline=True)
    complete = _blocking(Client.complete, inline=True)
    fail = _blocking(Client.fail, inline=True)
    release = _blocking(Client.release, inline=True)
    ask = _blocking(Client.ask, inline=True)
    finish = _blocking(Client.finish, inline=True)
    list_queues = _blocking(Client.list_queues)
    update_queue = _blocking(Client.update_queue)
    remove_queue = _blocking(Client.remove_queue)
    send = _blocking(Client.send)
    inbox = _blocking(Client.inbox)
    ack = _blocking(Client.ack)
    get_message = _blocking(Client.get_message)
    list_messages = _blocking(Client.list_messages)
    retry_message = _blocking(Client.retry_message)
    cancel_message = _blocking(Client.cancel_message)
    unblock = _blocking(Client.unblock, inline=True)
    create_plan = _blocking(Client.create_plan)
    get_plan = _blocking(Client.get_plan)
    list_plans = _blocking(Client.list_plans)
    cancel_plan = _blocking(Client.cancel_plan)
    set_schedule = _blocking(Client.set_schedule)
    list_schedules = _blocking(Client.list_schedules)
    get_schedule = _blocking(Client.get_schedule)
    pause_schedule = _blocking(Client.pause_schedule)
    resume_schedule = _blocking(Client.resume_schedule)
    run_schedule = _blocking(Client.run_schedule)
    remove_schedule = _blocking(Client.remove_schedule)
    reserve_files = _blocking(Client.reserve_files)
    release_files = _blocking(Client.release_files)
    list_reservations = _blocking(Client.list_reservations)
    request = _blocking(Client.request)
