"""The version check between the daemon and the processes that depend on its internals, such as checkers."""

from importlib.metadata import version
from typing import Any

from postroom.core.address import find_daemon
from postroom.core.request import call_anonymously, call_with_headers
from postroom.errors import Conflict

VERSION = version("postroom")
"""It is read at the import, so it stays that of the running code when an upgrade replaces the files."""
VERSION_HEADER = "Postroom-Version"
RESTART_DAEMON = "postroom serve --stop && postroom serve --background  # for a service: postroom service install"


def find_mismatch(their_version: str | None, *, they: str, we: str) -> str | None:
    """Describe how another process's version differs from this one's. A version that was not named differs too."""
    if their_version == VERSION:
        return None
    theirs = f"Postroom {their_version}" if their_version else "an earlier Postroom"
    return f"{they} runs {theirs}, but {we} is Postroom {VERSION}"


def require_same_daemon() -> None:
    """Raise Conflict if the running daemon has another version than this command."""
    status = call_anonymously(find_daemon(), "GET", "/v1/status")
    if mismatch := find_mismatch(status["version"], they="the daemon", we="this command"):
        raise Conflict(f"{mismatch}; restart the daemon with this version", hint=RESTART_DAEMON)


def call_internal(method: str, path: str, body: Any = None, **query: Any) -> Any:
    """Call the daemon as no agent, and with the version that its internal routes require."""
    return call_with_headers(find_daemon()._replace(agent=None), {VERSION_HEADER: VERSION}, method, path, body, query)
