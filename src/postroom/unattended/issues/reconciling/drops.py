"""Report the requests that have ended with a cancelled todo, each of them once."""

from collections import defaultdict
from collections.abc import Sequence

from postroom.queue.todos.transitions import TodoTransaction
from postroom.unattended.issues import decide, state
from postroom.unattended.issues.decide.dropped import requests_in
from postroom.unattended.issues.model import FEEDBACK, WorkRequest
from postroom.unattended.issues.notices.dropped import write_notices
from postroom.unattended.issues.notices.replies import Replies
from postroom.unattended.issues.record import Record
from postroom.unattended.issues.store import IssueStore


async def report(
    tx: TodoTransaction, replies: Replies, record: Record, *, cut_off: Sequence[WorkRequest], read_at: int
) -> None:
    """Post the notices. The `cut_off` requests were just declined, and `read_at` is when the forge was read."""
    by_reason: defaultdict[str, list[WorkRequest]] = defaultdict(list)
    for work in reversed(record.work):
        if work.todo.reason != "cancelled":
            continue
        requests = [request for request in requests_in(record, work) if _is_due(record, request)]
        reason = decide.withdrawal(record, work)
        if not requests or (not reason and work.todo.updated_at >= read_at):
            continue  # the next reconciliation will see why it was cancelled
        await IssueStore(tx, record.source.name).mark_drops_handled([request.key for request in requests])
        if work.todo.kind == FEEDBACK:  # whoever has deleted a comment wants no reply
            present = {state.request_key(record, remark) for remark in state.all_remarks(record.forge)}
            requests = [request for request in requests if request.key in present]
        if not reason and work.todo.kind == FEEDBACK and not record.external_pull:
            reason = "the work was cancelled"
        if reason:
            by_reason[reason] += requests
    for request in cut_off:
        by_reason[request.reason].append(request)
    for reason, requests in by_reason.items():
        for notice in write_notices(record, requests, reason):
            await replies.comment(tx, notice.origin, notice.message)


def _is_due(record: Record, request: WorkRequest) -> bool:
    """A pending request gets a new disposition instead, and one from another source is reported there."""
    return request.source == record.source.name and not (request.is_pending or request.is_drop_handled)
