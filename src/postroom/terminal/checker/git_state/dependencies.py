"""Name the manifests whose dependencies have changed, and the command that installs them. A check installs nothing."""

import posixpath
import shlex
from collections.abc import Collection
from fnmatch import fnmatch
from pathlib import PurePosixPath

from postroom.checking import manifests
from postroom.core.text import some_of
from postroom.git.listings import Listings
from postroom.git.objects import read_texts
from postroom.git.repository import Git

_WITHOUT_LOCK = {
    "pyproject.toml": "python -m pip install -e .",
    "setup.py": "python -m pip install -e .",
    "package.json": "npm install",
}


def describe_installs(git: Git, old: str, new: str) -> str:
    """Return a clause about the dependencies that differ between two commits, or "" if none do."""
    listings = Listings(git)
    files = listings.files(new)
    commands = {}
    for path in sorted(listings.changed(old, new) & files):
        command = _find_command(path, files)
        if command and _changes_dependencies(git, listings, path, old, new):
            commands[path] = command
    if not commands:
        return ""
    steps = some_of(list(dict.fromkeys(commands.values())))
    return f"the dependencies in {some_of(list(commands))} have changed. To install them, run {steps}"


def _find_command(path: str, files: Collection[str]) -> str:
    """The members of a workspace are installed in the folder that has its lock file."""
    folder, name = posixpath.split(path)
    if fnmatch(path, "*requirements*.txt"):
        return _describe(f"python -m pip install -r {shlex.quote(name)}", folder)
    for parent in PurePosixPath(path).parents:
        for lock_name, lock in manifests.LOCK_FILES.items():
            if name in (lock_name, lock.manifest) and str(parent / lock_name) in files:
                return _describe(lock.install, "/".join(parent.parts))
    return _describe(_WITHOUT_LOCK[name], folder) if name in _WITHOUT_LOCK else ""


def _describe(command: str, folder: str) -> str:
    return f"`{command}` in {folder}/" if folder else f"`{command}`"


def _changes_dependencies(git: Git, listings: Listings, path: str, old: str, new: str) -> bool:
    """A manifest also has the project's version and the settings of tools."""
    if path not in listings.files(old):
        return True
    texts = read_texts(git, [listings.entries(commit)[path].id for commit in (old, new)])
    before, after = (manifests.parse(path, text) for text in texts)
    return not (before and after) or before.dependencies != after.dependencies
