"""Plan what `init` writes into a repository's runner."""

import shutil
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from postroom.checking.recipes.api import RECIPE_SETTINGS, Project, Recipe
from postroom.core.machine_limits import NO_LIMITS, MachineLimits
from postroom.core.settings import Runner, Settings
from postroom.errors import NotFound
from postroom.programs import KNOWN, Program, program_for
from postroom.programs.variants import program_of, variants
from postroom.unattended.onboarding import document
from postroom.unattended.onboarding.checkout import Checkout
from postroom.unattended.runners.configuration.variants import commands_of, written_settings

_BUDGETS = ("daily_budget_usd", "issue_budget_usd")


class RunnerPlan:
    """The runner that the settings already have, and what is to be added."""

    def __init__(
        self,
        *,
        file: Path,
        name: str,
        queue: str,
        runner: Runner | None,
        serves: Sequence[str] = (),
        publish_to: str = "",
    ) -> None:
        self.file = file
        self.name = name
        self.queue = queue
        self.runner = runner
        self.serves = serves
        """The repositories whose todos a new runner takes."""
        self.publish_to = publish_to
        """The source through which it publishes, if any."""
        self.has_runner = runner is not None
        self.has_team_recipe = False
        """Whether a new runner begins with the setup and checks of another machine."""
        self.tables: dict[str, dict[str, Any]] = {}
        """The new tables, or the changes to those that exist. A value of None removes a setting."""
        self.limits = NO_LIMITS
        """Those of the machine, once the plan is written."""
        self.may_drop_budgets = False
        """Whether the budgets are the defaults, and no other runner depends on them."""
        self._suggested: list[list[str]] = []
        """The arguments that this plan has chosen, and so may replace."""

    def read_limits(self, settings: Settings) -> None:
        self.limits = MachineLimits.of(settings)
        has_budget = bool(settings.model_fields_set & set(_BUDGETS))
        self.may_drop_budgets = not (settings.runner or has_budget)

    def drop_budgets(self) -> None:
        self.limits = self.limits._replace(daily_budget_usd=None, issue_budget_usd=None)
        self.tables[document.TOP_LEVEL] = dict.fromkeys(_BUDGETS, False)

    def begin_update(self) -> None:
        """Let the later steps change the tables that exist. A runner that names no source to publish to gets one."""
        if not self.runner:
            return
        self.tables["runner"] = {"name": self.runner.name}
        if self.publish_to and "publish_to" not in self.runner.model_fields_set:
            self.tables["runner"]["publish_to"] = self.publish_to

    @property
    def planned_runner(self) -> Runner:
        """The runner's settings once the plan is written."""
        before = self.runner.model_dump(exclude_unset=True, by_alias=True) if self.runner else {}
        values = before | self.tables.get("runner", {})
        return Runner(**{key: value for key, value in values.items() if value is not None})

    def set_runner(self, **values: Any) -> None:
        """Plan settings of the runner, as far as they are changes. None removes a setting."""
        before = written_settings(self.runner)
        table = self.tables["runner"] | values
        self.tables["runner"] = {
            key: value for key, value in table.items() if key == "name" or value != before.get(key)
        }

    def set_recipe(self, recipe: Mapping[str, Any]) -> None:
        """Plan these settings for setup and checks instead of all that the runner has."""
        self.set_runner(**{name: recipe.get(name) for name in RECIPE_SETTINGS})

    def set_permissions(self, recipe: Recipe) -> None:
        """Let the programs run a recipe's commands, unless the user has chosen their permissions."""
        runner = self.planned_runner
        programs = [program_of(variant) for variant in variants(runner)]
        self.set_runner(arguments=self._choose_arguments(programs[0], recipe) or None)
        if runner.fallback:
            tables = []
            for fallback, program in zip(runner.fallback, programs[1:], strict=True):
                table = fallback.model_dump(exclude_unset=True, exclude={"arguments"})
                arguments = self._choose_arguments(program, recipe)
                if arguments:
                    table["arguments"] = arguments
                tables.append(table)
            self.set_runner(fallback=tables)
        if self._has_own_tools(programs):
            return
        tools: list[str] = []
        if not runner.sandbox:
            tools = max((program.suggest_tools(*_commands(recipe)) for program in programs), key=len)
        self.set_runner(allow_tools=tools or None)

    def _choose_arguments(self, program: Program, recipe: Recipe) -> list[str]:
        if self._has_own_arguments(program):
            return program.arguments
        arguments = [] if self.planned_runner.sandbox else program.suggest_arguments(*_commands(recipe))
        self._suggested.append(arguments)
        return arguments

    def _has_own_arguments(self, program: Program) -> bool:
        """Return whether the user has written a program's arguments, rather than this or an earlier `init`."""
        if not (self.runner and program.arguments) or program.arguments in self._suggested:
            return False
        return not program.is_suggested(program.arguments, *_written_commands(self.runner))

    def _has_own_tools(self, programs: Sequence[Program]) -> bool:
        """Return whether the user has written `allow_tools`, rather than an earlier `init`."""
        if not (self.runner and self.runner.allow_tools):
            return False
        commands = _written_commands(self.runner)
        return all(program.suggest_tools(*commands) != self.runner.allow_tools for program in programs)

    def add_runner(self, checkout: Checkout, *, program: str | None) -> None:
        """Plan a new runner, without a recipe so far. By default, it gets the first known program that is installed."""
        executable = find_program([program] if program else list(KNOWN))
        adapter = program_for(executable)
        table = {
            "name": self.name,
            "queues": [self.queue],
            "repository": str(checkout.root),
            "base": checkout.base if checkout.remote else None,
            "program": executable,
            "arguments": adapter.suggest_arguments("", ""),
            "directory": checkout.directory,
            "serves": list(self.serves),
            "publish_to": self.publish_to,
        }
        self.tables["runner"] = {key: value for key, value in table.items() if value}

    @property
    def changes(self) -> dict[str, dict[str, Any]]:
        """The planned tables that have more than their name."""
        return {kind: table for kind, table in self.tables.items() if table.keys() - {"name"}}

    @property
    def text(self) -> str:
        """The changes as TOML, with the values that they replace."""
        return document.render(self.changes, before={"runner": written_settings(self.runner)})


def _commands(recipe: Recipe) -> tuple[str, str]:
    """Return the commands of the checks and those of the setups, as a program's suggestions take them."""
    return recipe.summary, "; ".join(entry.setup for entry in recipe.setups)


def _written_commands(runner: Runner) -> tuple[str, str]:
    return _commands(Recipe.of(Project.of_runner(commands_of(runner))))


def find_program(names: Sequence[str], flag: str = "--program") -> str:
    """Return the first of these that is installed; raise NotFound."""
    for name in names:
        if shutil.which(name):
            return str(Path(name).absolute()) if "/" in name else name
    hint = f"install an agent program, or name one: postroom init {flag} PATH"
    raise NotFound(f"there is no {' or '.join(names)} on the PATH", hint=hint)
