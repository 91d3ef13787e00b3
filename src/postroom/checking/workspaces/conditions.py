"""What the result of a command depends on, besides the commit and the recipe."""

from pathlib import Path

from postroom.checking.recipes.recipe import Recipe, needs_of
from postroom.core.fingerprint import digest
from postroom.git import copies
from postroom.git.repository import Repository
from postroom.sandbox.isolation import Isolation


def conditions_of(isolation: Isolation) -> str:
    """Return a digest of all that commands depend on, besides the recipe and the commit."""
    config = isolation.config
    copied = {path: copies.digest(Path(config.repository, path)) for path in config.copy}
    variables = {name: isolation.variables.get(name) for name in isolation.configured}
    return digest(
        config.name,
        str(Repository(config.repository).main_folder),
        config.sandbox,
        config.wrapper,
        copied,
        variables,
        isolation.runtimes,
        bool(isolation.quarantine),
    )


def versions_of(recipe: Recipe, isolation: Isolation) -> list[dict[str, str]]:
    """Return the installations that a recipe's tools and services stand for."""
    installed = [isolation.tools.find_all(needs_of(entry)) for entry in recipe.entries]
    return [{tool.name: tool.identity for tool in tools} for tools in installed if tools]
