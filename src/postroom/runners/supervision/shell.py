"""Start commands in a workspace: in the sandbox, in the user's wrapper, or directly."""

import shlex
import shutil
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple

from postroom.runners.programs import Invocation, Program
from postroom.runners.redaction import Redactor
from postroom.runners.supervision import own_code
from postroom.runners.supervision.processes import Cutoff, Exit, Limits, Output, execute
from postroom.runners.workspaces.clone import Settings
from postroom.runners.workspaces.workspace import Workspace

if TYPE_CHECKING:
    from postroom.runners.sandbox.boundary import Sandbox

MAX_COMMAND_OUTPUT = 16 * 1024 * 1024
MAX_TAIL = 6000


class CommandResult(NamedTuple):
    code: int
    failure: str | None
    """Why the command did not pass."""
    tail: str
    was_cut_off: bool = False


@dataclass(kw_only=True)
class Shell:
    """For a prepared workspace."""

    workspace: Workspace
    repository: Path
    directory: str
    variables: dict[str, str]
    redactor: Redactor
    log: Callable[[str], None]
    """Gets all output, in whole lines."""
    sandbox: "Sandbox | None" = None
    wrapper: Sequence[str] = ()
    attachments: str = ""

    @property
    def folder(self) -> Path:
        """Where commands start. The root stands in if a branch has removed the subfolder, or made it a link."""
        folder = self.workspace.folder / self.directory
        return (
            folder
            if folder.is_dir() and folder.resolve().is_relative_to(self.workspace.folder)
            else self.workspace.folder
        )

    def run(
        self, script: str, *arguments: str, limit_s: int, is_interrupted: Callable[[], bool] = lambda: False
    ) -> CommandResult:
        """Run a shell command, such as setup or check."""
        tail = ""

        def receive(text: str) -> None:
            nonlocal tail
            tail = (tail + text)[-MAX_TAIL:]

        limits = Limits(time_s=limit_s, output_bytes=MAX_COMMAND_OUTPUT)
        code, cutoff = self.execute(
            lambda variables: Invocation(command=["/bin/sh", "-c", script, *arguments], environment=variables),
            limits=limits,
            receive=receive,
            is_interrupted=is_interrupted,
        )
        if cutoff:  # a command may answer SIGTERM with exit code 0
            failure = describe_cutoff(cutoff, limits, limit_s)
            return CommandResult(code=code or -1, failure=failure, tail=tail.strip(), was_cut_off=True)
        return CommandResult(code=code, failure=f"exit code {code}" if code else None, tail=tail.strip())

    def execute(
        self,
        build: Callable[[dict[str, str]], Invocation],
        *,
        limits: Limits,
        receive: Callable[[str], None],
        is_interrupted: Callable[[], bool],
        stdin: str = "",
        program: Program | None = None,
    ) -> Exit:
        """Run what `build` makes of the variables. Name the `program` if it is the agent."""

        def log_and_receive(text: str) -> None:
            self.log(text)
            receive(text)

        with self._enter(program) as (prefix, variables, descriptors):
            invocation = build(variables | self._activation(variables))
            return execute(
                [*prefix, *invocation.command],
                folder=str(self.folder),
                environment=invocation.environment,
                stdin=stdin,
                output=Output(self.redactor, log_and_receive),
                limits=limits,
                is_interrupted=is_interrupted,
                descriptors=descriptors,
            )

    @contextmanager
    def _enter(self, program: Program | None) -> Iterator[tuple[list[str], dict[str, str], Sequence[int]]]:
        if self.sandbox:
            writable, read_only = self.workspace.mounts()
            read_only += [Path(self.attachments)] if self.attachments else []
            with self.sandbox.enter(self.folder, writable=writable, read_only=read_only, program=program) as launch:
                yield launch
        elif self.wrapper:  # it runs outside, so it must not be looked for in the workspace's environment
            first = shutil.which(self.wrapper[0], path=self.variables.get("PATH")) or self.wrapper[0]
            move = ["/bin/sh", "-c", 'cd "$0" && exec "$@"', str(self.folder)] if self.directory else []
            yield [first, *self.wrapper[1:], *move], self.variables, ()
        else:
            yield [], own_code.redirect(self.variables, clone=self.repository, workspace=self.workspace.folder), ()

    def _activation(self, variables: dict[str, str]) -> dict[str, str]:
        """Activate the workspace's virtual environment. A wrapper may be a script that trusts its PATH."""
        found = {"PWD": str(self.folder)}
        for venv in (self.workspace.folder / ".venv", self.folder / ".venv"):
            if (venv / "pyvenv.cfg").exists() and not self.wrapper:
                found |= {"VIRTUAL_ENV": str(venv), "PATH": f"{venv}/bin:{variables.get('PATH', '')}"}
        return found


def git_settings(sandbox: bool, wrapper: Sequence[str]) -> Settings:
    """Return how commands may see the repository's git configuration."""
    return "hidden" if sandbox else "included" if wrapper else "copied"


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
