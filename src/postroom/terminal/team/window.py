"""The team's tmux window. Its panes are marked with options of their own, so the user may move or rename them."""

import os
import shlex
import shutil
import subprocess
from collections.abc import Sequence
from typing import NamedTuple

from postroom.errors import Unavailable

TIMEOUT_S = 30
DETACHED_SIZE = ("-x", "240", "-y", "70")
"""Agent programs hide their state in a narrow pane. A client that attaches brings its own size."""
_DETACHED_SETTINGS = (
    *(";", "set-option", "destroy-unattached", "off"),
    *(";", "resize-window", *DETACHED_SIZE),  # tmux 3.2 to 3.5 have taken the size of another session's client
    *(";", "set-option", "-w", "-u", "window-size"),  # `resize-window` has fixed the size
)
"""For a new session. They are part of the call that makes it, since it may not outlast that call otherwise."""
_TEAM = "@postroom_team"
_AGENT = "@postroom_agent"


class Pane(NamedTuple):
    id: str
    pid: int
    is_dead: bool
    """Its program has ended. It stays, so that the user can read why."""


class Window:
    """Touches no pane, window or option that is not the team's."""

    def __init__(self, team_id: str, socket: str) -> None:
        self._team_id = team_id
        self.socket = socket

    @classmethod
    def find(cls, team_id: str, socket: str) -> "Window":
        """Look in the recorded server, and then in the user's present one: a start may have been killed early."""
        window = cls(team_id, socket)
        return window if window.list_panes() else cls(team_id, _find_usual_socket())

    def list_panes(self) -> dict[str, Pane]:
        """Return the pane of each agent that has one."""
        if not self.socket:
            return {}
        fields = f"#{{{_TEAM}}} #{{{_AGENT}}} #{{pane_id}} #{{pane_pid}} #{{pane_dead}}"
        panes = {}
        for line in _run(["-S", self.socket, "list-panes", "-a", "-F", fields]).stdout.splitlines():
            if line.startswith(f"{self._team_id} "):
                _, agent, id, pid, dead = line.split()
                panes[agent] = Pane(id=id, pid=int(pid), is_dead=dead == "1")
        return panes

    def open_pane(self, agent: str, command: Sequence[str], *, title: str) -> None:
        """Run a command in the agent's pane. The first one opens the window, in the user's present tmux server."""
        panes = self.list_panes()
        if agent in panes:
            self._call("respawn-pane", "-k", "-t", panes[agent].id, *command)
            return
        if panes:
            last = list(panes.values())[-1].id
            pane = self._call("split-window", "-d", "-t", last, "-P", "-F", "#{pane_id}", *command)
        else:
            pane = self._open_window(command, title)
        self._call(
            *("set-option", "-p", "-t", pane, _AGENT, agent, ";"),
            *("set-option", "-p", "-t", pane, _TEAM, self._team_id, ";"),
            *("set-option", "-p", "-t", pane, "remain-on-exit", "on", ";"),
            *("select-layout", "-t", pane, "tiled"),
        )

    def read(self, pane: Pane) -> str:
        """Return the text on a pane's screen."""
        return self._call("capture-pane", "-p", "-J", "-S", "-20", "-t", pane.id)

    def close(self) -> None:
        for pane in self.list_panes().values():
            self._call("kill-pane", "-t", pane.id)

    def find_attach_command(self) -> list[str]:
        """Return the command that shows the window in this terminal."""
        pane = next(iter(self.list_panes().values()))
        place = self._call("display-message", "-p", "-t", pane.id, "#{session_name}:#{window_index}")
        verb = "switch-client" if _find_own_socket() == self.socket else "attach"
        server = [] if self.socket == _find_usual_socket() else ["-S", self.socket]
        return ["tmux", *server, verb, "-t", place]

    def attach(self) -> bool:
        """Show the window, and return True. Outside tmux this process becomes its client."""
        command = self.find_attach_command()
        if not _find_own_socket():
            os.execvp(command[0], command)
        return _find_own_socket() == self.socket and _run(command[1:]).returncode == 0

    def _open_window(self, command: Sequence[str], title: str) -> str:
        settings: list[str] = []
        if _find_own_socket():
            opening = ["new-window", "-d"]
        else:
            sessions = _run(["list-sessions", "-F", "#{session_name}"]).stdout.splitlines()
            name = [] if title in sessions else ["-s", title]
            opening = ["new-session", "-d", *name, *DETACHED_SIZE]
            settings += _DETACHED_SETTINGS
            if not sessions:  # this call starts the server
                settings += [";", "set-option", "-s", "exit-unattached", "off"]
        opening += ["-n", title, "-P", "-F", "#{pane_id} #{socket_path}"]
        pane, _, self.socket = _require(_run([*opening, *command, *settings])).partition(" ")
        self._call(
            *("set-option", "-w", "-t", pane, "pane-border-status", "top", ";"),
            *("set-option", "-w", "-t", pane, "pane-border-format", f" #{{{_AGENT}}} "),
        )
        return pane

    def _call(self, *arguments: str) -> str:
        return _require(_run(["-S", self.socket, *arguments]))


def has_tmux() -> bool:
    return shutil.which("tmux") is not None


def _find_own_socket() -> str:
    """Return the socket of the tmux server in which this process runs, or ""."""
    return os.environ.get("TMUX", "").rsplit(",", 2)[0]


def _find_usual_socket() -> str:
    """Return the socket of the server that a plain `tmux` reaches, or "" if none is running."""
    return _run(["display-message", "-p", "#{socket_path}"]).stdout.strip()


def _run(arguments: Sequence[str]) -> subprocess.CompletedProcess[str]:
    try:
        return subprocess.run(
            ["tmux", "-u", *arguments],
            stdin=subprocess.DEVNULL,
            capture_output=True,
            encoding="utf-8",
            errors="surrogateescape",
            timeout=TIMEOUT_S,
        )
    except subprocess.TimeoutExpired:
        raise Unavailable(f"tmux has not answered in {TIMEOUT_S} s", hint="tmux list-sessions") from None


def _require(result: subprocess.CompletedProcess[str]) -> str:
    if result.returncode:
        hint = "a team needs tmux 3.0 or newer, and a window with room for its panes"
        raise Unavailable(f"`{shlex.join(result.args)}` has failed: {result.stderr.strip()}", hint=hint)
    return result.stdout.strip("\n")
