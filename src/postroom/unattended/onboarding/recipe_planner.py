"""Put a recipe into the plan: first a guess, and then the one that the trials have chosen."""

from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import partial
from shutil import which

from postroom.checking.detect.model import Budget, TrialOutcome
from postroom.checking.recipes.api import Project, is_superseded, overrides_of
from postroom.checking.recipes.project_file import render_project_file
from postroom.core.dialog import Dialog
from postroom.core.settings import Settings
from postroom.git import remotes
from postroom.git.repository import Repository
from postroom.sandbox.environment import Secrets
from postroom.unattended.onboarding import commands, proof
from postroom.unattended.onboarding.recipe_search import RecipeSearch
from postroom.unattended.onboarding.runner_plan import RunnerPlan
from postroom.unattended.onboarding.sharing import read_project, recipe_of
from postroom.unattended.runners.configuration.variants import commands_of


@dataclass(frozen=True, kw_only=True)
class RecipePlanner:
    """Plans the setup and checks of a runner, with the hosts and permissions that they need."""

    plan: RunnerPlan
    settings: Settings
    flags: Mapping[str, str]
    """The commands from `--setup` and `--check`."""
    dialog: Dialog
    ask_agent: bool
    budget: Budget

    def propose(self) -> None:
        """Plan the flags and, for a new runner, the commands that can be guessed without running anything."""
        self._drop_superseded()
        plan = self.plan
        runner = plan.planned_runner
        in_file = read_project(runner)
        recipe = Project.of_runner(commands_of(runner)).recipe_settings
        problem = proof.recall(runner, recipe_of(runner), self.settings) if self.flags else None
        if problem and not problem.has_passed and len(runner.checks) == 1:  # as a search leaves its failed guess
            self.dialog.say("The flags replace this check, which has failed its trial:")
            self.dialog.quote(render_project_file({"checks": recipe.pop("checks")}).rstrip())
        if "check" in self.flags:
            recipe.pop("only", None)
            recipe.pop("from_ci", None)
            if runner.coverage:  # an empty one turns measuring off, and stays
                del recipe["coverage"]
        if not (plan.has_runner or plan.has_team_recipe or in_file.checks):
            directory = runner.directory or in_file.directory or ""
            guessed = commands.guess(runner.repository, directory, is_installed=which)
            for name, command in guessed._asdict().items():
                if command and getattr(in_file, name) is None:
                    recipe[name] = command
        plan.set_recipe({**recipe, **self.flags})
        plan.set_permissions(recipe_of(plan.planned_runner))

    def prove(self, fetch_variables: Mapping[str, str], *, token: str) -> TrialOutcome:
        """Replace the proposal by what the trials find. A recipe that exists already is tried first."""
        plan = self.plan
        if plan.planned_runner.provisional:
            self._fetch_base(fetch_variables)
            self._drop_superseded()
        runner = plan.planned_runner
        in_file = read_project(runner)
        is_complete_in_file = bool(in_file.checks or (in_file.check and in_file.setup is not None))
        search = self._build_search(fetch_variables, token=token)
        if not (plan.has_runner or plan.has_team_recipe or is_complete_in_file):
            outcome = search.find(runner)
        elif plan.has_runner or self.ask_agent:
            outcome = search.improve(runner)
        else:
            outcome = search.prove(runner)
        if outcome.verdict != "impossible":
            self._adopt(outcome)
        return outcome

    def find_preview(
        self, proved: TrialOutcome, fetch_variables: Mapping[str, str], *, token: str, is_new: bool
    ) -> TrialOutcome:
        """Plan a preview, if one is found and the user wants it. Return the outcome that then holds."""
        search = self._build_search(fetch_variables, token=token)
        outcome = search.find_preview(self.plan.planned_runner, proved, is_new=is_new)
        if not outcome.has_passed:
            return replace(proved, notes=[f"The search for a preview has failed: {outcome.reason}."])
        is_wanted = outcome.recipe.preview != proved.recipe.preview
        if is_wanted and outcome.is_from_agent and self.dialog.may_ask:
            is_wanted = self.dialog.confirm("Add this preview to the settings?", default=True)
        if not is_wanted:
            return replace(proved, notes=outcome.notes)
        self._adopt(outcome)
        return outcome

    def _build_search(self, fetch_variables: Mapping[str, str], *, token: str) -> RecipeSearch:
        secrets = Secrets.of(self.settings)
        secrets.learn({"token": token})
        prove = partial(
            proof.prove,
            settings=self.settings,
            secrets=secrets,
            dialog=self.dialog,
            fetch_variables=fetch_variables,
            learns_hosts=True,
            proposes_extras=True,
            resumes=True,
        )
        return RecipeSearch(
            prove=prove, flags=self.flags, dialog=self.dialog, ask_agent=self.ask_agent, budget=self.budget
        )

    def _fetch_base(self, fetch_variables: Mapping[str, str]) -> None:
        runner = self.plan.planned_runner
        with suppress(OSError):  # the trial names the reason
            git = Repository(runner.repository, **fetch_variables)
            remotes.current_commit(git, runner.base, online=runner.fetch, warnings=[])

    def _drop_superseded(self) -> None:
        """Remove the runner's provisional recipe if the base's file has a newer one."""
        runner = self.plan.planned_runner
        in_file = read_project(runner)
        if is_superseded(commands_of(runner), in_file):
            self.plan.set_recipe({})
            self.plan.set_runner(provisional=None)
            if in_file.ci is not None:
                self.plan.set_runner(ci=None)

    def _adopt(self, outcome: TrialOutcome) -> None:
        plan = self.plan
        runner = plan.planned_runner
        recipe = overrides_of(outcome.recipe)
        has_no_setup = not (outcome.recipe.setups or "checks" in recipe)
        if has_no_setup and commands_of(runner).get("setup") == "":  # the search has confirmed what is written
            recipe["setup"] = ""
        plan.set_recipe(recipe)
        new_hosts = [host for host in outcome.reached if host not in runner.allow_hosts]
        if new_hosts:
            plan.set_runner(allow_hosts=[*runner.allow_hosts, *new_hosts])
        plan.set_permissions(recipe_of(plan.planned_runner))
