"""Everything that a storm meets: a database, one to three daemons, and the programs that use them."""

import asyncio
import mmap
import os
import random
import signal
import subprocess
import sys
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from pathlib import Path
from typing import Self

from postroom.client import Client
from postroom.core.address import ADMIN_TOKEN, SOCKET, Daemon
from postroom.errors import NotFound, PostroomError, Unavailable
from standins.terminal import Terminal
from storm.clients import SCHEDULE, SECRET
from storm.history import Log
from storm.mail import Opencode, Pane
from storm.postgres import Postgres
from storm.runs import find_processes, make_runner

HERE = Path(__file__).parent
SETTINGS = """
[[source]]
name = "shop"
provider = "standard"
secrets = ["{secret}"]
queue = "builds"

[[opencode]]
url = "{url}"
"""
CLIENTS = {
    "creator": 2,
    "provider": 1,
    "claimer": 3,
    "worker": 1,
    "poisoner": 1,
    "crasher": 1,
    "sender": 2,
    "reader": 2,
    "author": 1,
    "planner": 1,
    "asker": 1,
    "approver": 1,
}
MAKERS = ("creator", "provider", "sender", "author", "planner", "poisoner")
"""They make work without end."""
LATEST_S = 7200
"""The clock is never further away from the true time."""
LIVE = ("waiting", "delayed", "blocked", "running", "failed")


class Program:
    """A process that is started again whenever it has ended."""

    def __init__(self, folder: Path, name: str, *command: str, **environment: str) -> None:
        self.name = name
        self.command = [sys.executable, str(HERE / command[0]), *command[1:]]
        paths = f"{HERE.parent}:{HERE.parent.parent / 'tests'}"
        self.environment = {**os.environ, "PYTHONPATH": paths, "POSTROOM_DATA": str(folder / name), **environment}
        self.output = (folder / f"{name}.log").open("ab")
        self.start()

    def start(self) -> None:
        """Start the process."""
        self.process = subprocess.Popen(
            self.command, env=self.environment, stdout=self.output, stderr=self.output, start_new_session=True
        )


class World:
    """The running programs. What happens to them is a part of the history."""

    def __init__(self, folder: Path, engine: str, seed: int, *, proxied: bool = False, **environment: str) -> None:
        self.folder = folder
        self.dice = random.Random(seed)
        """Decides which faults come, and in which order."""
        (folder / "history").mkdir()
        self.log = Log(folder / "history", "storm")
        with (folder / "clock").open("w+b") as file:
            file.truncate(8)
            self.clock = mmap.mmap(file.fileno(), 8)
        self.postgres = Postgres(folder) if engine == "postgresql" else None
        self.turn = asyncio.Lock()
        """Held by a fault of the database, since only one can happen at a time."""
        self.daemons: list[Program] = []
        self.programs: list[Program | Pane] = []
        self.shared = environment | {"POSTROOM_PORT": "0", "POSTROOM_HOOKS_PORT": "0", "STORM_CLOCK": f"{folder}/clock"}
        if self.postgres:
            self.shared["POSTROOM_DATABASE"] = self.postgres.proxied_url if proxied else self.postgres.url
        self.opencode = Opencode(folder)
        (folder / "tmux").mkdir()
        self.terminal = Terminal(folder / "tmux")

    @asynccontextmanager
    async def run(self) -> AsyncIterator[Self]:
        """Keep all programs running. None is left at the end, also after Ctrl-C or SIGTERM."""
        asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, sys.exit, "terminated")
        watching = asyncio.create_task(self._watch())
        async with self.opencode:
            try:
                await asyncio.wait_for(self._start(), 120)
                yield self
            finally:
                watching.cancel()
                self._stop()

    async def _start(self) -> None:
        settings = SETTINGS.format(secret=SECRET, url=self.opencode.url) + make_runner(self.folder)
        for number in range(self.dice.randint(1, 3) if self.postgres else 1):
            (self.folder / f"daemon-{number}").mkdir()
            (self.folder / f"daemon-{number}/postroom.toml").write_text(settings)
            self.daemons.append(Program(self.folder, f"daemon-{number}", "daemon.py", "serve", **self.shared))
        self.programs += self.daemons
        for daemon in self.daemons:
            while not (self.folder / daemon.name / ADMIN_TOKEN).exists():
                await asyncio.sleep(0.1)
        for kind, count in CLIENTS.items():
            for number in range(count):
                name = f"{kind}-{number}"
                self.programs.append(Program(self.folder, name, "clients.py", kind, name, str(self.folder)))
        for program in self.programs[len(self.daemons) :]:  # the storm begins when everybody is at work
            file = self.folder / f"history/{program.name}.jsonl"
            while not (file.exists() and file.stat().st_size):
                await asyncio.sleep(0.1)
        self.programs += [Pane(self.terminal, self.folder, f"pane-{number}") for number in range(2)]

    def _stop(self) -> None:
        for program in self.programs:
            program.process.kill()
            program.process.wait()
        self.terminal.tmux("kill-server")
        for process in find_processes(self.folder):
            with suppress(ProcessLookupError):
                os.kill(process, signal.SIGKILL)
        if self.postgres:
            self.postgres.stop()

    async def _watch(self) -> None:
        """Start each program again a moment after it has ended."""
        while True:
            await asyncio.sleep(0.1 + random.random() / 2)
            for program in self.programs:
                if (status := program.process.poll()) is not None:
                    self.log.note("ended", program=program.name, status=status)
                    program.start()

    def set_clock(self, seconds: int) -> None:
        """Set the clock of all daemons before or after the true time."""
        self.log.note("clock", seconds=seconds)
        self.clock[:] = (1000 * seconds).to_bytes(8, "little", signed=True)

    async def settle(self) -> None:
        """Let nobody make more work, and wait until all is done."""
        self.set_clock(LATEST_S)  # so that no todo waits for a time to come again
        for program in self.programs:
            program.process.send_signal(signal.SIGCONT)
            if program.name.startswith(MAKERS):
                program.process.kill()
                program.process.wait()
        self.programs = [program for program in self.programs if not program.name.startswith(MAKERS)]
        self.opencode.storm = False
        for second in range(1, 120):  # after that the check says what has not ended
            if await self._is_done():
                break
            if second % 5 == 0:  # nobody need wait for retries and pauses
                self.set_clock(LATEST_S + 200 * second)
            await asyncio.sleep(1)
        Log(self.folder / "history", "runs").note("end", left=find_processes(self.folder))

    def connect(self, daemon: Program) -> Client:
        """Return a client of one daemon. Its requests are not recorded in the history."""
        data = self.folder / daemon.name
        return Client(Daemon(f"unix:{data / SOCKET}", (data / ADMIN_TOKEN).read_text(), "judge"))

    async def _is_done(self) -> bool:
        """Say whether all todos, messages and runs have ended."""
        try:
            async with self.connect(self.daemons[0]) as judge:
                with suppress(NotFound):
                    await judge.request("DELETE", SCHEDULE)
                # One statement counts all states. A listing for each would miss a todo that moves between them.
                status = await judge.request("GET", "/v1/status")
        except Unavailable:
            return False
        except PostroomError:
            if not self.shared.get("STORM_PLANT"):
                raise
            return True  # a planted fault can leave rows that no daemon expects; the check finds the cause
        has_todos = any(queue[state] for queue in status["queues"] for state in LIVE)
        has_mail = any(each["state"] == "queued" for each in status["mail"])
        return not has_todos and not has_mail and not find_processes(self.folder)

    def save(self) -> Path:
        """Write all that Postroom knows at the end into a SQLite file, and each pane's screen beside it."""
        for program in self.programs:
            if isinstance(program, Pane) and program.poll() is None:
                (self.folder / f"{program.name}.log").write_text(program.read_screen())
        end = self.folder / "end.db"
        command = [sys.executable, "-m", "postroom", "backup", str(end)]
        subprocess.run(command, env=self.daemons[0].environment, check=True, timeout=60, stdout=subprocess.DEVNULL)
        return end
