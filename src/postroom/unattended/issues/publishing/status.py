"""The status comment, rendered from the current state so that a late or repeated edit is never out of date."""

from dataclasses import dataclass

from postroom.queue.queues.model import OUTBOX
from postroom.queue.todos.rows import read_todo
from postroom.queue.todos.service import Todos
from postroom.unattended.issues.decide.parts import list_parts
from postroom.unattended.issues.effects import Message
from postroom.unattended.issues.ledger.model import WaitCause
from postroom.unattended.issues.ledger.store import Ledger
from postroom.unattended.issues.ledger.subject_status import UNFINISHED, status_of
from postroom.unattended.issues.ledger.waits import Waits
from postroom.unattended.issues.origin import Origin
from postroom.unattended.issues.pulls.store import OwnPulls


@dataclass(frozen=True, kw_only=True)
class Status:
    """The present text of a status comment."""

    message: Message
    edit_only: bool
    """Not worth a comment where there is none yet."""


async def read_status(todos: Todos, origin: Origin, waits: Waits) -> Status:
    db = todos.db
    subject = origin.subject
    rows = [read_todo(row) for row in await db.run("ledger.todos", subjects=[subject, f"{OUTBOX}:{subject}"])]
    work = [todo for todo in rows if todo.queue != OUTBOX]
    effects = [todo for todo in rows if todo.queue == OUTBOX]
    pulls = await OwnPulls(db).of_subject(subject)
    entry = await Ledger(db).get(subject)
    status = await waits.explain_in_comment(status_of(work, effects, pulls, entry), entry)
    text = f"Postroom: {status.state}."
    todo = status.todo
    if status.waits_for:
        text += f" It waits for {status.waits_for}."
    if todo and status.wait_cause is WaitCause.BROKEN_BASE:
        text += f" To start anyway, run `postroom runner start {todo.id}`."
    if parts := list_parts(pulls):
        text += "\n\nParts:\n" + "".join(f"\n- {part.url} ({part.state})" for part in parts)
        if parts[-1].remaining and status.state != UNFINISHED:
            text += "\n- more to come"
    elif status.pull:
        text += f"\n\nPull request: {status.pull.url}"
    edit_only = not todo or todo.reason == "cancelled"
    return Status(message=Message(text=text, quote=status.summary), edit_only=edit_only)
