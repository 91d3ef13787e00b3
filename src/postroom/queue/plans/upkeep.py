"""Tell creators that their plans have ended or are stuck, and delete the plans whose todos are gone."""

import time
from collections.abc import Sequence
from functools import partial

from postroom.agents.messages.model import NewMessage
from postroom.agents.messages.store import MessageStore
from postroom.core.db import Change, Transaction
from postroom.queue.plans.store import PlanStore
from postroom.queue.todos.service import Todos

CLEAN_INTERVAL_S = 600.0
NEWS = {
    "done": "has finished",
    "failed": "has finished, but not every step succeeded",
    "stuck": "is stuck behind a step that did not succeed. Retry that step to go on",
}


class PlanUpkeep:
    """A transition only marks its plan, since counting the steps each time would make long plans quadratic."""

    def __init__(self, todos: Todos) -> None:
        self.db = todos.db
        self.cleaned_at = -CLEAN_INTERVAL_S
        todos.transitions.on_linked.append(_mark_changed)
        todos.retention.before_delete.append(_save_outcomes)

    async def tick(self) -> None:
        """Safe to run on several daemons at once."""
        for id in await PlanStore(self.db).ids("changed"):
            self.db.signals.publish(await self.db.transaction(partial(_notify, id)))
        if time.monotonic() - self.cleaned_at >= CLEAN_INTERVAL_S:
            self.cleaned_at = time.monotonic()
            await self.db.run("plans.delete_empty")


async def _mark_changed(tx: Transaction, todo_ids: Sequence[str]) -> None:
    await tx.run("plans.mark_changed", ids=todo_ids)


async def _save_outcomes(tx: Transaction, todo_ids: Sequence[str]) -> None:
    await tx.run("plans.save_outcomes", ids=todo_ids)


async def _notify(id: str, tx: Transaction) -> list[Change]:
    store = PlanStore(tx)
    if not (notified := await store.ids("take_change", id=id)):
        return []
    [stored] = await store.plans("get", id=id)
    plan = await store.summarize(stored, trusted_only=True)  # its creator may be a runner's agent
    await tx.run("plans.set_notified", id=id, state=plan.state)
    if plan.state in ("running", *notified):
        return []
    counts = ", ".join(f"{count} {status}" for status, count in sorted(plan.counts.items()))
    body = f"The plan {id} {NEWS[plan.state]}. Steps: {counts}.\n{plan.title}"
    return await MessageStore(tx).send(
        NewMessage(recipient=plan.created_by, kind="status.update", body=body, correlation_id=id)
    )
