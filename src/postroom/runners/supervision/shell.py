"""Run commands in a workspace, inside the runner's isolation."""

import shlex
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import NamedTuple

from postroom.runners.programs import Invocation, Program
from postroom.runners.redaction import Redactor
from postroom.runners.sandbox.isolation import Area, Isolation
from postroom.runners.supervision.processes import Cutoff, Exit, Limits, Output, execute
from postroom.runners.testing.reports import plain

MAX_COMMAND_OUTPUT = 16 * 1024 * 1024
MAX_TAIL = 6000


class Interrupted(Exception):
    """The run has lost its lease or was stopped, or nobody waits for the trial any more."""


class CommandResult(NamedTuple):
    code: int
    failure: str | None
    """Why the command did not pass."""
    tail: str
    """The end of its output, as plain text."""
    was_cut_off: bool = False
    refusal: str = ""
    """Names the hosts that the sandbox refused it."""


class Log:
    """Hears what a shell does. This class ignores it all."""

    def begin(self, step: str, script: str) -> None: ...

    def write(self, text: str) -> None:
        """Take output, in whole lines."""

    def end(self, step: str, result: CommandResult) -> None: ...

    def refuse(self, hosts: Sequence[str]) -> None:
        """Take the hosts that the sandbox has refused."""


@dataclass(frozen=True, kw_only=True)
class Shell:
    """The workspace must have its files."""

    isolation: Isolation
    area: Area
    redactor: Redactor
    log: Log = field(default_factory=Log)
    interruption: Callable[[], str | None]
    """Returns why all commands must end now."""

    def folder(self, directory: str) -> Path:
        """Return where a command starts. The root stands in if a branch has removed the folder, or made it a link."""
        root = self.area.root
        return (
            root / directory
            if (root / directory).is_dir() and (root / directory).resolve().is_relative_to(root)
            else root
        )

    def run(
        self, script: str, *, step: str = "", directory: str = "", environment: Mapping[str, str] | None = None
    ) -> CommandResult:
        """Run a shell command, such as setup or check. The log hears of it if it has the name of a `step`."""
        tail = ""

        def receive(text: str) -> None:
            nonlocal tail
            tail = (tail + text)[-4 * MAX_TAIL :]  # escape codes take room too

        # The variables are set inside, or one like LD_PRELOAD would apply to the wrapper itself.
        exports = "".join(f"export {name}={shlex.quote(value)}; " for name, value in (environment or {}).items())
        limit_s = self.isolation.config.command_limit_s
        limits = Limits(time_s=limit_s, output_bytes=MAX_COMMAND_OUTPUT)
        if step:
            self.log.begin(step, script)
        (code, cutoff), refused = self.execute(
            lambda variables: Invocation(command=["/bin/sh", "-c", exports + script], environment=variables),
            directory=directory,
            limits=limits,
            receive=receive,
        )
        result = CommandResult(
            code=code or -bool(cutoff),  # a command may answer SIGTERM with exit code 0
            failure=describe_cutoff(cutoff, limits, limit_s) if cutoff else f"exit code {code}" if code else None,
            tail=_last_lines(self.for_others(plain(tail))),
            was_cut_off=bool(cutoff),
            refusal=describe_refusal(self.isolation.config.runner, refused),
        )
        if step:
            self.log.end(step, result)
        return result

    def look_up(self, command: str, directory: str = "") -> str | None:
        """Return None if a command can be found, or else the output of the attempt."""
        result = self.run(f"command -v {shlex.quote(command)} >/dev/null", directory=directory)
        return result.tail if result.failure else None

    def execute(
        self,
        build: Callable[[dict[str, str]], Invocation],
        *,
        directory: str,
        limits: Limits,
        receive: Callable[[str], None],
        must_end: Callable[[], bool] = lambda: False,
        stdin: str = "",
        program: Program | None = None,
    ) -> tuple[Exit, list[str]]:
        """Run what `build` makes of the variables. Also return the refused hosts; raise Interrupted."""
        folder, contacts, interruption = self.folder(directory), self.isolation.contacts, self.interruption()

        def log_and_receive(text: str) -> None:
            self.log.write(text)
            receive(text)

        def is_interrupted() -> bool:
            nonlocal interruption
            interruption = self.interruption()
            return bool(interruption) or must_end()

        if interruption:
            raise Interrupted(interruption)
        with self.isolation.enter(self.area, folder, program) as (prefix, variables, descriptors):
            invocation = build(variables)
            exit = execute(
                [*prefix, *invocation.command],
                folder=str(folder),
                environment=invocation.environment,
                stdin=stdin,
                output=Output(self.redactor, log_and_receive),
                limits=limits,
                is_interrupted=is_interrupted,
                descriptors=descriptors,
                is_contained=self.isolation.contains_processes,
            )
        refused, contacts.refused = sorted(contacts.refused), set()
        if refused:
            self.log.refuse(refused)
        if interruption:
            raise Interrupted(interruption)
        return exit, refused

    def for_others(self, text: str) -> str:
        """Return a text without secrets, and with paths that mean something on another machine."""
        root, text = self.area.root, self.redactor.text(text)
        text = text.replace(f"file://{root}/", "").replace(f"{root}/", "").replace(str(root), ".")
        return text.replace(f"{Path.home()}/", "~/")


def describe_cutoff(cutoff: Cutoff, limits: Limits, time_limit_s: int) -> str:
    return {
        "time": f"it took longer than {time_limit_s} s",
        "silence": f"it printed nothing for {limits.silence_s} s",
        "output": f"it wrote more than {limits.output_bytes} bytes",
        "interrupt": "it did not exit",
    }[cutoff]


def describe_refusal(runner: str, hosts: Sequence[str]) -> str:
    """Name the hosts that the sandbox has refused, if any, with the command that allows them."""
    command = shlex.join(["postroom", "runner", "allow", runner, *hosts])
    return f"The sandbox refused {', '.join(hosts)}. To allow that: {command}" if hosts else ""


def _last_lines(text: str) -> str:
    end = text[-MAX_TAIL:]
    return (end if end == text else end.partition("\n")[2] or end).strip()
