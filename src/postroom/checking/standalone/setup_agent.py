"""The set-up agent of `postroom verify`. It must not read the change, which may be a stranger's."""

import shutil
from collections.abc import Callable
from dataclasses import dataclass, replace
from pathlib import Path

from postroom.checking.configuration import Configuration
from postroom.checking.detect.agent_protocol import AgentTurn
from postroom.checking.detect.model import Budget, TrialOutcome
from postroom.checking.recipes.project import FILE
from postroom.checking.setup_agent import offer
from postroom.checking.setup_agent.offer import offer_agent
from postroom.checking.setup_agent.trial_agent import TrialAgent
from postroom.core.dialog import Dialog
from postroom.core.settings import Runner
from postroom.git.repository import GitError, Repository
from postroom.programs import KNOWN
from postroom.programs.accounts import needs_login
from postroom.sandbox.config import SandboxConfig
from postroom.sandbox.shell import Shell

_KEEP_ONLY_HEAD = """
set -e
folder=$(git rev-parse --absolute-git-dir)
rm -f "$folder/packed-refs"
git rev-parse HEAD >"$folder/shallow"
git repack -a -q --window=0
rm -f "$folder/objects/info/alternates"
"""


@dataclass(frozen=True, kw_only=True)
class SetupAgent(TrialAgent):
    """Unlike the project's commands, it gets the user's model key, or the login of the clone's runner."""

    runner: Runner
    variables: dict[str, str]
    data: Path
    dialog: Dialog

    def offer(self, outcome: TrialOutcome) -> bool:
        """Return whether the user wants it. It is offered only if no check works."""
        if outcome.has_passed:
            return False
        if self.is_sandboxed and needs_login(self.runner, self.data):
            self.dialog.say(
                f"{self.name} could look for the commands, but has neither an API key nor a login in the sandbox. "
                "To give it one: postroom init"
            )
            return False
        return offer_agent(
            outcome, runner=self.runner, budget=Budget(), is_agreed=False, data=self.data, dialog=self.dialog
        )

    def show_proposal(self, outcome: TrialOutcome) -> None:
        offer.show_proposal(outcome, self.dialog)
        if outcome.is_from_agent:
            self.dialog.say(
                f"Postroom remembers these settings until your CI changes. To share them, save them as {FILE}, "
                "and commit that to your default branch."
            )

    def take_turn(
        self, shell: Shell, prompt: str, *, session: str | None, budget: Budget, show: Callable[[str], None]
    ) -> AgentTurn:
        if not self.usages and (result := shell.run(_KEEP_ONLY_HEAD)).failure:
            raise GitError(f"the agent's checkout cannot be separated from your branches: {result.tail}")
        objects = Repository(self.repository).git_dir / "objects"
        area = shell.area._replace(read_only=[folder for folder in shell.area.read_only if folder != objects])
        config = replace(shell.isolation.config, name=self.runner.name)
        isolation = replace(
            shell.isolation,
            config=config,
            variables=self.variables | shell.isolation.variables,
            model_keys=self.model_keys(self.variables, config.folders.login),
            quarantine=None,
        )
        shell = replace(shell, area=area, isolation=isolation)
        return super().take_turn(shell, prompt, session=session, budget=budget, show=show)


def find_agent(configuration: Configuration, config: SandboxConfig, dialog: Dialog) -> SetupAgent | None:
    """Return the program of the clone's runner, or else the first that is installed."""
    runner = configuration.runner
    if not runner:
        program = next((name for name in KNOWN if shutil.which(name)), None)
        if not program:
            return None
        runner = Runner(name="verify", program=program, queues=["inbox"], repository=Path(config.repository))
    return SetupAgent(
        name=runner.program,
        arguments=runner.arguments,
        protocol=runner.protocol,
        repository=config.repository,
        is_sandboxed=config.sandbox,
        runner=runner.model_copy(update={"sandbox": config.sandbox, "wrapper": config.wrapper}),
        variables=configuration.environment.variables,
        data=Path(config.data),
        dialog=dialog,
    )
