"""Perform the steps of a trial, in a check workspace of its own. `search.py` decides which one follows."""

import os
import shutil
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Protocol

import tomlkit

from postroom.core.untrusted import UntrustedFolder
from postroom.detect import mutation
from postroom.detect.candidates.folder import Folder
from postroom.detect.model import TrialOutcome, TrialRequest
from postroom.detect.toolbox import Toolbox
from postroom.git import partial, remotes
from postroom.git.copies import check_copy_paths
from postroom.git.repository import Repository
from postroom.sandbox import secret_files
from postroom.sandbox.config import Environment
from postroom.sandbox.kinds import isolation_for
from postroom.sandbox.model import CommandResult, Log
from postroom.sandbox.progress import Progress
from postroom.sandbox.redaction import Redactor
from postroom.sandbox.shell import Shell
from postroom.verify.check_workspace import HOME, CheckWorkspace
from postroom.verify.project import FILE, MAX_BYTES, BrokenProject, Project
from postroom.verify.recipe import Recipe, combine
from postroom.verify.results import Results
from postroom.verify.verifier import Verifier

PROMPT = """\
Find the shell commands that test this project in a fresh checkout. Nobody watches this session.
- `setup` installs what the tests need, inside this folder; for Python into `.venv`, which is then active.
- `check` runs the tests against the files in this folder. It passes now, and fails if the code is broken.
Try them, change no tracked file, and write them as TOML to {file} in this folder:

setup = "..."
check = "..."

For several parts, or tests that need more, write one such table for each check instead. Only `command` is required:

[[checks]]
name = "backend"
directory = "backend"  # from the repository's root
setup = "..."
prepare = "..."  # before each check: a build, migrations
command = "..."
environment = {{ NAME = "value" }}
tools = {{ python = "3.12" }}  # or node; it must be installed
{services}
The last attempt failed. Keep its checks that are not named below as failing.

{attempt}
{failures}
"""
SERVICES = """\
services = ["postgresql"]  # or redis, mysql: empty, on 127.0.0.1 and the usual port. You have none in this session.
"""


class Agent(Protocol):
    """The agent program that a trial may ask for commands."""

    @property
    def name(self) -> str: ...

    def model_keys(self, variables: Mapping[str, str], logins: Path) -> Collection[str]:
        """Return the secrets that setup and checks must not get."""

    def take_turn(self, shell: Shell, prompt: str, *, directory: str) -> str:
        """Let the agent work in the shell's workspace, and return its final message."""


class TrialProgress(Progress):
    """Sends a trial's progress to `report`, as a kind and a line of text, and its questions to `ask`."""

    def __init__(self, report: Callable[[str, str], None], ask: Callable[[str], bool]) -> None:
        super().__init__(report)
        self.ask = ask
        self.has_seen_marker = False
        """Whether some output has shown that a broken file was run."""
        self.refused: set[str] = set()

    def write(self, text: str) -> None:
        self.has_seen_marker |= mutation.MARKER in text
        super().write(text)

    def end(self, step: str, result: CommandResult) -> None:
        is_expected = result.failure and step.startswith("check") and step.endswith(mutation.TREE)
        super().end(step, result._replace(failure="failed as it should") if is_expected else result)

    def refuse(self, hosts: Sequence[str]) -> None:
        self.refused.update(hosts)


class TrialSteps:
    """The workspace, the shell and the base commit with which a trial runs its commands.

    All is in `scratch`: a warm cache would hide a host, and a stored result would prove nothing.
    """

    def __init__(
        self,
        request: TrialRequest,
        environment: Environment,
        *,
        scratch: Path,
        progress: TrialProgress,
        agent: Agent | None,
        interruption: Callable[[], str | None],
    ) -> None:
        config = request.config
        self.request = request
        self.progress = progress
        self._agent = agent
        self.git = Repository(config.repository, **environment.fetch_variables)
        warnings: list[str] = []
        self.commit = remotes.current_commit(self.git, request.base, online=request.fetch, warnings=warnings)
        partial.complete(self.git, base=self.commit, tips=[])
        in_file = Project.read(self.git, self.commit)
        if not request.reads_file:
            in_file = Project(directory=in_file.directory, tests=in_file.tests, ci=in_file.ci, preview=in_file.preview)
        self.project, conflicts = combine(request.commands, in_file)
        for warning in (*warnings, *conflicts):
            progress.report("warning", warning)
        Recipe.of(self.project).require_directories(self.git, self.commit)
        self.isolation = isolation_for(config)(
            config=config,
            variables=environment.variables | {"POSTROOM_RUN": scratch.name, "POSTROOM_DATA": str(scratch)},
            configured=environment.configured,
            model_keys=agent.model_keys(environment.variables, config.folders.login) if agent else (),
            quarantine=scratch if request.is_quarantined else None,
            home=scratch / HOME,
            is_learning=request.learns_hosts,
        )
        self.workspace = CheckWorkspace(
            scratch, self.isolation, base=self.commit, credentials=environment.fetch_variables
        )
        self.root = Folder(self.workspace.area.root, self.workspace.area.root, shutil.which)
        """The files of the base, after `check_out`."""
        self.notes: list[str] = []
        """What the user should read at the end."""
        self.results = Results(scratch, is_shared=False)
        copied = check_copy_paths(config.repository, config.copy)
        redactor = Redactor(
            environment.secrets | secret_files.read(self.git, copied=copied, commits=[self.commit], warnings=[])
        )
        self._shell = Shell(
            isolation=self.isolation,
            area=self.workspace.area,
            redactor=redactor,
            log=progress,
            interruption=interruption,
        )

    def check_out(self) -> Path:
        """Return the project's folder, with nothing but the base's files."""
        self.workspace.checkout(self.commit, Recipe([]))
        return self.workspace.area.root / (self.project.directory or "")

    def verifier(self, recipe: Recipe) -> Verifier:
        recipe = replace(recipe, ci=bool(self.project.ci))
        return Verifier(recipe=recipe, workspace=self.workspace, shell=self._shell, results=self.results)

    def toolbox(self) -> Toolbox:
        def run(command: str, directory: str) -> str:
            result = replace(self._shell, area=self.workspace.area, log=Log()).run(command, directory=directory)
            return "" if result.failure else result.tail

        return Toolbox(run, self.isolation.variables, self._shell.require)

    def ask_agent(self, failed: TrialOutcome) -> Project:
        """Return what the agent program proposes; raise BrokenProject if that is nothing."""
        assert self._agent
        folder = self.check_out()
        checkout = UntrustedFolder(self.workspace.area.root)
        self.progress.report("step", f"asking {self._agent.name}")
        answer = self._agent.take_turn(
            replace(self._shell, area=self.workspace.area, log=Log()),
            self._prompt(failed),
            directory=self.project.directory or "",
        )
        try:
            path = os.path.join(checkout.resolve(str(folder)), FILE)
            if not checkout.is_file(path):
                raise ValueError(answer[-500:])
            proposed = Project.parse(checkout.read(path, MAX_BYTES + 1))
        except (OSError, ValueError) as error:
            raise BrokenProject(f"{self._agent.name} proposed no commands: {error}") from None
        self.progress.report("result", "done")
        self.workspace.renew()  # what the agent has installed is no proof of its setup
        return proposed

    def _prompt(self, failed: TrialOutcome) -> str:
        settings = {"checks": failed.checks} if failed.checks else {"setup": failed.setup, "check": failed.check}
        failures = [
            f"{result.name}: {result.reason}\n{result.output}".removeprefix(": ")
            for result in failed.results
            if result.reason
        ]
        return PROMPT.format(
            file=FILE,
            services=SERVICES if self.isolation.has_services else "",
            attempt=tomlkit.dumps(settings),
            failures="\n".join(failures),
        )
