"""Agents that get messages in a storm: sessions of an opencode server, and a program in real panes of tmux."""

import asyncio
import random
import signal
import subprocess
import sys
from pathlib import Path
from typing import Any

from postroom.core.caller import read_process
from standins.opencode import FakeOpencode, Session
from standins.server import Cut, Request
from standins.terminal import Terminal
from storm.history import Log


class Opencode(FakeOpencode):
    """Its sessions outlive everything, but one request in ten comes late, and half of these lose their answer."""

    storm = True

    def __init__(self, folder: Path) -> None:
        super().__init__()
        self.turn_s = 0.1
        self.logs = {self.session(str(number)).id: Log(folder / "history", f"session-{number}") for number in range(2)}

    async def answer(self, request: Request) -> tuple[int, Any]:
        if is_late := self.storm and random.random() < 1 / 10:
            await asyncio.sleep(random.expovariate(1 / 2))
        answer = await super().answer(request)
        if is_late and random.random() < 1 / 2:
            raise Cut
        return answer

    async def _prompt(self, session: Session, body: dict[str, Any]) -> tuple[int, Any]:
        works = session.turn is not None and not session.turn.done()
        self.logs[session.id].note("prompt", sent=body["parts"][0]["text"], while_it_works=works)
        return await super()._prompt(session, body)


class Pane:
    """A shell in a pane that starts an agent program again and again. Faults hit the program or the whole pane."""

    def __init__(self, terminal: Terminal, folder: Path, name: str) -> None:
        self.name, self.terminal, self.process = name, terminal, self
        agent = terminal.command.replace(str(terminal.log), str(folder / "history" / f"{name}.jsonl"))
        run = f"{sys.executable} -m postroom run --name {name} -- {agent}"
        self.command = f"env POSTROOM_DATA={folder}/daemon-0 sh -c 'until {run}; do sleep 0.2; done'"
        self.start()

    def start(self) -> None:
        """Open a new pane."""
        self.pane = self.terminal.open(self.command)
        self.pid = self.terminal.tmux("display-message", "-p", "-t", self.pane, "#{pane_pid}")

    def read_screen(self) -> str:
        """Return what the pane shows, with its scrollback."""
        return self.terminal.tmux("capture-pane", "-p", "-J", "-S", "-", "-t", self.pane)

    def poll(self) -> int | None:
        """Say whether the pane was closed. Its shell may stay a zombie for long."""
        return None if read_process(int(self.pid)) else -signal.SIGKILL

    def kill(self) -> None:
        """Kill the program, or all that runs in the pane."""
        self.send_signal(signal.SIGKILL, random.choice(["--parent", "--session"]))

    def send_signal(self, number: int, whom: str = "--parent") -> None:
        """Send a signal to the program."""
        subprocess.run(["pkill", f"-{number}", whom, self.pid], timeout=10)

    def wait(self) -> None:
        """Return at once, since tmux waits for the processes."""
