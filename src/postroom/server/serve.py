"""Run the daemon on two loopback ports and two Unix sockets."""

import asyncio
import gc
import json
import logging
import os
import resource
import signal
import socket
import sys
from collections.abc import Callable, Collection, Iterator, Mapping
from contextlib import contextmanager
from datetime import UTC, datetime
from functools import partial
from types import FrameType
from typing import Any, cast

import uvicorn
import uvloop
from fastapi import FastAPI
from uvicorn.protocols.http.httptools_impl import HttpToolsProtocol

from postroom.core.http.coalescing import CoalescingWriter
from postroom.core.http.limits import MAX_HEAD
from postroom.core.settings import Settings
from postroom.errors import Invalid, Unavailable
from postroom.mail.coordination.socket import listen
from postroom.sandbox.wrapper import PEER, RUNS_SOCKET
from postroom.server.app import create_app
from postroom.server.services import Services

MOST_FILES = 10_000
"""How many files and connections may be open. Most shells allow 1024, which one program can use up."""
PATIENCE = 100
"""How often, in tenths of a second, somebody looks for slow clients."""

logger = logging.getLogger(__name__)
logger.setLevel(logging.INFO)


class JSONFormatter(logging.Formatter):
    """Writes each record as a JSON object on a line of its own."""

    def format(self, record: logging.LogRecord) -> str:
        time = datetime.fromtimestamp(record.created, UTC).isoformat(timespec="milliseconds")
        entry = {"time": time, "level": record.levelname.lower(), "message": record.getMessage()}
        if record.exc_info:
            entry["traceback"] = self.formatException(record.exc_info)
        return json.dumps(entry)


class HeadLimitProtocol(HttpToolsProtocol):
    """Limits the request line and headers, which httptools would buffer without bound."""

    head_room: int | None = MAX_HEAD
    """How many more bytes the current head may have. None while a body is read."""
    drains = 0
    """How often the client has read enough to empty a full write buffer."""

    def connection_made(self, transport: asyncio.Transport) -> None:  # type: ignore[override]
        super().connection_made(transport)
        if str(transport.get_extra_info("sockname")).rpartition("/")[2] == RUNS_SOCKET:
            self.client = PEER  # only a request without an address counts as the user's own

    def data_received(self, data: bytes) -> None:
        while data and not self.transport.is_closing():
            size = len(data)
            if self.head_room == 0:
                self.send_400_response(f"The request line and headers are over {MAX_HEAD} bytes.")
                return
            if self.head_room is not None:
                size = min(size, self.head_room)
                self.head_room -= size
            super().data_received(data[:size])
            data = data[size:]

    def resume_writing(self) -> None:
        self.drains += 1
        super().resume_writing()

    def on_headers_complete(self) -> None:
        self.head_room = None
        super().on_headers_complete()
        self.cycle.transport = cast(asyncio.Transport, CoalescingWriter(self.transport))

    def on_message_complete(self) -> None:
        self.head_room = MAX_HEAD
        super().on_message_complete()


class Server(uvicorn.Server):
    """Answers claims that wait for work as soon as it is asked to end, and does not wait long for slow clients."""

    slow: Mapping[Any, Any] = {}
    """The connections that waited for their client at the last check, each with its request and its `drains`."""

    async def on_tick(self, counter: int) -> bool:
        """End the connections that still wait for the head of their next request, or for somebody to read an answer."""
        if counter % PATIENCE == 0:
            connections: Collection[Any] = self.server_state.connections
            slow = {
                each: (each.cycle, each.drains)
                for each in connections
                if each.cycle is None or each.cycle.response_complete or each.flow.write_paused
            }
            for connection in [each for each, progress in slow.items() if self.slow.get(each) == progress]:
                connection.transport.abort()
            self.slow = slow
        return await super().on_tick(counter)

    def handle_exit(self, sig: int, frame: FrameType | None) -> None:
        _services(self.config).database.signals.end()
        super().handle_exit(sig, frame)

    @contextmanager
    def capture_signals(self) -> Iterator[None]:
        """Unlike uvicorn, do not send ourselves the signal again at the end: all went well."""
        for number in (signal.SIGTERM, signal.SIGINT):
            signal.signal(number, self.handle_exit)
        yield


def run(settings: Settings) -> None:
    """Serve until SIGTERM or Ctrl-C. Requests that are under way get three seconds.

    Raise Unavailable if the database cannot be used, unless it is only away.
    """
    logging.basicConfig(format="%(asctime)s %(levelname)s %(message)s")
    if settings.log == "json":
        logging.root.handlers[0].setFormatter(JSONFormatter())
    _, most = resource.getrlimit(resource.RLIMIT_NOFILE)
    files = MOST_FILES if most == resource.RLIM_INFINITY else min(most, MOST_FILES)
    resource.setrlimit(resource.RLIMIT_NOFILE, (files, most))
    os.umask(0o077)  # what is written here is nobody else's business
    settings.data.mkdir(parents=True, exist_ok=True)
    unix = [listen(settings.socket), listen(settings.data / RUNS_SOCKET)]
    pages, hooks = _listen_on_port(settings.port, "--port"), _listen_on_port(settings.hooks_port, "--hooks-port")
    settings.port, settings.hooks_port = (listener.getsockname()[1] for listener in (pages, hooks))
    try:
        app = create_app(settings)
    except ValueError as error:
        raise Invalid(str(error)) from None
    say = logger.info if settings.log == "json" else partial(print, flush=True)
    uvloop.run(_serve(app, [pages, hooks, *unix], say))


async def _serve(app: FastAPI, sockets: list[socket.socket], say: Callable[[str], None]) -> None:
    config = uvicorn.Config(
        app,
        http=HeadLimitProtocol,
        lifespan="off",
        ws="none",
        log_config=None,
        log_level="error",
        timeout_graceful_shutdown=3,
    )
    port, hooks_port = (listener.getsockname()[1] for listener in sockets[:2])
    async with app.router.lifespan_context(app):
        _shorten_pauses()
        say(f"Postroom listens at http://127.0.0.1:{port}, and for webhooks at port {hooks_port}.")
        await Server(config).serve(sockets)


def _services(config: uvicorn.Config) -> Services:
    services: Services = cast(FastAPI, config.app).state.services
    return services


def _shorten_pauses() -> None:
    """Keep the interpreter from stalling the event loop while a large body is parsed."""
    gc.freeze()  # a full collection would traverse all that was imported
    gc.set_threshold(20_000)
    sys.setswitchinterval(0.001)  # a request takes the GIL back from a parser thread dozens of times


def _listen_on_port(port: int, option: str) -> socket.socket:
    try:
        return socket.create_server(("127.0.0.1", port), backlog=2048)
    except OSError as error:
        why = os.strerror(error.errno or 0)
        raise Unavailable(f"port {port} cannot be used: {why}", hint=f"postroom serve {option} {port + 10}") from None
