"""The synchronous client. Each method takes its signature and docstring from `Client`."""

import copy
import weakref
from collections.abc import Awaitable, Callable
from functools import wraps
from typing import Concatenate, ParamSpec, Self, TypeVar

from postroom.client import Client
from postroom.client.portal import Portals
from postroom.errors import Invalid

P = ParamSpec("P")
T = TypeVar("T")


def _blocking(verb: Callable[Concatenate[Client, P], Awaitable[T]]) -> Callable[Concatenate["SyncClient", P], T]:
    @wraps(verb)
    def call(self: "SyncClient", /, *args: P.args, **kwargs: P.kwargs) -> T:
        return self._portals.get().run(lambda client: verb(self._identify(client), *args, **kwargs))

    return call


class SyncClient:
    """The verbs of `Client` without `await`. Thread-safe, fork-safe, and usable while an event loop runs.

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
            self._portals.get().close(wait=True)

    def as_agent(self, name: str) -> Self:
        """Return a view that works under another agent name. It shares this client's connections and lifetime."""
        view = copy.copy(self)
        view._agent, view._parent = name, self
        return view

    def _identify(self, client: Client) -> Client:
        return client if self._agent is None else client.as_agent(self._agent)

    create = _blocking(Client.create)
    create_many = _blocking(Client.create_many)
    get = _blocking(Client.get)
    wait = _blocking(Client.wait)
    result = _blocking(Client.result)
    list_todos = _blocking(Client.list_todos)
    update = _blocking(Client.update)
    cancel = _blocking(Client.cancel)
    retry = _blocking(Client.retry)
    run_now = _blocking(Client.run_now)
    dismiss = _blocking(Client.dismiss)
    answer = _blocking(Client.answer)
    approve = _blocking(Client.approve)
    follow_up = _blocking(Client.follow_up)
    claim_next = _blocking(Client.claim_next)
    claim = _blocking(Client.claim)
    heartbeat = _blocking(Client.heartbeat)
    complete = _blocking(Client.complete)
    fail = _blocking(Client.fail)
    release = _blocking(Client.release)
    ask = _blocking(Client.ask)
    finish = _blocking(Client.finish)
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
    unblock = _blocking(Client.unblock)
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
