"""What the other parts use to read and resolve recipes."""

from postroom.checking.recipes.ci_record import RETRY_PROOF_S, CiChange, CiProofs
from postroom.checking.recipes.project import (
    COMMAND_SETTINGS,
    FILE,
    RECIPE_SETTINGS,
    RUNNER_SETTINGS,
    BrokenProject,
    Project,
)
from postroom.checking.recipes.provisional import is_provisional, is_superseded, provisional_mark
from postroom.checking.recipes.recipe import Origin, Recipe, is_test, needs_of
from postroom.checking.recipes.resolution import RUNNER_DEFAULTS, overrides_of, read_recipe, resolve_recipe
from postroom.checking.testing.commands import one_line, without_report
from postroom.checking.testing.scripts import expand

__all__ = [
    "COMMAND_SETTINGS",
    "FILE",
    "RECIPE_SETTINGS",
    "RETRY_PROOF_S",
    "RUNNER_DEFAULTS",
    "RUNNER_SETTINGS",
    "BrokenProject",
    "CiChange",
    "CiProofs",
    "Origin",
    "Project",
    "Recipe",
    "expand",
    "is_provisional",
    "is_superseded",
    "is_test",
    "needs_of",
    "one_line",
    "overrides_of",
    "provisional_mark",
    "read_recipe",
    "resolve_recipe",
    "without_report",
]
