"""The turn of a person who has taken a run over: sessions at a terminal, and then a decision.

`postroom take` listens on a socket, and the supervisor sends it one line of JSON for each of these:

    {"say": TEXT}          no answer
    {"open": TEXT}         the answer has the terminal's variables, and brings a pty, which the command relays
    {"close": true}        no answer; the session has ended
    {"ask": TEXT, …}       the answer is a `Decision`; the text says what is wrong with the work
"""

import json
import math
import os
import select
import socket
import sys
import time
from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import Any, Literal, NamedTuple

from postroom.checking.recipes.api import Recipe
from postroom.programs import Invocation, Program
from postroom.programs.turn import profile_for
from postroom.sandbox.model import ExecuteRequest, Interrupted, Limits, Log, Observer
from postroom.sandbox.shell import MAX_COMMAND_OUTPUT, Shell, describe_refusal
from postroom.unattended.runners.job import Take
from postroom.unattended.runners.supervision.agent_workspace import AgentWorkspace
from postroom.unattended.runners.supervision.personal_supply import PersonalSupply

LIMIT_S = 24 * 3600
"""How long a session may last, and how long a question waits."""
SEND_TIMEOUT_S = 30
EXIT_TIMEOUT_S = 3
"""How long a program may take to exit after a hang-up."""
CONSOLE = [sys.executable, "-I", "-m", "postroom.unattended.runners.supervision.console"]
SHELL = ["/bin/sh", "-c", 'exec "$(command -v bash || echo /bin/sh)" -i']


class Decision(NamedTuple):
    """What the person wants to do next."""

    choice: Literal["finish", "open", "shell", "agent", "leave"]
    message: str = ""


class Terminal:
    """The connection to the person's command. After a hang-up nothing is sent, and nothing is answered."""

    def __init__(self, take: Take) -> None:
        self._socket = socket.socket(socket.AF_UNIX)
        self._socket.settimeout(SEND_TIMEOUT_S)
        self._is_connected = self._socket.connect_ex(take.socket) == 0
        Path(take.socket).unlink(missing_ok=True)

    @property
    def has_hung_up(self) -> bool:
        """Whether the command is gone. It sends nothing unasked, so a readable socket has been closed."""
        return not self._is_connected or self._is_readable(timeout_s=0)

    def close(self) -> None:
        self._is_connected = False
        self._socket.close()

    def say(self, text: str) -> None:
        self.send(say=text)

    def send(self, **message: object) -> None:
        try:
            if self._is_connected:
                self._socket.sendall(f"{json.dumps(message)}\n".encode())
        except OSError:
            self._is_connected = False

    def ask(self, interruption: Callable[[], str | None], **message: object) -> tuple[Any, list[int]]:
        """Return the answer, or None after a hang-up, and the descriptors that came with it; raise Interrupted."""
        self.send(**message)
        line = b""
        descriptors: list[int] = []
        deadline = time.monotonic() + LIMIT_S
        while self._is_connected and not line.endswith(b"\n"):
            if reason := interruption():
                raise Interrupted(reason)
            if self._is_readable(timeout_s=0.2):
                data = b""
                with suppress(OSError):
                    data, received, *_ = socket.recv_fds(self._socket, 65536, 1)
                    descriptors += received
                line += data
                self._is_connected = bool(data)
            elif time.monotonic() > deadline:
                self._is_connected = False
        answer = json.loads(line) if self._is_connected else None
        return answer, descriptors

    def _is_readable(self, *, timeout_s: float) -> bool:
        readable, _, _ = select.select([self._socket], [], [], timeout_s)
        return bool(readable)


class InteractiveSession:
    """Gives a person the agent's program, conversation and isolation, but not Postroom's tools."""

    def __init__(self, terminal: Terminal, program: Program, session: str | None, personal: PersonalSupply) -> None:
        self._terminal = terminal
        self._program = program
        self._personal = personal
        self._session = session

    def decide(self, shell: Shell, problem: str) -> Decision:
        """Ask what to do next. A hang-up counts as leaving."""
        answer, _ = self._terminal.ask(shell.interruption, ask=problem, has_conversation=self._has_conversation)
        return Decision(**answer) if answer else Decision("leave")

    def work(self, shell: Shell, recipe: Recipe, workspace: AgentWorkspace, *, wants_shell: bool) -> None:
        """Open the conversation or else a shell, until it exits or the terminal hangs up."""
        terminal = self._terminal
        program = self._program
        is_shell = wants_shell or not self._has_conversation
        notice = self._describe_opening(shell.area.root, wants_shell=wants_shell)
        answer, descriptors = terminal.ask(shell.interruption, open=notice)
        if answer is None:
            return

        def build(environment: dict[str, str]) -> Invocation:
            variables = environment | answer["variables"]
            if is_shell or not self._session:
                return Invocation(command=[*CONSOLE, "", *SHELL], environment=variables)
            invocation = program.interactive(environment=variables, session=self._session)
            return Invocation(
                command=[*CONSOLE, self._session, *invocation.command], environment=invocation.environment
            )

        observer = _SessionObserver(terminal)
        try:
            with self._personal.equip(recipe.directory) as equipped:
                request = ExecuteRequest(
                    build=build,
                    directory=recipe.directory,
                    limits=Limits(time_s=LIMIT_S, output_bytes=MAX_COMMAND_OUTPUT),
                    stdin=descriptors[0],
                    profile=profile_for(equipped, shell.isolation, self._session),
                    needs=recipe.needs,
                    begin_prepare=workspace.begin_prepare,
                )
                unlogged = replace(shell, log=Log())  # a pull request would name what is refused
                exit, refused, obstacle = unlogged.execute(request, observer)
        finally:
            os.close(descriptors[0])
            terminal.send(close=True)
        output = f"{obstacle.failure}\n{obstacle.tail}" if obstacle else observer.output
        if output:
            terminal.say(output)
        if exit.excess:
            terminal.say(f"The session was stopped: {exit.excess}.")
        if refusal := describe_refusal(shell.isolation.config.name, refused):
            terminal.say(refusal)
        if not obstacle:
            return
        remaining = recipe.without_service(obstacle.service_port)
        if remaining != recipe:
            terminal.say("Going on without that service.")
            self.work(shell, remaining, workspace, wants_shell=wants_shell)

    def _describe_opening(self, folder: Path, *, wants_shell: bool) -> str:
        name = Path(self._program.executable).name
        if wants_shell:
            return f"Opening a shell in {folder}"
        if self._has_conversation:
            return f"Opening the conversation with {name} in {folder}"
        return f"{name} has no conversation that can be opened. Opening a shell in {folder}"

    @property
    def _has_conversation(self) -> bool:
        return bool(self._session and self._program.headless.resume_options)


class _SessionObserver(Observer):
    """Collects what the isolation prints around a session, and ends the session after a hang-up."""

    def __init__(self, terminal: Terminal) -> None:
        self._terminal = terminal
        self._exit_by = math.inf
        self.output = ""

    def receive(self, text: str) -> None:
        self.output += text

    def must_end(self) -> bool:
        if self._terminal.has_hung_up:  # so has the pty, and the program gets a moment to store its conversation
            self._exit_by = min(self._exit_by, time.monotonic() + EXIT_TIMEOUT_S)
        return time.monotonic() > self._exit_by
