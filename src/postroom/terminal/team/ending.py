"""What ends with a team that `team clean` removes: the work that it has not begun, and its unread mail."""

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import Any, Literal

from postroom.core.request import read_pages
from postroom.errors import Conflict
from postroom.terminal.team.record import Team, lock_team
from postroom.terminal.team.registration import ask_daemon, has_valid_token
from postroom.terminal.team.tasks import list_open_plans

_UNFINISHED = ("pending", "claimed")


@dataclass(frozen=True, kw_only=True)
class Waiting:
    """Something that waits for a team."""

    kind: Literal["plan", "todo", "message"]
    id: str
    text: str
    agent: str | None = None
    """The recipient of a message."""

    def cancel(self) -> None:
        with suppress(Conflict):  # it has just ended
            ask_daemon("POST", f"/v1/{self.kind}s/{self.id}/cancel", {}, agent=self.agent)


def list_ending(team: Team | None) -> list[Waiting]:
    """Return what would end with a team. It stays unless it was stopped, and while it has work that it has begun."""
    if team is None or not team.is_stopped or team.is_running() or not has_valid_token(team):
        return []
    plans = list_open_plans(team)
    todos = [todo for state in _UNFINISHED for todo in _list_all("todos", queue=team.queue, state=state)]
    steps = {step["id"]: step for plan in plans for step in plan["steps"]}
    if any(todo["claimed_at"] for todo in todos):
        return []
    if any(step["status"] not in ("waiting", "blocked") or step["queue"] != team.queue for step in steps.values()):
        return []
    work = [Waiting(kind="plan", id=plan["id"], text=plan["title"]) for plan in plans]
    work += [Waiting(kind="todo", id=todo["id"], text=todo["title"]) for todo in todos if todo["id"] not in steps]
    return [*work, *_list_unread(team, notices=False)]


def end_team(clone: Path, agreed: list[Waiting]) -> list[Waiting]:
    """Cancel those of the agreed things that still end with the team, and return them."""
    with lock_team(clone) as team:
        ending = [waiting for waiting in list_ending(team) if waiting in agreed]
        if team and ending:
            team.is_removed = True
            team.save()
        for waiting in ending:
            waiting.cancel()
    return ending


def drop_old_notices(team: Team) -> None:
    """Postroom's notices about a removed team's work are written until a moment after its end."""
    if team.is_removed:
        for notice in _list_unread(team, notices=True):
            notice.cancel()
        team.is_removed = False
        team.save()


def _list_unread(team: Team, *, notices: bool) -> Iterator[Waiting]:
    """Yield either Postroom's own messages to the members, or all others."""
    for member in team.members:
        for receipt in _list_all("messages", agent=member.name):
            message = receipt["message"]
            states = {delivery["agent"]: delivery["state"] for delivery in receipt["deliveries"]}
            if states.get(member.name) in ("pending", "sending") and notices == (message["created_by"] == "postroom"):
                text = f"from {message['sender']} to {member.name}: {message['body']}"
                yield Waiting(kind="message", id=message["id"], text=text, agent=member.name)


def _list_all(noun: str, **query: Any) -> Iterator[dict[str, Any]]:
    return read_pages(partial(ask_daemon, "GET", f"/v1/{noun}", **query), noun)
