"""What a shell is asked to run, how a caller follows it, and how it has ended."""

from collections.abc import Callable, Sequence
from contextlib import AbstractContextManager, nullcontext
from dataclasses import dataclass
from pathlib import Path
from typing import Literal, NamedTuple

from postroom.core.checks import Check
from postroom.core.exits import KILLED
from postroom.sandbox.needs import NO_NEEDS, Needs
from postroom.sandbox.profile import SandboxProfile

Cutoff = Literal["time", "silence", "output", "interrupt", "resources"]


@dataclass(frozen=True, kw_only=True)
class Limits:
    """A command that exceeds one of these is terminated."""

    time_s: float
    output_bytes: int
    silence_s: float | None = None


@dataclass(frozen=True, kw_only=True)
class ResourceLimits:
    """A command is killed if all its processes together exceed one of these."""

    memory_gb: float | None
    processes: int | None
    is_sandboxed: bool
    """Whether its temporary files are in memory, and so count."""


class Exit(NamedTuple):
    """How a process has ended."""

    code: int
    cutoff: Cutoff | None
    """Why the command was terminated, if it did not exit by itself."""
    excess: str = ""
    """For `resources`, the limit that it has exceeded, in words."""


class Interrupted(Exception):
    """The shell's owner wants all commands to end, for the reason in the message."""


@dataclass(frozen=True, kw_only=True)
class Invocation:
    """A process to start. An agent's prompt goes to its stdin, so that no word of it can become an option."""

    command: list[str]
    environment: dict[str, str]


@dataclass(frozen=True, kw_only=True)
class ExecuteRequest:
    """A program to run in a workspace."""

    build: Callable[[dict[str, str]], Invocation]
    """Returns the process to start, given the variables that the isolation provides."""
    directory: str
    limits: Limits
    stdin: str | int = ""
    """A text, or a file descriptor."""
    needs: Needs = NO_NEEDS
    profile: SandboxProfile | None = None
    """Only an agent program has one."""
    begin_prepare: Callable[[], Callable[[], None]] | None = None
    """Is called before the first `prepare`. Its result is called after the last, while the program waits."""


class Observer:
    """Follows one execution. This base class ignores everything."""

    def receive(self, text: str) -> None:
        """Take output, in whole lines."""

    def attach(self, diagnose_logins: Callable[[str], "LoginAdvice"]) -> None:
        """Take the sandbox's function that explains a failure, given its output."""

    def attach_state_folder(self, folder: Path) -> None:
        """Take the folder in which an agent program keeps its conversations. The command can write there."""

    def begin_prepare(self, check: Check) -> None:
        """Note that the services are up, and a check's `prepare` begins."""

    def begin_command(self) -> None:
        """Note that the services are up and prepared. Without services, this is not called."""

    def must_end(self) -> bool:
        """Return whether to terminate the program. This is polled while it runs."""
        return False

    def before_termination(self, pid: int) -> None:
        """Take the last chance to end the program gently. `pid` is the outermost process, such as the sandbox."""


class CommandResult(NamedTuple):
    """The result of a shell command, such as setup or a check."""

    code: int
    failure: str | None
    """Why the command did not pass."""
    tail: str
    """The end of its output, as plain text."""
    was_cut_off: bool = False
    refusal: str = ""
    """Names the hosts that the sandbox refused it, and the ports and logins that a failed command has missed there."""
    stage: Literal["tool", "service", "prepare", "command"] = "command"
    """The last one that was reached. For a tool or service, `failure` is a sentence that says what to do."""
    service_port: int = 0
    """The port of the service that has failed, if that is known."""
    is_over_limit: bool = False
    """Whether it was cut off for its memory or its processes."""
    duration_s: float = 0
    """With its services and their `prepare`."""
    closed_registries: tuple[str, ...] = ()
    """The private registries that a failed command has asked, and whose login a fork's code never gets."""

    @property
    def was_killed(self) -> bool:
        return self.is_over_limit or self.code in KILLED

    @classmethod
    def without_directory(cls, directory: str) -> "CommandResult":
        """Return the result of a command whose directory is missing."""
        failure = f"there is no directory {directory}"
        return cls(1, failure, failure)


class LoginAdvice(NamedTuple):
    """What registry logins have to do with a command's failure."""

    text: str = ""
    withheld: Sequence[str] = ()
    """The hosts for which the user has a login, but has not agreed to its use."""
    is_for_fork: bool = False
    """Whether no consent would help."""


class Execution(NamedTuple):
    """The outcome of an `ExecuteRequest`."""

    exit: Exit
    refused: list[str]
    """The hosts that the sandbox has refused."""
    service_failure: CommandResult | None


class Log:
    """Records the steps that a shell runs. This base class ignores everything."""

    def announce(self, step: str) -> None:
        """Note a step that is no command."""

    def begin(self, step: str, script: str) -> None:
        """Note the start of a command."""

    def write(self, text: str) -> None:
        """Take output, in whole lines."""

    def end(self, step: str, result: CommandResult) -> None:
        """Note the end of a command."""

    def refuse(self, hosts: Sequence[str]) -> None:
        """Take the hosts that the sandbox has refused."""

    def advise(self, advice: LoginAdvice) -> None:
        """Take what a registry's login has to do with a failure."""

    def in_background(self) -> "AbstractContextManager[Log]":
        """Open a log for another thread's commands, which keeps their output out of this one."""
        return nullcontext(Log())
