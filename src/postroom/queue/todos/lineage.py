"""Reads what comes before a todo, for the check of its work."""

import json

from postroom.core.check_requests import Handover, Lineage
from postroom.core.db import Database, Transaction
from postroom.core.work import Checkout, Work


async def read_lineage(db: Database | Transaction, todo_id: str) -> Lineage:
    ancestors = {id for (id,) in await db.run("lineage.ancestors", todo_id=todo_id)}
    plans = await db.run("lineage.plan", todo_id=todo_id)
    ref, checkout, is_last_step = plans[0] if plans else ("", None, False)
    ids = sorted(ancestors)
    if plans:
        ids += [id for (id,) in await db.run("lineage.follow_ups", ids=ids) if id not in ancestors]

    after: dict[str, list[str]] = {}
    for id, after_id in await db.run("lineage.edges", ids=ids):
        after.setdefault(id, []).append(after_id)
    handovers = []
    for id, is_trusted, stored, name in await db.run("lineage.handovers", ids=ids):
        work = Work.from_json(json.loads(stored))
        name = name if name and is_trusted else ""  # a stranger's text must not reach an agent
        handovers.append(Handover(todo_id=id, is_trusted=bool(is_trusted), work=work, name=name))
    return Lineage(
        name=ref,
        predecessors=[handover for handover in handovers if handover.todo_id in ancestors],
        follow_ups=[handover for handover in handovers if handover.todo_id not in ancestors],
        after=after,
        origin=Checkout(**json.loads(checkout)) if checkout else None,
        is_last_step=bool(is_last_step),
    )
