"""Check the references of a new plan, and turn its steps into todos."""

import hashlib
import json
from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass

from postroom.core.ids import new_id
from postroom.errors import Conflict, Invalid
from postroom.queue.plans.model import NewPlan, NewStep, NewSteps
from postroom.queue.plans.store import Member
from postroom.queue.todos.dependencies import check_graph
from postroom.queue.todos.requests import NewTodo


@dataclass(kw_only=True, slots=True)
class Named:
    """A step with its queue filled in."""

    step: NewStep
    digest: str
    """Of everything that the step says, so that it is recognized in another import."""


def name_steps(new: NewPlan | NewSteps) -> dict[str, Named]:
    """Return the steps by ref; raise Invalid for a missing queue, a duplicate or unknown ref, or a cycle."""
    named: dict[str, Named] = {}
    titles: Counter[str] = Counter()
    keys = set()
    for place, step in enumerate(new.steps):
        if not (ref := step.ref or step.id):
            titles[step.title] += 1
            ref = step.title if titles[step.title] == 1 else f"{step.title} ({titles[step.title]})"
        step.queue = step.queue or new.queue
        step = step.including_revised()
        if step.plan:
            raise Invalid(f"the step {ref!r} cannot name a plan of its own", field=f"steps.{place}.plan")
        if ref in named:
            raise Invalid(f"two steps are called {ref!r}", field=f"steps.{place}.ref")
        if not step.queue:
            raise Invalid(f"neither the step {ref!r} nor the plan names a queue", field=f"steps.{place}.queue")
        if step.idempotency_key and (step.queue, step.idempotency_key) in keys:
            raise Invalid("two steps have this key", field=f"steps.{place}.idempotency_key")
        keys.add((step.queue, step.idempotency_key))
        content = step.model_dump(exclude_defaults=True, exclude={"id", "ref"}) | {"after": sorted(step.after)}
        digest = hashlib.sha256(json.dumps([ref, content], sort_keys=True).encode()).hexdigest()[:32]
        named[ref] = Named(step=step, digest=digest)
    for place, (ref, each) in enumerate(named.items()):
        for other in each.step.after:
            if titles[other] > 1:
                raise Invalid(f"several steps have the title {other!r}; give them refs", field=f"steps.{place}.after")
            if other not in named and not other.startswith("td_"):
                raise Invalid(
                    f"{ref!r} comes after {other!r}, which is not a step of the plan", field=f"steps.{place}.after"
                )
    check_graph({ref: each.step.after for ref, each in named.items()})
    return named


def new_todos(named: Mapping[str, Named], stored: Mapping[str, Member]) -> dict[str, NewTodo]:
    """Return the steps that are not stored yet. `stored` has the others, by their present refs."""
    ids = {ref: stored[ref].todo_id if ref in stored else new_id("td") for ref in named}
    deleted = {ref: member.outcome for ref, member in stored.items() if member.outcome}
    todos: dict[str, NewTodo] = {}
    for ref, each in named.items():
        if ref in stored:
            continue
        for other in each.step.after:
            if deleted.get(other, "done") != "done" and each.step.on_failure != "run":
                raise Conflict(f"{ref!r} comes after {other!r}, which did not succeed and has been deleted")
        after = tuple(ids.get(other, other) for other in each.step.after if other not in deleted)
        revised = ids.get(each.step.revises or "", each.step.revises)
        todos[ref] = each.step.model_copy(update={"id": ids[ref], "ref": None, "after": after, "revises": revised})
    return todos
