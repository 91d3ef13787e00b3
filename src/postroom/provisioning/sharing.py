"""Find the ports, databases and files that an agent or a check would share with the user."""

import os
import re
import stat
from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

from postroom.core.text import some_of
from postroom.errors import Invalid
from postroom.git.repository import Repository
from postroom.provisioning.databases.addresses import NOT_SHARED, find_addresses
from postroom.provisioning.links import UsersData, find_outside_target
from postroom.provisioning.settings import OPTION, SHELL, Setting, list_settings
from postroom.provisioning.templates import PLACEHOLDER, Templates
from postroom.sandbox.allowances import Allowances, option_to_allow

CANNOT_SEE = "Note: Postroom protects your databases from --prepare only if .env files or variables name them."
_OWN_PORT = re.compile(r"((API|APP|BACKEND|DEV|FLASK_RUN|FRONTEND|HTTP|SERVER|UVICORN|VITE|WEB)_)*PORT")
_DATABASE_VARIABLE = re.compile(r"(\w+_|PG)?(DATABASE|DB)(_?NAME|_URL|_URI|_DSN|_PATH|_FILE)?")
_NO_DATABASE = re.compile(r"\d*|(?i:true|false|yes|no|on|off)|.*:memory:.*")
_RELATIVE_FILE = re.compile(r"(sqlite[\w+]*:/{0,3}|file:)[^/].*|\./.*|\w[\w./-]*\.(db|sqlite3?)")
"""Each worktree and each copy has its own."""
_ABSOLUTE_PATH = re.compile(r"(?:(?:jdbc:)?sqlite[\w+]*:|file:|(?i:data source)=)?/*(/[^?;]+/[^?;]+)(?:[?;].*)?")
"""For some tools, `sqlite:///a/b` is an absolute path, and for others a relative one."""
_KIND_OF_SERVER = re.compile(r"postgres(ql)?|mysql|mariadb|sqlite3?")
_KEY_VALUE_STORE = re.compile(r"redis|valkey")
_LINK_MODE = "120000 "


class Shared(NamedTuple):
    """The variables whose values are the same for everybody, each with its place."""

    databases: list[str]
    ports: list[str]


def find_shared(clone: Repository, templates: Templates) -> Shared:
    settings = []
    for setting in list_settings(clone, templates.environment):
        value = templates.in_files.get(setting.place, {}).get(setting.name, setting.value)
        settings.append(setting._replace(value=value.replace(f"{clone.folder}/", "./")))
    on_servers = {address.setting for address in find_addresses(settings)}
    databases: dict[str, str] = {}
    ports: dict[str, str] = {}
    for setting in settings:
        if PLACEHOLDER.search(setting.value) or NOT_SHARED in setting.value or _KEY_VALUE_STORE.match(setting.value):
            continue
        if setting in on_servers or _is_other_database(setting):
            databases.setdefault(setting.name, setting.title)
        elif _OWN_PORT.fullmatch(setting.name) and setting.value.strip("0").isdigit():
            ports.setdefault(setting.name, setting.title)
    return Shared(list(databases.values()), list(ports.values()))


def is_kept_apart(clone: Repository, templates: Templates) -> bool:
    """Return whether a check without a sandbox may run beside others. Any file may name a shared database."""
    return templates.has_name and not any(find_shared(clone, templates))


def refuse_unsafe_prepare(clone: Repository, templates: Templates, *, needs_name: bool = True) -> None:
    """Raise Invalid if `--prepare`, which drops databases, could reach one of the user's."""
    if not templates.prepare:
        return
    if databases := find_shared(clone, templates).databases:
        hint = "give each a value with {name} in --env, or an empty one if the tests do not need it"
        raise Invalid(f"--prepare could wipe your database, whose address is {some_of(databases)}", hint=hint)
    if needs_name and not templates.has_name:
        hint = "give it a database of its own: --env 'DATABASE_URL=postgresql://localhost/shop_{name}'"
        raise Invalid("--prepare could wipe your database, since no --env value has {name}", hint=hint)


def refuse_ways_back(clone: Repository, settings: Sequence[Setting], allowances: Allowances) -> None:
    """Raise Invalid if a worktree would lead to the user's data in a way that its copy of the files cannot end."""
    data = UsersData(allowances.has_path)
    ways = {}
    for setting in settings:
        path = _find_outside_path(setting, clone)
        if path and data.includes(path):
            ways[f"{setting.title} names {path}"] = path
    for link, target in list_tracked_links(clone).items():
        if data.is_behind(clone.folder / link, target):
            ways[f"the tracked link {link} leads to {target}"] = target
    if ways:
        sharing = option_to_allow(dict.fromkeys(ways.values()))
        hint = f"give the variable a path in the clone, as with --env, or ignore the link. To share the data: {sharing}"
        raise Invalid(f"the agents could change your data outside the clone: {some_of(list(ways))}", hint=hint)


def list_tracked_links(clone: Repository) -> dict[str, Path]:
    """Return the tracked links that lead out of the clone, with their targets."""
    links = {}
    for entry in clone.records("ls-files", "--stage"):
        path = entry.partition("\t")[2]
        is_link = entry.startswith(_LINK_MODE) and (clone.folder / path).is_symlink()
        if is_link and (target := find_outside_target(clone.folder, path)):
            links[path] = target
    return links


def _find_outside_path(setting: Setting, clone: Repository) -> Path | None:
    """Return the user's own file or folder that a value names. Most variables of the shell are not the project's."""
    written = _ABSOLUTE_PATH.fullmatch(setting.value)
    if not written or (setting.place == SHELL and not _DATABASE_VARIABLE.fullmatch(setting.name)):
        return None
    path = Path(written[1])
    if setting.place == OPTION and PLACEHOLDER.search(path.name):  # it would be made beside the user's files
        path = path.parent
    if any(map(path.is_relative_to, (clone.folder, clone.main_folder))):  # its copy has the copy's path
        return None
    if not os.path.exists(path):
        return None
    status = path.stat()
    is_own = status.st_uid == os.getuid() and not status.st_mode & stat.S_ISVTX  # as root has /tmp
    return path.resolve() if is_own else None


def _is_other_database(setting: Setting) -> bool:
    """Return whether a variable may name a database in a form that is not known, or in a file outside the clone."""
    if not _DATABASE_VARIABLE.fullmatch(setting.name) or _NO_DATABASE.fullmatch(setting.value):
        return False
    if setting.name in ("DB", "DATABASE") and _KIND_OF_SERVER.fullmatch(setting.value):
        return False
    absolute = _ABSOLUTE_PATH.fullmatch(setting.value)
    return bool(absolute and os.path.exists(absolute[1])) or not _RELATIVE_FILE.fullmatch(setting.value)
