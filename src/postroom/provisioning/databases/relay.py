"""The way from a sandbox to a PostgreSQL server. It admits only the databases of one agent or check.

The login passes through unchanged. The relay reads the name of the database in the first message, and the statements
that create, alter or drop a whole database. See "Frontend/Backend Protocol" in PostgreSQL's manual.
"""

import re
import socket
import struct
import threading
from contextlib import suppress
from functools import partial

from postroom.provisioning.databases.addresses import Server
from postroom.provisioning.databases.copies import CheckDatabases, Entry, open_session
from postroom.sandbox.proxy import Target

CONNECT_TIMEOUT_S = 30
_MAINTENANCE = ("postgres", "template1")
"""Tools connect to these to create a database. They get an empty one instead, since a user may keep data there."""
_ENCRYPTION_REQUESTS = (80877103, 80877104)
_CANCEL_REQUEST = 80877102
_MAX_STARTUP_BYTES = 10_000
_CHUNK = 256 * 1024
_INTEGER = struct.Struct("!I")
_GAP = rb"(?:\s|--[^\n]*\n|/\*.*?\*/)"
_ON_DATABASE = re.compile(
    rb"\b(create|alter|drop)%b+database(?:%b+if%b+exists)?%b*(?:\"((?:[^\"]|\"\")+)\"|([\w$\x80-\xff]+))"
    % ((_GAP,) * 4),
    re.IGNORECASE | re.DOTALL,
)
_NO_RIGHT = "42501"


class Relay:
    """Serves the connections of one sandbox to one server."""

    def __init__(self, server: Server, databases: CheckDatabases) -> None:
        self._server = server
        self._databases = databases
        self._lock = threading.Lock()

    def list_forwards(self) -> dict[int | str, Target]:
        """Return where the relay listens inside: wherever the server does outside."""
        from postroom.provisioning.databases.postgresql import list_socket_files  # slow to load

        addresses: list[int | str] = [self._server.port, *list_socket_files(self._server)]
        return {address: partial(self._serve, address) for address in addresses}

    def _serve(self, address: int | str, client: socket.socket) -> None:
        try:
            startup = self._admit(_read_startup(client))
            upstream = self._dial(address)
        except OSError as error:
            client.sendall(_encode_error(str(error)))
            return
        with upstream:
            for side in (client, upstream):
                side.settimeout(None)  # both end with the command, which has a time limit
                if side.family != socket.AF_UNIX:
                    side.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            upstream.sendall(_with_length(startup))
            answers = threading.Thread(target=_copy, args=(upstream, client), daemon=True)
            answers.start()
            try:
                self._pass_messages(client, upstream)
            finally:
                with suppress(OSError):  # the server has closed the connection first
                    upstream.shutdown(socket.SHUT_RDWR)
                answers.join(CONNECT_TIMEOUT_S)

    def _dial(self, address: int | str) -> socket.socket:
        if isinstance(address, int):
            return socket.create_connection((self._server.as_host.name, address), CONNECT_TIMEOUT_S)
        upstream = socket.socket(socket.AF_UNIX)
        try:
            upstream.settimeout(CONNECT_TIMEOUT_S)
            upstream.connect(address)
        except OSError:
            upstream.close()
            raise
        return upstream

    def _admit(self, startup: bytes) -> bytes:
        """Return the first message for the server, or raise OSError."""
        if _INTEGER.unpack_from(startup)[0] == _CANCEL_REQUEST:
            return startup
        words = startup[_INTEGER.size :].split(b"\0")
        parameters = {name: value for name, value in zip(words[::2], words[1::2], strict=False) if name}
        parameters.pop(b"replication", None)  # such a connection could read the whole server
        name = (parameters.get(b"database") or parameters.get(b"user", b"")).decode(errors="replace")
        if name in _MAINTENANCE:
            name = self._provide_empty_database()
        elif self._is_foreign(name):
            raise OSError(self._refuse(name))
        parameters[b"database"] = name.encode()
        return startup[: _INTEGER.size] + b"".join(b"%b\0%b\0" % pair for pair in parameters.items()) + b"\0"

    def _provide_empty_database(self) -> str:
        ledger = self._databases.ledger
        entry = Entry(self._server, f"postroom_{ledger.owner}")
        with self._lock:
            if not ledger.read().get(entry):
                with open_session(self._server) as session:
                    ledger.record(entry, is_whole=False)
                    session.drop(entry.name)
                    session.create(entry.name)
                    ledger.record(entry, is_whole=True)
        return entry.name

    def _is_foreign(self, name: str) -> bool:
        """For a database that does not exist, the server's own error tells a tool to create it."""
        return not self._databases.owns(Entry(self._server, name)) and self._exists(name)

    def _exists(self, name: str) -> bool:
        with open_session(self._server) as session:
            return session.exists(name)

    def _refuse(self, name: str) -> str:
        shown = re.sub(r"[^\w-]", "?", name)  # it becomes part of a statement
        self._databases.refused.add(shown)
        return (
            f"Postroom does not let this command use the database {shown}. "
            "Take the address from the environment or a .env file, where it names a copy"
        )

    def _pass_messages(self, client: socket.socket, upstream: socket.socket) -> None:
        pending = bytearray()
        while received := client.recv(_CHUNK):
            pending += received
            messages = []
            start = 0
            while len(pending) > start + _INTEGER.size:
                end = start + 1 + max(_INTEGER.unpack_from(pending, start + 1)[0], _INTEGER.size)
                if end > len(pending):
                    break
                messages.append(self._examine(bytes(pending[start:end])))
                start = end
            del pending[:start]
            upstream.sendall(b"".join(messages))

    def _examine(self, message: bytes) -> bytes:
        """Return the message, or one whose statement only fails with the reason."""
        kind = message[:1]
        if kind not in b"QP" or b"database" not in message.lower():
            return message
        body = message[1 + _INTEGER.size :]
        start = body.find(b"\0") + 1 if kind == b"P" else 0  # a prepared statement's name comes first
        text, _, rest = body[start:].partition(b"\0")
        for verb, quoted, bare in _ON_DATABASE.findall(text):
            name = (quoted.replace(b'""', b'"') or bare.lower()).decode(errors="replace")
            if verb.lower() == b"create":
                self._note_creation(name)
            elif self._is_foreign(name):
                failure = f"do $$ begin raise '{self._refuse(name)}' using errcode = '{_NO_RIGHT}'; end $$"
                return kind + _with_length(body[:start] + failure.encode() + b"\0" + rest)
            elif verb.lower() == b"drop":
                self._databases.created.discard(Entry(self._server, name))  # the user may take that name next
        return message

    def _note_creation(self, name: str) -> None:
        entry = Entry(self._server, name)
        if self._exists(name):
            return
        if self._databases.ledger.owner in name:
            self._databases.ledger.record(entry, is_whole=True)
        else:
            self._databases.created.add(entry)


def _read_startup(client: socket.socket) -> bytes:
    """Return a client's first message without its length. Encryption is declined, since it would hide that message."""
    while True:
        size = _INTEGER.unpack(_read(client, _INTEGER.size))[0] - _INTEGER.size
        if not _INTEGER.size <= size <= _MAX_STARTUP_BYTES:
            raise OSError("this is not the protocol of PostgreSQL")
        startup = _read(client, size)
        if _INTEGER.unpack_from(startup)[0] not in _ENCRYPTION_REQUESTS:
            return startup
        client.sendall(b"N")


def _read(connection: socket.socket, size: int) -> bytes:
    content = b""
    while len(content) < size:
        received = connection.recv(size - len(content))
        if not received:
            raise OSError("the client has closed the connection")
        content += received
    return content


def _copy(source: socket.socket, target: socket.socket) -> None:
    with suppress(OSError):  # either side may have gone
        while received := source.recv(_CHUNK):
            target.sendall(received)
    with suppress(OSError):
        target.shutdown(socket.SHUT_RDWR)


def _with_length(body: bytes) -> bytes:
    return _INTEGER.pack(len(body) + _INTEGER.size) + body


def _encode_error(text: str) -> bytes:
    return b"E" + _with_length(f"SFATAL\0VFATAL\0C{_NO_RIGHT}\0M{text}\0\0".encode(errors="replace"))
