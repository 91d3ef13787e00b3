"""Is an event a new request, and may its work start now?"""

from collections.abc import Sequence

from postroom.forges.accounts import has_name
from postroom.forges.model import Action, Activity
from postroom.queue.todos.model import Todo
from postroom.queue.todos.requests import NewTodo
from postroom.sources.model import Facts
from postroom.sources.providers.provider import prose, text
from postroom.sources.settings import Source
from postroom.unattended.issues.decide.ending import issue_withdrawal
from postroom.unattended.issues.model import FOLLOW_UPS, ISSUE, MENTION, REVIEW, Work
from postroom.unattended.issues.origin import Origin, facts_of
from postroom.unattended.issues.pulls.model import OwnPull
from postroom.unattended.issues.record import Record


def exceeds_open_pull_request_limit(source: Source, pulls: Sequence[OwnPull], others: int) -> bool:
    """Return whether a subject would open one pull request too many, beside the `others` of its repository."""
    limit = source.max_open_pull_requests
    return bool(limit and others >= limit) and not any(pull.state == "open" for pull in pulls)


def is_exempt_from_limit(source: Source, origin: Origin, todo: Todo) -> bool:
    """Return whether a todo is about a pull request that is open already, which the limit does not hold up."""
    is_review = source.reviews_pulls and todo.kind == REVIEW
    return bool(
        (source.takes_pulls or source.repair_authors or is_review) and origin.item and facts_of(todo).get("ref")
    )


def is_beginning(record: Record, work: Work) -> bool:
    """Return whether a todo is to bring an issue's pull request, and not to continue anything."""
    issue = record.forge.issue
    return bool(issue and not issue.ref.pull) and record.forge.pull_state != "open" and work.todo.kind not in FOLLOW_UPS


def waits_for_blockers(record: Record, work: Work) -> bool:
    """Return whether a todo waits for its issue's blockers.

    A mention asks for something now, whatever blocks the issue.
    """
    return record.source.wait_for_blockers and is_beginning(record, work) and work.todo.kind != MENTION


def yields_to_pull_requests(record: Record, work: Work, *, yielded_at: int | None) -> bool:
    """Return whether another person's pull request goes first. A label set again after we said so overrules it."""
    labelled_at = [
        request.decided_at for request in record.requests.values() if request.kind == "label" and request.todo_id
    ]
    is_overruled = yielded_at and max(labelled_at, default=0) > yielded_at
    return record.source.yield_to_pull_requests and is_beginning(record, work) and not is_overruled


def is_repeat(record: Record, event: Facts, new: NewTodo) -> bool:
    """Return whether a preset's todo for an event would start again what is under way or finished."""
    source = record.source
    issue = event.issue
    if new.kind == MENTION and issue.did(Action.EDITED, Action.COMMENT_EDITED):
        return any(text(work.facts, "item") == event.item for work in record.work)
    if new.kind == MENTION and issue.did(Action.COMMENT):  # the conversation takes it
        earlier = [work for work in record.work if not (source.reviews_pulls and work.todo.kind == REVIEW)]
        is_ours = has_name(issue.labels, source.trust.label) and any(work.todo.trusted for work in earlier)
        return source.responds and is_ours
    if new.kind != ISSUE:
        return False
    if issue_withdrawal(record):
        return True
    issue_todos = [work for work in record.work if work.todo.kind == ISSUE]
    live = next((work for work in issue_todos if work.is_live), None)
    if live and not live.is_started:
        return False  # the event only updates it
    if not source.issues.is_request(issue):
        return bool(issue_todos) or source.require_label
    return live is not None and all(prose(live.facts, name) == prose(new.payload, name) for name in ("title", "text"))


def is_over_daily_limit(source: Source, work: Sequence[Work]) -> bool:
    """Return whether the daily limit is reached, so that a further todo needs approval."""
    return source.is_tracker and sum(item.counts_today for item in work) >= source.todos_per_issue


def current_label_activity(record: Record) -> Activity | None:
    """Return the activity that gave an open issue the trigger label that it has now."""
    issue = record.forge.issue
    label = record.source.trust.label
    if not (issue and issue.open and has_name(issue.labels, label)):
        return None
    added = (activity for activity in reversed(record.forge.history) if activity.action == Action.LABELLED)
    return next((activity for activity in added if has_name([activity.target], label)), None)
