"""Decide which stored plan an import continues, and which of its steps are stored already."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from pydantic_core import from_json

from postroom.errors import Conflict
from postroom.queue.plans.model import NewPlan, NewStep
from postroom.queue.plans.resolve import Named
from postroom.queue.plans.store import Member, PlanStore


@dataclass(kw_only=True)
class Match:
    """How a stored plan compares with the steps of a request."""

    id: str
    size: int = 0
    """How many steps the stored plan has."""
    stored: dict[str, Member] = field(default_factory=dict)
    """The steps that both have, by their refs in the request."""
    mended: dict[str, str] = field(default_factory=dict)
    """Of these, the ones that were changed in the same way on both sides, with their stored refs."""
    problem: str = ""


@dataclass(kw_only=True)
class _Content:
    is_cancelled: bool
    fields: tuple[Any, ...]
    edges: set[tuple[str, str, str]] = field(default_factory=set)


async def identify(store: PlanStore, token: str, new: NewPlan, named: Mapping[str, Named]) -> Match | None:
    """Return the plan with the request's key or title; raise Conflict if the request cannot continue it."""
    separate = "give another key" if new.key else "give a key (--key NAME)"
    if not (match := await _find(store, token, new, named)):
        return None
    if match.problem:
        hint = f"change the todo likewise with `postroom todo update`, or cancel it; for a separate plan, {separate}"
        raise Conflict(f"this is the stored plan {match.id}, but {match.problem}", hint=hint)
    if new.reuse and await _is_cancelled(store, match):
        raise Conflict(f"this is the plan {match.id}, which was cancelled", hint=f"to start it again, {separate}")
    return match


async def _find(store: PlanStore, token: str, new: NewPlan, named: Mapping[str, Named]) -> Match | None:
    if new.key:
        found = await store.ids("by_key", token=token, key=new.key)
        return await _compare(store, found[0], named) if found else None
    if not new.reuse:
        return None
    for id in await store.ids("by_title", token=token, title=new.title, origin=new.origin):
        match = await _compare(store, id, named)
        if match.stored and not (match.problem and 2 * len(match.stored) < match.size):  # else the title was used again
            return match
    digests = [each.digest for each in named.values()]
    for id in await store.ids("by_steps", token=token, digests=digests) if new.origin else ():
        if (match := await _compare(store, id, named)).problem or match.stored.keys() != named.keys():
            [other] = await store.plans("get", id=id)
            hint = f"to continue that one, add --title {other.title!r}; for a separate plan, add --key NAME"
            raise Conflict(f"this plan has no title, and shares steps with the stored plan {id}", hint=hint)
        return match
    return None


async def _compare(store: PlanStore, id: str, named: Mapping[str, Named]) -> Match:
    members = await store.members(id)
    same = {ref: each for ref, each in members.items() if ref in named and named[ref].digest == each.digest}
    match, others = (
        Match(id=id, size=len(members), stored=same),
        {ref: each for ref, each in members.items() if ref not in same},
    )
    contents = await _read_contents(store, [each.todo_id for each in others.values()])
    by_title = {each.step.title: ref for ref, each in named.items() if ref not in members}
    present = {}
    for ref, member in others.items():  # a step without a ref of its own is renamed with its title
        content = contents.get(member.todo_id)
        if name := ref if ref in named else by_title.pop(content.fields[1] if content else "", None):
            present[ref] = name
    ids = {present.get(ref, ref): member.todo_id for ref, member in members.items()}
    for ref, member in others.items():
        content = contents.get(member.todo_id)
        if ref not in present:
            if not (content.is_cancelled if content else member.outcome == "cancelled"):
                match.problem = match.problem or f"its step {ref!r} ({member.todo_id}) is missing here"
        elif content and _says_the_same(named[present[ref]].step, content, ids):
            match.stored[present[ref]], match.mended[present[ref]] = member, ref
        else:
            match.problem = match.problem or f"its step {ref!r} ({member.todo_id}) is different here"
    return match


async def _read_contents(store: PlanStore, ids: list[str]) -> dict[str, _Content]:
    contents: dict[str, _Content] = {}
    for id, reason, *fields, after_id, on_failure, wait_for in await store.db.run("plans.contents", ids=ids):
        content = contents.setdefault(id, _Content(is_cancelled=reason == "cancelled", fields=tuple(fields)))
        content.edges |= {(after_id, on_failure, wait_for)} if after_id else set()
    return contents


def _says_the_same(step: NewStep, content: _Content, ids: Mapping[str, str]) -> bool:
    queue, title, kind, payload, *rest = content.fields
    said = (step.queue, step.title, step.kind, step.payload, step.priority or 0, step.assignee, step.subject)
    edges = {(ids.get(each, each), step.on_failure, step.wait_for) for each in step.after}
    return said == (queue, title, kind, from_json(payload or "null"), *rest) and edges == content.edges


async def _is_cancelled(store: PlanStore, match: Match) -> bool:
    """Return whether the plan has ended, and the request still has one of its cancelled steps."""
    [stored] = await store.plans("get", id=match.id)
    if (await store.summarize(stored, trusted_only=False)).shown != "cancelled":
        return False
    steps = await store.db.run("plans.steps", ids=[each.todo_id for each in match.stored.values()])
    return "cancelled" in {*(status for *_, status in steps), *(each.outcome for each in match.stored.values())}
