"""The verbs and types of plans."""

from collections.abc import Mapping
from datetime import datetime
from typing import Any, Literal

from postroom.client.backend import Verbs
from postroom.client.encoding import to_fields, to_rows
from postroom.client.model import NewTodo, SuiteCounts, Work
from postroom.client.record import Record
from postroom.client.todos import with_ids
from postroom.errors import Invalid


class Step(Record):
    """A todo as a node of a plan."""

    id: str
    ref: str | None
    queue: str
    title: str
    status: Literal["waiting", "blocked", "held", "running", "failed", "dead", "cancelled", "done"]
    """A `held` step waits for a predecessor that did not succeed."""
    blocked: Literal["approval", "answer", "dependency", "subject"] | None
    owner: str | None
    assignee: str | None
    after: list[str]
    waits_for: dict[str, str]
    """The standing of each predecessor that still blocks the step, by id."""
    work: Work | None


class PlanResult(Record):
    """[The result of a plan](../terminal/done.md#the-result) in one repository."""

    status: Literal["tested", "not_tested", "unmerged"]
    text: str
    """The result in a few sentences, without the warnings."""
    is_green: bool
    """The result is tested, and has no warning or failure."""
    repository: str | None
    branch: str | None
    commit: str | None
    subfolder: str
    tests: SuiteCounts | None
    warnings: list[str]
    steps_without_commit: list[str]


class Plan(Record):
    """A plan and its progress."""

    id: str
    title: str
    state: Literal["running", "stuck", "done", "failed"]
    counts: dict[str, int]
    """The number of steps in each status."""
    steps: list[Step]
    """Oldest first. Empty in lists."""
    results: list[PlanResult]
    """One for each repository in which the steps have left commits. Empty in lists, and until the plan is done."""
    requirements: list[dict[str, Any]]
    """Its [requirements, with their tests](../terminal/requirements.md#in-json). Empty in lists."""
    added: int
    """How many steps the call has created."""
    task: str | None
    """What the whole plan is for, if `postroom team start` has made it. None in lists."""
    created_by: str
    created_time: datetime


class PlanPage(Record):
    """A page of plans, newest first."""

    plans: list[Plan]
    next_cursor: str | None


class PlanVerbs(Verbs):
    """Create and follow [plans](../queue/plans.md)."""

    async def create_plan(
        self,
        title: str,
        steps: Mapping[str, NewTodo | Mapping[str, Any]],
        *,
        key: str | None = None,
        notify: bool = False,
        dry_run: bool = False,
    ) -> Plan:
        """Create up to 10,000 todos, all or none.

        Args:
            steps: The todos by ref. Their `after` may name refs and existing todos.
            key: Repeating a key returns the stored plan, and adds only the new steps.
            notify: Get a message when the plan has finished or is stuck.
            dry_run: Check everything, and store nothing.
        """
        if not isinstance(steps, Mapping):
            raise Invalid("steps must be a dictionary of todos by ref", field="steps")
        rows = to_rows("steps", steps.values(), with_ids)
        fields = to_fields({"title": title, "key": key, "notify": notify, "dry_run": dry_run})
        fields["steps"] = [row | to_fields({"ref": ref}) for ref, row in zip(steps, rows, strict=True)]
        return Plan(await self._send("POST /v1/plans", fields))

    async def get_plan(self, id: str) -> Plan:
        """Return a plan with its steps. A todo's id gives the graph that the todo belongs to."""
        return Plan(await self._call("GET /v1/plans/{id}", id=id))

    async def list_plans(self, *, cursor: str | None = None, limit: int = 20) -> PlanPage:
        """Return up to 100 plans, without their steps."""
        return PlanPage(await self._call("GET /v1/plans", cursor=cursor, limit=limit))

    async def cancel_plan(self, id: str) -> Plan:
        """Cancel all unfinished steps. For the plan's creator and admins."""
        return Plan(await self._call("POST /v1/plans/{id}/cancel", id=id))
