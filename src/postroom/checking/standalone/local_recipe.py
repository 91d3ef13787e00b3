"""Choose the commands of `postroom verify --local`. CI is not read."""

import re
import shlex
import shutil
from collections.abc import Collection
from dataclasses import replace
from functools import cache, partial
from pathlib import Path

from postroom.checking.inventory import parents
from postroom.checking.manifests import NODE_LOCK_FILES
from postroom.checking.outcome import CannotCheck
from postroom.checking.recipes.project import Project
from postroom.checking.recipes.recipe import Recipe
from postroom.core.checks import Check
from postroom.core.dialog import Dialog
from postroom.git.generated import is_environment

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
    """Return the test command of each changed file's project: the outermost one, or an inner one that stands alone."""
    find_command = cache(partial(_find_plain_command, root))
    chosen = set()
    for path in changed:
        project = None
        for directory in ["", *sorted(parents([path]))]:
            if (project is None or _is_installed_alone(root / directory)) and find_command(directory):
                project = directory
        if project is not None:
            chosen.add(project)
    return [Check(directory=directory, command=find_command(directory)) for directory in sorted(chosen)]


def _is_installed_alone(folder: Path) -> bool:
    """The members of a Node workspace have a `node_modules` too, but no lock file."""
    has_lock = any((folder / name).exists() for name in NODE_LOCK_FILES)
    return is_environment(folder / ".venv") or (has_lock and is_environment(folder / "node_modules"))


def _find_plain_command(root: Path, directory: str) -> str:
    from postroom.checking.detect import candidates  # slow to load
    from postroom.checking.detect.candidates import find_candidates  # few runs need it

    folder = root / directory
    if directory and not candidates.is_project(folder, root=root):
        return ""
    if environment := _find_tox_environment(folder):
        return shlex.join(["tox", "-e", environment])
    for commands in find_candidates(folder, root=root):
        if not commands.check.startswith(_TASK_RUNNERS):
            command = commands.check.replace("uv run pytest", "python3 -m pytest")
            return _LAUNCHER.sub("python3 ", command)
    return ""


def _find_tox_environment(folder: Path) -> str:
    """Return the name of the newest one, if only tox's environments have pytest."""
    programs = list(folder.glob(".tox/*/bin/pytest"))
    if not (programs and shutil.which("tox")) or shutil.which("pytest") or any(folder.glob("*/bin/pytest")):
        return ""
    return max(programs, key=lambda program: program.stat().st_mtime).parents[1].name
