"""`postroom init --database`: join the machines that share a PostgreSQL database."""

import re
from contextlib import suppress

import tomlkit

from postroom.cli.command import WrongUsage
from postroom.cli.settings import hide_password
from postroom.cli.terminal import Terminal
from postroom.core import settings_loader
from postroom.core.machine import machine_id
from postroom.core.settings import Settings
from postroom.errors import Conflict, PostroomError
from postroom.sandbox.config import folders_of
from postroom.unattended.onboarding.team import Team, count_todos, read_team

_SCHEMES = ("postgresql://", "postgres://")


def find_team(url: str | None, settings: Settings, terminal: Terminal) -> Team:
    """Return the machines that use the database at `url`, or else this machine's database. Nothing is changed."""
    machine = settings.machine or re.sub(r"[^\w.-]", "-", machine_id(), flags=re.ASCII)
    if url is None:
        if settings.database.startswith(_SCHEMES):
            with suppress(PostroomError):  # a repository can be connected while the database is down
                return read_team(settings.database, own_machine=machine)
        return Team()
    if not url.startswith(_SCHEMES):
        raise WrongUsage(
            "--database takes a PostgreSQL URL", hint="postroom init --database postgresql://USER@HOST/NAME"
        )
    variable = settings.origin.get("database")
    if variable and url != settings.database:
        raise Conflict(f"{variable} names another database, and would overrule the settings", hint=f"unset {variable}")
    with terminal.waiting("connecting to the database"):
        team = read_team(url, own_machine=machine)
    if url != settings.database:
        _announce(team, url, settings, terminal)
    return team


def join(team: Team, url: str, settings: Settings) -> list[tuple[str, str]]:
    """Write the database and the shared settings, and rename the runners whose names are taken. Return what changed."""
    document = settings_loader.open_document(settings.config, settings.data)
    document["database"] = url
    changes = [("database", hide_password(url))]
    for key, value in team.settings.items():
        if key not in document:
            document[key] = value
            changes.append((key, str(value)))
    if not settings.database.startswith(_SCHEMES):  # otherwise only the URL may be new, and the names are ours
        changes += _resolve_names(document, team, settings)
    settings_loader.write(settings.config, tomlkit.dumps(document))
    return changes


def _resolve_names(document: tomlkit.TOMLDocument, team: Team, settings: Settings) -> list[tuple[str, str]]:
    changes = []
    for runner in document.get("runner", []):
        old_name = str(runner["name"])
        new_name = team.name_runner(old_name)
        if new_name != old_name:
            runner["name"] = new_name
            changes.append(("runner", f"{old_name} is now called {new_name}, since another machine uses that name"))
            with suppress(OSError):  # it may have no sandbox with a login to keep
                folders_of(settings.data, old_name).home.parent.rename(folders_of(settings.data, new_name).home.parent)
    if team.own_machine in team.machines:
        changes.append(
            ("note", f"Another machine is called {team.own_machine} too. Set `machine` in {settings.config}.")
        )
    return changes


def _announce(team: Team, url: str, settings: Settings, terminal: Terminal) -> None:
    """Say what joining means. The first machine on a database has to bring its data along."""
    rows = [("database", hide_password(url)), ("machines", ", ".join(team.machines) or "none yet")]
    if count_todos(settings.database_url):
        former = hide_password(settings.database_url)
        if not (team.machines or count_todos(url)):
            hint = "postroom move URL  # with the daemon stopped"
            raise Conflict(f"that database is empty, and this machine's work is in {former}", hint=hint)
        rows.append(
            ("note", f"This machine's earlier todos and pull requests stay in {former}, and are no longer followed.")
        )
    terminal.show("Joining a shared database", rows)
    terminal.say()
