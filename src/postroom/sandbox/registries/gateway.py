"""The part of the proxy that reads requests to a private registry, and adds the login to downloads."""

import socket
import ssl
import threading
from collections.abc import Sequence
from contextlib import suppress

from postroom.core.hosts import Host
from postroom.sandbox.network import encode_head, header_name, read_head
from postroom.sandbox.registries import trust
from postroom.sandbox.registries.model import Login

DOWNLOAD_TIMEOUT_S = 300
"""For each read. A registry may first have to fetch the package from its own upstream."""
_CHUNK = 256 * 1024
_REQUEST_HEADERS = {
    "accept",
    "accept-encoding",
    "cache-control",
    "if-modified-since",
    "if-none-match",
    "if-range",
    "range",
    "user-agent",
}
"""Others could change the method or the path, or announce a body."""
_RESPONSE_HEADERS = {
    "accept-ranges",
    "age",
    "cache-control",
    "content-disposition",
    "content-encoding",
    "content-length",
    "content-range",
    "content-type",
    "date",
    "etag",
    "expires",
    "last-modified",
    "location",
    "retry-after",
    "transfer-encoding",
    "vary",
    "www-authenticate",
}
"""Others, such as a session's cookie, could be as good as the login."""


class Gateway:
    """Serves one command with the logins that the user has agreed to, and records what went wrong."""

    def __init__(self, logins: Sequence[Login] = (), authorities: Sequence[str] = ()) -> None:
        self._logins = logins
        self._authorities = list(authorities)
        self._client_context: ssl.SSLContext | None = None
        self._lock = threading.Lock()
        self.bundle = ""
        """The certificates that the command has to trust."""
        self.rejected: set[Login] = set()
        self.unverified: dict[Host, str] = {}
        """The registries whose certificate is not trusted, each with the reason."""
        self.uncovered: set[Host] = set()
        """The registries that were asked for something other than a download."""
        if logins:
            from postroom.sandbox.registries.authority import issue  # slow to load

            own, self._server_context = issue({login.host.name for login in logins})
            self.bundle = "\n".join([own.strip(), *authorities, ""])

    def serves(self, host: Host) -> bool:
        return any(login.host == host for login in self._logins)

    def accept_tls(self, client: socket.socket) -> ssl.SSLSocket:
        return self._server_context.wrap_socket(client, server_side=True)

    def connect_tls(self, server: socket.socket, host: Host) -> ssl.SSLSocket:
        with self._lock:
            if not self._client_context:
                self._client_context = trust.client_context(self._authorities)
        try:
            return self._client_context.wrap_socket(server, server_hostname=host.name)
        except ssl.SSLCertVerificationError as error:
            self.unverified[host] = error.verify_message
            raise

    def login_for(self, host: Host, method: str, target: str, *, is_secure: bool) -> Login | None:
        for login in self._logins:
            if login.host == host and login.covers(method, target, is_secure=is_secure):
                return login
        if self.serves(host) and method != "POST":  # npm posts an audit with each install, and ignores its failure
            self.uncovered.add(host)
        return None

    def download(
        self, login: Login, start: Sequence[str], headers: Sequence[str], client: socket.socket, server: socket.socket
    ) -> None:
        """Send one request, which begins with the lines of `start`, and copy the response.

        Nothing more that the client sends reaches the server. A redirect goes to the client, which has no login.
        """
        own = [f"Host: {login.host}", f"Authorization: {login.authorization}", "Connection: close"]
        server.settimeout(DOWNLOAD_TIMEOUT_S)
        client.settimeout(DOWNLOAD_TIMEOUT_S)
        server.sendall(encode_head([*start, *own, *_only(headers, _REQUEST_HEADERS)]))
        status, *answer = read_head(server)
        while _code(status).startswith("1"):
            status, *answer = read_head(server)
        if _code(status) in ("401", "403"):
            self.rejected.add(login)
        with suppress(OSError):  # too late for an error page
            client.sendall(encode_head([status, *_only(answer, _RESPONSE_HEADERS), "Connection: close"]))
            while chunk := server.recv(_CHUNK):
                client.sendall(chunk)
            if isinstance(client, ssl.SSLSocket):
                client.setblocking(False)
                client.unwrap()  # tells the client that the body is complete


def _only(headers: Sequence[str], names: set[str]) -> list[str]:
    return [header.strip() for header in headers if header_name(header) in names]


def _code(status: str) -> str:
    return status.partition(" ")[2][:3]
