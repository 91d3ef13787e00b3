"""The second label, with which an issue gets a plan before any code."""

from postroom.core.db import Database
from postroom.issues.model import ISSUE, PushMode, Record
from postroom.queue.todos.model import Todo
from postroom.runners.gates.model import last_plan
from postroom.runners.gates.service import Gates
from postroom.sources.trust import has_name, plan_label_for


async def lacks_plan(db: Database, record: Record, todo: Todo) -> bool:
    """Return whether the label asks for a plan that is not approved. The todo must have its questions.

    Follow-ups go on with the subject's plan. A new request for the whole issue needs one of its own.
    """
    issue = record.at_issue.forge.issue
    label = plan_label_for(record.at_issue.source.trust.label)
    if not (issue and has_name(issue.labels, label)) or record.destination.mode is PushMode.UPDATE:
        return False
    plan = last_plan(await Gates(db).list_for(todo.thread))
    if not (plan and plan.is_passed):
        return True
    return todo.kind == ISSUE and not plan.belongs_to(todo)
