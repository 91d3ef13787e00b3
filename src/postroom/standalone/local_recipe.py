"""Choose the commands of `postroom verify --local`. CI is not read."""

import posixpath
import re
from collections.abc import Collection
from dataclasses import replace
from pathlib import Path

from postroom.core.checks import Check
from postroom.onboarding.dialog import Dialog
from postroom.standalone.model import CannotCheck
from postroom.verify.recipes.project import Project
from postroom.verify.recipes.recipe import Recipe

_LAUNCHER = re.compile(r"(\.venv/bin/|uv run )python ")
_TASK_RUNNERS = ("make ", "just ", ".venv/bin/tox ")
"""These often install before they test."""


def choose_recipe(written: Recipe, *, memory: Path, root: Path, changed: Collection[str], dialog: Dialog) -> Recipe:
    """Take the `written` checks, else the command in the file `memory`, else that of a manifest."""
    # A check with services would prepare, and perhaps reset, the user's own database.
    if written.checks and not written.needs.services:
        return replace(written, entries=[replace(entry, setup="", tools={}) for entry in written.entries], from_ci={})
    if memory.exists():
        dialog.say("The command is that of your last --check in this folder.")
        return Recipe.of(Project(check=memory.read_text(errors="surrogateescape")))
    checks = _find_plain_checks(root, changed)
    if not checks:
        raise CannotCheck("no manifest names a test command", hint="postroom verify --local --check COMMAND")
    return Recipe.of(Project(checks=checks))


def _find_plain_checks(root: Path, changed: Collection[str]) -> list[Check]:
    """Return the root's test command, or else those of the outermost projects around the changed files."""
    checks: list[Check] = []
    directories = {""}
    for path in changed:
        directories.update(str(parent) for parent in Path(path).parents[:-1])
    for directory in sorted(directories):
        is_covered = any(f"{directory}/".startswith(posixpath.join(check.directory, "")) for check in checks)
        if not is_covered and (command := _find_plain_command(root, directory)):
            checks.append(Check(directory=directory, command=command))
    return checks


def _find_plain_command(root: Path, directory: str) -> str:
    from postroom.detect import candidates  # slow to load

    folder = root / directory
    if directory and not candidates.is_project(folder, root=root):
        return ""
    for commands in candidates.find(folder, root=root):
        if not commands.check.startswith(_TASK_RUNNERS):
            command = commands.check.replace("uv run pytest", "python3 -m pytest")
            return _LAUNCHER.sub("python3 ", command)
    return ""
