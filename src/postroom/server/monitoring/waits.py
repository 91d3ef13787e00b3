"""What waits for a person although nothing is wrong: mail to read, work to review, a plan to publish."""

import json
import shlex
from collections import defaultdict
from dataclasses import dataclass

from postroom.core.auth.model import Caller
from postroom.core.auth.service import ADMIN
from postroom.core.db import Database
from postroom.core.problem import Mention, Problem
from postroom.core.text import some_of, truncate
from postroom.core.work import Work
from postroom.server.monitoring.excerpts import excerpt_markdown
from postroom.server.monitoring.model import QueueStatus
from postroom.unattended.issues.ledger.service import Board
from postroom.unattended.issues.pulls.store import OwnPulls

MOST_NAMED = 10
"""How many todos or plans one entry of the status names."""
MAX_TITLE = 72
DAY_MS = 86_400_000


@dataclass
class PersonWaits:
    """Finds these waits, for admins."""

    db: Database
    board: Board

    async def find(self, caller: Caller, queues: list[QueueStatus], problems: list[Problem], now: int) -> list[Problem]:
        """Return the waits that the problems do not name already, apart from mail."""
        return [
            *await self._find_issues(caller),
            *await self._find_plans(caller, now),
            *_find_in_queues(queues, problems),
            *await self._find_reviews(caller),
        ]

    async def find_unread(self, *, overdue_before: int) -> tuple[list[Problem], list[Problem]]:
        """Return the conversations with unread mail: those in which an agent has waited for long, and the others."""
        overdue: list[Problem] = []
        others: list[Problem] = []
        for channel, sender, count, since, is_from_agent, body in await self.db.run("waits.unread", name=ADMIN):
            what = f"{count_of(count, 'unread message')} " + (f"in {channel}" if channel else f"from {sender}")
            name = channel or f"{ADMIN},{sender}"
            group = overdue if is_from_agent and since < overdue_before else others
            group.append(Problem("unread", name, what, excerpt_markdown(body), since, "postroom inbox"))
        return overdue, others

    async def _find_issues(self, caller: Caller) -> list[Problem]:
        waits = []
        for issue, count, since in await self.board.list_waiting_for_people(caller):
            name = f'{issue.name} "{truncate(issue.title, MAX_TITLE)}"'
            what = f"{some_of([name], total=count)} cannot start"
            fix = shlex.join(["postroom", "issues", "show", issue.name])
            waits.append(Problem("issue", issue.name, what, f"it waits for {issue.waits_for}", since, fix))
        return waits

    async def _find_reviews(self, caller: Caller) -> list[Problem]:
        waits = []
        for pull in await OwnPulls(self.db).list_open():
            if caller.may_use(pull.queue) and not pull.stopped_at:  # a stopped one is a problem
                what = f"pull request {pull.number} of {pull.repository} waits for a review"
                waits.append(Problem("review", pull.subject, what, pull.title, pull.created_at, pull.url))
        return waits

    async def _find_plans(self, caller: Caller, now: int) -> list[Problem]:
        """Return the teams' finished plans, grouped by what is left to do."""
        groups: defaultdict[tuple[str, str], list[tuple[Mention, int]]] = defaultdict(list)
        for id, title, start, pull, step, queue, stored, finished_at in await self.db.run("waits.finished_plans"):
            work = Work.load(stored)
            if not (work and work.commit and caller.may_use(queue)):
                continue
            if action := _choose_action(json.loads(start), json.loads(pull or "{}"), step, work, now - finished_at):
                groups[action].append((Mention(f"{title} ({work.label})", id), finished_at))
        waits = []
        for (state, command), plans in groups.items():
            first, *others = name_first([mention for mention, _ in plans], len(plans))
            what = f"{count_of(len(plans), 'finished plan')} {state}"
            fix = f"postroom plan {command} {first.id}"
            waits.append(Problem("plan", str(first.id), what, first.text, plans[0][1], fix, others=others))
        return waits


def _choose_action(
    start: dict[str, str], pull: dict[str, str], last_step: str, work: Work, age_ms: int
) -> tuple[str, str] | None:
    """Return what a finished plan waits for, and the command for that."""
    if pull and pull["state"] != "merged" and pull["step"] != last_step:
        return "with unpublished changes", "publish"
    if pull:
        return ("last seen with an open pull request", "show") if pull["state"] == "open" else None
    if work.commit == start["commit"]:
        return None
    if start.get("remote"):
        return "without a pull request", "publish"
    return ("to review", "show") if age_ms < DAY_MS else None  # a merge in the user's clone is not seen


def _find_in_queues(queues: list[QueueStatus], problems: list[Problem]) -> list[Problem]:
    with_new_dead = {problem.name for problem in problems if problem.kind == "dead"}
    waits = []
    for queue in queues:
        name = queue.queue
        if queue.paused and queue.waiting:
            what = f"{count_of(queue.waiting, 'todo')} waiting in {name}"
            fix = f"postroom queue set {name} --resume"
            waits.append(Problem("paused", name, what, "the queue is paused", queue.oldest_at, fix))
        if queue.dead and name not in with_new_dead:
            what = f"{count_of(queue.dead, 'todo')} dead in {name} for over a day"
            fix = f"postroom todo list --queue {name} --state dead"
            waits.append(Problem("dead", name, what, "a dead todo stays until you retry or dismiss it", None, fix))
    return waits


def name_first(mentions: list[Mention], total: int) -> list[Mention]:
    """Return the first mentions, and then one that counts the rest."""
    named = mentions[:MOST_NAMED]
    if total > len(named):
        named.append(Mention(f"{total - len(named):,} more"))
    return named


def count_of(number: int, what: str) -> str:
    return f"{number} {what}{'s' if number != 1 else ''}"
