"""Decide where a recipe is kept: in the repository, in the runner, or in the runner until the repository has it."""

from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass
from typing import Any

from postroom.checking.detect.model import TrialOutcome
from postroom.checking.recipes.api import (
    FILE,
    RUNNER_DEFAULTS,
    Project,
    Recipe,
    is_provisional,
    provisional_mark,
    resolve_recipe,
)
from postroom.core.dialog import Dialog
from postroom.core.settings import Runner, Settings
from postroom.git.repository import Git
from postroom.sandbox.environment import Secrets
from postroom.unattended.onboarding.recipe_file import RecipeFile
from postroom.unattended.onboarding.runner_plan import RunnerPlan
from postroom.unattended.runners.configuration.variants import commands_of

COMMAND = "postroom init --update --write-recipe"


def read_project(runner: Runner) -> Project:
    """Return the settings in the base's file, as last fetched."""
    with suppress(OSError):  # the trial names the mistake
        return Project.read(Git(runner.repository), runner.base)
    return Project()


def recipe_of(runner: Runner) -> Recipe:
    """Return the recipe that a run would use."""
    return resolve_recipe(read_project(runner), commands_of(runner), defaults=RUNNER_DEFAULTS)


@dataclass(kw_only=True)
class Sharing:
    """Offers to write the planned recipe into the clone, and keeps the runner's copy from outliving it."""

    plan: RunnerPlan
    settings: Settings
    dialog: Dialog
    flags: Mapping[str, str]
    """The commands from `--setup` and `--check`."""
    is_wanted: bool | None
    """None if no flag says whether to write the file."""
    _file: RecipeFile | None = None

    def decide(self, outcome: TrialOutcome | None, *, token: str) -> str:
        """Plan where the recipe is kept, once its commands are final. Return a note, if any."""
        runner = self.plan.planned_runner
        in_file = read_project(runner)
        project = recipe_of(runner).written
        recipe = self._settings_to_share(project, outcome)
        is_in_file = project.recipe_settings == in_file.recipe_settings

        note = ""
        if not project.all_checks or (outcome and not outcome.has_passed):
            if self.is_wanted:
                note = f"{FILE} was not written, since there is no working check."
        elif self.is_wanted or (self.is_wanted is None and not is_in_file):
            note = self._offer(recipe, in_file, token=token, is_shown=bool(outcome and outcome.is_from_agent))
        self._plan_runner(recipe, in_file, is_in_file=is_in_file)
        return note

    @property
    def is_agreed(self) -> bool:
        return self._file is not None

    def write(self) -> str:
        """Write the file, if that was agreed. Return a note, if any."""
        try:
            return self._file.write() if self._file else ""
        except (OSError, ValueError) as error:
            return _describe_refusal(error)

    def _settings_to_share(self, project: Project, outcome: TrialOutcome | None) -> dict[str, Any]:
        """Return a recipe as the file would have it, with the CI that it was proved against."""
        recipe = project.recipe_settings
        if "check" in self.flags:
            recipe.pop("from_ci", None)
        elif outcome and outcome.has_passed and not outcome.is_behind_ci:
            if outcome.ci_ids:
                recipe["from_ci"] = outcome.ci_ids
            else:
                recipe.pop("from_ci", None)
        if project.check and not project.checks:
            recipe.setdefault("setup", "")  # or a colleague's `init` would search for one
        return recipe

    def _offer(self, recipe: dict[str, Any], in_file: Project, *, token: str, is_shown: bool) -> str:
        """Prepare the file if the user wants it, and print it unless the recipe `is_shown`. Return a note, if any."""
        if recipe == in_file.recipe_settings:
            return ""
        if not (self.is_wanted or self.dialog.may_ask):
            return f"To share the recipe with colleagues in {FILE}: {COMMAND}"
        is_pending = is_provisional(self._former_settings)
        file = RecipeFile(
            runner=self.plan.planned_runner,
            recipe=recipe,
            on_base=in_file.recipe_settings,
            pending=Project.of_runner(self._former_settings).recipe_settings if is_pending else recipe,
        )
        secrets = Secrets.of(self.settings)
        secrets.learn({"token": token})
        try:
            file.refuse_private(secrets, data=self.settings.data, by_hand=self._written_by_hand())
            text = file.render()
        except (OSError, ValueError) as error:
            return _describe_refusal(error)
        if not self.is_wanted:
            self.dialog.say(f"With this recipe in {FILE}, colleagues and `postroom verify` use the same checks.")
            if not is_shown:
                self.dialog.quote(text.rstrip())
            if not self.dialog.confirm(f"Write {FILE} into your clone?", default=True):
                return ""
        self._file = file
        return ""

    def _plan_runner(self, recipe: dict[str, Any], in_file: Project, *, is_in_file: bool) -> None:
        """Leave in the runner what the base's file does not have yet, and what the user has written there."""
        plan = self.plan
        own = Project.of_runner(commands_of(plan.planned_runner))
        by_hand = self._written_by_hand()
        if self._file:
            plan.set_recipe(recipe)
            self._mark_provisional(in_file)
        elif is_in_file and (self.is_wanted or not by_hand):
            plan.set_recipe({})
            plan.set_runner(provisional=None)
        elif own.names_check:
            plan.set_runner(from_ci=recipe.get("from_ci"), provisional=None)
            if not by_hand:
                self._mark_provisional(in_file)
        else:
            for name, value in own.recipe_settings.items():
                if name not in by_hand and value == in_file.recipe_settings.get(name):
                    plan.set_runner(**{name: None})

    def _mark_provisional(self, in_file: Project) -> None:
        own = Project.of_runner(commands_of(self.plan.planned_runner))
        self.plan.set_runner(provisional=provisional_mark(own, in_file))

    @property
    def _former_settings(self) -> dict[str, Any]:
        """The runner's settings for setup and checks before this `init`."""
        return commands_of(self.plan.runner) if self.plan.runner else {}

    def _written_by_hand(self) -> dict[str, Any]:
        """Return the runner's settings that may override the file on purpose."""
        if is_provisional(self._former_settings):
            return dict(self.flags)
        return Project.of_runner(self._former_settings).recipe_settings | dict(self.flags)


def _describe_refusal(error: Exception) -> str:
    return f"{FILE} was not written: {error}. Then run: {COMMAND}"
