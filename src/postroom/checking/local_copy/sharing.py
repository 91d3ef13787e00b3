"""Find the ports and databases that `--env` does not keep apart, in a clone's `.env` files and in the variables."""

import os
import re
from typing import NamedTuple

from postroom.checking.local_copy.templates import PLACEHOLDER, Templates
from postroom.checking.verify.environment.installed import list_ignored
from postroom.core.dotenv import is_settings_file, read_values
from postroom.core.listing import some_of
from postroom.errors import Invalid
from postroom.git.repository import Repository

CANNOT_SEE = "Note: --prepare is kept from the databases in .env files and variables. Postroom sees no other address."
_EXAMPLE = re.compile(r"[.-](example|sample|template|dist)\b")
_OWN_PORT = re.compile(r"((API|APP|BACKEND|DEV|FLASK_RUN|FRONTEND|HTTP|SERVER|UVICORN|VITE|WEB)_)*PORT")
_DATABASE_URL = re.compile(r"(jdbc:)?(postg|psql|pgsql|mysql|mariadb|mongodb|mssql|sqlserver|cockroach|ecto)[\w+]*://")
_DATABASE_VARIABLE = re.compile(r"(\w+_|PG)?(DATABASE|DB)(_?NAME|_URL|_URI|_DSN|_PATH|_FILE)?")
_NO_DATABASE = re.compile(r"\d*|(?i:true|false|yes|no|on|off)|.*:memory:.*")
_RELATIVE_FILE = re.compile(r"(sqlite[\w+]*:/{0,3}|file:)[^/].*|\./.*|\w[\w./-]*\.(db|sqlite3?)")
"""Each worktree and each copy has its own."""


class Shared(NamedTuple):
    """The variables whose values are the same for everybody, each with its place."""

    databases: list[str]
    ports: list[str]


def find_shared(clone: Repository, templates: Templates) -> Shared:
    settings = [(name, value, "--env") for name, value in templates.environment.items()]
    settings += [setting for setting in _list_settings(clone) if setting[0] not in templates.environment]
    databases = {}
    ports = {}
    for name, value, place in settings:
        if place == "--env" and PLACEHOLDER.search(value):
            continue
        if _is_database(name, value.replace(f"{clone.folder}/", "./")):
            databases[name] = f"{name} in {place}"
        elif _OWN_PORT.fullmatch(name) and value.strip("0").isdigit():
            ports[name] = f"{name} in {place}"
    return Shared(list(databases.values()), list(ports.values()))


def is_kept_apart(clone: Repository, templates: Templates) -> bool:
    """Return whether a check may run beside others. Without `{name}`, any file may name a database that they share."""
    return templates.has_name and not any(find_shared(clone, templates))


def refuse_unsafe_prepare(clone: Repository, templates: Templates) -> None:
    """Raise Invalid if `--prepare`, which drops databases, could reach one of the user's."""
    if not templates.prepare:
        return
    if databases := find_shared(clone, templates).databases:
        hint = "give each a value with {name} in --env, or an empty one if the tests do not need it"
        raise Invalid(f"--prepare could wipe your database, whose address is {some_of(databases)}", hint=hint)
    if not templates.has_name:
        hint = "give it a database of its own: --env 'DATABASE_URL=postgresql://localhost/shop_{name}'"
        raise Invalid("--prepare could wipe your database, since no --env value has {name}", hint=hint)


def _is_database(name: str, value: str) -> bool:
    if _DATABASE_URL.match(value):
        return True
    return bool(_DATABASE_VARIABLE.fullmatch(name)) and not (
        _NO_DATABASE.fullmatch(value) or _RELATIVE_FILE.fullmatch(value)
    )


def _list_settings(clone: Repository) -> list[tuple[str, str, str]]:
    """Return the name, the value and the place of each variable. A copy may get the files of a worktree's clone."""
    settings = [(name, value, "your shell") for name, value in os.environ.items()]
    for git in filter(None, [clone.find_main_checkout(), clone]):
        paths = [*list_ignored(git), *git.records("ls-files", "--cached", "--others", "--exclude-standard")]
        for path in filter(is_settings_file, paths):
            file = git.folder / path
            if file.is_file() and os.access(file, os.R_OK) and not _EXAMPLE.search(file.name):
                settings += [(name, value, path) for name, value in read_values(file)]
    return settings
