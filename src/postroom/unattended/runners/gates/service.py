"""Decide from a subject's gates how its next run starts, or that a person is asked instead."""

from dataclasses import replace

from postroom.core.db import Database, Transaction
from postroom.core.markdown import quoted
from postroom.programs import Usage
from postroom.queue.todos.model import Todo
from postroom.unattended.runners.gates.model import MAX_PLAN, Gate, IssueBudget, is_only_assent, last_plan, needs_plan
from postroom.unattended.runners.model import Run
from postroom.unattended.runners.start_decision import Section, StartDecision

_FOR_PLAN = f"""\
In this run, write only a plan. Read the code and run what you need, but change no file: Postroom publishes nothing \
before a person has approved the plan, and tells you when that has happened.
Call `complete` with the plan as the result, in short Markdown: what you would change and where, how you would test \
it, and any open decisions, each with your recommendation. If an earlier plan was answered, give the whole revised \
plan. Stay below {MAX_PLAN:,} characters. Postroom adds how to approve it."""
_NOT_APPROVED = "Plan {number} is not approved, whatever the replies say. The planning goes on."
_APPROVED = "## The approved plan\n\n{plan}"


class Gates:
    """Stores gates. Their questions and answers are ordinary ones, so they work wherever a todo can be answered."""

    def __init__(self, db: Database | Transaction) -> None:
        self._db = db

    async def list_for(self, subject: str) -> list[Gate]:
        """Return a subject's gates in the order in which they were asked."""
        return [Gate(*row) for row in await self._db.run("gates.of_subject", subject=subject)]

    async def find_open(self, todo: Todo) -> Gate | None:
        """Return the gate of a todo's latest question, if that has one."""
        rows = await self._db.run("gates.of_last_question", todo_id=todo.id)
        return Gate(*rows[0]) if rows else None

    async def read_budget(self, subject: str, limit_usd: float) -> IssueBudget:
        gates = await self.list_for(subject)
        renewals = [gate.answered_at or 0 for gate in gates if gate.kind == "budget" and gate.is_passed]
        runs = [Run(*row) for row in await self._db.run("gates.runs", subject=subject)]
        renewed_at = max(renewals, default=0)
        [(cost_usd, unreported_usd)] = await self._db.run("gates.spent", subject=subject, since=renewed_at)
        spent = Usage(cost_usd=cost_usd, unreported_usd=unreported_usd)
        return IssueBudget(limit_usd=limit_usd, renewed_at=renewed_at, spent=spent, runs=runs)

    async def admit(self, todo: Todo, start: StartDecision, *, budget_usd: float | None) -> StartDecision | Gate:
        """Return the start of a claimed todo with its plan and budget, or the gate to ask about."""
        gates = await self.list_for(todo.thread)
        plan = None if start.is_review else last_plan(gates)
        if plan and not plan.is_passed and all(map(is_only_assent, [plan.answer or "", *start.further_replies])):
            return await self._add(todo, replace(plan, is_repeated=True))  # it calls for no revision
        if budget_usd:
            budget = await self.read_budget(todo.thread, budget_usd)
            if budget.renewed_at:
                await self._db.run("gates.forget_spending", subject=todo.thread, before=budget.renewed_at)
            if not budget.left_usd:
                text = budget.describe_stop(todo.title)
                is_repeated = any(
                    gate.kind == "budget" and (gate.answered_at or 0) > budget.renewed_at and gate.text == text
                    for gate in gates
                )
                return await self._add(todo, Gate("budget", text=text, is_repeated=is_repeated))
            start = replace(start, budget_usd=budget.left_usd)
        if not start.is_review and needs_plan(gates, todo, start.plan_request):
            await self._add(todo, Gate("planning", number=0))
            guidance = _FOR_PLAN
            if plan and not plan.is_passed:
                guidance = f"{_NOT_APPROVED.format(number=plan.number)}\n{guidance}"
            return replace(start, is_planning=True, may_decline=True, guidance=guidance)
        if plan and plan.belongs_to(todo):  # a follow-up may ask for something else
            return replace(start, approved_plan=Section(_APPROVED.format(plan=quoted(plan.text))))
        return start

    async def is_planning(self, run: Run) -> bool:
        return bool(await self._db.run("gates.of_lease", lease_id=run.lease_id))

    async def has_written_plan(self, run: Run) -> bool:
        return any(kind == "plan" for (kind,) in await self._db.run("gates.of_lease", lease_id=run.lease_id))

    async def add_plan(self, run: Run, text: str) -> Gate:
        """Store the plan of a run, before its todo asks about it. Idempotent."""
        subject = run.subject or ""
        earlier = last_plan([gate for gate in await self.list_for(subject) if gate.lease_id != run.lease_id])
        plan = Gate("plan", earlier.number + 1 if earlier else 1, text)
        await self._put(plan, lease_id=run.lease_id, todo_id=run.todo_id, subject=subject)
        return plan

    async def _add(self, todo: Todo, gate: Gate) -> Gate:
        await self._put(gate, lease_id=todo.lease_id or "", todo_id=todo.id, subject=todo.thread)
        return gate

    async def _put(self, gate: Gate, **keys: str) -> None:
        await self._db.run(
            "gates.put", kind=gate.kind, number=gate.number, text=gate.text, is_repeated=gate.is_repeated, **keys
        )
