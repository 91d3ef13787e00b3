"""What `init` learns from a shared database: the names in use, and the settings to adopt."""

import json
from collections.abc import Collection, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from postroom.core.db.copy import open_side
from postroom.core.db.schema import read_version_blocking
from postroom.errors import Conflict
from postroom.forges.accounts import has_name
from postroom.forges.model import Location
from postroom.sources.access import DEFAULT_URLS

FIRST_VERSION_WITH_MACHINES = 35
_SOURCES = "select outlets.settings from outlets join machines using (daemon) order by seen_at desc"


@dataclass(frozen=True, kw_only=True)
class Team:
    """The daemons that use a database. By default there are none."""

    machines: Sequence[str] = ()
    runners: Collection[str] = ()
    sources: Sequence[dict[str, Any]] = ()
    settings: dict[str, Any] = field(default_factory=dict)
    """Those settings of the daemons that should be the same everywhere."""
    recipes: dict[str, dict[str, Any]] = field(default_factory=dict)
    """The runners' settings for setup and checks, by queue."""
    own_machine: str = ""
    """The name of the machine that joins."""

    def find_source(self, location: Location) -> dict[str, Any]:
        """Return the settings with which the other machines poll a repository, or none."""
        for source in self.sources:
            url = source.get("url") or DEFAULT_URLS.get(source.get("provider", ""))
            has_repository = has_name(source.get("repositories", []), location.repository)
            if source.get("poll") and url == location.url and has_repository:
                return source
        return {}

    def name_runner(self, name: str) -> str:
        """Return a name that no other machine's runner has, since runners of one name take turns."""
        stem = f"{name[:40]}-{self.own_machine[:20]}"
        if name in self.runners:
            name = stem
        number = 1
        while name in self.runners:
            number += 1
            name = f"{stem}{number}"
        return name


def read_team(url: str, *, own_machine: str) -> Team:
    """Read a database without changing it; raise PostroomError."""
    with open_side(url, shared=True) as side:
        version = read_version_blocking(side.connection, side.dialect)
        if not version:
            return Team()
        if version < FIRST_VERSION_WITH_MACHINES:
            raise Conflict(
                "the other machines use an older release of Postroom", hint="upgrade and restart their daemons first"
            )
        machines = side.connection.execute(
            "select name, runners, settings from machines order by joined_at desc"
        ).fetchall()
        sources = side.connection.execute(_SOURCES).fetchall()
    daemon_settings: dict[str, Any] = {}
    recipes: dict[str, dict[str, Any]] = {}
    runner_names: set[str] = set()
    machine_names = []
    for name, runners, settings in machines:  # the first machine comes last, and so decides
        shared = json.loads(settings)
        daemon_settings |= shared["daemon"]
        recipes |= shared["recipes"]
        runner_names.update(runner["name"] for runner in json.loads(runners))
        machine_names.append(name)
    return Team(
        settings=daemon_settings,
        recipes=recipes,
        machines=sorted(machine_names),
        runners=runner_names,
        sources=[json.loads(settings) for (settings,) in sources],
        own_machine=own_machine,
    )


def count_todos(url: str) -> int:
    """Return how many todos a database has, which need not exist yet."""
    if url.startswith("sqlite:///") and not Path(url.removeprefix("sqlite:///")).exists():
        return 0
    with open_side(url, shared=True) as side:
        if not read_version_blocking(side.connection, side.dialect):
            return 0
        [(count,)] = side.connection.execute("select count(*) from todos where queue <> '_outbox'").fetchall()
    return int(count)
