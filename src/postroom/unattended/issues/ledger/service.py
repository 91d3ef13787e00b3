"""The list of issues, and the release of a held publication."""

import re
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import replace
from typing import Any

from postroom.checking.findings import Finding
from postroom.core.auth.model import Caller
from postroom.core.text import clean
from postroom.errors import Conflict, Invalid, NotFound
from postroom.programs import Usage
from postroom.queue.queues.model import OUTBOX
from postroom.queue.todos.model import Todo
from postroom.queue.todos.rows import read_todo
from postroom.queue.todos.service import Todos
from postroom.unattended.issues.ledger.model import (
    IssuePage,
    IssueView,
    LedgerEntry,
    Round,
    Total,
    WaitCause,
    kind_of_hold,
)
from postroom.unattended.issues.ledger.subject_status import READY, SubjectStatus, status_of
from postroom.unattended.issues.ledger.waits import Waits
from postroom.unattended.issues.pulls.model import OwnPull
from postroom.unattended.runners.gates.model import IssueBudget
from postroom.unattended.runners.model import Run
from postroom.unattended.runners.status.visibility import Visibility

PAGE = 25
CURSOR = r"([0-9]{1,18})-([^\n]*)"
_A_REVIEW = "a review"
_ADDRESS = r"https?://[^/]+/(.+?)(?:/-)?/(issues|work_items|pulls?|merge_requests)/(\d+)(?:[/#?].*|\W*)"
_KEY_ADDRESS = r"https?://[^?#]+/(?:issue|browse)/(\w+-\d+)\b.*"
_FIRST = "999999999999999-"
_NEED_A_PERSON = (WaitCause.OPEN_PULL_REQUESTS, WaitCause.COMPETING_PULL_REQUEST, WaitCause.WRITE_ACCESS)


class Board:
    """Lists issues for admins and readers. A page costs the same, however many issues there are."""

    def __init__(
        self,
        todos: Todos,
        waits: Waits | None = None,
        *,
        read_budget: Callable[[str], Awaitable[IssueBudget | None]] | None = None,
    ) -> None:
        self._read_budget = read_budget
        self._todos = todos
        self._db = todos.db
        self._waits = waits

    async def find(
        self, caller: Caller, *, repository: str | None = None, cursor: str | None = None, limit: int = PAGE
    ) -> IssuePage:
        """Return the issues with the latest activity first."""
        caller.check_may_watch()
        position = re.fullmatch(CURSOR, clean(cursor or _FIRST))
        if not position:
            raise Invalid("this is not the cursor of a page of issues", field="cursor")
        statement = "ledger.page_of_repository" if repository else "ledger.page"
        start = {"updated_at": int(position[1]), "subject": position[2]}

        async def read(last: LedgerEntry | None, size: int) -> list[LedgerEntry]:
            after = {"updated_at": last.updated_at, "subject": last.subject} if last else start
            rows = await self._db.run(statement, repository=repository, limit=size, **after)
            return [LedgerEntry(*row) for row in rows]

        entries = await Visibility(self._db).fill_page(caller, read, limit + 1)
        totals = [_total(*row) for row in await self._db.run("ledger.totals")]
        last = entries[limit - 1] if len(entries) > limit else None
        return IssuePage(
            issues=await self._describe(caller, entries[:limit]),
            next_cursor=f"{last.updated_at}-{last.subject}" if last else None,
            totals=[total for total in totals if not repository or total.repository == repository.lower()],
        )

    async def list_local_subjects(self, caller: Caller, limit: int) -> list[str]:
        """Return the subjects whose runs go to no forge, latest activity first."""
        caller.check_may_watch()

        async def read(last: Run | None, size: int) -> list[Run]:
            rows = await self._db.run("ledger.local_runs", cursor=last.id if last else "z", limit=size)
            return [Run(*row) for row in rows]

        return [str(run.subject) for run in await Visibility(self._db).fill_page(caller, read, limit)]

    async def get(self, caller: Caller, name: str) -> IssueView:
        caller.check_may_watch()
        [issue] = await self._describe(caller, [await self._named(caller, name)])
        if self._read_budget and (budget := await self._read_budget(issue.subject)):
            return replace(issue, budget_usd=budget.limit_usd, left_usd=budget.left_usd)
        return issue

    async def list_waiting_for_people(self, caller: Caller) -> list[tuple[IssueView, int, int]]:
        """Return one issue for each repository and cause, with how many wait for the same, and since when."""
        caller.check_admin()
        groups = []
        for count, since, subject in await self._db.run("ledger.waiting_for_people", causes=_NEED_A_PERSON):
            entries = [LedgerEntry(*row) for row in await self._db.run("ledger.get", subject=subject)]
            for issue in await self._describe(caller, entries):
                if issue.wait_cause in _NEED_A_PERSON:  # a merge may have made room since the cause was stored
                    groups.append((issue, count, since))
        return groups

    async def read_hold(self, caller: Caller, name: str) -> str:
        """Return the key of the hold on an issue's publication."""
        return (await self._named(caller, name)).hold

    async def release(self, caller: Caller, name: str, *, hold: str | None = None) -> IssueView:
        """Publish the work that is held, as it is; with `hold`, only under that key. Later work is examined again."""
        caller.check_admin()
        entry = await self._named(caller, name)
        if entry.hold and hold not in (None, entry.hold):
            raise Conflict(f"nothing was published, since {entry.name} is now held for other work or another reason")
        effects = [read_todo(row) for row in await self._db.run("ledger.todos", subjects=[f"{OUTBOX}:{entry.subject}"])]
        held = max(effects, key=lambda effect: effect.id, default=None)
        if not (held and held.reason and await self._db.run("ledger.release", subject=entry.subject, hold=entry.hold)):
            raise Conflict(f"no publication of {entry.name} is held")
        await Visibility(self._db).lift(entry.subject, [kind_of_hold(entry.hold)])
        await self._todos.retry(caller, held.id)
        return await self.get(caller, name)

    async def _named(self, caller: Caller, name: str) -> LedgerEntry:
        """Find work by the name or address of its issue, or of one of its pull requests."""
        name = name.strip()
        if match := re.fullmatch(_ADDRESS, name):
            name = f"{match[1]}{'!' if match[2] == 'merge_requests' else '#'}{match[3]}"
        elif match := re.fullmatch(_KEY_ADDRESS, name):
            name = match[1]
        rows = []
        if match := re.fullmatch(r"(.+)([#!])([0-9]{1,9})", name):
            pull = {"repository": match[1], "number": int(match[3]), "is_merge_request": match[2] == "!"}
            rows = await self._db.run("ledger.of_pull", **pull)
        if not rows:
            rows = await self._db.run("ledger.named", name=name)
        for entry in await Visibility(self._db).filter(caller, [LedgerEntry(*row) for row in rows]):
            return entry
        hint = "`postroom issues` lists names such as acme/shop#7; if yours is missing there, see `postroom status`"
        raise NotFound(f"Postroom has not worked on {name}", hint=hint)

    async def _describe(self, caller: Caller, entries: Sequence[LedgerEntry]) -> list[IssueView]:
        if not entries:
            return []
        subjects = [entry.subject for entry in entries]
        effects = [f"{OUTBOX}:{subject}" for subject in subjects]
        todos = [read_todo(row) for row in await self._db.run("ledger.todos", subjects=subjects + effects)]
        pulls = [OwnPull(*row) for row in await self._db.run("ledger.pulls", subjects=subjects)]
        rounds = [Round(*row) for row in await self._db.run("ledger.rounds", subjects=subjects)]

        def about(subject: str, items: Sequence[Any]) -> list[Any]:
            return [item for item in items if item.subject == subject]

        views = []
        for entry, name in zip(entries, effects, strict=True):
            work = [todo for todo in todos if todo.thread == entry.subject]
            status = status_of(work, about(name, todos), about(entry.subject, pulls), entry)
            if self._waits:
                status = await self._waits.explain(status, entry)
            if caller.is_reader:
                status = replace(status, wait_detail="")
            view = _view(entry, status, work, about(entry.subject, rounds))
            if last := max(about(name, todos), key=lambda effect: effect.id, default=None):
                failure = (last.note or last.reason) if last.reason else ""
                view = replace(view, is_publishing=not last.is_finished, publication_failure=failure)
            views.append(view)
        return views


def _view(entry: LedgerEntry, status: SubjectStatus, work: Sequence[Todo], rounds: list[Round]) -> IssueView:
    blocked = next((todo for todo in work if todo.blocked in ("approval", "answer")), None)
    todo = blocked or status.todo
    if status.approval:
        waits_for = f"the reply `{status.approval}`"
    elif blocked:
        waits_for = blocked.waits_for
    else:
        waits_for = _waits_for(status, work)
    pull = status.pull
    spent = Usage.total(Usage(cost_usd=round.cost_usd, unreported_usd=round.unreported_usd) for round in rounds)
    return IssueView(
        name=entry.name,
        subject=entry.subject,
        repository=entry.repository,
        title=entry.title,
        url=entry.url if re.match("https?://", entry.url) else "",
        state=status.state if todo or pull else "ended",
        waits_for=waits_for or "",
        wait_cause=None if blocked else status.wait_cause,
        is_held=status.is_held,
        is_ready_for_review=status.state == READY and waits_for == _A_REVIEW,
        todo_id=todo.id if todo else None,
        pull=pull,
        evidence=_latest_evidence(rounds),
        rounds=rounds,
        cost_usd=spent.cost_usd,
        unreported_usd=spent.unreported_usd,
        tokens=sum(round.tokens for round in rounds),
        updated_at=entry.updated_at,
    )


def _latest_evidence(rounds: Sequence[Round]) -> Sequence[Finding]:
    """The work of a cancelled round is not published, so its evidence says nothing about the pull request."""
    return next((round.evidence for round in reversed(rounds) if round.evidence and round.state != "cancelled"), [])


def _waits_for(status: SubjectStatus, work: Sequence[Todo]) -> str:
    """Complete "It waits for …" for a subject that needs neither an approval nor an answer."""
    todo = status.todo
    pull = status.pull
    if todo and todo.shown == "dead":
        return "a comment, or a retry"
    if status.wait_detail:
        return f"{status.waits_for} ({status.wait_detail})"
    if status.waits_for:
        return status.waits_for
    if pull and pull.state == "open" and all(other.is_finished for other in work):
        if pull.verdict == "fails":
            return "a fix, which a comment on the pull request can ask for"
        if pull.verdict == "fails_with_base":
            return f"a repair of {pull.base}"
        return "a person, since its automatic follow-ups are used up" if pull.stopped_at else _A_REVIEW
    return ""


def _total(
    repository: str, program: str, merged: int, closed: int, merge_ms: int, cost_usd: float, unreported_usd: float
) -> Total:
    total_usd = cost_usd + unreported_usd
    return Total(
        repository=repository,
        program=program,
        merged=merged,
        closed=closed,
        time_to_merge_s=merge_ms / merged / 1000 if merged else None,
        cost_usd=cost_usd,
        cost_per_merge_usd=total_usd / merged if merged and total_usd else None,
        unreported_usd=unreported_usd,
    )
