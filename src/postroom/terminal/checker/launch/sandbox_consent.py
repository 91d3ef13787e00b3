"""Where no sandbox can be used, an agent's code runs with the user's rights only if they have agreed for that clone."""

import shutil
import sys
from pathlib import Path

import click

from postroom.core.address import data_folder
from postroom.core.console import say, warn
from postroom.core.fingerprint import digest
from postroom.errors import Unavailable
from postroom.git.repository import Repository
from postroom.sandbox import bubblewrap

_FOLDER = "without-sandbox"
_NEEDS_DOCKER = "the tests need Docker, through which they would have all your rights"
_MEANING = (
    "Outside the sandbox, code that an agent writes runs with your rights, and its program does not ask you first. "
    "That code can read your keys, change your files, and reach your services."
)
_QUESTION = "Run this clone's checks without the sandbox?"


def choose_sandbox(git: Repository) -> bool:
    """Return whether the commands run in the sandbox. Raise Unavailable if they cannot, and the user has not agreed."""
    agreement = _file_of(git)
    docker_note = agreement.with_suffix(".docker")
    obstacle = bubblewrap.find_obstacle()
    if not (obstacle or docker_note.exists()):
        return True
    if agreement.exists():
        return False
    reason = obstacle or _NEEDS_DOCKER
    if sys.stdin.isatty() and sys.stderr.isatty():
        say(f"The sandbox cannot be used: {reason}.\n{_MEANING}")
        if click.confirm(_QUESTION, default=False, err=True):
            _touch(agreement)
            return False
        docker_note.unlink(missing_ok=True)
    elif not obstacle:
        warn(f"{reason}. To run them without the sandbox, add --no-sandbox.")
    if obstacle:
        raise Unavailable(f"the sandbox cannot be used: {reason}", hint=f"add --no-sandbox. {_MEANING}")
    return True


def note_need_of_docker(git: Repository) -> None:
    """Let the next launch ask."""
    _touch(_file_of(git).with_suffix(".docker"))


def forget() -> None:
    shutil.rmtree(data_folder() / _FOLDER, ignore_errors=True)


def _file_of(git: Repository) -> Path:
    return data_folder() / _FOLDER / digest(str(git.main_folder))[:16]


def _touch(file: Path) -> None:
    data_folder().mkdir(0o700, parents=True, exist_ok=True)
    file.parent.mkdir(0o700, exist_ok=True)
    file.touch()
