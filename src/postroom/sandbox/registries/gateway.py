"""The part of the proxy that reads requests to a private registry, and adds the login to downloads."""

import socket
import ssl
import threading
from collections.abc import Sequence
from http.client import HTTPException, HTTPResponse
from urllib.parse import quote

from postroom.core.hosts import Host
from postroom.sandbox.network import encode_head, header_name
from postroom.sandbox.registries import trust
from postroom.sandbox.registries.model import Login

DOWNLOAD_TIMEOUT_S = 300
"""For each read. A registry may first have to fetch the package from its own upstream."""
_CHUNK = 256 * 1024
_MAX_UNCOVERED = 10_000
_MAX_PRINTED_PATH = 300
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
        self.uncovered: set[str] = set()
        """The addresses on a registry's host that were asked for, and are no download."""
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
        logins = [login for login in self._logins if login.host == host]
        covering = [login for login in logins if login.covers(method, target, is_secure=is_secure)]
        if covering:
            return max(covering, key=lambda login: login.closeness(target))
        is_audit = method == "POST"  # npm posts one with each install, and ignores its failure
        if logins and not is_audit and len(self.uncovered) < _MAX_UNCOVERED:
            self.uncovered.add(f"{host}{_printable(target)}")
        return None

    def download(
        self,
        login: Login,
        start: Sequence[str],
        headers: Sequence[str],
        client: socket.socket,
        server: socket.socket,
        *,
        may_reuse: bool,
    ) -> bool:
        """Send one request, which begins with the lines of `start`, and copy the response.

        Return whether both connections can take another request. A redirect is left to the client.
        """
        own = [f"Host: {login.host}", f"Authorization: {login.authorization}"]
        server.settimeout(DOWNLOAD_TIMEOUT_S)
        client.settimeout(DOWNLOAD_TIMEOUT_S)
        server.sendall(encode_head([*start, *own, *_only(headers, _REQUEST_HEADERS)]))
        try:
            with HTTPResponse(server, method=start[0].partition(" ")[0]) as response:
                response.begin()
                if response.status in (401, 403):
                    self.rejected.add(login)
                return _copy_response(response, client, keeps_open=may_reuse and not response.will_close)
        except (OSError, HTTPException):  # the client sees the connection end early, as it would without a proxy
            return False


def _copy_response(response: HTTPResponse, client: socket.socket, *, keeps_open: bool) -> bool:
    """Return whether the response was complete, and the connection stays open."""
    headers = _only([f"{name}: {value}" for name, value in response.getheaders()], _RESPONSE_HEADERS)
    is_chunked = response.length is None
    if is_chunked:
        headers.append("Transfer-Encoding: chunked")
    if not keeps_open:
        headers.append("Connection: close")
    client.sendall(encode_head([f"HTTP/1.1 {response.status} {response.reason}", *headers]))
    while response.length != 0 and (chunk := response.read1(_CHUNK)):
        client.sendall(b"%x\r\n%b\r\n" % (len(chunk), chunk) if is_chunked else chunk)
    if is_chunked:
        client.sendall(b"0\r\n\r\n")
    return keeps_open and not response.length


def _printable(target: str) -> str:
    """Return a request's path for a message. Its query may have a secret."""
    path, has_query, _ = target.partition("?")
    path = quote(path, safe="/%@+:!", errors="replace")
    if len(path) > _MAX_PRINTED_PATH:
        return f"{path[:_MAX_PRINTED_PATH]}…"
    return f"{path}?…" if has_query else path


def _only(headers: Sequence[str], names: set[str]) -> list[str]:
    return [header.strip() for header in headers if header_name(header) in names]
