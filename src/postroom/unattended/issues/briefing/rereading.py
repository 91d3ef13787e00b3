"""Read a waiting todo's comments again at its start, since they may have been edited or deleted."""

import hashlib
from collections.abc import Mapping, Sequence
from typing import Any

from postroom.forges import feedback_text
from postroom.forges.model import Activity
from postroom.sources.polling.model import Poll
from postroom.sources.providers.provider import prose
from postroom.sources.rules import append_text
from postroom.unattended.issues import state
from postroom.unattended.issues.decisions import Decline, Skip
from postroom.unattended.issues.model import FEEDBACK, MENTION, Work, WorkRequest
from postroom.unattended.issues.record import Record


def digest_of(activity: Activity) -> str:
    return hashlib.sha256(activity.full_text.encode()).hexdigest()[:16]


async def reread(poll: Poll, record: Record, work: Work) -> Decline | dict[str, Any] | None:
    """Return why a todo has no request left, or its new payload, or None if it is current.

    A mention's edits arrive as events, which say whether they are trusted. One on a pull request may be a line
    comment, which has another id there than in the history.
    """
    view = record.forge
    todo = work.todo
    is_mention = todo.kind == MENTION and view.issue and not view.issue.ref.pull
    if not (todo.kind == FEEDBACK or (is_mention and record.source.polls(record.origin.repository))):
        return None
    requests = [
        request
        for request in record.requests_of(todo.id)
        if request.source == record.source.name and request.kind != "label"
    ]
    current = await _current_remarks(poll, record, requests)
    if requests and not any(remark.full_text for remark in current.values()):
        return Decline(Skip.REQUEST_DELETED, "the comment that asked for it was deleted")
    if is_mention:
        return None
    return _rebuild_payload(work, requests, current)


async def _current_remarks(poll: Poll, record: Record, requests: Sequence[WorkRequest]) -> dict[str, Activity]:
    """Return the remarks of those requests that still exist, by key, oldest first."""
    keys = {request.key for request in requests}
    current = {}
    for remark in state.all_remarks(record.forge):
        key = state.request_key(record, remark)
        if key in keys:
            current[key] = await state.visible(poll, remark)
    return current


def _rebuild_payload(
    work: Work, requests: Sequence[WorkRequest], current: Mapping[str, Activity]
) -> dict[str, Any] | None:
    """Return a follow-up's payload with the present text of its remarks, or None if none of them has changed."""
    in_payload = [request for request in requests if request.disposition != "answered" and not request.is_pending]
    if all(_is_unchanged(request, current.get(request.key)) for request in in_payload):
        return None  # a person may have edited the todo instead
    keys = {request.key for request in in_payload}
    payload = {**work.facts, "text": ""}
    for key, remark in current.items():
        if key in keys and remark.full_text:
            payload = append_text(payload, {**payload, "text": feedback_text.remark(remark)})
    return None if payload["text"] == prose(work.facts, "text") else payload


def _is_unchanged(request: WorkRequest, remark: Activity | None) -> bool:
    return remark is not None and request.digest in ("", digest_of(remark))
