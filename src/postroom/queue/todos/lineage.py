"""Reads what comes before a todo, for the check of its work."""

import json
from collections.abc import Mapping, Sequence
from dataclasses import replace

from postroom.core.check_requests import Handover, Lineage
from postroom.core.db import Database, Transaction
from postroom.core.graph import find_reachable
from postroom.core.plans import PlanStart
from postroom.core.work import Checkout, Work


async def read_lineage(db: Database | Transaction, todo_id: str, *, accepts_forks: bool = False) -> Lineage:
    """A runner `accepts_forks`, since it confines their code. A check in a terminal has the user's rights."""
    ancestors = {id for (id,) in await db.run("lineage.ancestors", todo_id=todo_id)}
    plans = await db.run("lineage.plan", todo_id=todo_id)
    ref, plan_id, title, checkout, start, is_last_step = plans[0] if plans else ("", None, "", None, "", False)
    plan_start = PlanStart(**json.loads(start)) if start else None
    origin = Checkout(**json.loads(checkout)) if checkout else None
    revised = {id for (id,) in await db.run("lineage.revised", todo_id=todo_id)}
    ids = sorted(ancestors)
    if plans:
        ids += [id for (id,) in await db.run("lineage.follow_ups", ids=ids) if id not in ancestors]

    after: dict[str, list[str]] = {}
    for id, after_id in await db.run("lineage.edges", ids=ids):
        after.setdefault(id, []).append(after_id)
    handovers = []
    for id, is_trusted, stored, name, is_merged, of_plan in await db.run("lineage.handovers", ids=ids):
        work = Work.from_json(json.loads(stored))
        name = name if name and is_trusted else ""  # a stranger's text must not reach an agent
        if accepts_forks:
            work = replace(work, unapproved=[])
        if not is_trusted and work.commit and work.verdict != "unchanged":
            work = replace(work, unapproved=[id])
        handovers.append(
            Handover(
                todo_id=id,
                plan_id=of_plan,
                is_trusted=bool(is_trusted),
                work=work,
                name=name,
                is_merged=bool(is_merged),
                is_revised=id in revised,
            )
        )
    handovers = _withhold(_mark_merged(handovers, after), after)
    return Lineage(
        name=ref,
        predecessors=[handover for handover in handovers if handover.todo_id in ancestors],
        follow_ups=[handover for handover in handovers if handover.todo_id not in ancestors],
        after=after,
        origin=plan_start.checkout if plan_start else origin,
        plan_id=plan_id,
        plan_title=title,
        plan_start=plan_start,
        awaits_start=start is None,
        is_last_step=bool(is_last_step),
    )


def _mark_merged(handovers: list[Handover], after: Mapping[str, Sequence[str]]) -> list[Handover]:
    """A merged pull request has brought the earlier steps in its repository along. People have accepted that code."""
    merged: set[tuple[str, str | None]] = set()
    for handover in handovers:
        if handover.is_merged:
            ids = [handover.todo_id, *find_reachable(after, [handover.todo_id])]
            merged.update((id, handover.work.repository) for id in ids)
    result = []
    for handover in handovers:
        if (handover.todo_id, handover.work.repository) in merged:
            handover = replace(handover, is_merged=True, work=replace(handover.work, unapproved=[]))
        result.append(handover)
    return result


def _withhold(handovers: list[Handover], after: Mapping[str, Sequence[str]]) -> list[Handover]:
    """Distrust unapproved work, and that of the later steps in its repository, which may have merged it."""
    sources = [handover for handover in handovers if handover.work.unapproved]
    if not sources:
        return handovers
    result = []
    for handover in handovers:
        work = handover.work
        included = {handover.todo_id, *find_reachable(after, [handover.todo_id])}
        ids = [
            source.todo_id
            for source in sources
            if source.todo_id in included and source.work.repository == work.repository
        ]
        if ids and not handover.is_merged:
            handover = replace(handover, is_trusted=False, work=replace(work, unapproved=ids))
        result.append(handover)
    return result
