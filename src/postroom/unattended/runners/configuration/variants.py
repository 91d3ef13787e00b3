"""What follows from a runner's settings for its runs and trials."""

import json
from collections.abc import Collection
from pathlib import Path
from typing import Any

from postroom.checking.detect.model import Commands
from postroom.checking.recipes.api import RUNNER_SETTINGS
from postroom.core.checks import as_table
from postroom.core.settings import Runner
from postroom.programs.variants import program_of
from postroom.sandbox.config import sandbox_config_of
from postroom.sandbox.isolation import Isolation
from postroom.sandbox.kinds import isolation_for
from postroom.unattended.runners.job import RunnerConfig


def config_of(variant: Runner, data: Path, *, private: Collection[str]) -> RunnerConfig:
    """Return what a run or a trial needs of one of `variants`."""
    return RunnerConfig(
        sandbox_config=sandbox_config_of(variant, data, private=private),
        base=variant.base,
        fetch=variant.fetch,
        commands=commands_of(variant),
        program=variant.program,
        arguments=variant.arguments,
        protocol=program_of(variant).protocol,
        allow_tools=variant.allow_tools,
    )


def isolation_of(runner: Runner, data: Path) -> type[Isolation]:
    """Return the kind of isolation that all of a runner's variants share."""
    return isolation_for(sandbox_config_of(runner, data, private=()))


def commands_of(runner: Runner) -> dict[str, Any]:
    """Return the settings for setup and checks that the user has written."""
    return runner.model_dump(include=RUNNER_SETTINGS, exclude_unset=True)


def written_settings(runner: Runner | None) -> dict[str, Any]:
    """Return a runner's settings as a person would write them."""
    values = runner.model_dump(exclude_unset=True) if runner else {}
    if runner and runner.checks:
        values["checks"] = [as_table(each) for each in runner.checks]
    if runner and runner.preview:
        values["preview"] = as_table(runner.preview)
    return values


def tried_commands(runner: Runner) -> Commands:
    """Return the written commands, by which a failed trial is recognized as outdated."""
    checks = [json.dumps(as_table(check), sort_keys=True) for check in runner.checks]
    return Commands(runner.setup, "\n".join([runner.check, *checks]))


def agents_of(runner: Runner) -> list[str]:
    return [runner.name, *(f"{runner.name}-{number}" for number in range(2, runner.at_once + 1))]
