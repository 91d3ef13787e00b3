"""Decide which recipe applies. The sources are asked in order: the flags, the runner, and the base's file."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from postroom.checking.recipes import provisional
from postroom.checking.recipes.project import COMMAND_SETTINGS, Project
from postroom.checking.recipes.recipe import Origin, Recipe
from postroom.git.repository import Git

_CHECK_SETTINGS = {"check", "only", "coverage", "checks", "unchecked", "left_out", "from_ci"}
"""These belong together, so a source that names the check takes none of them from later sources."""
RUNNER_DEFAULTS = Project(ci=True)
"""What a runner's checks get if neither the runner nor the file decides."""


def read_recipe(git: Git, base: str, runner: Mapping[str, Any]) -> Recipe:
    """Return the recipe for changes to a revision, given a runner's settings; raise BrokenProject."""
    return resolve_recipe(Project.read(git, base), runner, defaults=RUNNER_DEFAULTS, base=base)


def resolve_recipe(
    in_file: Project,
    runner: Mapping[str, Any],
    *,
    flags: Mapping[str, str] | None = None,
    defaults: Project | None = None,
    base: str = "",
) -> Recipe:
    """Return the recipe in which each setting comes from the first source that has it.

    `runner` has the settings that are written in a runner, and `flags` those of `postroom verify`.
    """
    values: dict[str, Any] = {}
    origins: dict[str, Origin] = {}
    closed: set[str] = set()
    sources = _list_sources(in_file, runner, flags or {})
    if defaults:
        sources.append((Origin.DEFAULT, defaults))
    for origin, source in sources:
        for name, value in vars(source).items():
            if value is not None and name not in closed:
                values[name] = value
                origins[name] = origin
                closed.add(name)
        if source.names_check:
            closed |= _CHECK_SETTINGS
    project = Project(**values)
    return replace(Recipe.of(project, base=base), origins=origins, overridden=_list_overridden(in_file, project))


def with_findings(recipe: Recipe, **findings: Any) -> Recipe:
    """Return a resolved recipe with the settings that a trial has found. An empty value removes a setting.

    The result is what a run gets once the findings are in the runner, so a new check hides those of the file.
    """
    values = {name: getattr(recipe.written, name) for name in recipe.origins}
    if any(findings.get(name) and findings[name] != values.get(name) for name in ("check", "checks")):
        for name in _CHECK_SETTINGS:
            if recipe.origins.get(name) == Origin.FILE:
                del values[name]
    origins = dict(recipe.origins)
    for name, value in findings.items():
        if value == values.get(name):
            continue
        if value:
            values[name] = value
            origins[name] = Origin.TRIAL
        else:
            values.pop(name, None)
    return replace(Recipe.of(Project(**values), base=recipe.base), origins={name: origins[name] for name in values})


def overrides_of(recipe: Recipe) -> dict[str, Any]:
    """Return the settings that a resolved recipe does not take from the base's file."""
    return {name: value for name, value in recipe.written.as_table().items() if recipe.origins[name] != Origin.FILE}


def _list_sources(
    in_file: Project, runner: Mapping[str, Any], flags: Mapping[str, str]
) -> list[tuple[Origin, Project]]:
    sources = [(Origin.FLAG, Project.of(flags))]
    if "check" not in flags:  # the runner's setup and directory are meant for its own check
        own = Project.of_runner(runner)
        if not provisional.is_provisional(runner):
            sources.append((Origin.RUNNER, own))
        elif not provisional.is_superseded(runner, in_file):
            sources.append((Origin.RUNNER, Project(ci=own.ci)))  # the mark does not cover `ci`
            sources.append((Origin.PROVISIONAL, own))
        elif in_file.ci is None:
            sources.append((Origin.RUNNER, Project(ci=own.ci)))
    sources.append((Origin.FILE, in_file))
    return sources


def _list_overridden(in_file: Project, project: Project) -> list[str]:
    names = [name for name in COMMAND_SETTINGS if name != "from_ci"]
    return [name for name in names if getattr(in_file, name) not in (None, getattr(project, name))]
