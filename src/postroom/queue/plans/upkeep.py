"""Tell creators that their plans have ended or are stuck, and delete the plans whose todos are gone."""

import time
from collections.abc import Sequence
from functools import partial

from postroom.core.db import Change, Transaction
from postroom.core.plans import TASK
from postroom.core.text import printable
from postroom.core.work import Work
from postroom.mail.messages.model import NewMessage
from postroom.mail.messages.store import MessageStore
from postroom.queue.plans.result import PlanResult
from postroom.queue.plans.service import Plans
from postroom.queue.plans.store import PlanStore
from postroom.queue.todos.service import Todos

CLEAN_INTERVAL_S = 600.0
MAX_VERDICTS = 10
MAX_WARNING = 150
MAX_RESULT = 1000
"""These keep the notice within the size of a message."""
NEWS = {
    "done": "has finished",
    "failed": "has finished, but not every step succeeded",
    "stuck": "is stuck behind a step that did not succeed. Retry that step to go on",
}


class PlanUpkeep:
    """A transition only marks its plan, since counting the steps each time would make long plans quadratic."""

    def __init__(self, todos: Todos, plans: Plans) -> None:
        self.db = todos.db
        self._plans = plans
        self.cleaned_at = -CLEAN_INTERVAL_S
        todos.transitions.on_linked.append(_mark_changed)
        todos.retention.before_delete.append(_save_outcomes)

    async def tick(self) -> None:
        """Safe to run on several daemons at once."""
        for id in await PlanStore(self.db).ids("changed"):
            results = await self._plans.read_results(id)  # this runs git, which no transaction should wait for
            self.db.signals.publish(await self.db.transaction(partial(_notify, id, results)))
        if time.monotonic() - self.cleaned_at >= CLEAN_INTERVAL_S:
            self.cleaned_at = time.monotonic()
            await self.db.run("plans.delete_empty")


async def _mark_changed(tx: Transaction, todo_ids: Sequence[str]) -> None:
    await tx.run("plans.mark_changed", ids=todo_ids)


async def _save_outcomes(tx: Transaction, todo_ids: Sequence[str]) -> None:
    await tx.run("plans.save_outcomes", ids=todo_ids)


async def _describe_verdicts(tx: Transaction, id: str) -> str:
    """Return a line for each step that has a verdict, newest first, if any agent of the plan has a check."""
    works = {todo_id: work for todo_id, stored in await tx.run("plans.works", id=id) if (work := Work.load(stored))}
    if not any(work.check for work in works.values()):
        return ""
    lines = []
    for todo_id, work in list(works.items())[:MAX_VERDICTS]:
        lines.append(f"{todo_id} by {work.agent}: {work.label}; {work.revision or 'no commit'}")
        lines += [f"⚠️ {_shorten(warning)}" for warning in work.warnings[:MAX_VERDICTS]]
    lines.append(f"For all verdicts: postroom plan show {id}")
    return printable("".join(f"\n{line}" for line in lines))


def _shorten(text: str, most: int = MAX_WARNING) -> str:
    """A long warning begins with the names of tests, and ends with what is wrong with them."""
    if len(text) <= most:
        return text
    half = most // 2
    return f"{text[:half]}[…]{text[-half:]}"


def _describe_results(results: Sequence[PlanResult], id: str) -> str:
    lines = []
    for result in results[:MAX_VERDICTS]:
        lines.append(_shorten(result.text, MAX_RESULT))
        lines += [f"⚠️ {_shorten(warning)}" for warning in result.warnings[:MAX_VERDICTS]]
    lines.append(f"For all results, verdicts and warnings: postroom plan show {id}")
    return printable("".join(f"\n{line}" for line in lines))


async def _notify(id: str, results: Sequence[PlanResult] | None, tx: Transaction) -> list[Change]:
    """`results` is None if the plan was not done a moment ago."""
    store = PlanStore(tx)
    if not (notified := await store.ids("take_change", id=id)):
        return []
    [stored] = await store.plans("get", id=id)
    plan = await store.summarize(stored, trusted_only=True)  # its creator may be a runner's agent
    if plan.state == "done" and results is None:
        await tx.run("plans.restore_change", id=id)
        return []
    await tx.run("plans.set_notified", id=id, state=plan.state)
    if plan.state in ("running", *notified):
        return []
    recipient = plan.created_by
    if stored.task and (leads := await store.ids("assignee", id=id, ref=TASK)):
        if plan.state == "done":  # the lead has just finished it
            return []
        if plan.counts == {"cancelled": 1}:  # the lead has either not begun, or has been told to stop
            return []
        [recipient] = leads
    counts = ", ".join(f"{count} {status}" for status, count in sorted(plan.counts.items()))
    body = f"The plan {id} {NEWS[plan.state]}. Steps: {counts}.\n{plan.title}"
    body += _describe_results(results, id) if results and plan.state == "done" else await _describe_verdicts(tx, id)
    return await MessageStore(tx).send(
        NewMessage(recipient=recipient, kind="status.update", body=body, correlation_id=id)
    )
