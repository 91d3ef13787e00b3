"""The statements of `checks.sql` as methods."""

import json
from dataclasses import asdict

from pydantic import TypeAdapter
from pydantic_core import to_json

from postroom.core.check_requests import CheckProgress, CheckRequest, Kind, Lineage, Start
from postroom.core.db import Database, Row, Transaction
from postroom.core.ids import new_id
from postroom.core.requirements import load_requirements
from postroom.core.text import clean
from postroom.core.work import Work
from postroom.queue.checks.model import Check, CheckAnswer, Checker, NewChecker
from postroom.queue.todos.lineage import read_lineage
from postroom.queue.todos.proposals import Proposals

SILENT_MS = 120_000
"""A checker that has not called for this long counts as dead."""
GRACE_S = 3.0
"""How long an answer waits for the caller's next request, before it is mailed."""
MAX_RESULT = 20_000
_START = TypeAdapter(Start)


class CheckStore:
    """The tables `checkers` and `checks`, inside a transaction or outside."""

    def __init__(self, db: Database | Transaction) -> None:
        self._db = db

    async def checkers(self, *, id: str | None = None, agent: str | None = None) -> list[Checker]:
        """Return the checkers with this id or agent, or all, newest first."""
        rows = await self._db.run("checks.checkers", id=id, agent=agent, silent_ms=SILENT_MS)
        return [Checker(*row) for row in rows]

    async def checker_of(self, agent: str) -> Checker | None:
        return next(iter(await self.checkers(agent=agent)), None)

    async def add_checker(self, token: str, new: NewChecker) -> bool:
        return bool(await self._db.run("checks.add_checker", token=token, **new.model_dump()))

    async def saw_checker(self, id: str) -> None:
        await self._db.run("checks.saw_checker", id=id)

    async def mark_dead(self, id: str) -> None:
        await self._db.run("checks.mark_dead", id=id)

    async def set_problem(self, id: str, problem: str) -> None:
        await self._db.run("checks.set_problem", id=id, problem=problem)

    async def clear_problems(self, id: str) -> None:
        await self._db.run("checks.clear_problems", id=id)

    async def is_problem_known(self, id: str) -> bool:
        """Return whether a checker with the same command in the same repository has reported a problem."""
        return bool(await self._db.run("checks.is_problem_known", id=id))

    async def find_shared_question(self, id: str) -> str | None:
        """Return the todo with which such a checker asks why the command gives no verdict."""
        return next((todo_id for (todo_id,) in await self._db.run("checks.find_shared_question", id=id)), None)

    async def note_shared_cause(self, id: str, checker_id: str) -> bool:
        """Mark a completion that has no answer yet. Return False for any other request."""
        return bool(await self._db.run("checks.note_shared_cause", id=id, checker_id=checker_id))

    async def remove_checker(self, id: str) -> list[Row]:
        """Delete a checker, and return the todo, lease and agent of each attempt that it was to judge."""
        await self._db.run("checks.remove_checker", id=id)
        await self._db.run("checks.forget_requests", id=id)
        return await self._db.run("checks.leases_of_checker", id=id)

    async def void_leases(self, checker_id: str) -> None:
        await self._db.run("checks.void_leases", id=checker_id)

    async def state(self, checker_id: str) -> Row | None:
        """Return its agent's turn, whether that goes on, whether it holds a todo, and whether there is a problem."""
        return next(iter(await self._db.run("checks.state", id=checker_id)), None)

    async def watch_panes(self) -> None:
        await self._db.run("checks.watch_panes")

    async def follow_turns(self) -> list[str]:
        return [checker_id for (checker_id,) in await self._db.run("checks.follow_turns")]

    async def restart_turn(self, agent: str) -> list[str]:
        return [checker_id for (checker_id,) in await self._db.run("checks.restart_turn", agent=agent)]

    async def count_turn_mail(self, checker_id: str, turn: int, most: int) -> bool:
        return bool(await self._db.run("checks.count_turn_mail", id=checker_id, turn=turn, most=most))

    async def lock_lease(self, todo_id: str | None, lease_id: str | None) -> Row | None:
        """Return the todo's owner and whether the todo is trusted, unless the lease is over."""
        return next(iter(await self._db.run("checks.lock_lease", id=todo_id, lease_id=lease_id)), None)

    async def last_claim(self, agent: str) -> Row | None:
        """Return its todo, its lease, and whether the todo is trusted."""
        return next(iter(await self._db.run("checks.last_claim", agent=agent)), None)

    async def add(
        self,
        checker: Checker,
        kind: Kind,
        *,
        todo_id: str | None,
        lease_id: str | None,
        wait_s: float = GRACE_S,
        directory: str | None = None,
    ) -> str:
        """Store a request, and return its id."""
        id = new_id("chk")
        await self._db.run("checks.supersede", agent=checker.agent, kind=kind, todo_id=todo_id)
        await self._db.run(
            "checks.add",
            id=id,
            checker_id=checker.id,
            agent=checker.agent,
            kind=kind,
            todo_id=todo_id,
            lease_id=lease_id,
            directory=directory,
            wait_ms=int(1000 * wait_s),
        )
        return id

    async def get(self, id: str) -> list[Check]:
        return await self._read_checks("get", id=id)

    async def unanswered(self, checker_id: str) -> list[Check]:
        return await self._read_checks("open", id=checker_id)

    async def last_completion(self, todo_id: str) -> list[Check]:
        return await self._read_checks("last_completion", todo_id=todo_id)

    async def last_report(self, todo_id: str) -> str | None:
        return next((report for (report,) in await self._db.run("checks.last_report", todo_id=todo_id)), None)

    async def starts(self, todo_id: str | None, lease_id: str | None = None) -> list[Start]:
        rows = await self._db.run("checks.starts", todo_id=todo_id, lease_id=lease_id)
        return [read_start(answer) for (answer,) in rows]

    async def answer_start(self, id: str, checker_id: str, start: Start) -> None:
        answer = json.dumps(asdict(start))
        repository = clean(start.repository)
        await self._db.run("checks.answer_start", id=id, checker_id=checker_id, answer=answer, repository=repository)

    async def set_progress(self, id: str, checker_id: str, progress: CheckProgress | None) -> None:
        stored = json.dumps(asdict(progress)) if progress else None
        await self._db.run("checks.set_progress", id=id, checker_id=checker_id, progress=stored)

    async def answer(self, id: str, checker_id: str, answer: CheckAnswer) -> list[Check]:
        """Store an answer, and return its request unless it is late or repeated."""
        return await self._read_checks(
            "answer",
            id=id,
            checker_id=checker_id,
            verdict=answer.work.verdict,
            answer=answer.model_dump_json(exclude={"report"}),
            report=answer.report.model_dump_json() if answer.report else None,
        )

    async def count_refusals(self, check: Check) -> Row:
        """Return how often the attempt was sent back with a verdict, and how often without one."""
        [counts] = await self._db.run("checks.refusals", todo_id=check.todo_id, lease_id=check.lease_id)
        return counts

    async def delay_mail(self, id: str, wait_s: float) -> None:
        await self._db.run("checks.await", id=id, wait_ms=int(1000 * wait_s))

    async def mark_told(self, id: str) -> bool:
        """Note that the agent gets an answer, and return whether that is news. Only a todo's verdicts are kept."""
        is_news = bool(await self._db.run("checks.mark_told", id=id))
        await self._db.run("checks.delete_report", id=id)
        return is_news

    async def untold(self) -> list[tuple[Check, bool]]:
        """Return the answered requests for which no call waits, each with whether its lease still holds."""
        return [(Check(*columns), has_lease) for *columns, has_lease in await self._db.run("checks.untold")]

    async def withdraw(self) -> list[Row]:
        """Delete the requests that need no answer any more, and return the todos that are no longer being checked."""
        ids = [todo_id for kind, todo_id in await self._db.run("checks.withdraw") if kind == "completion"]
        return await self._db.run("checks.clear_work", ids=ids) if ids else []

    async def set_work(self, todo_id: str | None, lease_id: str | None, work: Work) -> list[Row]:
        return await self._db.run("checks.set_work", id=todo_id, lease_id=lease_id, work=work.dump())

    async def accept(self, todo_id: str, result: str | None, work: Work, *, by: str) -> list[Row]:
        """Complete a todo whatever its lease, and close its open question."""
        changed = await self._db.run("checks.accept", id=todo_id, result=result, work=work.dump())
        if changed:
            await self._db.run("blocking.answer", id=todo_id, name=by, answer="Completed by hand.")
        return changed

    async def describe(self, check: Check) -> CheckRequest:
        """Return a request with all that its checker has to know about the todo."""
        rows = await self._db.run("checks.about_todo", todo_id=check.todo_id)
        title, is_linked, repository, requirements, plan_has_requirements = rows[0] if rows else (None,) * 5
        proposal = None
        if check.kind == "completion":
            _, proposal = await Proposals(self._db).latest(str(check.todo_id), check.lease_id)
        lineage = await read_lineage(self._db, check.todo_id) if check.todo_id and is_linked else Lineage()
        refusals = await self._db.run("checks.sent_back_once", todo_id=check.todo_id)
        plan_starts = await self._db.run("checks.plan_starts", todo_id=check.todo_id) if is_linked else []
        held = await self._db.run("checks.held", agent=check.agent, todo_id=check.todo_id) if is_linked else []
        return CheckRequest(
            **vars(lineage),
            id=check.id,
            kind=check.kind,
            agent=check.agent,
            todo_id=check.todo_id,
            title=title,
            directory=check.directory,
            repository=repository,
            held=dict(held),
            told=[topic for (answer,) in refusals for topic in CheckAnswer.model_validate_json(answer).topics],
            result=_describe_result(proposal.result) if proposal else "",
            requirements=list(load_requirements(requirements)) if proposal else [],
            tests=proposal.tests if proposal and proposal.tests else {},
            plan_has_requirements=bool(plan_has_requirements),
            starts=await self.starts(check.todo_id),
            plan_starts=[read_start(answer) for (answer,) in plan_starts],
        )

    async def _read_checks(self, statement: str, **values: str | None) -> list[Check]:
        return [Check(*row) for row in await self._db.run(f"checks.{statement}", **values)]


def _describe_result(result: object) -> str:
    if result is None:
        return ""
    text = result if isinstance(result, str) else to_json(result).decode()
    return text[:MAX_RESULT]


def read_start(answer: str) -> Start:
    return _START.validate_json(answer)
