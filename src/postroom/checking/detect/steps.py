"""Perform the steps of a trial, in a check workspace of its own. `search.py` decides which one follows."""

import shutil
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path

from postroom.checking.detect.agent_protocol import Agent
from postroom.checking.detect.candidates.folder import Folder
from postroom.checking.detect.journal import Journal
from postroom.checking.detect.model import TrialOutcome, TrialRequest
from postroom.checking.detect.toolbox import Toolbox
from postroom.checking.detect.workspace import TrialWorkspace
from postroom.checking.evidence import mutation
from postroom.checking.execution.results import Results
from postroom.checking.execution.verifier import Verifier
from postroom.checking.model import CheckResult
from postroom.checking.recipes.project import Project
from postroom.checking.recipes.recipe import Recipe
from postroom.checking.recipes.resolution import RUNNER_DEFAULTS, resolve_recipe
from postroom.checking.workspaces.check_workspace import HOME
from postroom.checking.workspaces.conditions import conditions_of
from postroom.core.caller import TRIAL_RUN
from postroom.core.checks import Check
from postroom.core.fingerprint import digest
from postroom.core.redaction import Redactor
from postroom.core.text import plain
from postroom.git import partial, remotes
from postroom.git.copies import check_copy_paths
from postroom.git.repository import Repository
from postroom.sandbox import secret_files
from postroom.sandbox.config import Environment
from postroom.sandbox.isolation import Contacts
from postroom.sandbox.kinds import isolation_for
from postroom.sandbox.model import CommandResult, Log
from postroom.sandbox.progress import Progress
from postroom.sandbox.shell import Shell


class TrialProgress(Progress):
    """Sends a trial's progress to `report`, as a kind and a line of text.

    `ask` gets the commands from CI that would run outside a sandbox, and `offer_agent` the outcome that falls short.
    Both return whether the user agrees.
    """

    def __init__(
        self,
        report: Callable[[str, str], None],
        ask: Callable[[str], bool],
        offer_agent: Callable[[TrialOutcome], bool] = lambda _: False,
        transcript: Log | None = None,
    ) -> None:
        super().__init__(report, transcript)
        self.ask = ask
        self.offer_agent = offer_agent
        self.status = ""
        """The present step, and the end of its output."""
        self._step = ""
        self.has_seen_marker = False
        """Whether some output has shown that a broken file was run."""
        self.refused: set[str] = set()

    def begin(self, step: str, script: str) -> None:
        self._step = step
        self.status = step
        super().begin(step, script)

    def write(self, text: str) -> None:
        self.status = f"{self._step}: {plain(text[-300:]).strip()}"
        self.has_seen_marker |= mutation.MARKER in text
        super().write(text)

    def end(self, step: str, result: CommandResult) -> None:
        self._step = ""
        super().end(step, result)

    def show_agent(self, action: str) -> None:
        """Show what the agent does. During a command it is no step, since it would get that command's result."""
        self.report("output" if self._step else "step", f"agent: {action}")

    def refuse(self, hosts: Sequence[str]) -> None:
        self.refused.update(hosts)


class TrialSteps:
    """The workspace, the shell and the base commit with which a trial runs its commands.

    The workspace is new, in `scratch`, since a warm cache would hide a host.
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
        self.agent = agent
        self._scratch = scratch
        self._interruption = interruption
        self._cancellation: Callable[[], str | None] = lambda: None
        self.git = Repository(config.repository, **environment.fetch_variables)
        warnings: list[str] = []
        self.commit = remotes.current_commit(self.git, request.base, online=request.fetch, warnings=warnings)
        partial.complete(self.git, base=self.commit, tips=[])
        self.recipe = request.recipe or self._read_recipe()
        """What the user has written, in the runner or in `.postroom.toml`."""
        self.project = self.recipe.written
        for warning in (*warnings, *self.recipe.warnings):
            progress.report("warning", warning)
        self.recipe.require_directories(self.git, self.commit)
        self.isolation = isolation_for(config)(
            config=config,
            variables=environment.variables | {"POSTROOM_RUN": TRIAL_RUN, "POSTROOM_DATA": str(scratch)},
            configured=environment.configured,
            model_keys=agent.model_keys(environment.variables, config.folders.login) if agent else (),
            quarantine=scratch if request.is_quarantined else None,
            home=scratch / HOME,
            is_learning=request.learns_hosts,
        )
        self.workspace = TrialWorkspace(
            scratch, self.isolation, base=self.commit, credentials=environment.fetch_variables
        )
        self.workspace.backs_up_caches = request.is_quarantined  # only `postroom verify` goes on in this workspace
        self.root = Folder(self.workspace.area.root, self.workspace.area.root, shutil.which)
        """The files of the base, after `check_out`."""
        self.notes: list[str] = []
        """What the user should read at the end."""
        self._results = Results(scratch, is_shared=False)
        self.journal = Journal.open(config) if request.resumes else Journal()
        self.journal.begin(digest(self.commit, conditions_of(self.isolation), self.project.ci))
        copied = check_copy_paths(config.repository, config.copy)
        redactor = Redactor(
            environment.secrets | secret_files.read(self.git, copied=copied, commits=[self.commit], warnings=[])
        )
        self._shell = Shell(
            isolation=self.isolation,
            area=self.workspace.area,
            redactor=redactor,
            log=progress,
            interruption=lambda: interruption() or self._cancellation(),
        )

    def _read_recipe(self) -> Recipe:
        in_file = Project.read(self.git, self.commit)
        if not self.request.reads_file:
            in_file = Project(directory=in_file.directory, tests=in_file.tests, ci=in_file.ci, preview=in_file.preview)
        return resolve_recipe(in_file, self.request.commands, defaults=RUNNER_DEFAULTS)

    @property
    def shell(self) -> Shell:
        return replace(self._shell, area=self.workspace.area)

    def check_out(self) -> Path:
        """Return the project's folder, with nothing but the base's files."""
        self.workspace.checkout(self.commit, Recipe([]))
        return self.workspace.area.root / (self.project.directory or "")

    def verifier(self, recipe: Recipe) -> Verifier:
        recipe = replace(recipe, ci=bool(self.project.ci))
        return Verifier(recipe=recipe, workspace=self.workspace, shell=self._shell, results=self._results)

    def shared_verifier(self, recipe: Recipe) -> Verifier:
        """Return a verifier whose stored results outlast the trial."""
        return replace(self.verifier(recipe), results=Results(Path(self.request.config.data)))

    def toolbox(self) -> Toolbox:
        def run(command: str, directory: str) -> str:
            result = replace(self.shell, log=Log()).run(command, directory=directory)
            return "" if result.failure else result.tail

        return Toolbox(run, self.isolation.variables, self._shell.require)

    def set_up(self, recipe: Recipe) -> list[tuple[Check, CheckResult]]:
        """Check out the base with a recipe's setups, and return those that fail."""
        self.workspace.checkout(self.commit, recipe)
        return [] if self.workspace.is_set_up else self.verifier(recipe).set_up()

    def open_second_checkout(self) -> Shell:
        """Return a shell for the agent. Its files, its home and the hosts that it reaches count for no proof."""
        folder = self._scratch / "agent"
        isolation = replace(self.isolation, home=folder / HOME, contacts=Contacts())
        workspace = self.workspace.another(folder, isolation)
        workspace.checkout(self.commit, Recipe([]))
        return replace(
            self._shell, isolation=isolation, area=workspace.area, log=Log(), interruption=self._interruption
        )

    @contextmanager
    def cancelled_by(self, cancellation: Callable[[], str | None]) -> Iterator[None]:
        """Let the block's commands raise Interrupted once `cancellation` returns a reason."""
        self._cancellation = cancellation
        try:
            yield
        finally:
            self._cancellation = lambda: None
