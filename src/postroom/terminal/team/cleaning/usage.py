"""Find out what is in use: by an open plan, by a running agent, or by any process."""

from collections.abc import Collection, Iterator
from contextlib import suppress
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from typing import Any

import psutil

from postroom.core.process import read_directory
from postroom.core.request import read_pages
from postroom.core.version import require_same_daemon
from postroom.errors import NotFound, PostroomError
from postroom.terminal.team.ending import list_ending
from postroom.terminal.team.record import Team
from postroom.terminal.team.registration import ask_daemon

_OPEN = ("running", "stuck")


@dataclass(kw_only=True)
class Usage:
    """Each value is the reason to keep something."""

    todos: dict[str, str] = field(default_factory=dict)
    agents: dict[str, str] = field(default_factory=dict)
    folders: dict[Path, str] = field(default_factory=dict)
    unknown: str = ""
    """Why the daemon could not be asked. Then anything may be needed."""

    def of_todo(self, id: str) -> str:
        return self.todos.get(id, self.unknown)

    def of_agent(self, name: str) -> str:
        return self.agents.get(name, self.unknown)

    def of_folder(self, folder: Path) -> str:
        return next((reason for used, reason in self.folders.items() if used.is_relative_to(folder)), "")


def read_usage(team: Team | None, todo_ids: Collection[str]) -> Usage:
    """`todo_ids` are those that were claimed or handed over in the clone. They need not belong to a plan."""
    usage = Usage()
    try:
        require_same_daemon()
        for agent in ask_daemon("GET", "/v1/agents"):
            if agent["is_running"] and agent["directory"]:
                usage.folders[Path(agent["directory"])] = f"{agent['name']} is running there"
                if team and any(member.name == agent["name"] for member in team.members):
                    usage.folders[Path(agent["directory"])] += " (to end it: postroom team stop)"
        ending = {waiting.id for waiting in list_ending(team)}
        for plan in _list_open_plans(todo_ids):
            if plan["id"] not in ending:
                _add_plan(usage, plan, team)
    except PostroomError as error:
        usage.unknown = f"an open plan may need it, and {error}"
        if error.hint:
            usage.unknown += f" (try: {error.hint})"
    usage.folders.setdefault(Path.cwd(), "your shell is in it")
    for pid in psutil.pids():
        if directory := read_directory(pid):
            usage.folders.setdefault(Path(directory), f"process {pid} is running there")
    return usage


def _list_open_plans(todo_ids: Collection[str]) -> Iterator[dict[str, Any]]:
    plans = read_pages(partial(ask_daemon, "GET", "/v1/plans"), "plans")
    ids = [plan["id"] for plan in plans if plan["state"] in _OPEN]
    seen: set[str] = set()
    for id in [*ids, *todo_ids]:
        if id not in seen:
            with suppress(NotFound):  # retention has deleted it
                plan = ask_daemon("GET", f"/v1/plans/{id}")
                seen.update(step["id"] for step in plan["steps"])
                if plan["state"] in _OPEN:
                    yield plan


def _add_plan(usage: Usage, plan: dict[str, Any], team: Team | None) -> None:
    kind = "plan" if plan["id"].startswith("pl_") else "todo"
    reason = f'the {kind} "{plan["title"]}" is still open ({plan["id"]})'
    names = {plan["created_by"]}
    for step in plan["steps"]:
        usage.todos |= dict.fromkeys([step["id"], *step["after"]], reason)
        names |= {step["owner"], step["assignee"]}
        if team and step["queue"] == team.queue:
            names.update(member.name for member in team.members)
    usage.agents |= dict.fromkeys(filter(None, names), reason)
