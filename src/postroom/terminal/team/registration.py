"""Give a team its names, its queue and its token. The token keeps the teams of different clones apart."""

import itertools
import re
from pathlib import Path
from typing import Any

from postroom.core.address import data_folder, find_daemon
from postroom.core.file_locks import exclusively
from postroom.core.request import call_anonymously
from postroom.core.teams import TEAM_PREFIX
from postroom.errors import Unauthenticated
from postroom.terminal.team.record import Member, Team, list_teams

NAMES = ("lead", "ann", "bob", "cy", "di", "eve", "fay", "gus", "hal")


def ask_daemon(method: str, path: str, body: Any = None, **query: Any) -> Any:
    """Call the daemon as the user, even from the pane of an agent."""
    return call_anonymously(find_daemon(), method, path, body, **query)


def ask_as_team(team: Team, path: str, **query: Any) -> Any:
    """Read only what belongs to the team."""
    return call_anonymously(find_daemon()._replace(token=team.token), "GET", path, **query)


def register(team: Team) -> None:
    """Complete the team's record, and save it. What it has already stays."""
    with exclusively("teams"):
        tokens = {token["name"] for token in ask_daemon("GET", "/v1/tokens")}
        _choose_names(team, tokens)
        team.save()
    if not has_valid_token(team):
        if team.queue in tokens:  # a start was killed before it had saved the secret
            ask_daemon("DELETE", f"/v1/tokens/{team.queue}")
        team.token = ask_daemon("POST", "/v1/tokens", {"name": team.queue, "queues": [team.queue]})["token"]
        team.save()


def _choose_names(team: Team, tokens: set[str]) -> None:
    agents = ask_daemon("GET", "/v1/agents")
    taken = tokens | {agent["name"] for agent in agents}
    for other in list_teams(data_folder()):
        taken |= {other.queue, *(member.name for member in other.members)}
    if not team.queue:
        queues = {queue["name"] for queue in ask_daemon("GET", "/v1/queues")}
        project = re.sub(r"[^a-z0-9]+", "-", Path(team.clone).name.lower())[:40]
        team.queue = _first_free(f"{TEAM_PREFIX}-{project}".strip("-"), taken | queues)
    size = len(team.options.commands)
    own = {agent["name"] for agent in agents if team.queue in agent["queues"]}  # as of a worker that was left out
    del team.members[size:]
    for name in NAMES[len(team.members) : size]:
        team.members.append(Member(name=_first_free(name, taken - own)))


def _first_free(wish: str, taken: set[str]) -> str:
    names = itertools.chain([wish], (f"{wish}-{number}" for number in itertools.count(2)))
    return next(name for name in names if name not in taken)


def has_valid_token(team: Team) -> bool:
    try:
        return bool(team.token) and ask_as_team(team, "/v1/queues") is not None
    except Unauthenticated:  # it was revoked, or the database is new
        return False
