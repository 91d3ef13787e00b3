"""Requests to the daemon, with nothing but the standard library, so that commands start quickly."""

import json
import os
import socket
import time
from collections.abc import Callable, Iterator
from typing import TYPE_CHECKING, Any, NamedTuple
from urllib.parse import quote, urlencode

from postroom.core import caller
from postroom.core.address import Daemon, find_daemon
from postroom.errors import Invalid, PostroomError, Unauthenticated, Unavailable, read_error

if TYPE_CHECKING:
    from http.client import HTTPConnection

LONGEST_WAIT_S = 50
TIMEOUT_S = LONGEST_WAIT_S + 20
"""How long a command waits for a daemon that hangs."""
LOOKUP_TIMEOUT_S = 1
"""How long completion and the typo check wait for a list of names."""
USER_AGENT = "postroom/command"


class Request(NamedTuple):
    """An HTTP request, without the credentials."""

    method: str
    target: str
    headers: dict[str, str]
    body: str = ""
    timeout_s: float = TIMEOUT_S


def connect(daemon: Daemon, timeout_s: float = TIMEOUT_S) -> "HTTPConnection":
    """Return an open connection; raise OSError if nobody listens."""
    from http.client import HTTPConnection, HTTPSConnection

    if not daemon.is_safe:
        raise Invalid(f"anybody could read the token on its way to {daemon.url}", hint="use https")
    scheme, _, place = daemon.url.partition(":")
    if scheme == "unix":
        connection = HTTPConnection("localhost")
        connection.sock = _open_socket(daemon, timeout_s)
    else:
        connection = (HTTPSConnection if scheme == "https" else HTTPConnection)(place.strip("/"), timeout=timeout_s)
        connection.connect()
    return connection


def call(method: str, path: str, body: Any = None, **query: Any) -> Any:
    """Send a request and return the answer; raise a PostroomError if it is refused or nobody listens.

    Parameters of the address that are None are left out.
    """
    daemon = find_daemon()
    try:
        return call_daemon(daemon, method, path, body, **query)
    except Unauthenticated:
        if daemon.token:
            raise
    # On its first start, a daemon accepts connections before it has written the admin token.
    return call_daemon(find_daemon(), method, path, body, **query)


def call_daemon(daemon: Daemon, method: str, path: str, body: Any = None, /, **query: Any) -> Any:
    """Like `call`, for a daemon other than the one that the environment names."""
    return call_with_headers(daemon, caller.headers(), method, path, body, query)


def call_with_checkout(method: str, path: str, body: Any) -> Any:
    """Like `call`, and say in which folder, branch and commit the caller's work is."""
    headers = caller.headers() | caller.checkout_header(os.getcwd())
    return call_with_headers(find_daemon(), headers, method, path, body, {})


def call_anonymously(daemon: Daemon, method: str, path: str, body: Any = None, /, **query: Any) -> Any:
    """Like `call_daemon`, but not as the agent that has started this process."""
    return call_with_headers(daemon._replace(agent=None), {}, method, path, body, query)


def call_with_headers(
    daemon: Daemon, headers: dict[str, str], method: str, path: str, body: Any, query: dict[str, Any]
) -> Any:
    """Send a request with these headers, besides those for the daemon's token and agent."""
    if path.endswith("/"):
        raise Invalid("the id is empty")
    words = urlencode({name: value for name, value in query.items() if value is not None}, doseq=True)
    target = quote(path, safe="/%,:") + (f"?{words}" if words else "")
    headers = {"user-agent": USER_AGENT, **headers}
    request = Request(method=method, target=target, headers=headers, body="" if body is None else json.dumps(body))
    try:
        status, data = send(daemon, request)
        answer: Any = None if status == 204 else json.loads(data)
        refusal = read_error(answer["error"]) if status >= 400 else None
    except (OSError, LookupError, TypeError, ValueError) as error:
        raise explain_failure(daemon, error) from error
    if refusal:
        refusal.hint = _find_fix(status, path, refusal)
        raise refusal
    return answer


def explain_failure(daemon: Daemon, error: Exception) -> Unavailable:
    """Return the error for a request without a usable answer. To start the daemon helps only if nobody listens."""
    if isinstance(error, PermissionError):
        hint = "in an agent's sandbox, call Postroom's MCP tools instead"
        return Unavailable(f"this process may not connect to {daemon.url}: {error.strerror}", hint=hint)
    if isinstance(error, FileNotFoundError | ConnectionRefusedError):
        return Unavailable(f"the daemon does not answer at {daemon.url}", hint="postroom serve")
    cause = error if isinstance(error, OSError) else "the response is missing or unreadable"
    return Unavailable(f"the daemon does not answer at {daemon.url}: {cause}", hint="postroom doctor")


def read_pages(get_page: Callable[..., Any], key: str) -> Iterator[Any]:
    """Yield the items under `key` of each page of a list. `get_page` takes the parameters of the query."""
    cursor = None
    while True:
        page = get_page(limit=100, cursor=cursor)
        yield from page[key]
        cursor = page["next_cursor"]
        if not cursor:
            return


def list_names(path: str) -> list[str]:
    """Return the names that the daemon lists at a path, or none on any failure.

    The request does not identify the caller, so it never registers an agent.
    """
    request = Request(method="GET", target=path, headers={"user-agent": USER_AGENT}, timeout_s=LOOKUP_TIMEOUT_S)
    try:
        status, data = send(find_daemon()._replace(agent=None), request)
        return [each["name"] for each in json.loads(data)] if status == 200 else []
    except (PostroomError, OSError, LookupError, TypeError, ValueError):
        return []


def send(daemon: Daemon, request: Request) -> tuple[int, bytes]:
    """Return the status and the body of the response; raise OSError if the daemon is unreachable."""
    return (_send_to_socket if daemon.url.startswith("unix:") else _send_to_port)(daemon, request)


def _send_to_port(daemon: Daemon, request: Request) -> tuple[int, bytes]:
    """Return the status and the body of the answer."""
    from http.client import HTTPException

    try:
        connection = connect(daemon, request.timeout_s)
        connection.request(request.method, request.target, request.body, request.headers | daemon.headers)
        response = connection.getresponse()
        return response.status, response.read()
    except HTTPException as error:
        raise ConnectionError(error) from error


def _send_to_socket(daemon: Daemon, request: Request) -> tuple[int, bytes]:
    """Return the status and the body of the answer. To import `http.client` would take a quarter of the time."""
    headers = {"host": "localhost", "content-length": len(request.body), **request.headers, **daemon.headers}
    head = "".join(f"{name}: {value}\r\n" for name, value in headers.items())
    with _open_socket(daemon, request.timeout_s) as connection, connection.makefile("rb") as response:
        connection.sendall(f"{request.method} {request.target} HTTP/1.1\r\n{head}\r\n{request.body}".encode())
        status, length = int(response.readline().split()[1]), 0
        while line := response.readline().strip():
            if line.startswith(b"content-length:"):
                length = int(line.split()[1])
        return status, response.read(length)


def _open_socket(daemon: Daemon, timeout_s: float) -> socket.socket:
    connection = socket.socket(socket.AF_UNIX)
    connection.settimeout(timeout_s)
    connection.connect(daemon.url.removeprefix("unix:"))
    return connection


def _find_fix(status: int, path: str, refusal: PostroomError) -> str | None:
    """Return the command that helps after a refusal. The hint of the daemon is for programs too."""
    words = (refusal.field, path.split("/")[2].removesuffix("s") if path.startswith("/v1/") else "")
    nouns = [word for word in words if word in ("todo", "message", "event", "source", "queue", "token")]
    if nouns and (status == 404 or (status == 409 and not refusal.hint)):
        return f"postroom {nouns[0]} list"
    token = "export POSTROOM_TOKEN=…  # from: postroom token create NAME"
    if status == 401:
        return token
    if status == 403 and not refusal.hint and caller.is_agent():
        return "ask your user to run this in a terminal of their own"
    return refusal.hint or {403: f"{token} --admin", 503: "postroom config  # names the database"}.get(status)


def call_until(ask: Callable[[float], Any], wait_s: float, is_enough: Callable[[Any], object]) -> Any:
    """Return the first answer that is enough or, when the time is over, the last one. Wait for a daemon that is away.

    `ask` gets the seconds that one request may take.
    """
    deadline = time.monotonic() + wait_s
    while True:
        left = max(0, deadline - time.monotonic())
        try:
            answer = ask(min(left, LONGEST_WAIT_S))
            if is_enough(answer) or time.monotonic() >= deadline:
                return answer
        except Unavailable as error:
            if not left or isinstance(error.__cause__, PermissionError):
                raise
            time.sleep(min(left, 1))
