"""Is a todo still wanted?"""

from collections.abc import Sequence

from postroom.forges.accounts import has_name
from postroom.forges.model import Action
from postroom.sources.settings import Source
from postroom.unattended.issues.decide import external_pulls
from postroom.unattended.issues.model import CATCH_UP, FOLLOW_UPS, SECOND_MS, Work, milliseconds
from postroom.unattended.issues.record import Record


def withdrawal(record: Record, work: Work) -> str:
    """Return why a todo is no longer wanted, or an empty string."""
    if record.tracked:
        return withdrawal(record.tracked, record.tracked.work_of(work.todo))
    if reason := pull_withdrawal(record, work) or issue_withdrawal(record) or _unassignment(record, work):
        return reason
    return external_pulls.withdrawal(record, work) if record.external_pull else ""


def pull_withdrawal(record: Record, work: Work) -> str:
    """Return why the end of our pull request ends a todo. Work that was asked for afterwards or elsewhere goes on."""
    record = record.at_issue
    if overtaken := record.overtaken_by(work.todo):
        work = overtaken[-1]  # a catch-up stands or falls with the original work
    is_from_elsewhere = not record.origin.item and work.todo.source != record.source.name  # such as a schedule
    if record.forge.pull_state in (None, "open") or (is_from_elsewhere and work.todo.kind not in FOLLOW_UPS):
        return ""
    if work.requested_at is not None:
        starts_over = is_after_pull(record, work.requested_at)
    else:
        ended_at = record.pull and record.pull.closed_at
        is_about_pull = work.todo.kind in FOLLOW_UPS and "branch" in work.facts
        starts_over = bool(ended_at and work.todo.created_at >= ended_at and not is_about_pull)
    return "" if starts_over else describe_ending(record)


def issue_withdrawal(record: Record) -> str:
    """Return why the issue wants no work, or an empty string."""
    record = record.at_issue
    issue = record.forge.issue
    item = record.origin.key
    label = record.source.trust.label
    if not item:
        return ""
    if not issue:
        return f"{item} was deleted or transferred"
    if not issue.open:
        return f"{item} was closed"
    needs_no_label = record.external_pull or (record.forge.external_pull and record.source.reviews_pulls)
    if label and not needs_no_label and _lost_label(record, issue.labels):
        return f"the label {label} was removed"
    return ""


def _lost_label(record: Record, labels: Sequence[str]) -> bool:
    """Return whether the trigger label was removed, and nothing else has asked for work since."""
    source = record.source
    label = record.source.trust.label
    if has_name(labels, label):
        return False
    removed_at = None
    is_reassigned = False
    for activity in record.forge.history:
        if activity.action == Action.UNLABELLED and has_name([activity.target], label):
            removed_at = milliseconds(activity.at)
            is_reassigned = False
        elif removed_at and activity.action == Action.ASSIGNED and source.issues.is_agent(activity.target):
            is_reassigned = True
    if is_reassigned and not source.require_label:
        return False
    requested = next((work for work in record.work if work.todo.trusted and work.todo.kind not in FOLLOW_UPS), None)
    if requested:
        labels_then = requested.facts.get("labels") if record.forge.is_complete else None
        if isinstance(labels_then, list) and has_name(list(map(str, labels_then)), label):
            return True  # also if the label itself was deleted, which leaves no activity
        asked_at = requested.todo.created_at
    else:
        asked_at = record.pull.created_at if record.pull else 0
    return removed_at is not None and removed_at + SECOND_MS > asked_at


def _unassignment(record: Record, work: Work) -> str:
    """Return why assigned work ends: the last assignment was removed, and the label does not ask for it either."""
    issue = record.forge.issue
    policy = record.source.issues
    is_unpublished = work.todo.kind == CATCH_UP and not record.pull
    candidates = record.work if is_unpublished else [work]
    if not (issue and any(candidate.was_assigned for candidate in candidates)):
        return ""
    remaining = [name for name in issue.assignees if not policy.accounts or policy.is_agent(name)]
    was_removed = any(activity.action == Action.UNASSIGNED for activity in record.forge.history)
    is_wanted = remaining or has_name(issue.labels, policy.label) or not was_removed
    return "" if is_wanted else f"{record.origin.key} was unassigned"


def is_left_to_finish(source: Source, work: Work, actor: str) -> bool:
    """Return whether an actor's event leaves a todo alone that it would otherwise cancel.

    An agent may close its issue just before it reports the todo as done. A run has no token to do so.
    """
    return (source.issues.is_agent(actor) or source.ignores(actor)) and work.is_started and not work.in_run


def is_after_pull(record: Record, at: int) -> bool:
    """Return whether something happened after our pull request ended, or within that second."""
    pull = record.forge.pull
    stored = record.pull.closed_at if record.pull else None
    ended_at = milliseconds(pull.closed_at) if pull and pull.closed_at else stored
    return ended_at is not None and at >= ended_at


def describe_ending(record: Record) -> str:
    return f"the pull request was {record.forge.pull_state if record.forge.pull else 'deleted'}"
