"""Names within a team. Agents have one name on the machine, but in each team `lead` means its own lead."""

from collections.abc import Callable

from postroom.core.auth.model import Caller
from postroom.core.teams import TEAM_PREFIX, Roster, plain_name
from postroom.errors import NotFound
from postroom.mail.identity.store import AgentStore

ListRosters = Callable[[], list[Roster]]


class Teams:
    """The teams of the daemon's data folder. A caller is in one by its token, or else by its folder."""

    def __init__(self, store: AgentStore, list_rosters: ListRosters) -> None:
        self._store = store
        self._list_rosters = list_rosters

    async def resolve(self, caller: Caller, name: str) -> str:
        """Return whom the caller means by a name. Raise NotFound if only another team has such a member."""
        if name in (caller.name, caller.token) or not (caller.team_id or caller.token.startswith(TEAM_PREFIX)):
            return name
        rosters = self._list_rosters()
        team = next((roster for roster in rosters if roster.queue == caller.token), None)
        team = team or next((roster for roster in rosters if roster.id == caller.team_id), None)
        if team is None or name in team.members or name != plain_name(name):
            return name

        member = team.find_member(name)
        owner = await self._store.owner(name)
        if any(roster.queue == owner and name in roster.members for roster in rosters):
            if member is None:
                hint = f"name one of {', '.join(team.members)}, or run this in the clone of {owner}"
                raise NotFound(f"{team.queue} has no {name}: that name belongs to {owner}", hint=hint)
        elif owner and not await self._is_in_other_project(caller, name):  # a person, or an agent without a team
            return name
        return member or name

    def resolve_assignee(self, queue: str, name: str) -> str:
        """Return whom a name means in a queue. Raise NotFound for a member of another team, who cannot claim there."""
        if not queue.startswith(TEAM_PREFIX):
            return name
        rosters = self._list_rosters()
        team = next((roster for roster in rosters if roster.queue == queue), None)
        if team is None:
            return name
        if member := team.find_member(name):
            return member
        for other in rosters:
            if name in other.members:
                hint = f"name one of {', '.join(team.members)}"
                raise NotFound(f"{queue} has no {name}: that name belongs to {other.queue}", hint=hint)
        return name

    async def list_stopped(self) -> set[str]:
        """Return the members of the teams that were stopped on purpose, unless others have taken their names."""
        stopped = set()
        for roster in self._list_rosters():
            if roster.is_stopped:
                stopped |= {name for name in roster.members if await self._store.owner(name) == roster.queue}
        return stopped

    async def _is_in_other_project(self, caller: Caller, name: str) -> bool:
        agent = await self._store.get(name)
        return bool(agent and agent.repository and agent.repository != caller.repository)
