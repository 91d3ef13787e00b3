"""The status of a subject, as the status comment and the list of issues show it."""

from collections.abc import Sequence
from dataclasses import dataclass

from postroom.core.markup import clip
from postroom.queue.todos.model import Todo
from postroom.unattended.issues import results
from postroom.unattended.issues.decide.turns import TURN_HOURS
from postroom.unattended.issues.effects import Publication, Submission
from postroom.unattended.issues.ledger.model import LedgerEntry, WaitCause
from postroom.unattended.issues.model import FEEDBACK, REPAIR, REVIEW
from postroom.unattended.issues.pulls.model import OwnPull
from postroom.unattended.runners.model import TAKE

UNFINISHED = "a part is merged, and the rest is not begun"
READY = "ready for review"
_VERDICTS = {
    "": READY,
    "passes": READY,
    "fails": "published, but the check fails on its merge",
    "fails_with_base": "published, but the check fails, and the base fails too",
    "no_verdict": "published, but the check gives no verdict",
}
_STATES = {
    "waiting": "queued",
    "running": "working on it",
    "failed": "an attempt failed, and another will follow",
    "dead": "failed",
    "cancelled": "cancelled",
}


def is_reported(todo: Todo) -> bool:
    """Return whether a todo's progress is posted.

    Untrusted authors cannot make Postroom write, until somebody approves or claims their todo.
    """
    return todo.trusted or todo.owner is not None


@dataclass(frozen=True, kw_only=True)
class SubjectStatus:
    """A subject's state in words, and what it waits for."""

    state: str
    todo: Todo | None
    pull: OwnPull | None
    waits_for: str = ""
    wait_cause: WaitCause | None = None
    wait_detail: str = ""
    """More about the cause, which only admins may read."""
    approval: str = ""
    """The reply that approves its plan or more spending, if it waits for that."""
    is_held: bool = False
    summary: str = ""


def status_of(
    work: Sequence[Todo], publications: Sequence[Todo], pulls: Sequence[OwnPull], entry: LedgerEntry | None
) -> SubjectStatus:
    """Describe a subject by its active todo, or else by the one that ended last."""
    pull = _current_pull(pulls)
    has_pull = bool(pull and pull.state == "open")
    verdict = pull.verdict if pull and has_pull else ""
    counted = [todo for todo in work if _counts(todo, has_pull=has_pull)]
    counted.sort(key=lambda todo: todo.id, reverse=True)
    todo = max(counted, key=_relevance, default=None)
    if pull and pull.closed_at and not (todo and _outlives(todo, pull)):
        if pull.state != "merged":
            return SubjectStatus(state="the pull request was closed", todo=todo, pull=pull)
        return SubjectStatus(state=UNFINISHED if pull.remaining else "merged", todo=todo, pull=pull)
    is_at_rest = all(other.is_finished for other in counted) and not (entry and entry.hold)
    if pull and pull.waits_behind and is_at_rest:
        return SubjectStatus(
            state="published, but it has a conflict",
            todo=todo,
            pull=pull,
            waits_for=_describe_turn(pull),
            wait_cause=WaitCause.TURN,
        )
    if not todo:
        return SubjectStatus(state=_VERDICTS[verdict] if has_pull else "done", todo=None, pull=pull)
    if entry and entry.waiting_id == todo.id and not todo.is_finished:
        cause = WaitCause(entry.wait_cause) if entry.wait_cause else None
        return SubjectStatus(state="queued", todo=todo, pull=pull, waits_for=entry.waits_for, wait_cause=cause)
    if todo.state != "done":
        state = "waiting for an answer" if todo.blocked == "answer" else _STATES[todo.shown]
        reason = (todo.note or "").strip().partition("\n")[0] if todo.shown == "failed" else ""
        return SubjectStatus(state=state, todo=todo, pull=pull, summary=clip(reason, results.MAX_REASON))
    effect = max(publications, key=lambda publication: publication.id, default=None)
    if effect and effect.reason and entry and entry.hold:
        return SubjectStatus(
            state="held", todo=todo, pull=pull, waits_for=f"a person, since {entry.held_for}", is_held=True
        )
    if state := _publication_state(todo, effect, has_pull=has_pull, verdict=verdict):
        return SubjectStatus(state=state, todo=todo, pull=pull)
    return SubjectStatus(state="done", todo=todo, pull=pull, summary=results.summary_of(todo))


def _describe_turn(pull: OwnPull) -> str:
    return (
        f"its turn, after {pull.waits_behind}, which changes the same files. Postroom resolves such conflicts one at "
        f"a time, and goes on when the repaired pull request is merged or has waited for {TURN_HOURS} hours. "
        "To have this pull request repaired first, approve it or comment on it"
    )


def _current_pull(pulls: Sequence[OwnPull]) -> OwnPull | None:
    """Return the latest open pull request, or else the latest one."""
    candidates = [pull for pull in pulls if pull.state == "open"] or pulls
    return candidates[-1] if candidates else None


def _outlives(todo: Todo, pull: OwnPull) -> bool:
    """Return whether a todo was asked for after the end of a pull request, which has cancelled all other work."""
    if todo.reason == "cancelled":
        return False
    if not todo.is_finished:
        return True
    return todo.updated_at > (pull.closed_at or 0) and todo.id != pull.todo_id


def _counts(todo: Todo, *, has_pull: bool) -> bool:
    """Return whether a todo can decide the subject's state.

    A follow-up that is no longer needed is cancelled, and the pull request stays ready for review.
    """
    is_dropped = todo.reason == "cancelled" and (
        todo.kind in (REPAIR, TAKE) or (todo.kind in (FEEDBACK, REVIEW) and has_pull)
    )
    return is_reported(todo) and not is_dropped


def _relevance(todo: Todo) -> tuple[bool, bool, int]:
    """Rank open todos over finished ones, then those that have an owner, then the latest."""
    is_open = todo.state != "done" and not todo.reason
    return is_open, is_open and todo.owner is not None, todo.created_at if todo.dismissed_at else todo.updated_at


def _publication_state(todo: Todo, effect: Todo | None, *, has_pull: bool, verdict: str) -> str:
    """Return how far a done todo's publication is, or "" if there is nothing to publish."""
    if not effect or Submission.model_validate_json(effect.payload or "").todo_id != todo.id:
        return ""
    if effect.state != "done":
        return "done, but not published" if effect.reason else "done, publishing"
    publication = Publication.model_validate_json(effect.result or "")
    if publication.fails_check and publication.outcome == "pushed":
        return "pushed to this pull request, whose check still fails"
    if publication.fails_check and not verdict:
        return _VERDICTS["fails_with_base"]
    if has_pull and publication.outcome in ("unchanged", "reviewed"):
        return "the agent did not repair the pull request" if todo.kind == REPAIR else _VERDICTS[verdict]
    return {
        "opened": _VERDICTS[verdict],
        "updated": _VERDICTS[verdict],
        "pushed": "done, and pushed to this pull request",
        "reviewed": "reviewed",
        "unchanged": "done, without changes",
        "diverged": "done, but not published",
        "redone": "done, but not published",
        "withdrawn": f"not published, because {publication.reason}",
        "skipped": "",
    }[publication.outcome]
