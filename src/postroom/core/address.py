"""How a program on this machine finds the daemon."""

import os
from pathlib import Path
from typing import NamedTuple
from urllib.parse import quote, urlsplit

from postroom.core import caller
from postroom.core.data_folder import DATA_FOLDER as DATA_FOLDER
from postroom.core.data_folder import data_folder as data_folder
from postroom.core.files import expand_path, read_text

SOCKET = "postroom.sock"
TERMINAL_SOCKET = "terminal.sock"
ADMIN_TOKEN = "admin-token"
RUN_TOKEN_PREFIX = "run-"
"""Begins the name of the token that `postroom run` makes for its agents."""
MAX_SOCKET_PATH = 103
"""In bytes, on macOS. Linux allows 107."""
_SOCKET_SUBPATH = 50
"""The room for the names of a temporary folder and a socket in it."""


class Daemon(NamedTuple):
    """Where a daemon listens, and who calls it."""

    url: str
    """`http://…`, or `unix:` and the path of a socket."""
    token: str
    agent: str | None = None
    """The name under which the caller works, if the token allows several."""

    @property
    def is_safe(self) -> bool:
        """Whether nobody can read the token on its way: the daemon is on this machine, or the way is encrypted."""
        return _is_local(self.url) or self.url.startswith("https:")

    @property
    def headers(self) -> dict[str, str]:
        """What to send with each request."""
        agent = {"postroom-agent": quote(self.agent)} if self.agent else {}
        return {"authorization": f"Bearer {self.token.strip()}", "content-type": "application/json", **agent}


def short_temporary_root() -> Path:
    """Return the place for temporary folders that hold a socket. The default one of macOS is too long for that."""
    import tempfile  # few commands need it

    root = Path(tempfile.gettempdir())
    if len(os.fsencode(root.resolve())) + _SOCKET_SUBPATH <= MAX_SOCKET_PATH:
        return root
    return Path("/tmp")


def find_daemon(url: str | None = None) -> Daemon:
    """Return the daemon of POSTROOM_URL and POSTROOM_TOKEN, or else the one with this user's data folder.

    `url` names another daemon, which gets the local admin token only if it is on this machine.
    """
    url = url and url.strip()
    address = url or _variable("POSTROOM_URL")
    token = _variable("POSTROOM_TOKEN")
    if not token and (not url or _is_local(url)):
        address, token = _find_login(address)
    return Daemon(
        url=address or f"unix:{data_folder() / SOCKET}", token=token, agent=_variable("POSTROOM_AGENT") or None
    )


def _find_login(url: str) -> tuple[str, str]:
    """Return the URL and the token for a process without POSTROOM_TOKEN. An agent with a token is never the admin."""
    data = data_folder()
    program = caller.find_program_environment()
    if program:
        program_url = program.get("POSTROOM_URL", "").strip()
        program_data = expand_path(program.get("POSTROOM_DATA", "").strip() or DATA_FOLDER)
        has_own_daemon = _variable("POSTROOM_DATA") and data.resolve() != program_data.resolve()
        if not has_own_daemon:  # which a project's tests may have started
            return url or program_url or f"unix:{program_data / SOCKET}", program["POSTROOM_TOKEN"].strip()
    elif _variable(caller.HAS_OWN_LOGIN):  # a sandbox hides the program
        return url, ""
    file = data / ADMIN_TOKEN
    return url, read_text(file).strip() if file.exists() else ""


def _is_local(url: str) -> bool:
    return url.startswith("unix:") or urlsplit(url).hostname in ("localhost", "127.0.0.1", "::1")


def _variable(name: str) -> str:
    """Return an environment variable without surrounding whitespace, such as the CR from a Windows env file."""
    return os.environ.get(name, "").strip()
