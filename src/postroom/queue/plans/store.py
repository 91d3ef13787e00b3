"""The statements of `plans.sql` as methods."""

from collections.abc import Mapping
from typing import Any, NamedTuple

from pydantic_core import from_json, to_json

from postroom.core.auth.model import Caller
from postroom.core.db import Database, Row, Transaction
from postroom.core.plans import PlanFeedback, PlanPull, PlanStart
from postroom.core.requirements import load_requirements
from postroom.core.work import Work
from postroom.errors import Conflict, NotFound
from postroom.queue.plans.model import Plan, PlanStep, Span, StoredPlan
from postroom.queue.todos.model import WITHHELD, Rejection


class Member(NamedTuple):
    """A stored step."""

    digest: str
    todo_id: str
    outcome: str | None
    """Its last status, once retention has deleted its todo."""


class PlanStore:
    """The tables `plans` and `plan_steps`, inside a transaction or outside."""

    def __init__(self, db: Database | Transaction) -> None:
        self.db = db

    async def ids(self, statement: str, **values: Any) -> list[str]:
        """Run a statement that selects ids."""
        return [id for (id,) in await self.db.run(f"plans.{statement}", **values)]

    async def plans(self, statement: str, **values: Any) -> list[StoredPlan]:
        """Run `get` or `list`."""
        return [_read_plan(row) for row in await self.db.run(f"plans.{statement}", **values)]

    async def find(self, caller: Caller, id: str) -> StoredPlan:
        """Return the plan with this id, or with six or more of its last characters, that the caller may see."""
        found = await self.plans("get", id=id)
        if not found and len(ending := id.removeprefix("pl_")) >= 6:
            ids = await self.ids("by_short_id", ending=ending)
            found = [plan for each in ids for plan in await self.plans("get", id=each)]
        if not (found := [plan for plan in found if is_visible(caller, plan)]):
            raise NotFound(f"there is no plan {id}", hint="postroom plan list")
        if found[1:]:
            raise Conflict(f"{id} may be {' or '.join(plan.id for plan in found)}", hint="use the whole id")
        return found[0]

    async def find_of(self, caller: Caller, id: str) -> StoredPlan:
        """Like `find`, but the whole id of a step stands for its plan. An agent knows only that of its own."""
        return await self.find(caller, min(await self.ids("by_todo", id=id), default=id))

    async def spans(self, id: str) -> list[Span]:
        rows = await self.db.run("plans.spans", id=id)
        return [
            Span(
                agent=agent,
                directory=directory or (work and from_json(work)["directory"]),
                claimed_at=claimed_at,
                ended_at=ended_at,
            )
            for agent, directory, work, claimed_at, ended_at in rows
        ]

    async def rejections(self, ids: list[str], *, trusted_only: bool) -> list[tuple[str, Rejection]]:
        rows = await self.db.run("plans.rejections", ids=ids, trusted_only=trusted_only)
        return [(todo_id, Rejection(*row)) for todo_id, *row in rows]

    async def members(self, id: str) -> dict[str, Member]:
        """Return a plan's steps by their refs."""
        return {ref: Member(*row) for ref, *row in await self.db.run("plans.members", id=id)}

    async def summarize(self, stored: StoredPlan, *, trusted_only: bool) -> Plan:
        """Return a plan with its counts, which include the steps that retention has deleted."""
        return Plan(
            id=stored.id,
            title=WITHHELD if trusted_only and not stored.trusted else stored.title,
            created_by=stored.created_by,
            created_at=stored.created_at,
            directory=stored.directory,
            start=stored.start,
            pull_request=stored.pull_request,
            counts={status: count for status, count in await self.db.run("plans.counts", id=stored.id) if status},
        )

    async def steps(self, caller: Caller, refs: Mapping[str, str | None]) -> list[PlanStep]:
        """Return the todos, given as id and ref, that the caller may see."""
        steps = {}
        rows = await self.db.run("plans.steps", ids=list(refs))
        for id, queue, title, trusted, blocked, owner, assignee, work, merge_state, status in rows:
            if caller.may_use(queue):
                is_withheld = caller.trusted_only and not trusted
                ref, title = (None, WITHHELD) if is_withheld else (refs[id], title)
                steps[id] = PlanStep(
                    id=id,
                    ref=ref,
                    queue=queue,
                    title=title,
                    status=status,
                    blocked=blocked,
                    owner=owner,
                    assignee=assignee,
                    work=None if is_withheld else Work.load(work),
                    is_merged=merge_state == "merged",
                )
        for id, after_id, standing in await self.db.run("plans.edges", ids=list(steps)):
            steps[id].after.append(after_id)
            if standing and steps[id].blocked == "dependency":
                steps[id].waits_for[after_id] = standing
        return list(steps.values())


def is_visible(caller: Caller, plan: StoredPlan) -> bool:
    return all(map(caller.may_use, plan.queues))


def dump(record: PlanStart | PlanPull | PlanFeedback | None) -> str | None:
    return to_json(record).decode() if record else None


def _read_plan(row: Row) -> StoredPlan:
    id, title, trusted, queues, created_by, created_at, checkout, task, start, pull, feedback, requirements = row
    return StoredPlan(
        id=id,
        title=title,
        trusted=trusted,
        queues=from_json(queues),
        created_by=created_by,
        created_at=created_at,
        directory=from_json(start or checkout)["directory"] if start or checkout else None,
        task=task,
        start=PlanStart(**from_json(start)) if start else None,
        pull_request=PlanPull(**from_json(pull)) if pull else None,
        feedback=PlanFeedback(**from_json(feedback)) if feedback else None,
        requirements=load_requirements(requirements),
    )
