"""Which requests end without being carried out, and who has to be told?"""

from collections.abc import Iterable

from postroom.forges.accounts import has_bot_name, has_name
from postroom.forges.feedback import asks_for_changes
from postroom.forges.model import Action
from postroom.unattended.issues.decide import external_pulls
from postroom.unattended.issues.decide.remarks import screen
from postroom.unattended.issues.decisions import Skip
from postroom.unattended.issues.forge_view import Remark
from postroom.unattended.issues.model import FEEDBACK, ISSUE, Work, WorkRequest, milliseconds
from postroom.unattended.issues.record import Record


def requests_in(record: Record, work: Work) -> list[WorkRequest]:
    """Return the requests that are lost if a todo's work is never published."""
    last_published = record.find_work(record.pull.todo_id) if record.pull else None
    published_until = last_published.completed_at if last_published else 0
    overtaken = [other for other in record.overtaken_by(work.todo) if other.completed_at > published_until]
    return [request for other in [*reversed(overtaken), work] for request in record.requests_of(other.todo.id)]


def worth_a_notice(record: Record, requests: Iterable[WorkRequest]) -> list[WorkRequest]:
    """Return what trusted people have asked for in words. The status comment covers an issue's own todo."""

    def is_worth_it(request: WorkRequest) -> bool:
        work = record.find_work(request.todo_id)
        is_praise = request.kind == "comment" and request.action == "approved"
        is_bot = has_name(record.source.bots, request.actor) or has_bot_name(request.actor)
        is_in_status = request.kind == "label" or bool(work and work.todo.kind == ISSUE)
        may_be_strangers = bool(work and not work.todo.trusted and work.todo.kind != FEEDBACK)
        return not (is_praise or is_bot or is_in_status or may_be_strangers or request.disposition == "answered")

    return list(filter(is_worth_it, requests))


def find_cut_off(record: Record, remark: Remark) -> str:
    """Return why a remark that asked for work in time will reach no agent, or an empty string.

    A remark that Postroom has not taken up yet must clearly be a request, unlike "Thanks, merging".
    """
    declined = screen(record, remark)
    if remark.is_bot or not declined or declined.cause not in (Skip.NO_OPEN_PULL, Skip.ISSUE_WITHDRAWN):
        return ""
    if remark.key in record.requests:
        return declined.reason
    activity = remark.activity
    is_review = remark.on_pull and asks_for_changes(activity)
    is_request = is_review or bool(external_pulls.mentioned(record.source, activity.full_text, record.forge.account))
    return declined.reason if is_request and milliseconds(activity.at) <= _ended_at(record) else ""


def _ended_at(record: Record) -> int:
    """Return when the pull request or the issue was last closed, or lost the label."""
    pull = record.forge.pull
    times = [pull.closed_at] if pull and pull.closed_at else []
    for activity in record.at_issue.forge.history:
        lost_label = activity.action == Action.UNLABELLED and has_name([activity.target], record.source.trust.label)
        if lost_label or activity.action in (Action.CLOSED, Action.MERGED):
            times.append(activity.at)
    return max(map(milliseconds, times), default=0)
