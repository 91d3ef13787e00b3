"""The workspaces of a trial, and the commands in them."""

import os
import time
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path
from tempfile import mkdtemp

from postroom.runners import sandbox
from postroom.runners.job import Environment
from postroom.runners.programs import program_for
from postroom.runners.project import FILE, BrokenProject, Project
from postroom.runners.redaction import Redactor
from postroom.runners.sandbox.boundary import Sandbox
from postroom.runners.supervision.processes import Limits
from postroom.runners.supervision.shell import MAX_COMMAND_OUTPUT, CommandResult, Shell, git_settings
from postroom.runners.trial import damage
from postroom.runners.trial.model import Commands, Outcome, Request
from postroom.runners.workspaces.git import Git
from postroom.runners.workspaces.workspace import Workspace

PROMPT = """\
Find the shell commands that test this project in a fresh checkout. Nobody watches this session.
- `setup` installs what the tests need, inside this folder; for Python into `.venv`, which is then active.
- `check` runs the tests against the files in this folder. It passes now, and fails if the code is broken.
Try them, change no tracked file, and write them as TOML to {file} in this folder:

setup = "..."
check = "..."

The last guess failed: {reason}
{output}
"""


class Abandoned(Exception):
    """Nobody waits for the trial any more."""


class Bench:
    """Everything that it makes is in `scratch`."""

    def __init__(
        self,
        request: Request,
        environment: Environment,
        *,
        scratch: Path,
        tell: Callable[[str, str], None],
        is_abandoned: Callable[[], bool],
    ) -> None:
        self.request, self._environment, self._scratch = request, environment, scratch
        self._tell, self._is_abandoned = tell, is_abandoned
        self._variables = environment.variables | {"POSTROOM_RUN": scratch.name, "POSTROOM_DATA": str(scratch)}
        self.sandbox = None
        if request.sandbox:
            self.sandbox = Sandbox(
                data=Path(request.data),
                runner=request.runner,
                variables=self._variables,
                configured=environment.configured,
                private=[Path(each) for each in (request.repository, *request.private)],
                allow_hosts=request.allow_hosts,
                home=scratch / "home",  # a warm cache would hide a host
                agent=program_for(
                    request.program, request.arguments, protocol=request.protocol, repository=request.repository
                ),
                is_learning=request.learns_hosts,
            )
        self.git = Git(request.repository)
        self._workspace, self.commit = self._check_out(request.base, fetch=request.fetch)
        self.project = Project.read(self.git, self.commit)
        self.directory = (self.project.directory or "") if request.directory is None else request.directory
        if not (self.root / self.directory).is_dir():
            raise BrokenProject(f"the base has no directory {self.directory}")
        self._is_fresh = True
        self.has_seen_sign = False
        """Whether the last command's output shows that it has run a broken file."""

    @property
    def root(self) -> Path:
        return self._workspace.folder

    def renew(self) -> None:
        """Take a fresh workspace, unless nothing has run in this one."""
        if not self._is_fresh:
            self._workspace, _ = self._check_out(self.commit, fetch=False)
            self._is_fresh = True

    def run(self, step: str, script: str) -> CommandResult:
        self.has_seen_sign = False
        self._tell("step", f"{step}: {script}")
        self._is_fresh, started_at = False, time.monotonic()
        result = self._shell().run(script, limit_s=self.request.limit_s, is_interrupted=self._is_abandoned)
        if self._is_abandoned():
            raise Abandoned
        self._tell("result", f"{result.failure or 'passed'}, in {time.monotonic() - started_at:.0f} s")
        return result

    def ask_agent(self, failed: Outcome) -> Commands:
        """Return what the agent program proposes; raise BrokenProject if that is nothing."""
        request, shell = self.request, self._shell()
        program = program_for(
            request.program,
            request.arguments,
            protocol=request.protocol,
            repository=request.repository,
            is_sandboxed=request.sandbox,
            allow_tools=["edit"],
        )
        self._tell("step", f"asking {request.program}")
        self._is_fresh, parser, file = False, program.parser(), shell.folder / FILE

        def receive(text: str) -> None:
            for line in text.splitlines():
                parser.feed(line)

        exit = replace(shell, log=lambda _: None).execute(
            lambda variables: program.invocation(environment=variables),
            limits=Limits(time_s=request.limit_s, output_bytes=MAX_COMMAND_OUTPUT),
            receive=receive,
            is_interrupted=lambda: self._is_abandoned() or parser.trouble is not None,
            stdin=PROMPT.format(file=FILE, reason=failed.reason, output=failed.output),
            program=program,
        )
        if self._is_abandoned():
            raise Abandoned
        try:
            if file.is_symlink() or not file.is_file():
                raise ValueError(parser.finish(exit.code).note[-500:])
            proposed = Project.parse(file.read_bytes())
        except ValueError as error:
            raise BrokenProject(f"{request.program} proposed no commands: {error}") from None
        self._tell("result", "done")
        return Commands(proposed.setup or "", proposed.check or "")

    def _read_output(self, text: str) -> None:
        self.has_seen_sign |= damage.SIGN in text
        self._tell("output", text.rstrip().rpartition("\n")[2][-300:])

    def _check_out(self, base: str, *, fetch: bool) -> tuple[Workspace, str]:
        folder = Path(mkdtemp(dir=self._scratch), os.path.basename(self.request.repository))
        workspace = Workspace(
            repository=self.request.repository,
            folder=folder,
            branch=f"postroom/{self._scratch.name}",
            base=base,
            copy=self.request.copy,
            fetch=fetch,
            fetch_variables=self._environment.fetch_variables,
            settings=git_settings(self.request.sandbox, self.request.wrapper),
        )
        prepared = workspace.prepare()
        for warning in prepared.warnings:
            self._tell("warning", warning)
        return workspace, prepared.base

    def _shell(self) -> Shell:
        request = self.request
        (self._scratch / sandbox.SHARED_SOCKET).parent.mkdir(exist_ok=True)
        return Shell(
            workspace=self._workspace,
            repository=Path(request.repository),
            directory=self.directory,
            variables=self._variables,
            redactor=Redactor(self._environment.secrets),
            log=self._read_output,
            sandbox=self.sandbox,
            wrapper=request.wrapper
            and sandbox.expand(request.wrapper, workspace=self._workspace, data=self._scratch, runner=request.runner),
        )
