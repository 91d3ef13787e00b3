"""Let the reports that a recipe yields name the checks of CI that it does not run."""

from dataclasses import replace

from postroom.git.repository import Git
from postroom.verify.ci_record import CI_PATHS, OTHER_CI_PATHS
from postroom.verify.recipe import Recipe


def with_omissions(recipe: Recipe) -> Recipe:
    """Return a recipe that can list them. Its base's CI is read only when a report is written."""
    return replace(recipe, list_omissions=_list_omissions)


def _list_omissions(git: Git, recipe: Recipe) -> list[str]:
    starts = tuple(path.partition("/")[0] for path in (*CI_PATHS, *OTHER_CI_PATHS))
    if not any(name.startswith(starts) for name in git.records("ls-tree", "--full-tree", "--name-only", recipe.base)):
        return []
    from postroom.detect.proof.omitted_steps import list_omitted_checks  # slow to load

    return list_omitted_checks(git, recipe)
