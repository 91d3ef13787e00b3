"""Decide which stored plan an import continues, and which of its steps are stored already."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from graphlib import TopologicalSorter
from typing import Any

from pydantic_core import from_json

from postroom.core.requirements import Requirement, load_requirements
from postroom.core.text import some_of
from postroom.errors import Conflict
from postroom.queue.plans.model import NewPlan, NewStep
from postroom.queue.plans.resolve import Named
from postroom.queue.plans.store import Member, PlanStore

LIVE = ("running", "stuck")
MAX_NAMED = 10
UPDATABLE = ("title", "payload", "priority", "assignee")
FIELDS = ("queue", "title", "kind", "payload", "priority", "assignee", "subject", "after")


@dataclass(kw_only=True)
class Match:
    """How a stored plan compares with the steps of a request."""

    id: str
    stored: dict[str, Member] = field(default_factory=dict)
    """The steps that both have, by their refs in the request."""
    corrected: dict[str, str] = field(default_factory=dict)
    """Of these, the ones that were changed in the same way on both sides, with their stored refs."""
    replaced: list[str] = field(default_factory=list)
    """The stored refs of cancelled steps whose place a step of the request takes."""
    shares_a_ref: bool = False
    problem: str = ""
    to_cancel: list[str] = field(default_factory=list)
    """The todos whose cancellation would end every problem."""
    can_update: bool = False
    """The problem is in a field that a pending todo may change."""


@dataclass(kw_only=True)
class _Content:
    is_cancelled: bool
    requirements: tuple[Requirement, ...]
    fields: tuple[Any, ...]
    edges: set[tuple[str, str, str]] = field(default_factory=set)


async def identify(store: PlanStore, token: str, new: NewPlan, named: Mapping[str, Named]) -> Match | None:
    """Return the plan with the request's key or title; raise Conflict if the request cannot continue it."""
    separate = "give another key" if new.key else "give a key (--key NAME)"
    if not (match := await _find(store, token, new, named)):
        return None
    if match.problem:
        todos = some_of(match.to_cancel, limit=MAX_NAMED)
        update = "make the same change with `postroom todo update`, or " if match.can_update else ""
        hint = f"{update}cancel {todos}; for a separate plan, {separate}"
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
    titled = await store.ids("by_title", token=token, title=new.title, origin=new.origin)
    for match in sorted([await _compare(store, id, named) for id in titled], key=lambda each: bool(each.problem)):
        # With nothing in common, a title is free again when its plan has ended, and a file's name at once.
        if match.stored or ((match.shares_a_ref or not new.origin) and await _state(store, match) in LIVE):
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
    others = {ref: each for ref, each in members.items() if ref not in same}
    match = Match(id=id, stored=same, shares_a_ref=not members.keys().isdisjoint(named))
    contents = await _read_contents(store, [each.todo_id for each in members.values()] if others else [])
    by_title = {each.step.title: ref for ref, each in named.items() if ref not in members}
    present = {}
    for ref, member in others.items():  # a step without a ref of its own is renamed with its title
        content = contents.get(member.todo_id)
        if name := ref if ref in named else by_title.pop(content.fields[1] if content else "", None):
            present[ref] = name
    ids = {present.get(ref, ref): member.todo_id for ref, member in members.items()}
    cancelled = {
        ref
        for ref, each in members.items()
        if (contents[each.todo_id].is_cancelled if each.todo_id in contents else each.outcome == "cancelled")
    }
    for ref, member in others.items():
        content, step = contents.get(member.todo_id), f"its step {ref!r} ({member.todo_id})"
        if ref not in present:
            match.problem = match.problem or ("" if ref in cancelled else f"{step} is missing here")
        elif content and not (difference := _first_difference(named[present[ref]].step, content, ids)):
            match.stored[present[ref]], match.corrected[present[ref]] = member, ref
        elif ref in cancelled:
            match.replaced.append(ref)
        elif not match.problem:
            match.problem = f"{step} is different here" + (f", in {difference}" if content else "")
            match.can_update = content is not None and difference in UPDATABLE
    corrected = set(match.corrected.values())
    changed = [ref for ref in others if ref not in corrected]
    behind = _find_dependents(match, named, {present[ref] for ref in changed if ref in present})
    in_the_way = [*changed, *(match.corrected.get(ref, ref) for ref in behind)]
    match.to_cancel = [members[ref].todo_id for ref in in_the_way if ref not in cancelled]
    for ref, earlier in _find_dependents(match, named, {present[ref] for ref in match.replaced}).items():
        stored_ref, member = match.corrected.pop(ref, ref), match.stored.pop(ref)
        if stored_ref not in cancelled:
            why = f"its step {stored_ref!r} ({member.todo_id}) still waits for the cancelled {earlier!r}"
            match.problem = match.problem or why
        match.replaced.append(stored_ref)
    return match


def _find_dependents(match: Match, named: Mapping[str, Named], gone: set[str]) -> dict[str, str]:
    """Return the stored steps behind these, each with one that it waits for.

    A stored step waits for a todo, not for a ref, so it cannot stay behind a step that is replaced.
    """
    found = {}
    graph = {ref: each.step.after for ref, each in named.items()} if gone else {}
    for ref in TopologicalSorter(graph).static_order():
        if ref in match.stored and (earlier := gone.intersection(named[ref].step.after)):
            found[ref] = min(earlier)
            gone.add(ref)
    return found


async def _read_contents(store: PlanStore, ids: list[str]) -> dict[str, _Content]:
    contents: dict[str, _Content] = {}
    for id, reason, stored, *fields, after_id, on_failure, wait_for in await store.db.run("plans.contents", ids=ids):
        new = _Content(is_cancelled=reason == "cancelled", requirements=load_requirements(stored), fields=tuple(fields))
        content = contents.setdefault(id, new)
        content.edges |= {(after_id, on_failure, wait_for)} if after_id else set()
    return contents


def _first_difference(step: NewStep, content: _Content, ids: Mapping[str, str]) -> str | None:
    known = {item for requirement in content.requirements for item in (requirement.number, requirement.text)}
    if not known.issuperset(step.requirements):
        return "requirements"
    queue, title, kind, payload, *rest = content.fields
    edges = {(ids.get(each, each), step.on_failure, step.wait_for) for each in step.after}
    said = (step.queue, step.title, step.kind, step.payload, step.priority or 0, step.assignee, step.subject, edges)
    stored = (queue, title, kind, from_json(payload or "null"), *rest, content.edges)
    return next((name for name, one, other in zip(FIELDS, said, stored, strict=True) if one != other), None)


async def _state(store: PlanStore, match: Match) -> str:
    [stored] = await store.plans("get", id=match.id)
    return (await store.summarize(stored, trusted_only=False)).shown


async def _is_cancelled(store: PlanStore, match: Match) -> bool:
    """Return whether the plan has ended, and the request still has one of its cancelled steps."""
    if await _state(store, match) != "cancelled":
        return False
    steps = await store.db.run("plans.steps", ids=[each.todo_id for each in match.stored.values()])
    return "cancelled" in {*(status for *_, status in steps), *(each.outcome for each in match.stored.values())}
