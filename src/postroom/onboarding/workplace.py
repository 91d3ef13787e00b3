"""Plan where and how a runner works: its commands, its sandbox and its permissions."""

from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from shutil import which

from postroom.core.checks import REPORT
from postroom.core.settings import Settings
from postroom.onboarding import boundary, commands, proof
from postroom.onboarding.dialog import confirm, say
from postroom.onboarding.plan import Plan
from postroom.runners.lineup import commands_of, variants
from postroom.runners.project import Project
from postroom.runners.recipe import Recipe, combine
from postroom.runners.testing.commands import with_report
from postroom.runners.trial.model import Commands, Outcome
from postroom.runners.workspaces.git import Git


@dataclass(frozen=True, kw_only=True)
class Workplace:
    """Changes the plan's runner. `setup` and `check` are the flags, and None where the user has left them open."""

    plan: Plan
    settings: Settings
    setup: str | None
    check: str | None
    may_ask: bool

    def propose(self, sandbox: bool | None) -> None:
        """Plan what can be said without running anything."""
        plan, runner = self.plan, self.plan.planned_runner
        if sandbox is not None or not (runner.wrapper or "sandbox" in runner.model_fields_set):
            is_on = boundary.choose_sandbox(sandbox, runner=runner, data=self.settings.data, may_ask=self.may_ask)
            plan.set_runner(sandbox=is_on or sandbox, **{"wrapper": None} if is_on else {})
        project = self._project
        guessed = commands.guess(runner.repository, runner.directory or project.directory or "", is_installed=which)
        if self.check is not None:
            plan.set_runner(only=None)
        for name, guess in guessed._asdict().items():
            if (flag := getattr(self, name)) is not None:
                plan.set_runner(**{name: flag})
            elif not (plan.has_runner or project.checks) and getattr(project, name) is None:
                plan.set_runner(**{name: guess or None})
        self._allow()

    def add_report(self) -> None:
        """Without a trial, give the check its report option unproved."""
        runner = self.plan.planned_runner
        if "check" in self.plan.tables["runner"] and not REPORT.search(runner.check):
            check, only = with_report(runner.check, runner.repository / self.recipe.directory)
            self.plan.set_runner(check=check, only=only or None)

    def prove(self, fetch_variables: Mapping[str, str], *, token: str) -> Outcome:
        """Replace the proposal by what a trial finds. An existing runner's commands are tried first."""
        plan, secrets = self.plan, proof.read_secrets(self.settings)
        secrets.learn({"token": token})
        prove = partial(
            proof.prove,
            settings=self.settings,
            secrets=secrets,
            fetch_variables=fetch_variables,
            learns_hosts=True,
            adds_report=True,
        )
        runner = plan.planned_runner
        open_names = [name for name in Commands._fields if getattr(self, name) is None and not runner.checks]
        outcome = prove(runner) if plan.has_runner else None
        left_open = {*open_names, *["only"] * ("check" in open_names)}
        unset = type(runner)(**runner.model_dump(exclude_unset=True, by_alias=True, exclude=left_open))
        if not outcome or (open_names and not outcome.has_passed and outcome.verdict != "impossible"):
            found = prove(unset, search="files")
            outcome = found if found.has_passed or not outcome else outcome
        is_open = "check" in open_names and "check" not in outcome.from_project and outcome.verdict != "impossible"
        if is_open and not outcome.has_passed and self._may_ask_agent():
            found = prove(unset, search="agent", failed=outcome)
            outcome = found if found.has_passed else outcome
        if outcome.verdict != "impossible":
            self._adopt(outcome, open_names)
        return outcome

    def _may_ask_agent(self) -> bool:
        runner = self.plan.planned_runner
        if runner.sandbox and boundary.needs_login(variants(runner)[0], self.settings.data):
            say("After `postroom runner login`, `postroom init --update` can let the agent find the commands.")
            return False
        return self.may_ask and confirm(f"Let {runner.program} find the commands? That uses its model.", default=True)

    def _adopt(self, outcome: Outcome, open_names: list[str]) -> None:
        plan, runner = self.plan, self.plan.planned_runner
        for name in open_names:
            if getattr(outcome, name) != getattr(runner, name) or name in outcome.from_project:
                plan.set_runner(**{name: None if name in outcome.from_project else getattr(outcome, name) or None})
        if outcome.check and "check" not in outcome.from_project:
            plan.set_runner(check=outcome.check, only=outcome.only or None)
        if learned := [each for each in outcome.reached if each not in runner.allow_hosts]:
            say(f"Setup and check contacted {', '.join(learned)}. The sandbox will admit these.")
            plan.set_runner(allow_hosts=[*runner.allow_hosts, *learned])
        self._allow()

    def _allow(self) -> None:
        """Let the agent run the planned commands."""
        recipe = self.recipe
        self.plan.set_permissions(check=recipe.summary, setup="; ".join(each.setup for each in recipe.setups))

    @property
    def recipe(self) -> Recipe:
        return Recipe.of(combine(commands_of(self.plan.planned_runner), self._project)[0])

    @property
    def _project(self) -> Project:
        runner = self.plan.planned_runner
        with suppress(OSError):  # the trial names the mistake
            return Project.read(Git(runner.repository), runner.base)
        return Project()
