"""What is remembered of a clone's team. It is a file in the data folder, and has none of the shell's variables."""

import hashlib
import json
import os
import shlex
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import asdict, dataclass, field
from pathlib import Path
from typing import Literal

from postroom.core.data_folder import data_folder
from postroom.core.file_locks import exclusively
from postroom.core.files import write_atomically
from postroom.core.repository import find_root
from postroom.errors import Invalid

Conversation = Literal["first", "resumed", "new"]
"""What an agent was started with: its first conversation, its earlier one, or a new one in place of that."""


@dataclass(frozen=True, kw_only=True)
class TeamOptions:
    """The options of `team start`, as they were typed."""

    commands: list[list[str]]
    """The agent programs, that of the lead first."""
    check: str
    env: list[str]
    prepare: str | None
    directory: str
    """Where `postroom run` is called."""
    check_timeout_s: int | None = None
    allow: list[str] = field(default_factory=list)
    no_sandbox: bool = False


@dataclass(kw_only=True)
class Member:
    """An agent of the team."""

    name: str
    process: str = ""
    """The id of its program's process, once it has been started."""
    unbriefed: Conversation | None = None
    """It was started, and has yet to be told where it stands."""


@dataclass(kw_only=True)
class Team:
    """A lead and its workers."""

    clone: str
    """The main folder of the clone."""
    options: TeamOptions
    members: list[Member] = field(default_factory=list)
    """In the order of `options.commands`."""
    queue: str = ""
    """Also the name of the team's token, which allows no other queue."""
    token: str = ""
    tmux_socket: str = ""
    unsent_task: str = ""
    """A task that release 0.9 has stored here, and has not sent."""
    is_stopped: bool = False

    @property
    def id(self) -> str:
        return _id_of(Path(self.clone))

    @property
    def lead(self) -> Member:
        return self.members[0]

    @property
    def restore_command(self) -> str:
        return f"cd {shlex.quote(self.clone)} && postroom team start"

    def save(self) -> None:
        file = _file_of(data_folder(), self.id)
        file.parent.mkdir(0o700, parents=True, exist_ok=True)
        write_atomically(file, json.dumps(asdict(self), indent=2), mode=0o600, durable=True)


@contextmanager
def lock_team(clone: Path) -> Iterator[Team | None]:
    """Yield the team of a clone's main folder, as soon as no other command changes it."""
    with exclusively(f"team-{_id_of(clone)}"):
        yield find_team(clone)


def find_team(clone: Path) -> Team | None:
    file = _file_of(data_folder(), _id_of(clone))
    return _read(file) if file.exists() else None


def list_teams(data: Path) -> list[Team]:
    """Return the teams whose clones still exist, the one that was used last first."""
    teams = []
    for file in sorted(data.glob("teams/*.json"), key=os.path.getmtime, reverse=True):
        with suppress(Invalid):  # a command for that team reports it
            teams.append(_read(file))
    return [team for team in teams if os.path.isdir(team.clone)]


def find_restore_command() -> str | None:
    """Return what brings back the team of this folder, or else the last one that was not stopped on purpose."""
    teams = [team for team in list_teams(data_folder()) if not team.is_stopped]
    if any(Path(team.clone) == find_root(Path.cwd()) for team in teams):
        return "postroom team start"
    return teams[0].restore_command if teams else None


def _read(file: Path) -> Team:
    try:
        values = json.loads(file.read_bytes())
        values["options"] = TeamOptions(**values["options"])
        values["members"] = [Member(**member) for member in values["members"]]
        task = values.pop("task", None)
        if task and not task["is_sent"]:
            values["unsent_task"] = task["text"]
        return Team(**values)
    except (ValueError, TypeError, KeyError) as error:
        raise Invalid(f"{file} is not the record of a team: {error}", hint="repair or delete that file") from None


def _id_of(clone: Path) -> str:
    return hashlib.sha256(os.fsencode(clone)).hexdigest()[:16]


def _file_of(data: Path, id: str) -> Path:
    return data / "teams" / f"{id}.json"
