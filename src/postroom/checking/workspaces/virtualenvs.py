"""Keep a checkout's `.venv` beside it. CI has none in its tree, so a project's linters need not exclude one.

A link takes its place. Commands find the environment there, but programs that search a folder follow no links.
"""

import os
import re
from collections.abc import Collection, Iterable
from posixpath import join

from postroom.checking.recipes.recipe import Recipe
from postroom.core.untrusted import UntrustedFolder
from postroom.git.repository import Git
from postroom.sandbox.config import SandboxConfig

_MAKES_ENVIRONMENT = r"-m +venv"
"""Python refuses to do that where a link is."""
_NEVER_RUN = (
    ":!*.md",
    ":!*.rst",
    ":!*.txt",
    ":!.github",
    ":!.gitea",
    ":!.forgejo",
    ":!.gitlab-ci.yml",
    ":!.postroom.toml",
)


def list_movable(recipe: Recipe, config: SandboxConfig) -> list[str]:
    """Return the paths at which a recipe's setups may make an environment that works as a link too."""
    if config.wrapper and not any("{writable}" in word for word in config.wrapper):
        return []
    if any(re.search(_MAKES_ENVIRONMENT, f"{entry.prepare}\n{entry.command}") for entry in recipe.entries):
        return []
    return sorted({".venv", *(join(setup.directory, ".venv") for setup in recipe.setups)})


def find_foreign(checkout: UntrustedFolder, paths: Iterable[str], tracked: Collection[str]) -> list[str]:
    """Return those of the paths that are virtual environments, and have no file of the project."""
    environments = [path for path in paths if checkout.is_file(f"{path}/pyvenv.cfg")]
    return [path for path in environments if not any(file.startswith(f"{path}/") for file in tracked)]


def is_made_by_project(git: Git, commit: str) -> bool:
    """Return whether a script of the project makes a `.venv`. Its linters then know it, and a check may call it."""
    patterns = ("--all-match", "-e", _MAKES_ENVIRONMENT, "-e", r"\.venv")
    search = ("grep", "--files-with-matches", "-I", "--extended-regexp", *patterns, commit, "--", *_NEVER_RUN)
    return bool(git.using(GIT_LITERAL_PATHSPECS="0").read(*search, ok=(0, 1)))


def move_out(path: str, checkout: UntrustedFolder, outside: UntrustedFolder) -> None:
    """Replace a folder by a link. No command may be running."""
    outside.root.mkdir(exist_ok=True)
    checkout.move_to(outside, path)
    os.symlink(outside.root / path, checkout.root / path)
