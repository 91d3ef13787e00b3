"""Let the reports that a recipe yields name the checks of CI that it does not run."""

from dataclasses import replace

from postroom.checking.recipes.ci_record import CI_PATHS, OTHER_CI_PATHS
from postroom.checking.recipes.recipe import Recipe
from postroom.git.repository import Git


def with_omissions(git: Git, recipe: Recipe) -> Recipe:
    starts = tuple(path.partition("/")[0] for path in (*CI_PATHS, *OTHER_CI_PATHS))
    if not any(name.startswith(starts) for name in git.records("ls-tree", "--full-tree", "--name-only", recipe.base)):
        return recipe
    from postroom.checking.detect.proof.ci_steps import list_omitted_checks  # slow to load

    return replace(recipe, omissions=list_omitted_checks(git, recipe))
