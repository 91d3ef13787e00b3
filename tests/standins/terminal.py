"""A real tmux server of a test's own, with a stand-in for an agent program."""

import json
import os
import subprocess
import sys
from pathlib import Path
from typing import Any

from postroom.agents.delivery.tmux import locate
from postroom.agents.identity.model import Agent
from processes import until

STANDIN = Path(__file__).with_name("agent_tui.py")


class Terminal:
    """A tmux server of a test's own, with a stand-in for Claude Code in its first pane, %0."""

    def __init__(self, folder: Path) -> None:
        self.socket, self.log, self.fifo = str(folder / "default"), folder / "log", folder / "fifo"
        (folder / "claude").symlink_to(STANDIN)
        os.mkfifo(self.fifo)
        self.log.touch()
        self.command = f"{sys.executable} -S {folder}/claude {self.log} {self.fifo}"
        self.pane = self.open(self.command)

    def tmux(self, *arguments: str) -> str:
        environment = {name: value for name, value in os.environ.items() if not name.startswith("TMUX")}
        command = ["tmux", "-u", "-f", "/dev/null", "-S", self.socket, *arguments]
        return subprocess.check_output(command, env=environment | {"LC_ALL": "C.UTF-8"}, text=True, timeout=20).rstrip()

    def open(self, command: str) -> str:
        return self.tmux("new-session", "-d", "-x", "100", "-y", "40", "-P", "-F", "#{pane_id}", f"exec {command}")

    def type(self, *keys: str) -> None:
        self.tmux("send-keys", "-t", self.pane, *keys)

    def shows(self, text: str) -> bool:
        return text in self.tmux("capture-pane", "-p", "-t", self.pane)

    def has(self, name: str, value: str) -> bool:
        return self.tmux("display-message", "-p", "-t", self.pane, f"#{{{name}}}") == value

    def facts(self, kind: str) -> list[str]:
        """Return what the stand-in has noted: what was sent to it, or what else happened."""
        *lines, _ = self.log.read_text().split("\n")  # the last one may be half written
        return [fact[kind] for fact in map(json.loads, lines) if kind in fact]

    async def order(self, **attributes: Any) -> None:
        """Let the stand-in ask, work, or whatever else it can."""
        before = len(self.facts("obeyed"))
        self.fifo.write_text(json.dumps(attributes) + "\n")
        await until(lambda: len(self.facts("obeyed")) > before)

    async def attach(self) -> Agent:
        address = await locate(self.socket, self.pane)
        fields: dict[str, Any] = dict.fromkeys(Agent.__dataclass_fields__)
        return Agent(**fields | {"name": "anna", "address": json.dumps(address.data)})
