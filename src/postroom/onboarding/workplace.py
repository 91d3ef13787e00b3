"""Plan where and how a runner works: its commands, its sandbox and its permissions."""

from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import partial
from shutil import which

from postroom.core.checks import REPORT
from postroom.core.settings import Runner, Settings
from postroom.detect.model import Budget, Commands, TrialOutcome
from postroom.git.repository import Git
from postroom.onboarding import boundary, commands, proof
from postroom.onboarding.dialog import Dialog
from postroom.onboarding.runner_plan import RunnerPlan
from postroom.runners.environment import Secrets
from postroom.runners.variants import commands_of
from postroom.verify.project import Project
from postroom.verify.recipe import Recipe, combine
from postroom.verify.testing.commands import with_report


@dataclass(frozen=True, kw_only=True)
class Workplace:
    """Changes the plan's runner. `setup` and `check` are the flags, and None where the user has left them open."""

    plan: RunnerPlan
    settings: Settings
    setup: str | None
    check: str | None
    dialog: Dialog
    ask_agent: bool
    budget: Budget

    def propose(self, sandbox: bool | None) -> None:
        """Plan what can be said without running anything."""
        plan, runner = self.plan, self.plan.planned_runner
        if sandbox is not None or not (runner.wrapper or "sandbox" in runner.model_fields_set):
            is_on = boundary.choose_sandbox(sandbox, runner=runner, data=self.settings.data, dialog=self.dialog)
            plan.set_runner(sandbox=is_on or sandbox, **{"wrapper": None} if is_on else {})
        project = _read_project(runner)
        guessed = commands.guess(runner.repository, runner.directory or project.directory or "", is_installed=which)
        if project.ci is not None:
            plan.tables["runner"].pop("ci", None)
        if self.check is not None:
            plan.set_runner(only=None)
            if runner.coverage:
                plan.set_runner(coverage=None)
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
            check, only = with_report(runner.check, runner.repository / recipe_of(runner).directory)
            self.plan.set_runner(check=check, only=only or None)

    def prove(self, fetch_variables: Mapping[str, str], *, token: str) -> TrialOutcome:
        """Replace the proposal by what a trial finds. An existing runner's commands are tried first."""
        secrets = Secrets.of(self.settings)
        secrets.learn({"token": token})
        prove = partial(
            proof.prove,
            settings=self.settings,
            secrets=secrets,
            dialog=self.dialog,
            fetch_variables=fetch_variables,
            learns_hosts=True,
            adds_report=True,
        )
        runner, left_open = self.plan.planned_runner, self._left_open
        unset = Runner(**runner.model_dump(exclude_unset=True, by_alias=True, exclude=left_open))
        written = prove(runner) if self.plan.has_runner else None
        if written and not (left_open and self._falls_short(written)):
            outcome = written
            is_found = False
        else:
            outcome = prove(unset, search="files", failed=written, budget=self.budget, is_agreed=self.ask_agent)
            is_found = not written or (outcome.has_passed and outcome.rank < written.rank)
            if written and not is_found:
                outcome = _keep(written, outcome)
        if outcome.verdict != "impossible":
            if is_found:
                self.plan.set_runner(**dict.fromkeys(left_open - {*Commands._fields}))
            self._adopt(outcome, left_open)
        return outcome

    @property
    def _left_open(self) -> set[str]:
        """The settings that a search may replace. A flag cannot stand in for one part of a list of checks."""
        names = {name for name in Commands._fields if getattr(self, name) is None}
        if self.plan.planned_runner.checks and len(names) < len(Commands._fields):
            return set()
        if "check" in names and self.plan.planned_runner.coverage:  # an empty one turns measuring off, and stays
            names.add("coverage")
        return names | ({"only", "checks", "unchecked", "left_out"} if "check" in names else set())

    def _falls_short(self, outcome: TrialOutcome) -> bool:
        if outcome.verdict == "impossible":
            return False
        if self.ask_agent:
            return not outcome.is_complete or bool(outcome.preview_gap)
        return outcome.verdict not in ("proved", "unproved") or bool(outcome.gaps)

    def _adopt(self, outcome: TrialOutcome, left_open: set[str]) -> None:
        plan, runner = self.plan, self.plan.planned_runner
        if outcome.checks:
            plan.set_runner(setup=None, check=None, only=None, checks=outcome.checks)
        else:
            for name in left_open & {*Commands._fields}:
                if getattr(outcome, name) != getattr(runner, name) or name in outcome.from_project:
                    plan.set_runner(**{name: None if name in outcome.from_project else getattr(outcome, name) or None})
            if outcome.check and "check" not in outcome.from_project:
                plan.set_runner(check=outcome.check, only=outcome.only or None)
                if outcome.coverage:
                    plan.set_runner(coverage=outcome.coverage)
            if outcome.measured_checks:
                plan.set_runner(checks=outcome.measured_checks)
        if outcome.unchecked:
            plan.set_runner(unchecked=outcome.unchecked)
        if outcome.left_out:
            plan.set_runner(left_out=outcome.left_out)
        if outcome.preview and (outcome.is_from_agent or not recipe_of(runner).preview):
            plan.set_runner(preview=outcome.preview)
        if learned := [each for each in outcome.reached if each not in runner.allow_hosts]:
            plan.set_runner(allow_hosts=[*runner.allow_hosts, *learned])
        self._allow()

    def _allow(self) -> None:
        """Let the agent run the planned commands."""
        self.plan.set_permissions(recipe_of(self.plan.planned_runner))


def recipe_of(runner: Runner) -> Recipe:
    return Recipe.of(combine(commands_of(runner), _read_project(runner))[0])


def _read_project(runner: Runner) -> Project:
    with suppress(OSError):  # the trial names the mistake
        return Project.read(Git(runner.repository), runner.base)
    return Project()


def _keep(known: TrialOutcome, found: TrialOutcome) -> TrialOutcome:
    """A search has done no better. It may still know why a part has no check, and its notes are passed on."""
    failed = {each.name: each for each in found.results if not each.has_passed}
    results = [failed.get(each.name, each) if each.verdict == "no_check" else each for each in known.results]
    reasons = [f"{each.name}: {each.reason}".removeprefix(": ") for each in results if each.verdict != "proved"]
    reason = "; ".join(reasons)
    news = [f"The search found nothing better: {found.reason}."] * (found.reason not in reason)
    return replace(known, results=results, reason=reason, notes=[*known.notes, *found.notes, *news])
