"""A plan's requirements: each step has its share, and the last step has all of them."""

from collections.abc import Collection, Sequence
from dataclasses import replace

from postroom.core.auth.model import Caller
from postroom.core.db import Transaction
from postroom.core.graph import find_reachable
from postroom.core.requirement_results import RequirementResult, combine, find_latest, mark_shared_tests
from postroom.core.requirements import Requirement, RequirementList, dump_requirements, load_requirements
from postroom.errors import Conflict, Forbidden
from postroom.queue.plans.model import Plan, find_last_step
from postroom.queue.plans.store import PlanStore
from postroom.queue.todos.requests import Draft
from postroom.queue.todos.store import TodoStore


def add_requirements(
    requirements: RequirementList, caller: Caller, items: Sequence[str | int], *, queues: Collection[str]
) -> None:
    """Add to the requirements of a plan in these queues, whose agents will read them."""
    if items and not all(map(caller.may_vouch, queues)):
        raise Forbidden(
            "a run may add requirements only if its `delegate_to` has all queues of the plan", field="requirements"
        )
    requirements.include(items)


def give_shares(requirements: RequirementList, drafts: Sequence[Draft]) -> None:
    """Let new steps have the requirements that they name, and add the new ones to their plan's."""
    for draft in drafts:
        if draft.todo.requirements and not draft.todo.trusted:  # the last step's agent would read them
            raise Forbidden("an untrusted step cannot have requirements", field="requirements")
        draft.requirements = requirements.include(draft.todo.requirements)


async def save_requirements(tx: Transaction, caller: Caller, id: str, requirements: Sequence[Requirement]) -> None:
    """Store a locked plan's requirements, and bring its unfinished steps up to date."""
    if not requirements:
        return
    store = PlanStore(tx)
    [plan] = await store.plans("get", id=id)
    members = await store.members(id)
    last = find_last_step(await store.steps(caller, {member.todo_id: ref for ref, member in members.items()}))
    if last and last.status == "done" and tuple(requirements) != plan.requirements:
        raise Conflict("the plan is finished, so no check would see this", field="requirements", hint="add a step too")
    await tx.run("plans.set_requirements", id=id, requirements=dump_requirements(requirements))
    current = {(requirement.number, requirement.text): requirement for requirement in requirements}
    for todo_id, stored in await tx.run("plans.shares", id=id):
        old = load_requirements(stored)
        new = tuple(current.get((requirement.number, requirement.text), requirement) for requirement in old)
        if last and todo_id == last.id:
            new = tuple(requirements)
        if new != old:
            await TodoStore(tx).set_requirements(todo_id, old=old, new=new)


def list_results(plan: Plan, requirements: Sequence[Requirement]) -> list[RequirementResult]:
    """Return each requirement with its tests, as the latest step that is done has them."""
    if not requirements:
        return []
    after = {step.id: step.after for step in plan.steps}
    works = {step.id: step.work for step in plan.steps if step.work and step.status == "done"}
    of_steps = {id: work.requirements for id, work in works.items()}
    # Once the plan is done, only a check of its result counts.
    outdated = find_reachable(after, [id for id, work in works.items() if work.commit]) if plan.state == "done" else ()
    results = []
    for requirement in requirements:
        latest = find_latest(requirement.number, of_steps, after)
        current = [result.without_observations() if id in outdated else result for id, result in latest.items()]
        results.append(replace(combine(requirement, current), is_pending=not latest and plan.state != "done"))
    return mark_shared_tests(results)
