"""Start `postroom run` in the team's panes, and show what it says until it has become the agent program.

A pane would get the variables of the tmux server, and anybody can read tmux's arguments. So each pane fetches its
launch from a private socket, which then carries its messages back, and closes when the program starts.
"""

import json
import re
import socket
import sys
from collections.abc import Callable, Mapping
from contextlib import ExitStack
from dataclasses import asdict, dataclass
from pathlib import Path

from postroom.core.address import short_temporary_root
from postroom.core.console import say
from postroom.core.scratch import ScratchFolder
from postroom.errors import TooSlow
from postroom.terminal.team.window import Window

PANE_MODULE = "postroom.cli.team_pane"
CONNECT_TIMEOUT_S = 60
SILENCE_LIMIT_S = 3600
"""`--prepare` may run for a long time without a word."""
FAILED = "\0"
"""The end of what a pane sends if its program has not started."""


@dataclass(frozen=True, kw_only=True)
class PaneLaunch:
    """What a pane needs to call `postroom run`."""

    arguments: list[str]
    directory: str
    variables: dict[str, str]
    checks_start: bool = False


def launch_panes(
    window: Window, launches: Mapping[str, PaneLaunch], *, title: str, on_open: Callable[[], None]
) -> list[str]:
    """Open a pane for each agent. Return the names of those whose programs have started."""
    with ExitStack() as stack:
        folder = stack.enter_context(ScratchFolder("team", root=short_temporary_root()))
        listeners = {}
        for number, name in enumerate(launches):
            address = str(Path(folder, str(number)))
            listeners[name] = stack.enter_context(_listen(address))
            window.open_pane(name, [sys.executable, "-P", "-m", PANE_MODULE, address], title=title)
        on_open()
        connections = {}
        for name, launch in launches.items():
            connections[name] = stack.enter_context(_hand_over(name, listeners[name], launch))
        shown: set[str] = set()
        return [name for name, connection in connections.items() if _relay(name, connection, shown)]


def _listen(address: str) -> socket.socket:
    listener = socket.socket(socket.AF_UNIX)
    listener.settimeout(CONNECT_TIMEOUT_S)
    listener.bind(address)
    listener.listen()
    return listener


def _hand_over(name: str, listener: socket.socket, launch: PaneLaunch) -> socket.socket:
    try:
        connection, _ = listener.accept()
    except TimeoutError:
        raise TooSlow(f"the pane of {name} has not started Postroom", hint="read that pane") from None
    connection.settimeout(SILENCE_LIMIT_S)
    connection.sendall(json.dumps(asdict(launch)).encode() + b"\n")
    return connection


def _relay(name: str, connection: socket.socket, shown: set[str]) -> bool:
    """Show a launch's lines, and return whether its program has started. Earlier launches have `shown` most of them."""
    known = frozenset(shown)
    with connection.makefile(encoding="utf-8", errors="replace") as lines:
        try:
            for line in lines:
                if line.endswith(FAILED):
                    return False
                without_name = re.sub(rf"\b{name}\b", "", line, count=1)
                if without_name not in known:
                    shown.add(without_name)
                    say(line.rstrip() if line.startswith(name) else f"{name}: {line.rstrip()}")
        except TimeoutError:
            raise TooSlow(f"the launch of {name} has been silent for an hour", hint="postroom team stop") from None
    return True
