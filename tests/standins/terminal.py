"""A real tmux server of a test's own, with a stand-in for an agent program."""

import asyncio
import json
import os
import subprocess
import sys
from pathlib import Path
from typing import Any

from patience import PATIENCE_S
from postroom.mail.delivery.tmux import locate
from postroom.mail.identity.model import Agent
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
        return subprocess.check_output(
            command, env=environment | {"LC_ALL": "C.UTF-8"}, text=True, timeout=PATIENCE_S
        ).rstrip()

    def open(self, command: str) -> str:
        return self.tmux("new-session", "-d", "-x", "100", "-y", "40", "-P", "-F", "#{pane_id}", f"exec {command}")

    def close(self) -> None:
        subprocess.run(["tmux", "-S", self.socket, "kill-server"], capture_output=True)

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
        return Agent(**fields | {"name": "anna", "has_tools": True, "address": json.dumps(address.data)})


class Seat:
    """A person's shell in a further pane, from which they run `postroom take`."""

    def __init__(self, terminal: Terminal, data: Path) -> None:
        self.terminal = terminal
        variables = f"PATH={Path(sys.executable).parent}:/usr/bin:/bin POSTROOM_DATA={data} TERM=$TERM LANG=C.UTF-8"
        terminal.pane = terminal.open(f"env -i {variables} sh")

    @property
    def screen(self) -> str:
        return self.terminal.tmux("capture-pane", "-p", "-J", "-S", "-", "-t", self.terminal.pane)

    async def enter(self, line: str, *, then: str = "") -> None:
        """Type a line, and wait until the screen has the text `then` once more than before."""
        before, text = self.screen.count(then), line.lstrip("!")
        echoes = self.screen.count(text)
        self.terminal.type("-l", line)
        await self.sees(text, more_than=echoes * bool(text))
        await asyncio.sleep(0.3)  # to an agent program, an Enter right after the text is part of a paste
        self.terminal.type("Enter")
        await self.sees(then, more_than=before * bool(then))

    async def sees(self, text: str, *, more_than: int = 0) -> None:
        try:
            await until(lambda: self.screen.count(text) > more_than)
        except BaseException:
            print(self.screen)
            raise

    async def take(self, name: str, *, then: str) -> None:
        await self.enter(f"postroom take '{name}'; echo exit code $?", then=then)

    async def finish(self, description: str, *, then: str = "exit code 0") -> None:
        await self.enter("f", then="Describe the change")
        await self.enter(description, then=then)
