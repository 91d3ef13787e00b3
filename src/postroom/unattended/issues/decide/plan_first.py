"""The second label, with which an issue gets a plan before any code."""

from postroom.core.db import Database
from postroom.forges.accounts import has_name
from postroom.queue.todos.model import Todo
from postroom.sources.trust import plan_label_for
from postroom.unattended.issues.model import ISSUE
from postroom.unattended.issues.record import PushMode, Record
from postroom.unattended.runners.gates.model import needs_plan
from postroom.unattended.runners.gates.service import Gates
from postroom.unattended.runners.start_decision import PlanRequest


def read_plan_request(record: Record, todo: Todo) -> PlanRequest | None:
    """Return what the label asks for. A new request for the whole issue needs its own plan, unlike a follow-up."""
    issue = record.at_issue.forge.issue
    label = plan_label_for(record.at_issue.source.trust.label)
    if not (issue and has_name(issue.labels, label)) or record.destination.mode is PushMode.UPDATE:
        return None
    return "own" if todo.kind == ISSUE else "any"


async def lacks_plan(db: Database, record: Record, todo: Todo) -> bool:
    """Return whether a label holds finished work back. The todo must have its questions."""
    request = read_plan_request(record, todo)
    return bool(request) and needs_plan(await Gates(db).list_for(todo.thread), todo, request)
