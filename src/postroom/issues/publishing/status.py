"""The status comment, rendered from the current state so that a late or repeated edit is never out of date."""

from dataclasses import dataclass

from postroom.issues.effects import Message
from postroom.issues.ledger.standing import UNFINISHED, standing_of
from postroom.issues.ledger.store import Ledger
from postroom.issues.origin import Origin
from postroom.issues.parts import list_parts
from postroom.issues.pulls.store import OwnPulls
from postroom.queue.queues.model import OUTBOX
from postroom.queue.todos.model import Todo
from postroom.queue.todos.service import Todos
from postroom.runners.base_pauses import BasePauses


@dataclass(frozen=True, kw_only=True)
class Status:
    """The present text of a status comment."""

    message: Message
    edit_only: bool
    """Not worth a comment where there is none yet."""


async def read_status(todos: Todos, origin: Origin, base_pauses: BasePauses) -> Status:
    db = todos.db
    subject = origin.subject
    rows = [Todo(*row) for row in await db.run("ledger.todos", subjects=[subject, f"{OUTBOX}:{subject}"])]
    work = [todo for todo in rows if todo.queue != OUTBOX]
    effects = [todo for todo in rows if todo.queue == OUTBOX]
    pulls = await OwnPulls(db).of_subject(subject)
    standing = standing_of(work, effects, pulls, await Ledger(db).get(subject))
    text = f"Postroom: {standing.state}."
    quote = standing.summary
    todo = standing.todo
    if standing.waits_for:
        text += f" It waits for {standing.waits_for}."
    elif todo and todo.shown == "waiting" and (reason := await base_pauses.reason_for(todo, origin.repository)):
        text += " The checks are broken on the base branch, and work starts by itself once they are repaired."
        text += f" To start anyway, run `postroom runner start {todo.id}`."
        quote = reason
    if parts := list_parts(pulls):
        text += "\n\nParts:\n" + "".join(f"\n- {part.url} ({part.state})" for part in parts)
        if parts[-1].remaining and standing.state != UNFINISHED:
            text += "\n- more to come"
    elif standing.pull:
        text += f"\n\nPull request: {standing.pull.url}"
    edit_only = not todo or todo.reason == "cancelled"
    return Status(message=Message(text=text, quote=quote), edit_only=edit_only)
