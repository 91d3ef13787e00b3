"""Create, read and cancel plans."""

import asyncio
import json
import time
from collections import Counter
from collections.abc import Callable, Mapping
from dataclasses import asdict, replace
from functools import partial

from postroom.core.auth.model import Caller
from postroom.core.db import Change, Database, Transaction
from postroom.core.ids import new_id
from postroom.core.inline import compute
from postroom.core.plans import PlanPull, PlanStart
from postroom.core.requirements import RequirementList
from postroom.core.work import Checkout
from postroom.errors import Forbidden, TooLarge
from postroom.queue.plans.growth import PlanGrowth
from postroom.queue.plans.identity import Match, identify
from postroom.queue.plans.model import NewPlan, NewSteps, Plan, PlanFilter, PlanPage, PlanStep, StoredPlan
from postroom.queue.plans.plan_file import MAX_STEPS
from postroom.queue.plans.requirements import add_requirements, give_shares, list_results, save_requirements
from postroom.queue.plans.resolve import Named, name_steps, new_todos
from postroom.queue.plans.result import FindTip, PlanResult, Step, describe_results
from postroom.queue.plans.store import PlanStore, dump, is_visible
from postroom.queue.todos import scope
from postroom.queue.todos.changes import TodoChanges
from postroom.queue.todos.dependencies import Dependencies
from postroom.queue.todos.model import Rejection, Todo
from postroom.queue.todos.requests import Draft, NewTodo
from postroom.queue.todos.service import Todos
from postroom.queue.todos.transitions import TodoTransaction

LIMIT_S = 15.0
"""For a transaction over all steps of a plan."""


class Plans:
    """A caller sees a plan if its token allows all of the plan's queues."""

    def __init__(self, todos: Todos, find_tip: FindTip = lambda work: None) -> None:
        self.todos = todos
        self._find_tip = find_tip
        self.store = PlanStore(todos.db)
        self._growth = PlanGrowth(todos)
        todos.create_steps = self._growth.create_in

    async def create(self, caller: Caller, new: NewPlan) -> Plan:
        """Create the steps that do not exist yet, all or none."""
        if new.start:
            caller.check_admin()
        named = await compute(partial(name_steps, new))
        queues = {str(each.step.queue) for each in named.values()}
        match, fresh = await self._resolve(caller, new, named, None)
        if new.dry_run:
            return await self._preview(caller, new, match.id, fresh)
        await self.todos.add_queues(queues)

        async def create(tx: TodoTransaction) -> tuple[str, int]:
            await tx.run("plans.lock", token=caller.token)
            match, fresh = await self._resolve(caller, new, named, tx)
            id = match.id
            todos = scope.limit_trust(caller, list(fresh.values()))
            drafts = [Draft(todo=todo, created_by=caller.name, repository=caller.repository) for todo in todos]
            await tx.run("plans.lock_plan", id=id)
            stored = await PlanStore(tx).plans("get", id=id)
            requirements = RequirementList(stored[0].requirements if stored else (), author=caller.name)
            add_requirements(requirements, caller, new.requirements, queues=queues)
            give_shares(requirements, drafts)
            results = await self.todos.create_in(tx, drafts)
            await Dependencies(tx).mark([each.todo.id for each in results if not each.todo.linked])
            await tx.run(
                "plans.save",
                id=id,
                title=new.title,
                trusted=all(todo.trusted for todo in todos),
                queues=queues,
                token=caller.token,
                key=new.key,
                origin=new.origin,
                checkout=json.dumps(asdict(caller.checkout)) if caller.checkout and caller.checkout.commit else None,
                task=new.task,
                start=dump(new.start),
                created_by=caller.name,
                notified="running" if new.notify else None,
            )
            ids = {ref: match.stored[ref].todo_id for ref in match.corrected}
            ids |= {ref: each.todo.id for ref, each in zip(fresh, results, strict=True)}
            rows = [{"ref": ref, "digest": named[ref].digest, "todo_id": todo_id} for ref, todo_id in ids.items()]
            await tx.run("plans.remove_steps", id=id, refs=[*match.corrected.values(), *match.replaced])
            await tx.run("plans.add_steps", id=id, rows=rows)
            await save_requirements(tx, caller, id, requirements.requirements)
            return id, sum(each.is_inserted for each in results)

        id, added = await self.todos.transaction(create, LIMIT_S)
        return replace(await self.get(caller, id), added=added)

    async def add_steps(self, caller: Caller, id: str, new: NewSteps) -> Plan:
        """Add steps that the plan's last one waits for. Repeating the request adds nothing."""
        if new.start or new.feedback:
            caller.check_admin()
        stored = await self.store.find_of(caller, id)
        queues = {step.queue or new.queue for step in new.steps}
        await self.todos.add_queues({queue for queue in queues if queue and caller.may_use(queue)})
        added = await self.todos.transaction(lambda tx: self._growth.add_in(tx, caller, stored.id, new), LIMIT_S)
        return replace(await self.get(caller, stored.id), added=added)

    async def set_start(self, caller: Caller, id: str, start: PlanStart) -> PlanStart | None:
        """Fix where a plan's steps begin. Of two checkers that do this at once, the first counts."""
        caller.check_not_run()
        stored = await self.store.find(caller, id)
        await self.todos.db.run("plans.set_start", id=stored.id, start=dump(replace(start, merges={})))
        return (await self.store.find(caller, stored.id)).start

    async def set_pull_request(self, caller: Caller, id: str, pull_request: PlanPull) -> None:
        caller.check_admin()
        stored = await self.store.find(caller, id)
        await self.todos.db.run("plans.set_pull_request", id=stored.id, pull_request=dump(pull_request))
        self.todos.db.signals.publish([Change(f"todos:{queue}") for queue in stored.queues])

    async def move_folders(self, caller: Caller, moves: Mapping[str, str]) -> None:
        """Replace these paths wherever one is a whole value in the stored JSON, which may or may not escape them."""
        caller.check_admin()

        async def move(tx: TodoTransaction) -> None:
            for old, new in moves.items():
                for spelling in {json.dumps(old), json.dumps(old, ensure_ascii=False)}:
                    for statement in ("plans.move_plans", "plans.move_work", "plans.move_checks"):
                        await tx.run(statement, old=spelling, new=json.dumps(new))

        await self.todos.transaction(move, LIMIT_S)

    async def get(self, caller: Caller, id: str) -> Plan:
        """Return a plan by its id or that of a step. For any other todo, return those that are linked with it."""
        if not id.startswith("pl_"):
            id = (await self.todos.get(caller, id)).id
            if not (stored := await self.plan_of(caller, id)):
                return await self._with_results(await self._connected(caller, id))
            id = stored.id
        stored = await self.store.find(caller, id)
        plan = await self.store.summarize(stored, trusted_only=caller.trusted_only)
        plan.task = stored.task if stored.trusted or not caller.trusted_only else None
        if plan.start and caller.is_person:  # an agent would only pay for reading these
            plan.spans = await self.store.spans(plan.id)
        if caller.role == "admin":
            plan.feedback = stored.feedback
        members = await self.store.members(plan.id)
        plan.steps = await self.store.steps(caller, {each.todo_id: ref for ref, each in members.items()})
        if stored.trusted or not caller.trusted_only:
            plan.requirements = list_results(plan, stored.requirements)
        return await self._with_results(plan)

    async def read_results(self, id: str) -> list[PlanResult] | None:
        """Return a plan's results for its creator, who may be a runner's agent, or None unless it is done."""
        for stored in await self.store.plans("get", id=id):
            if (await self.store.summarize(stored, trusted_only=True)).state == "done":
                creator = Caller(stored.created_by, "agent", trusted_only=True)
                return (await self.get(creator, id)).results
        return None

    async def find(self, caller: Caller, wanted: PlanFilter) -> PlanPage:
        """List plans without their steps."""
        found: list[StoredPlan] = []
        cursor = wanted.cursor
        while len(found) < wanted.limit and (page := await self.store.plans("list", cursor=cursor, limit=wanted.limit)):
            found += [plan for plan in page if is_visible(caller, plan)][: wanted.limit - len(found)]
            cursor = page[-1].id
        plans = [await self.store.summarize(plan, trusted_only=caller.trusted_only) for plan in found]
        return PlanPage(plans=plans, next_cursor=found[-1].id if len(found) == wanted.limit else None)

    async def cancel(self, caller: Caller, id: str) -> Plan:
        """Cancel all unfinished steps at once, so that no policy starts another."""
        stored = await self.store.find(caller, id)
        if caller.role != "admin" and caller.name != stored.created_by:
            raise Forbidden(f"only {stored.created_by} and admins may cancel plan {stored.id}")

        async def cancel(tx: TodoTransaction) -> None:
            ids = [each.todo_id for each in (await PlanStore(tx).members(stored.id)).values()]
            await TodoChanges(self.todos, tx).cancel_all(
                ids,
                note=f"cancelled with its plan by {caller.name}",
                created_by=None if caller.role == "admin" else caller.name,
            )

        await self.todos.transaction(cancel, LIMIT_S)
        return await self.get(caller, stored.id)

    async def plan_of(self, caller: Caller, todo_id: str) -> StoredPlan | None:
        """Return the plan that a todo is a step of."""
        return await _plan_of(self.store, caller, todo_id)

    async def dependents(self, caller: Caller, todo_id: str, limit: int) -> list[PlanStep]:
        """Return the oldest todos that come directly after this one."""
        return await self.store.steps(
            caller, dict.fromkeys(await self.store.ids("dependents", id=todo_id, limit=limit))
        )

    async def list_rejections(self, caller: Caller, steps: list[PlanStep]) -> list[tuple[str, Rejection]]:
        """Return each time that a check has sent one of these steps back, with the step's id, oldest first."""
        return await self.store.rejections([step.id for step in steps], trusted_only=caller.trusted_only)

    async def _with_results(self, plan: Plan) -> Plan:
        if plan.state == "done" and any(step.work for step in plan.steps):
            steps = {step.id: Step(step.ref or step.id, step.after, step.work, step.is_merged) for step in plan.steps}
            is_fixed = bool(plan.start or plan.pull_request)
            plan.results = await asyncio.to_thread(describe_results, steps, self._find_tip, is_fixed=is_fixed)
        return plan

    async def _resolve(
        self, caller: Caller, new: NewPlan, named: Mapping[str, Named], tx: Transaction | None
    ) -> tuple[Match, dict[str, NewTodo]]:
        """Return the plan to continue or to begin, and its new steps after all checks."""
        match = await identify(PlanStore(tx or self.todos.db), caller.token, new, named) or Match(id=new_id("pl"))
        fresh = await compute(partial(new_todos, named, match.stored))
        await self.todos.check_new(caller, list(fresh.values()), tx)
        return match, fresh

    async def _preview(self, caller: Caller, new: NewPlan, id: str, fresh: Mapping[str, NewTodo]) -> Plan:
        members = await self.store.members(id)
        deleted = Counter(each.outcome for each in members.values() if each.outcome)
        steps = await self.store.steps(caller, {each.todo_id: ref for ref, each in members.items()})
        steps += [
            PlanStep(
                id=str(todo.id),
                ref=ref,
                queue=todo.queue,
                title=todo.title,
                status="blocked" if todo.after else "waiting",
                assignee=todo.assignee,
                after=list(todo.after),
            )
            for ref, todo in fresh.items()
        ]
        return Plan(
            id=id,
            title=new.title,
            created_by=caller.name,
            created_at=int(1000 * time.time()),
            counts=dict(Counter(_count(steps)) + deleted),
            added=len(fresh),
            steps=steps,
        )

    async def _connected(self, caller: Caller, todo_id: str) -> Plan:
        ids = await self.store.ids("connected", id=todo_id, limit=MAX_STEPS + 1)
        if len(ids) > MAX_STEPS:
            raise TooLarge(f"{todo_id} is linked with over {MAX_STEPS:,} todos", hint=f"postroom todo show {todo_id}")
        steps = await self.store.steps(caller, dict.fromkeys(ids))
        first = await scope.get(self.todos, caller, steps[0].id)
        return Plan(
            id=first.id,
            title=first.title,
            created_by=first.created_by,
            created_at=first.created_at,
            counts=_count(steps),
            steps=steps,
        )


class StepBriefing:
    """Adds to an unfinished todo what its caller needs to continue the work of its predecessors."""

    def __init__(self, db: Database, write_merge_command: Callable[[Checkout, list[str], str], str]) -> None:
        self._store = PlanStore(db)
        self._write_merge_command = write_merge_command

    async def brief(self, caller: Caller, todo: Todo) -> None:
        """Only commands and agent programs say where their files are."""
        commits = todo.offer_merge(caller.repository)
        if caller.checkout:
            todo.merge_command = None
            plan = await _plan_of(self._store, caller, todo.id)
            todo.plan_title = plan.title if plan and plan.trusted else None
            title = todo.plan_title or (todo.title if todo.trusted else "")
            command = await asyncio.to_thread(self._write_merge_command, caller.checkout, commits, title)
            todo.merge_command = command or None


async def _plan_of(store: PlanStore, caller: Caller, todo_id: str) -> StoredPlan | None:
    ids = sorted(await store.ids("by_todo", id=todo_id))
    plans = [plan for id in ids for plan in await store.plans("get", id=id) if is_visible(caller, plan)]
    return plans[0] if plans else None


def _count(steps: list[PlanStep]) -> dict[str, int]:
    return dict(Counter[str](step.status for step in steps))
