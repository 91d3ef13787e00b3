"""Decide whether a runner may download tools, and say which ones it uses."""

from pathlib import Path

from postroom.checking.recipes.api import Recipe, needs_of
from postroom.core.dialog import Rows
from postroom.core.settings import Runner
from postroom.programs.accounts import variables_of
from postroom.sandbox.tools import Tool, ToolProvider, requests_of


def describe_consent(data: Path) -> tuple[str, str]:
    """Return the row that the user agrees to before anything is downloaded."""
    return (
        "tools",
        f"Tools and databases that this machine lacks are downloaded from conda-forge into {data / 'tools'}. "
        "--no-install-tools prevents that.",
    )


def needs_downloads(runner: Runner, recipe: Recipe, data: Path) -> bool:
    """Return whether one of the recipe's tools is missing, or comes from conda-forge."""
    return any(not tool or tool.prefix for tool in _find_tools(runner, recipe, data))


def describe_downloads(runner: Runner, recipe: Recipe, data: Path) -> Rows:
    """Return a row that lists the recipe's tools from conda-forge, if it has any."""
    packages: set[str] = set()
    for tool in _find_tools(runner, recipe, data):
        if tool and tool.prefix:
            packages.update(f"{name} {version}" for name, version in tool.prefix.versions.items())
    if not packages:
        return []
    return [("tools", f"from conda-forge: {', '.join(sorted(packages))}")]


def describe_dropped(before: Recipe, after: Recipe) -> list[str]:
    """Return a note for each version that the new checks no longer name."""
    kept = {pair for entry in after.entries for pair in entry.tools.items()}
    named = {pair for entry in before.entries for pair in entry.tools.items()}
    return [
        f"The former checks had {name} {version} in `tools`, and the new ones do not. To keep it, add it there again."
        for name, version in sorted(named - kept)
    ]


def _find_tools(runner: Runner, recipe: Recipe, data: Path) -> list[Tool | None]:
    """Return the recipe's tools and servers, with None for each that is missing."""
    provider = ToolProvider(data, variables_of(runner))
    return [provider.find(request) for entry in recipe.entries for request in requests_of(needs_of(entry))]
