"""What is remembered of a clone's team. It is a file in the data folder, and has none of the shell's variables."""

import hashlib
import json
import os
import shlex
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import asdict, dataclass, field, replace
from pathlib import Path
from typing import Literal

from postroom.core.data_folder import data_folder
from postroom.core.file_locks import exclusively
from postroom.core.files import write_atomically
from postroom.core.process import find_process
from postroom.core.repository import find_root, repository_name
from postroom.core.teams import Roster, find_id_file, read_team_id
from postroom.errors import Invalid
from postroom.provisioning.relocation import Relocation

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

    def relocate(self, relocation: Relocation) -> "TeamOptions":
        move = relocation.in_text
        return replace(
            self,
            commands=[list(map(move, command)) for command in self.commands],
            check=move(self.check),
            env=list(map(move, self.env)),
            prepare=self.prepare and move(self.prepare),
            directory=move(self.directory),
            allow=list(map(move, self.allow)),
        )


@dataclass(kw_only=True)
class Member:
    """An agent of the team."""

    name: str
    process: str = ""
    """The id of its program's process, once it has been started."""
    unbriefed: Conversation | None = None
    """It was started, and has yet to be told where it stands."""
    version: str = ""
    """The version of Postroom that has last started it."""
    upgraded_at: float = 0
    """When that version changed. Earlier conversations keep the old tools and skill, so they are not resumed."""


@dataclass(kw_only=True)
class Team:
    """A lead and its workers."""

    id: str
    """The clone's git directory has it too, so the team is found after a move."""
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
    is_removed: bool = False
    """`team clean` has cancelled what waited for it, and it has not started since."""
    repository: str = ""
    """The name that the clone's repository had when the record was saved."""
    moved_from: str = ""
    """Where the clone was, until its worktrees and plans have followed it."""

    @property
    def lead(self) -> Member:
        return self.members[0]

    @property
    def restore_command(self) -> str:
        return f"cd {shlex.quote(self.clone)} && postroom team start"

    def is_running(self) -> bool:
        return any(find_process(member.process) for member in self.members)

    def save(self) -> None:
        file = _file_of(data_folder(), self.id)
        file.parent.mkdir(0o700, parents=True, exist_ok=True)
        write_atomically(file, json.dumps(asdict(self), indent=2), mode=0o600, durable=True)


@contextmanager
def lock_team(clone: Path) -> Iterator[Team | None]:
    """Yield the team of a clone's main folder, as soon as no other command changes it."""
    with exclusively(f"team-{_hash_path(clone)}"):
        team = find_team(clone)
        if team and not team.moved_from:
            team.repository = repository_name(clone)
        if team and not read_team_id(clone):
            with suppress(OSError):  # it is found by its path until then
                _write_id(clone, team.id)
        yield team


def create_team(clone: Path, options: TeamOptions) -> Team:
    """Return a new team, which is not saved yet. An id that has no record here may be another data folder's."""
    id = read_team_id(clone)
    if not id or _file_of(data_folder(), id).exists():
        id = os.urandom(8).hex()
        _write_id(clone, id)
    return Team(id=id, clone=str(clone), options=options, repository=repository_name(clone))


def find_team(clone: Path) -> Team | None:
    """Return the team of a clone's main folder, with the paths that it has there."""
    file = _file_of(data_folder(), _id_of(clone))
    if not file.exists():
        return None
    team = _read(file)
    if team.clone == str(clone):
        return team
    if _is_in_place(team) and not clone.samefile(team.clone):  # this is a copy of its clone
        return None
    team.options = team.options.relocate(Relocation.between({Path(team.clone): clone}))
    team.moved_from = team.moved_from or team.clone
    team.clone = str(clone)
    return team


def list_teams(data: Path) -> list[Team]:
    """Return the teams whose clones still exist, the one that was used last first."""
    return [team for team in _read_all(data) if _is_in_place(team)]


def list_rosters(data: Path) -> list[Roster]:
    """Return who is in each team, also if its clone has just moved."""
    rosters = []
    for team in _read_all(data):
        members = [member.name for member in team.members]
        rosters.append(Roster(id=team.id, queue=team.queue, members=members, is_stopped=team.is_stopped))
    return rosters


def _read_all(data: Path) -> list[Team]:
    teams = []
    for file in sorted(data.glob("teams/*.json"), key=os.path.getmtime, reverse=True):
        with suppress(Invalid):  # a command for that team reports it
            teams.append(_read(file))
    return teams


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
        return Team(**values | {"id": file.stem})
    except (ValueError, TypeError, KeyError) as error:
        raise Invalid(f"{file} is not the record of a team: {error}", hint="repair or delete that file") from None


def _is_in_place(team: Team) -> bool:
    return os.path.isdir(team.clone) and _id_of(Path(team.clone)) == team.id


def _id_of(clone: Path) -> str:
    """Release 0.9 has stored a team under the hash of its path."""
    return read_team_id(clone) or _hash_path(clone)


def _write_id(clone: Path, id: str) -> None:
    file = find_id_file(clone)
    file.parent.mkdir(exist_ok=True)
    write_atomically(file, id, durable=True)


def _hash_path(clone: Path) -> str:
    return hashlib.sha256(os.fsencode(clone)).hexdigest()[:16]


def _file_of(data: Path, id: str) -> Path:
    return data / "teams" / f"{id}.json"
