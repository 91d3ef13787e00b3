"""The only way out of a sandbox: an HTTP proxy outside, on sockets that listen inside."""

import marshal
import os
import select
import socket
import ssl
import sys
import threading
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from typing import TypeVar
from urllib.parse import SplitResult, urlsplit

from postroom.core.hosts import Host
from postroom.sandbox.isolation import Contacts
from postroom.sandbox.network import (
    CONNECT_TIMEOUT_S,
    Network,
    Refused,
    credentials,
    encode_head,
    header_name,
    read_head,
    secure,
)
from postroom.sandbox.profile import PROXY_PORT, Relay
from postroom.sandbox.registries.gateway import Gateway

MAX_CONNECTIONS = 512
MAX_NOTED = 100
IDLE_TIMEOUT_S = 1800
_TLS_HANDSHAKE = b"\x16"
_ESTABLISHED = encode_head(["HTTP/1.1 200 Connection established"])
_CHUNK = 256 * 1024
_NOT_FORWARDED = ("host", "connection", "keep-alive", "proxy-connection", "proxy-authorization")
_KEY_HEADERS = ("authorization", "x-api-key", "api-key", "x-goog-api-key")
_Entry = TypeVar("_Entry")
PYTHON = [os.path.realpath(sys.executable), "-I", "-S"]
_ENTRY = [*PYTHON, str(Path(__file__).with_name("entry.py"))]

Target = Host | Callable[[socket.socket], None]
"""Where a connection from inside leads: to a host, or to a function that serves it."""
Forwards = Mapping[int | str, Target]
"""By the port or the socket file on which they listen inside."""


class Proxy:
    """Serves one command. `relays` are by the first segment of their path."""

    def __init__(
        self, network: Network, relays: Mapping[str, Relay], contacts: Contacts, gateway: Gateway | None = None
    ) -> None:
        self._network = network
        self._relays = relays
        self._contacts = contacts
        self._gateway = gateway or Gateway()
        self.asked: set[Host] = set()
        """The hosts that this command has asked for."""
        self._slots = threading.BoundedSemaphore(MAX_CONNECTIONS)
        self._counters = -1

    @contextmanager
    def open(
        self, forwards: Forwards, *, files: Mapping[str, bytes], links: Mapping[str, str]
    ) -> Iterator[tuple[list[str], int]]:
        """Serve in a thread. Yield the words that must precede the command inside, and the descriptor that they need.

        `files` and `links` are made in the sandbox's home.
        """
        request = marshal.dumps(([PROXY_PORT, *forwards], dict(files), dict(links)))
        outside, inside = socket.socketpair()

        def serve() -> None:
            with suppress(OSError), outside:
                outside.sendall(request)
                self.serve(outside, list(forwards.values()))

        threading.Thread(target=serve, daemon=True).start()
        with inside:
            yield [*_ENTRY, str(inside.fileno())], inside.fileno()

    def read_counters(self) -> dict[str, int]:
        """Return the kernel's counters of the sandbox's network, such as `Tcp:AttemptFails`, while it is open."""
        if self._counters < 0:  # the sandbox has not started
            return {}
        lines = [line.split() for line in os.pread(self._counters, _CHUNK, 0).decode().splitlines()]
        counters: dict[str, int] = {}
        for (protocol, *names), (_, *values) in zip(lines[::2], lines[1::2], strict=False):
            counters |= {protocol + name: int(value) for name, value in zip(names, values, strict=False)}
        return counters

    def serve(self, control: socket.socket, forwarded: Sequence[Target]) -> None:
        """Receive the listening sockets, the proxy's first, and the counters. Serve until `control` is closed."""
        with ExitStack() as stack:
            _, descriptors, _, _ = socket.recv_fds(control, 1, len(forwarded) + 2)
            if len(descriptors) > len(forwarded) + 1:
                self._counters = descriptors.pop()
                stack.callback(self._close_counters)
            listeners = [stack.enter_context(socket.socket(fileno=descriptor)) for descriptor in descriptors]
            targets = dict(zip(listeners, [None, *forwarded], strict=False))
            while True:
                ready, _, _ = select.select([control, *listeners], [], [])
                if control in ready:
                    return
                for listener in ready:
                    self._accept(listener, targets[listener])

    def _close_counters(self) -> None:
        descriptor = self._counters
        self._counters = -1
        os.close(descriptor)

    def _accept(self, listener: socket.socket, target: Target | None) -> None:
        with suppress(OSError):
            client, _ = listener.accept()
            if self._slots.acquire(blocking=False):
                threading.Thread(target=self._answer, args=(client, target), daemon=True).start()
            else:
                client.close()

    def _answer(self, client: socket.socket, target: Target | None) -> None:
        """Serve a connection to a forwarded port, the `target`, or else to the proxy."""
        with suppress(OSError), client, ExitStack() as stack:
            stack.callback(self._slots.release)
            client.settimeout(CONNECT_TIMEOUT_S)
            if not target:
                with self._declining(client):
                    self._serve_request(client, stack)
                return
            if not isinstance(target, Host):
                target(client)
                return
            _note(self.asked, target)
            if self._gateway.serves(target):
                self._serve_registry(client, target, stack)
            else:
                _pipe(client, stack.enter_context(self._network.connect(target)))

    @contextmanager
    def _declining(self, client: socket.socket) -> Iterator[None]:
        """Turn an error into a response."""
        try:
            yield
        except Refused as refusal:
            _note(self._contacts.refused, refusal.entry)
            _decline(client, "403 Forbidden", refusal)
        except ValueError as error:
            _decline(client, "400 Bad Request", error)
        except OSError as error:
            _decline(client, "502 Bad Gateway", error)

    def _serve_request(self, client: socket.socket, stack: ExitStack) -> None:
        (first, *headers) = read_head(client)
        method, target, version = first.split(" ")
        if target.startswith("/"):
            _pipe(client, self._relay(method, target, headers, stack))
            return
        url = urlsplit(f"https://{target}" if method == "CONNECT" else target)
        if url.scheme not in ("http", "https"):
            raise ValueError("only HTTP and CONNECT are supported")
        host = Host.of(url)
        _note(self.asked, host)
        self._network.admit(host)
        if method != "CONNECT":
            path = url._replace(scheme="", netloc="").geturl() or "/"
            self._forward(client, host, url.scheme, [f"{method} {path} {version}", *headers], stack)
        elif self._gateway.serves(host):
            client.sendall(_ESTABLISHED)
            self._serve_registry(client, host, stack)
        else:
            server, _ = self._connect(host, url.scheme, stack)
            client.sendall(_ESTABLISHED)
            _pipe(client, server)

    def _serve_registry(self, client: socket.socket, host: Host, stack: ExitStack) -> None:
        """Answer in a registry's place, so that the request can be read."""
        scheme = "http"
        client.settimeout(IDLE_TIMEOUT_S)  # a client may open connections before it needs them
        client.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        if client.recv(1, socket.MSG_PEEK) == _TLS_HANDSHAKE:
            scheme = "https"
            client = stack.enter_context(self._gateway.accept_tls(client))
        with self._declining(client):
            self._forward(client, host, scheme, read_head(client), stack)

    def _forward(self, client: socket.socket, host: Host, scheme: str, head: list[str], stack: ExitStack) -> None:
        """Pass on a request. Downloads from a registry get the user's login, and may follow on one connection."""
        server, proxy = self._connect(host, scheme, stack)
        if scheme == "https":
            connect_tls = self._gateway.connect_tls if self._gateway.serves(host) else secure
            server = stack.enter_context(connect_tls(server, host))
        extra = credentials(proxy) if proxy else []
        origin = f"http://{host.authority}" if proxy else ""
        while True:
            (first, *headers) = head
            method, path, version = first.split(" ")
            if not path.startswith("/") or version not in ("HTTP/1.0", "HTTP/1.1"):
                raise ValueError("the request line is not that of HTTP/1")
            first = f"{method} {origin}{path} {version}"
            login = self._gateway.login_for(host, method, path, is_secure=scheme == "https")
            if not login:
                break
            may_reuse = isinstance(client, ssl.SSLSocket)  # outside a tunnel, the next may be for another host
            is_open = self._gateway.download(login, [first, *extra], headers, client, server, may_reuse=may_reuse)
            if not (is_open and _awaits_request(client, server)):
                return
            head = read_head(client)
        server.sendall(encode_head([first, *_for_one_request(headers, host), *extra]))
        _pipe(client, server)

    def _connect(self, host: Host, scheme: str, stack: ExitStack) -> tuple[socket.socket, SplitResult | None]:
        try:
            server, proxy = _reach(self._network, host, scheme)
        except OSError as error:
            if isinstance(error, Refused) or not self._network.spare:
                raise
            server, proxy = _reach(self._network.spare, host, scheme)
        stack.enter_context(server)
        server.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        _note(self._contacts.reached, str(host))
        return server, proxy

    def _relay(self, method: str, target: str, headers: list[str], stack: ExitStack) -> socket.socket:
        """Forward a request to a model's API, with the real keys in place of their placeholders."""
        name, slash, rest = target[1:].partition("/")
        relay = self._relays.get(name)
        if not relay:
            raise ValueError("this is the sandbox's proxy, which has no such path")
        url = urlsplit(relay.url)
        host = Host.of(url)
        server = stack.enter_context(self._network.tunnel(host, is_trusted=True))
        if url.scheme == "https":
            server = stack.enter_context(secure(server, host))
        for placeholder, key in relay.keys.items():
            headers = [
                header.replace(placeholder, key) if header_name(header) in _KEY_HEADERS else header
                for header in headers
            ]
        headers = [header for header in headers if header_name(header) not in map(str.lower, relay.headers)]
        headers += [f"{name}: {value}" for name, value in relay.headers.items()]
        first = f"{method} {url.path.rstrip('/')}{slash}{rest} HTTP/1.1"
        server.sendall(encode_head([first, *_for_one_request(headers, host)]))
        return server


def _reach(network: Network, host: Host, scheme: str) -> tuple[socket.socket, SplitResult | None]:
    """Return a connection, and the user's proxy if the request has to be addressed to that."""
    if scheme == "https":
        return network.tunnel(host), None
    proxy = network.proxy_for(host, "http")
    return network.connect_proxy(proxy, host) if proxy else network.connect(host), proxy


def _awaits_request(client: socket.socket, server: socket.socket) -> bool:
    """Wait, and return whether the client has gone on before the server closed its idle connection."""
    poll = select.poll()
    poll.register(client, select.POLLIN)
    poll.register(server, select.POLLIN)
    return [descriptor for descriptor, _ in poll.poll(1000 * IDLE_TIMEOUT_S)] == [client.fileno()]


def _for_one_request(headers: Sequence[str], host: Host) -> list[str]:
    """Return the headers to forward.

    What follows the head is not parsed, so the server must end the connection after this request.
    """
    is_upgrade = any(header_name(header) == "upgrade" for header in headers)
    kept = [header for header in headers if header_name(header) not in _NOT_FORWARDED]
    return [f"Host: {host}", *kept, f"Connection: {'Upgrade' if is_upgrade else 'close'}"]


def _note(entries: set[_Entry], entry: _Entry) -> None:
    if len(entries) < MAX_NOTED:
        entries.add(entry)


def _decline(client: socket.socket, status: str, reason: Exception) -> None:
    body = f"Postroom: {reason}\n".encode()
    client.sendall(encode_head([f"HTTP/1.1 {status}", f"Content-Length: {len(body)}", "Connection: close"]) + body)


def _pipe(client: socket.socket, server: socket.socket) -> None:
    """Join two connections. From here on, it is too late to answer an error with a response."""
    with suppress(OSError):
        if isinstance(client, ssl.SSLSocket) and client.pending():  # decrypted with the head, so `poll` misses it
            server.sendall(client.recv(client.pending()))
        _copy_both_ways(client, server)


def _copy_both_ways(client: socket.socket, server: socket.socket) -> None:
    """Copy bytes both ways until the server has finished. One thread does both: a TLS socket allows no more."""
    peers = {client: server, server: client}
    waiting = {client: b"", server: b""}
    reading = {client, server}
    for side in peers:
        side.setblocking(False)
        side.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    while server in reading or waiting[client]:
        poll = select.poll()
        for side, peer in peers.items():
            wanted = 0
            if side in reading and not waiting[peer]:
                wanted |= select.POLLIN
            if waiting[side]:
                wanted |= select.POLLOUT
            if wanted:
                poll.register(side, wanted)
        if not poll.poll(1000 * IDLE_TIMEOUT_S):
            return
        for side, peer in peers.items():
            with suppress(BlockingIOError, ssl.SSLWantReadError, ssl.SSLWantWriteError):
                if side in reading and not waiting[peer]:
                    waiting[peer] = side.recv(_CHUNK)
                    if not waiting[peer]:
                        reading.remove(side)
                        if side is client and not isinstance(server, ssl.SSLSocket):
                            server.shutdown(socket.SHUT_WR)
            with suppress(BlockingIOError, ssl.SSLWantReadError, ssl.SSLWantWriteError):
                if waiting[peer]:
                    sent = peer.send(waiting[peer])
                    waiting[peer] = waiting[peer][sent:]
