"""List the variables that a project's commands get: from `--env`, the shell and the `.env` files."""

import os
import re
from collections.abc import Mapping
from typing import NamedTuple

from postroom.core.dotenv import is_settings_file, read_values
from postroom.git.repository import Repository
from postroom.provisioning.installed import list_ignored
from postroom.sandbox import secret_files

OPTION = "--env"
SHELL = "your shell"
_EXAMPLE = re.compile(r"[.-](example|sample|template|dist)\b")
_REFERENCE = re.compile(r"\$\{(\w+)(?::?-([^}]*))?\}|\$(\w+)")


class Setting(NamedTuple):
    """A variable's value in one place."""

    name: str
    value: str
    """In a file, references to other variables are expanded."""
    place: str
    """OPTION, SHELL, or the path of a file."""
    is_ignored: bool = False
    """Whether that is a file which git ignores, so that its copies can get another value."""

    @property
    def title(self) -> str:
        return f"{self.name} in {self.place}"


def list_settings(clone: Repository, options: Mapping[str, str]) -> list[Setting]:
    """Return the settings, those that usually take precedence first. `options` replace all others of their names."""
    in_shell = {name: value for name, value in os.environ.items() if not name.startswith("POSTROOM_")}
    in_files = []
    for git in filter(None, [clone, clone.find_main_checkout()]):  # a copy may get the files of a worktree's clone
        ignored = list_ignored(git)
        others = git.records("ls-files", "--cached", "--others", "--exclude-standard")
        for path in filter(is_settings_file, [*ignored, *others]):
            file = git.folder / path
            if file.is_file() and os.access(file, os.R_OK) and not _EXAMPLE.search(file.name):
                values = _expand(dict(read_values(file)), overrides=in_shell | dict(options))
                in_files += [Setting(name, value, path, path in ignored) for name, value in values.items()]
    in_files.sort(key=lambda setting: not setting.is_ignored)
    inherited = [*(Setting(name, value, SHELL) for name, value in in_shell.items()), *in_files]
    settings = [Setting(name, value, OPTION) for name, value in options.items()]
    return settings + [setting for setting in inherited if setting.name not in options]


def read_secret_files(clone: Repository) -> dict[str, str]:
    """Return the secrets in the ignored `.env` files of a clone, or of a worktree and its clone, with their sources."""
    ignored = clone.records("ls-files", "--ignored", "--others", "--directory", "--exclude-standard")
    settings = [path for path in filter(is_settings_file, ignored) if (clone.folder / path).is_file()]
    secrets = secret_files.read(clone, copied=settings, commits=[], warnings=[])
    if main := clone.find_main_checkout():
        secrets |= read_secret_files(main)
    return secrets


def _expand(values: dict[str, str], overrides: dict[str, str]) -> dict[str, str]:
    known = values | overrides

    def look_up(reference: re.Match[str]) -> str:
        return known.get(reference[1] or reference[3]) or reference[2] or reference[0]

    return {name: _REFERENCE.sub(look_up, value) for name, value in values.items()}
