"""The status comment, rendered from the current state so that a late or repeated edit is never out of date."""

from dataclasses import dataclass

from postroom.issues.publishing import wording
from postroom.issues.publishing.effects import DAEMON, PUBLISH, Message, Publication, Submission
from postroom.issues.publishing.model import REPAIR, OwnPull
from postroom.issues.publishing.origin import Origin
from postroom.issues.publishing.pulls import OwnPulls
from postroom.issues.store import IssueStore
from postroom.queue.queues.model import OUTBOX
from postroom.queue.todos.model import Todo, TodoFilter
from postroom.queue.todos.service import Todos

_STATES = {
    "waiting": "queued",
    "running": "working on it",
    "failed": "an attempt failed, and another will follow",
    "dead": "failed",
    "cancelled": "cancelled",
}


@dataclass(frozen=True, kw_only=True)
class Status:
    message: Message
    edit_only: bool
    """Not worth a comment where there is none yet."""


def is_reported(todo: Todo) -> bool:
    """Untrusted authors cannot make Postroom write, until somebody approves or claims their todo."""
    return todo.trusted or todo.owner is not None


async def read_status(todos: Todos, origin: Origin) -> Status:
    """Describe a subject by its active todo, or else by the one that ended last."""
    work = [each.todo for each in await IssueStore(todos.db, origin.source).work(origin.subject)]
    todo = max(
        (each for each in work if each.subject == origin.subject and _counts(each)), key=_relevance, default=None
    )
    pulls = await OwnPulls(todos.db).of_subject(origin.subject)
    pull = max(reversed(pulls), key=lambda each: each.state == "open", default=None)
    state, summary = "done", ""
    if todo and todo.state != "done":
        state = "waiting for an answer" if todo.blocked == "answer" else _STATES[todo.shown]
    elif todo and not (state := await _publication_state(todos, todo, has_pull=bool(pull and pull.state == "open"))):
        state, summary = "done", wording.summary_of(todo)
    # The end of the pull request has cancelled all work but that which was asked for afterwards.
    goes_on = pull and todo and todo.reason != "cancelled" and (not todo.is_finished or _began_after(todo, pull))
    if pull and pull.closed_at and not goes_on:
        state, summary = "merged" if pull.state == "merged" else "the pull request was closed", ""
    text = f"Postroom: {state}." + (f"\n\nPull request: {pull.url}" if pull else "")
    return Status(message=Message(text=text, quote=summary), edit_only=not todo or todo.reason == "cancelled")


def _began_after(todo: Todo, pull: OwnPull) -> bool:
    return todo.updated_at > (pull.closed_at or 0) and todo.id != pull.todo_id


def _counts(todo: Todo) -> bool:
    """A repair that is no longer needed is cancelled, and the pull request stays ready for review."""
    return bool(todo.source) and is_reported(todo) and (todo.kind, todo.reason) != (REPAIR, "cancelled")


def _relevance(todo: Todo) -> tuple[bool, bool, int]:
    is_open = todo.state != "done" and not todo.reason
    return is_open, is_open and todo.owner is not None, todo.created_at if todo.dismissed_at else todo.updated_at


async def _publication_state(todos: Todos, todo: Todo, *, has_pull: bool) -> str:
    """Return how far a done todo's publication is, or "" if there is nothing to publish."""
    page = await todos.find(DAEMON, TodoFilter.model_construct(queue=OUTBOX, subject=f"{OUTBOX}:{todo.subject}"))
    latest = next((each for each in page.todos if each.kind == PUBLISH), None)
    effect = await todos.get(DAEMON, latest.id) if latest else None
    if not effect or Submission.model_validate_json(effect.payload or "").todo_id != todo.id:
        return ""
    if effect.state != "done":
        return "done, but not published" if effect.reason else "done, publishing"
    publication = Publication.model_validate_json(effect.result or "")
    if has_pull and publication.outcome == "unchanged":
        return "the agent did not repair the pull request" if todo.kind == REPAIR else "ready for review"
    return {
        "opened": "ready for review",
        "updated": "ready for review",
        "unchanged": "done, without changes",
        "diverged": "done, but not published",
        "withdrawn": f"not published, because {publication.reason}",
        "skipped": "",
    }[publication.outcome]
