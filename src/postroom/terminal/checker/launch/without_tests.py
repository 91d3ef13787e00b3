"""In a project without tests, no check can give a verdict. The user may agree that its todos finish unchecked."""

import sys
from pathlib import Path

import click

from postroom.checking.recipes.api import Project, Recipe, is_test
from postroom.core.address import data_folder
from postroom.core.console import say
from postroom.core.fingerprint import digest
from postroom.core.repository import repository_name
from postroom.git.listings import Listings
from postroom.git.repository import Repository

_CHOICE = (
    'This project has no test files. Until it has some, finish a todo as "not checked" if the check gives no verdict'
)


def ask_once(git: Repository, *, yes: bool) -> None:
    """Ask for that agreement if HEAD has no tests. Without a terminal, nothing is agreed, and the todos ask."""
    file = _file_of(data_folder(), git)
    if file.exists() or has_tests(git, "HEAD"):
        return
    may_ask = sys.stdin.isatty() and sys.stderr.isatty()
    if yes:
        say(f"{_CHOICE}.")
    elif not (may_ask and click.confirm(f"{_CHOICE}?", default=True, err=True)):
        return
    data_folder().mkdir(0o700, parents=True, exist_ok=True)
    file.parent.mkdir(0o700, parents=True, exist_ok=True)
    file.touch()


def is_excused(data: Path, git: Repository, commits: list[str]) -> bool:
    """Return whether the user has agreed, and none of these commits has a test."""
    return _file_of(data, git).exists() and not any(has_tests(git, commit) for commit in commits)


def has_tests(git: Repository, commit: str) -> bool:
    recipe = Recipe.of(Project(check="true", tests=Project.read(git, commit).tests))
    if any(is_test(path, recipe) for path in Listings(git).entries(commit)):
        return True
    return bool(git.query("grep", "--files-with-matches", "--fixed-strings", "#[test]", commit, "--", "*.rs"))


def _file_of(data: Path, git: Repository) -> Path:
    return data / "without-tests" / digest(repository_name(git.folder))[:16]
