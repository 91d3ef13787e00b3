"""Make a plan of each task. Its only step is the lead's, until the lead adds more."""

import textwrap
from dataclasses import asdict, replace
from functools import partial
from typing import Any, NamedTuple

from postroom.core.checklist import read_requirements
from postroom.core.plans import TASK, PlanStart
from postroom.core.request import read_pages
from postroom.errors import Conflict
from postroom.git.repository import Repository
from postroom.terminal.team import briefing
from postroom.terminal.team.record import Team
from postroom.terminal.team.registration import ask_as_team, ask_daemon
from postroom.terminal.worktrees.plan_start import ChosenStart, choose_start

MAX_TITLE = 72


class GivenTask(NamedTuple):
    plan_id: str
    is_new: bool
    requirements: int = 0


def give_task(team: Team, text: str, start: PlanStart) -> GivenTask:
    """Create the task's plan, unless an unfinished one has it, as when the command is repeated."""
    for plan in list_open_plans(team):
        if plan["task"] == text:
            return GivenTask(plan["id"], is_new=False)
    title = _choose_title(text)
    step = {"ref": TASK, "title": title, "assignee": team.lead.name, "payload": briefing.write_task(team, text)}
    new = {"title": title, "queue": team.queue, "steps": [step], "task": text, "start": asdict(start), "notify": True}
    new["requirements"] = read_requirements(text)
    plan = ask_daemon("POST", "/v1/plans", new)
    return GivenTask(plan["id"], is_new=True, requirements=len(plan["requirements"]))


def list_open_plans(team: Team) -> list[dict[str, Any]]:
    """Return the team's plans that are running or stuck, oldest first."""
    plans = read_pages(partial(ask_as_team, team, "/v1/plans"), "plans")
    ids = [plan["id"] for plan in plans if plan["state"] in ("running", "stuck")]
    return [ask_as_team(team, f"/v1/plans/{id}") for id in reversed(ids)]


def choose_start_on(clone: Repository, plan_id: str) -> ChosenStart:
    """Begin at another plan's result. While that has an open pull request, the new one is stacked on it."""
    plan = ask_daemon("GET", f"/v1/plans/{plan_id}")
    commits = [result["commit"] for result in plan["results"] if result["commit"] and clone.resolve(result["commit"])]
    if not commits:
        problem = f'the plan "{plan["title"]}" has no result in this clone to build on'
        raise Conflict(problem, hint=f"postroom plan show {plan['id']}")
    start = PlanStart(**plan["start"]) if plan["start"] else choose_start(clone, None).start
    pull = plan["pull_request"]
    target = pull["branch"] if pull and pull["state"] == "open" else start.target
    return ChosenStart(
        replace(start, commit=commits[0], target=target, merges={}), [f'It builds on "{plan["title"]}".']
    )


def _choose_title(text: str) -> str:
    line = next(line for line in text.splitlines() if line.strip())
    words = line.strip().lstrip("-*# ").removeprefix("[ ] ") or line
    sentence = words.partition(". ")[0] if len(words) > MAX_TITLE else words
    return textwrap.wrap(sentence.strip() or words, MAX_TITLE, max_lines=1, placeholder="…")[0]
