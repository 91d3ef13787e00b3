"""Add steps to a plan that exists. Its last step waits for them, and a finished plan gets a new last step."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from postroom.core.auth.model import Caller
from postroom.core.graph import find_reachable
from postroom.core.plans import REVISION
from postroom.core.requirements import RequirementList
from postroom.errors import Conflict, Forbidden, Invalid, TooLarge
from postroom.queue.plans.model import NewSteps, PlanStep, StoredPlan, find_last_step
from postroom.queue.plans.plan_file import MAX_STEPS
from postroom.queue.plans.requirements import add_requirements, give_shares, save_requirements
from postroom.queue.plans.resolve import name_steps, new_todos
from postroom.queue.plans.store import Member, PlanStore, dump
from postroom.queue.todos import scope
from postroom.queue.todos.changes import TodoChanges
from postroom.queue.todos.dependencies import Dependencies
from postroom.queue.todos.model import Created
from postroom.queue.todos.requests import Draft, NewTodo
from postroom.queue.todos.service import Todos
from postroom.queue.todos.transitions import TodoTransaction

_FINISH = "Review the steps that were added to this plan. In the result, say what has changed since its last result."


@dataclass(frozen=True, kw_only=True)
class _OpenPlan:
    """A plan that is locked, with its steps before the new ones."""

    stored: StoredPlan
    members: dict[str, Member]
    steps: dict[str, PlanStep]
    last: PlanStep | None
    """The step that comes after all others, if there is one."""
    requirements: RequirementList

    @property
    def is_finished(self) -> bool:
        return self.last is not None and self.last.status == "done"

    @property
    def earlier_result(self) -> list[str]:
        """The step with the plan's latest result, from which a new one has to begin."""
        if self.last is None:
            return []
        if self.is_finished:
            return [self.last.id]
        before = [self.steps[id] for id in self.last.after if id in self.steps]
        return [step.id for step in before if step.status == "done" and step.work and step.work.is_whole_plan]


class PlanGrowth:
    """Admins, the plan's creator and the agents of its steps may add to a plan."""

    def __init__(self, todos: Todos) -> None:
        self._todos = todos

    async def create_in(self, tx: TodoTransaction, caller: Caller, drafts: Sequence[Draft]) -> list[Created]:
        """Create todos. Those that name a plan join it, and so does what a team's member creates after a step."""
        groups = await _group_by_plan(tx, caller, drafts)
        plans = {id: await _open(tx, caller, id) for id in sorted(groups)}
        for id, plan in plans.items():
            _start_from_result(plan, groups[id])
            give_shares(plan.requirements, groups[id])
        results = await self._todos.create_in(tx, drafts)
        inserted = {result.todo.id for result in results if result.is_inserted}
        for id, plan in plans.items():
            if added := [draft for draft in groups[id] if draft.id in inserted]:
                await self._join(tx, caller, plan, added, names={})
        return results

    async def add_in(self, tx: TodoTransaction, caller: Caller, id: str, new: NewSteps) -> int:
        """Create those of the steps that the plan lacks, and return how many those are."""
        plan = await _open(tx, caller, id)
        named = name_steps(_resolve_stored(new, plan.members))
        known = {ref: plan.members[ref] for ref in named if ref in plan.members}
        for ref, member in known.items():
            if member.digest != named[ref].digest:
                raise Conflict(f"the plan has another step called {ref!r}", field="steps", hint="choose another ref")
        fresh = new_todos(named, known)
        for number in new.withdraws:
            plan.requirements.withdraw(number)
        add_requirements(plan.requirements, caller, new.requirements, queues=plan.stored.queues)
        if not fresh:
            await save_requirements(tx, caller, id, plan.requirements.requirements)
            return 0
        todos = scope.limit_trust(caller, [todo.model_copy(update={"plan": id}) for todo in fresh.values()])
        await self._todos.check_new(caller, todos, tx)
        drafts = [Draft(todo=todo, created_by=caller.name, repository=caller.repository) for todo in todos]
        _start_from_result(plan, drafts)
        give_shares(plan.requirements, drafts)
        if not all(result.is_inserted for result in await self._todos.create_in(tx, drafts)):
            raise Conflict("another todo has the idempotency key of a step", field="steps")
        names = {draft.id: (ref, named[ref].digest) for ref, draft in zip(fresh, drafts, strict=True)}
        await self._join(tx, caller, plan, drafts, names=names, request=new)
        return len(drafts)

    async def _join(
        self,
        tx: TodoTransaction,
        caller: Caller,
        plan: _OpenPlan,
        added: Sequence[Draft],
        *,
        names: Mapping[str, tuple[str, str]],
        request: NewSteps | None = None,
    ) -> None:
        """`names` has the ref and the digest of each step that has any."""
        await Dependencies(tx).mark([draft.id for draft in added])
        last = plan.last
        ends = _list_ends(added)
        if last and plan.is_finished:
            is_last = len(ends) == 1 and (ends[0].todo.assignee == last.assignee or ends[0].todo.kind == REVISION)
            if not is_last:
                finish = _draft_last_step(caller, plan.stored, last, after=[draft.id for draft in ends])
                await self._todos.create_in(tx, [finish])
                added = [*added, finish]
        elif last and (earlier := _list_before(last, added, ends)):
            if last.blocked in ("answer", "approval"):
                problem = f"the plan's last step waits for a person's {last.blocked}"
                raise Conflict(problem, hint=f"give that first: postroom todo show {last.id}")
            await TodoChanges(self._todos, tx).wait_for_more(last.id, earlier, by=caller.name)

        if len(plan.members) + len(added) > MAX_STEPS:
            raise TooLarge(f"a plan may have at most {MAX_STEPS:,} steps")
        taken = {*plan.members, *(ref for ref, _ in names.values())}
        rows = []
        for draft in added:
            ref, digest = names.get(draft.id) or (_choose_ref(draft.todo.title, taken), "")
            taken.add(ref)
            rows.append({"ref": ref, "digest": digest, "todo_id": draft.id})
        await tx.run("plans.add_steps", id=plan.stored.id, rows=rows)
        await tx.run(
            "plans.grow",
            id=plan.stored.id,
            queues={*plan.stored.queues, *(draft.todo.queue for draft in added)},
            start=dump(request.start) if request else None,
            feedback=dump(request.feedback) if request else None,
        )
        await save_requirements(tx, caller, plan.stored.id, plan.requirements.requirements)


async def _group_by_plan(tx: TodoTransaction, caller: Caller, drafts: Sequence[Draft]) -> dict[str, list[Draft]]:
    predecessors = {id for draft in drafts for id in draft.todo.after}
    plan_of: dict[str, str] = dict(await tx.run("plans.of_teams", ids=predecessors))
    groups = defaultdict(list)
    for draft in drafts:
        todo = draft.todo
        plans = {plan_of.get(id) for id in todo.after}
        if todo.plan:
            groups[(await PlanStore(tx).find_of(caller, todo.plan)).id].append(draft)
        elif len(plans) == 1 and (id := plans.pop()) and (todo.revises or not (caller.is_person or caller.run)):
            groups[id].append(draft)
    return groups


async def _open(tx: TodoTransaction, caller: Caller, id: str) -> _OpenPlan:
    store = PlanStore(tx)
    await tx.run("plans.lock_plan", id=id)
    stored = await store.find(caller, id)
    members = await store.members(id)
    refs = {member.todo_id: ref for ref, member in members.items()}
    if last := find_last_step(await store.steps(caller, refs)):
        await Dependencies(tx).mark([last.id])  # now it cannot be completed before the new steps are stored
    steps = await store.steps(caller, refs)
    agents = {stored.created_by, *(step.owner for step in steps), *(step.assignee for step in steps)}
    if caller.role != "admin" and caller.name not in agents:
        raise Forbidden(f"only {stored.created_by}, admins and the agents of its steps may add to plan {id}")
    has_work = any(step.status == "done" for step in steps)
    return _OpenPlan(
        stored=stored,
        members=members,
        steps={step.id: step for step in steps},
        last=find_last_step(steps),
        requirements=RequirementList(stored.requirements, author=caller.name, has_work=has_work),
    )


def _resolve_stored(new: NewSteps, members: Mapping[str, Member]) -> NewSteps:
    """Let the new steps name the stored ones by id."""
    own = {step.ref or step.id or step.title for step in new.steps}
    ids = {ref: member.todo_id for ref, member in members.items() if ref not in own}
    steps = []
    for step in new.steps:
        after = tuple(ids.get(ref, ref) for ref in step.after)
        steps.append(step.model_copy(update={"after": after, "revises": ids.get(step.revises or "", step.revises)}))
    return new.model_copy(update={"steps": steps})


def _start_from_result(plan: _OpenPlan, drafts: Sequence[Draft]) -> None:
    """A step without the plan's earlier result would begin at its base, and lack all that work."""
    own = {draft.id for draft in drafts}
    for draft in drafts:
        if own.isdisjoint(draft.todo.after) and plan.earlier_result:
            if draft.todo.follows:
                raise Invalid("`follows` cannot be used in a plan that already has a result", field="follows")
            after = tuple(dict.fromkeys([*draft.todo.after, *plan.earlier_result]))
            wait_for = draft.todo.wait_for if draft.todo.after else "done"
            draft.todo = draft.todo.model_copy(update={"after": after, "wait_for": wait_for})


def _list_ends(drafts: Sequence[Draft]) -> list[Draft]:
    earlier = {id for draft in drafts for id in draft.todo.after}
    return [draft for draft in drafts if draft.id not in earlier]


def _list_before(last: PlanStep, added: Sequence[Draft], ends: Sequence[Draft]) -> list[str]:
    """Return the new steps that the last one has to wait for. One that only comes after it takes its place."""
    graph = {draft.id: draft.todo.after for draft in added}
    earlier = []
    for draft in ends:
        if last.id not in find_reachable(graph, [draft.id]):
            earlier.append(draft.id)
        elif draft.todo.plan:
            problem = f"a cycle: the plan's last step {last.id} would wait for {draft.todo.title!r}, which is after it"
            raise Invalid(problem, field="after", hint="leave the last step out of `after`")
    return earlier


def _draft_last_step(caller: Caller, plan: StoredPlan, last: PlanStep, *, after: Sequence[str]) -> Draft:
    todo = NewTodo(
        queue=last.queue,
        title="Review the added steps",
        kind=REVISION,
        payload=_FINISH,
        assignee=last.assignee,
        after=(last.id, *after),
        trusted=plan.trusted and caller.may_vouch(last.queue),
    )
    return Draft(todo=todo, created_by=caller.name, repository=caller.repository)


def _choose_ref(title: str, taken: set[str]) -> str:
    ref = title
    number = 1
    while ref in taken:
        number += 1
        ref = f"{title} ({number})"
    return ref
