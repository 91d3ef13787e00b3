"""Plan where and how a runner works: its commands, its sandbox and its permissions."""

from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import partial
from shutil import which
from typing import Any

from postroom.core.checks import REPORT
from postroom.core.settings import Runner, Settings
from postroom.detect.model import Budget, Commands, TrialOutcome
from postroom.git import remotes
from postroom.git.repository import Repository
from postroom.onboarding import boundary, commands, proof
from postroom.onboarding.carry_over import carry_over
from postroom.onboarding.dialog import Dialog
from postroom.onboarding.runner_plan import RunnerPlan
from postroom.onboarding.sharing import project_of, read_project
from postroom.runners.environment import Secrets
from postroom.runners.variants import commands_of
from postroom.verify.project import RECIPE_SETTINGS, Project
from postroom.verify.project_file import render
from postroom.verify.provisional import is_superseded
from postroom.verify.recipe import Recipe
from postroom.verify.testing.commands import with_report

Prove = Callable[..., TrialOutcome]
"""`proof.prove`, with the arguments that all trials of one `init` share."""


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
        self._drop_superseded()
        plan = self.plan
        runner = plan.planned_runner
        if sandbox is not None or not (runner.wrapper or "sandbox" in runner.model_fields_set):
            is_on = boundary.choose_sandbox(sandbox, runner=runner, data=self.settings.data, dialog=self.dialog)
            plan.set_runner(sandbox=is_on or sandbox, **{"wrapper": None} if is_on else {})
        project = read_project(runner)
        guessed = commands.guess(runner.repository, runner.directory or project.directory or "", is_installed=which)
        if project.ci is not None:
            plan.tables["runner"].pop("ci", None)
        if self.check is not None:
            plan.set_runner(only=None, from_ci=None)
            if runner.coverage:
                plan.set_runner(coverage=None)
        for name, guess in guessed._asdict().items():
            if (flag := getattr(self, name)) is not None:
                plan.set_runner(**{name: flag})
            elif not (plan.has_runner or plan.has_team_recipe or project.checks) and getattr(project, name) is None:
                plan.set_runner(**{name: guess or None})
        self._allow()

    def add_report(self) -> None:
        """Without a trial, give the check its report option unproved."""
        runner = self.plan.planned_runner
        if "check" in self.plan.tables["runner"] and not REPORT.search(runner.check):
            check, only = with_report(runner.check, runner.repository / recipe_of(runner).directory)
            self.plan.set_runner(check=check, only=only or None)

    def prove(self, fetch_variables: Mapping[str, str], *, token: str) -> TrialOutcome:
        """Replace the proposal by what a trial finds. A recipe that exists already is tried first."""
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
        runner = self.plan.planned_runner
        if runner.provisional:
            with suppress(OSError):  # the trial names the reason
                git = Repository(runner.repository, **fetch_variables)
                remotes.current_commit(git, runner.base, online=runner.fetch, warnings=[])
            self._drop_superseded()
        in_file = read_project(runner)
        is_shared = bool(in_file.checks or (in_file.check and in_file.setup is not None))
        if not (self.plan.has_runner or self.plan.has_team_recipe or is_shared):
            return self._search(prove, None)
        outcome = prove(self.plan.planned_runner)
        may_change = self.plan.has_runner or self.ask_agent
        if may_change and outcome.amended and self._falls_short(outcome):
            outcome = self._follow_ci(prove, outcome)
        if may_change and self._left_open and self._falls_short(outcome):
            return self._search(prove, outcome)
        self._adopt(outcome, self._left_open)
        return outcome

    def _drop_superseded(self) -> None:
        runner = self.plan.planned_runner
        in_file = read_project(runner)
        if is_superseded(commands_of(runner), in_file):
            self.plan.set_recipe({})
            self.plan.set_runner(provisional=None)
            if in_file.ci is not None:
                self.plan.set_runner(ci=None)

    def _follow_ci(self, prove: Prove, written: TrialOutcome) -> TrialOutcome:
        """Plan the recipe with CI's changes applied, if it passes."""
        runner = self.plan.planned_runner
        self.dialog.say("CI has changed since the recipe was proved.")
        if not (runner.sandbox or proof.allow_ci_commands(self.dialog, render(written.amended))):
            note = "CI's changes are not applied. Outside the sandbox, you have to agree to them: leave out --yes."
            return replace(written, notes=[*written.notes, note])
        outcome = self._try_recipe(prove, written.amended)
        if not outcome.has_passed:
            return replace(written, notes=[*written.notes, f"With CI's changes applied, {outcome.reason}."])
        self.plan.set_recipe(self._masking_file(written.amended))
        return outcome

    def _search(self, prove: Prove, written: TrialOutcome | None) -> TrialOutcome:
        """Plan what a search finds, if that is better than the `written` recipe's outcome."""
        runner = self.plan.planned_runner
        old = project_of(runner)
        left_open = self._left_open
        values = runner.model_dump(exclude_unset=True, by_alias=True, exclude=left_open)
        replaces_file = bool(written and (old.from_ci or self.ask_agent) and left_open.issuperset(Commands._fields))
        if replaces_file and old.from_ci:
            values["from_ci"] = old.from_ci
        outcome = prove(
            Runner(**values),
            search="files",
            failed=written,
            reads_file=not replaces_file,
            budget=self.budget,
            is_agreed=self.ask_agent,
        )
        if written and not (outcome.has_passed and outcome.rank < written.rank):
            outcome = _keep(written, outcome)
            self._adopt(outcome, left_open)
        elif outcome.verdict != "impossible":
            self.plan.set_runner(**dict.fromkeys(left_open - {*Commands._fields}))
            self._adopt(outcome, left_open)
            if replaces_file:
                found = Project.of_runner(commands_of(self.plan.planned_runner))
                self.plan.set_recipe(self._masking_file(replace(found, from_ci=old.from_ci).recipe_settings))
                outcome = self._carry_over(prove, old, outcome)
        return outcome

    def _carry_over(self, prove: Prove, old: Project, outcome: TrialOutcome) -> TrialOutcome:
        """Put back what only the `old` recipe had, if that does no harm. Show it, since commands are replaced."""
        if not old.all_checks:
            return outcome
        found = project_of(self.plan.planned_runner)
        merged = carry_over(old, found)
        if Recipe.of(merged) != Recipe.of(found):
            self.dialog.say("Adding the settings of the former recipe that the new one lacks.")
            tried = self._try_recipe(prove, merged.recipe_settings)
            if tried.verdict == outcome.verdict and len(tried.gaps) <= len(outcome.gaps):
                self.plan.set_recipe(self._masking_file(merged.recipe_settings))
                self._adopt(tried, set())
                outcome = replace(outcome, results=tried.results, gaps=tried.gaps, is_behind_ci=tried.is_behind_ci)
            else:
                note = (
                    "The former recipe's extra settings are not kept, because they cause a problem: "
                    f"{tried.reason or tried.gaps[0]}"
                )
                outcome = replace(outcome, notes=[*outcome.notes, note])
        self.dialog.say("The search has found a better recipe. The former one was:")
        self.dialog.quote(render(old.recipe_settings).rstrip())
        return outcome

    def _try_recipe(self, prove: Prove, recipe: Mapping[str, Any]) -> TrialOutcome:
        others = self.plan.planned_runner.model_dump(exclude_unset=True, by_alias=True, exclude=set(RECIPE_SETTINGS))
        return prove(Runner(**others, **self._masking_file(recipe)), reads_file=False)

    def _masking_file(self, recipe: Mapping[str, Any]) -> dict[str, Any]:
        """Return a recipe that takes no setup from the base's file, as in its trial."""
        if read_project(self.plan.planned_runner).setup:
            return {"setup": "", **recipe}
        return dict(recipe)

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
        if outcome.gaps and (outcome.is_behind_ci or self.dialog.may_ask):  # otherwise they may be the user's choice
            return True
        return outcome.verdict not in ("proved", "unproved")

    def _adopt(self, outcome: TrialOutcome, left_open: set[str]) -> None:
        if outcome.verdict == "impossible":
            return
        plan = self.plan
        runner = plan.planned_runner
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
        if learned := [host for host in outcome.reached if host not in runner.allow_hosts]:
            plan.set_runner(allow_hosts=[*runner.allow_hosts, *learned])
        self._allow()

    def _allow(self) -> None:
        """Let the agent run the planned commands."""
        self.plan.set_permissions(recipe_of(self.plan.planned_runner))


def recipe_of(runner: Runner) -> Recipe:
    return Recipe.of(project_of(runner))


def _keep(known: TrialOutcome, found: TrialOutcome) -> TrialOutcome:
    """A search has done no better. It may still know why a part has no check, and its notes are passed on."""
    failed = {result.name: result for result in found.results if not result.has_passed}
    results = [failed.get(result.name, result) if result.verdict == "no_check" else result for result in known.results]
    unproved = [result for result in results if result.verdict != "proved"]
    reason = "; ".join(f"{result.name}: {result.reason}".removeprefix(": ") for result in unproved)
    notes = [*known.notes, *found.notes]
    if found.reason not in reason:
        notes.append(f"The search found nothing better: {found.reason}.")
    return replace(known, results=results, reason=reason, notes=notes)
