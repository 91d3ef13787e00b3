"""The status comment, rendered from the current state so that a late or repeated edit is never out of date."""

from dataclasses import dataclass

from postroom.issues.publishing import wording
from postroom.issues.publishing.effects import DAEMON, PUBLISH, Message, Publication, Submission
from postroom.issues.publishing.model import REPAIR
from postroom.issues.publishing.origin import Origin
from postroom.issues.publishing.pulls import OwnPulls
from postroom.issues.publishing.wanted import starts_over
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
    page = await todos.find(DAEMON, TodoFilter(subject=origin.subject))
    todo = max(filter(_counts, page.todos), key=_relevance, default=None)
    pull = next(reversed(await OwnPulls(todos.db).of_subject(origin.subject)), None)
    summary = ""
    if pull and pull.closed_at and not (todo and starts_over(todo, pull)):
        state = "merged" if pull.state == "merged" else "the pull request was closed"
    elif not todo:
        state = "done"
    elif todo.state != "done":
        state = "waiting for an answer" if todo.blocked == "answer" else _STATES[todo.shown]
    elif not (state := await _publication_state(todos, todo)):
        state, summary = "done", wording.summary_of(await todos.get(DAEMON, todo.id))
    text = f"Postroom: {state}." + (f"\n\nPull request: {pull.url}" if pull else "")
    return Status(message=Message(text=text, quote=summary), edit_only=not todo or todo.reason == "cancelled")


def _counts(todo: Todo) -> bool:
    """A repair that is no longer needed is cancelled, and the pull request stays ready for review."""
    return bool(todo.source) and is_reported(todo) and (todo.kind, todo.reason) != (REPAIR, "cancelled")


def _relevance(todo: Todo) -> tuple[bool, bool, int]:
    is_open = todo.state != "done" and not todo.reason
    return is_open, is_open and todo.owner is not None, todo.updated_at


async def _publication_state(todos: Todos, todo: Todo) -> str:
    """Return how far a done todo's publication is, or "" if there is nothing to publish."""
    page = await todos.find(DAEMON, TodoFilter.model_construct(queue=OUTBOX, subject=f"{OUTBOX}:{todo.subject}"))
    latest = next((each for each in page.todos if each.kind == PUBLISH), None)
    effect = await todos.get(DAEMON, latest.id) if latest else None
    if not effect or Submission.model_validate_json(effect.payload or "").todo_id != todo.id:
        return ""
    if effect.state != "done":
        return "done, but not published" if effect.reason else "done, publishing"
    publication = Publication.model_validate_json(effect.result or "")
    return {
        "opened": "ready for review",
        "updated": "ready for review",
        "unchanged": "done, without changes",
        "diverged": "done, but not published",
        "withdrawn": f"not published, because {publication.reason}",
        "skipped": "",
    }[publication.outcome]
