"""Explains why attached agents do not work on a todo, and lists the agents that need a person for that reason."""

import asyncio
import json
from pathlib import Path
from typing import NamedTuple

from postroom.core.auth.model import matches_queue
from postroom.core.db import Database
from postroom.core.problem import Problem
from postroom.terminal.team.record import list_teams

IDLE_HOLDER_MS = 60_000
"""How long an agent may be idle with a todo, and wait for nothing, before that is a problem."""


class _Taker(NamedTuple):
    """An agent that a todo is meant for."""

    name: str
    is_known: bool
    is_attached: bool
    allowed_queues: str | None
    status: str | None
    holds_todo: bool
    awaits: str | None
    has_given_up: bool
    ignored_notices: int
    has_dead_checker: bool
    lacks_verdict: bool
    needs_approval: bool


async def explain_wait(db: Database, todo_id: str, queue: str) -> list[str]:
    """Return a sentence for the assignee of a claimable todo, or else for each agent that listens to its queue."""
    takers = [_Taker(*row) for row in await db.run("stalls.takers", id=todo_id)]
    return [f"{taker.name} {_describe(taker, queue)}" for taker in takers]


async def find_stalled_agents(db: Database, data: Path) -> list[Problem]:
    """Return the agents that have gone with work left for them, leave their work unclaimed, or are idle with it."""
    teams = await asyncio.to_thread(list_teams, data)
    stopped = [member.name for team in teams if team.is_stopped for member in team.members]
    rows = await db.run("stalls.agents", idle_ms=IDLE_HOLDER_MS, stopped=stopped)
    restore_commands = {member.name: team.restore_command for team in teams for member in team.members}
    problems = []
    for name, what, why, since, fix, before_restoring in rows:
        if before_restoring is not None and name in restore_commands:
            fix = before_restoring + restore_commands[name]
        problems.append(Problem("agent", name, what, why, since, fix))
    return problems


def _describe(taker: _Taker, queue: str) -> str:
    if taker.allowed_queues and not matches_queue(json.loads(taker.allowed_queues), queue):
        return "has a token that may not use this queue"
    if taker.has_dead_checker:
        return "has lost its checker, and has to be started again"
    if taker.lacks_verdict:
        return "is not woken while its check gives no verdict"
    if taker.needs_approval:
        return "is woken for it only after `postroom todo approve`, since its work is checked"
    if taker.holds_todo and taker.status in (None, "is working"):
        return "works on another todo"
    if not taker.is_attached:
        return "is away" if taker.is_known else "is a name that no agent has used"
    if taker.status not in (None, "is idle"):
        return str(taker.status)
    if taker.has_given_up:
        return "has released it"
    if taker.holds_todo:
        return f"holds another todo, and waits for {taker.awaits}" if taker.awaits else "is idle with another todo"
    if taker.ignored_notices:
        return "has not taken the work that it was told of"
    return "is idle"
