"""Find what a runner's checks leave untested, for `status` and `doctor`."""

from dataclasses import dataclass
from pathlib import Path

from postroom.core.settings import Runner
from postroom.runners.lineup import commands_of, tried_commands
from postroom.runners.project import FILE, BrokenProject, Project
from postroom.runners.recipe import Recipe, combine
from postroom.runners.trial.model import Failure
from postroom.runners.workspaces.git import Git


@dataclass(frozen=True)
class Gap:
    """What a runner's checks leave untested."""

    what: str
    fix: str
    """A command that helps."""
    stops_runs: bool = False


def find_gap(runner: Runner, data: Path) -> Gap | None:
    """This blocks. The base is taken as it was last fetched."""
    name, update = runner.name, f"postroom init --update  # in {runner.repository}"
    try:
        project = combine(commands_of(runner), Project.read(Git(runner.repository), runner.base))[0]
    except BrokenProject as error:
        fix = f"postroom runner try {name}  # once {FILE} is corrected on {runner.base}"
        return Gap(f"{name} cannot read {error}", fix, stops_runs=True)
    except OSError:  # a missing repository or base is a fault of its own
        return None
    recipe, failure, commands = Recipe.of(project), Failure(data, name), tried_commands(runner)
    if failure.is_partial(commands):
        return Gap(f"{name} has a part that is not proved: {failure.reason(commands)}", update)
    if not recipe.checks:
        is_intended = project.check == ""
        return None if is_intended else Gap(f"{name} has no check, so its work is not tested", update)
    return Gap(f"{name} has no check for {', '.join(recipe.unchecked)}", update) if recipe.unchecked else None
