"""Carry out the decisions about comments and reviews, and store each one's disposition."""

from dataclasses import dataclass, replace

from postroom.forges.feedback import asks_for_changes
from postroom.forges.model import Verdict
from postroom.mail.messages.model import MAX_BODY, NewMessage
from postroom.mail.messages.store import MessageStore
from postroom.queue.todos.changes import TodoChanges
from postroom.queue.todos.service import Todos
from postroom.queue.todos.transitions import TodoTransaction
from postroom.unattended.issues import decide
from postroom.unattended.issues.briefing.rereading import digest_of
from postroom.unattended.issues.continuation.follow_ups import FollowUps
from postroom.unattended.issues.decisions import Answer, Decline, FollowUp, Join, Mail, Review, Stop
from postroom.unattended.issues.forge_view import Remark
from postroom.unattended.issues.model import Disposition, Work, WorkRequest, milliseconds
from postroom.unattended.issues.notices import wording
from postroom.unattended.issues.notices.replies import Replies
from postroom.unattended.issues.origin import Origin
from postroom.unattended.issues.pulls.model import OwnPull
from postroom.unattended.issues.pulls.store import OwnPulls
from postroom.unattended.issues.record import Record
from postroom.unattended.issues.store import IssueStore

MAIL_KIND = "issue.comment"


@dataclass(frozen=True, kw_only=True)
class RemarkHandler:
    """Acts on comments and reviews.

    Works in the caller's transaction, which has locked the subject and loaded the record.
    """

    todos: Todos
    replies: Replies
    follow_ups: FollowUps

    async def handle(self, tx: TodoTransaction, record: Record, remark: Remark, *, event_id: str) -> bool:
        """Give a remark its disposition. Return whether more than that has changed."""
        activity = remark.activity
        earlier = record.requests.get(remark.key)
        is_new = not (earlier or decide.screen(record, remark))
        if is_new and record.pull and not remark.is_bot:
            await _note_person(tx, record.pull, remark)
        if is_new and remark.on_pull and activity.verdict == Verdict.APPROVED:
            await self.follow_ups.notify(tx, record, f"{activity.actor} approved {wording.name_of(record)}")
        awaits_approval = False
        match decide.remark(record, remark):
            case Decline(reason=reason, tells_author=tells_author):
                if tells_author:
                    await self.replies.say(tx, record.origin, f"Postroom has not started, because {reason}.")
                request = request_for(record, remark, "declined", reason=reason)
            case Stop():
                await self.follow_ups.stop(tx, record, has_unaddressed_review=True)
                request = request_for(record, remark, "declined", reason="the automatic rounds are used up")
            case Answer(work):
                by = f"{record.source.name}:{activity.actor}"
                is_answer = await TodoChanges(self.todos, tx).answer(work.todo.id, activity.text, by=by)
                request = request_for(record, remark, "answered" if is_answer else "joined", todo_id=work.todo.id)
                request = replace(request, is_pending=not is_answer)
            case Join(work):
                awaits_approval = not work.todo.trusted
                request = replace(request_for(record, remark, "joined", todo_id=work.todo.id), is_pending=True)
            case Mail(work):
                if earlier and earlier.message_id:
                    return False
                request = request_for(record, remark, "joined", todo_id=work.todo.id)
                request = replace(request, is_pending=True, message_id=await _mail(tx, remark, work))
            case FollowUp() | Review() as decision:
                if isinstance(decision, Review):
                    todo_id = await self.follow_ups.for_review(tx, record, remark, decision, event_id=event_id)
                else:
                    todo_id = await self.follow_ups.for_remark(tx, record, remark, decision, event_id=event_id)
                awaits_approval = decision.needs_approval
                request = request_for(
                    record, remark, "joined" if record.find_work(todo_id) else "started", todo_id=todo_id
                )
        await self._store(tx, record, remark, request)
        is_first_remark = all(other.kind == "label" for other in record.requests_of(request.todo_id))
        if awaits_approval and is_first_remark:
            await self.replies.say(tx, _place_of(record, remark), wording.awaits_approval(record, str(request.todo_id)))
        return is_new or request.disposition != "declined"

    async def include(self, tx: TodoTransaction, record: Record, remark: Remark, *, todo_id: str) -> None:
        """Record that the task of a starting run has a remark, which therefore needs no other way to the agent."""
        if remark.is_bot or not isinstance(decide.remark(record, remark), Join | Mail | FollowUp):
            return
        earlier = record.requests.get(remark.key)
        if earlier and earlier.message_id:
            tx.changes += await MessageStore(tx).cancel(earlier.message_id, None)
        if record.pull and not earlier:
            await _note_person(tx, record.pull, remark)
        await self._store(tx, record, remark, request_for(record, remark, "joined", todo_id=todo_id))

    async def _store(self, tx: TodoTransaction, record: Record, remark: Remark, request: WorkRequest) -> None:
        await IssueStore(tx, record.source.name).set_disposition(request)
        if record.source.responds and request.disposition != "declined" and remark.key not in record.requests:
            await self.replies.react(tx, _place_of(record, remark), remark.activity.action, remark.activity.key)


async def _note_person(tx: TodoTransaction, pull: OwnPull, remark: Remark) -> None:
    """Renew our pull request's automatic follow-ups. While it is approved, its conflicts are repaired first."""
    pulls = OwnPulls(tx)
    await pulls.reset_rounds(pull)
    verdict = remark.activity.verdict
    if remark.on_pull and verdict in (Verdict.APPROVED, Verdict.CHANGES_REQUESTED):
        await pulls.set_precedence(pull, 1 if verdict == Verdict.APPROVED else 0)


def _place_of(record: Record, remark: Remark) -> Origin:
    return record.origin.at_pull(remark.activity.issue.ref.number) if remark.on_pull else record.origin


def request_for(
    record: Record, remark: Remark, disposition: Disposition, *, reason: str = "", todo_id: str | None = None
) -> WorkRequest:
    """Return the row that stores a remark's disposition."""
    activity = remark.activity
    return WorkRequest(
        source=record.source.name,
        key=remark.key,
        subject=record.origin.subject,
        kind="review" if asks_for_changes(activity) else "comment",
        on_pull=remark.on_pull,
        actor=activity.actor,
        made_at=milliseconds(activity.at),
        url=activity.url,
        disposition=disposition,
        reason=reason,
        todo_id=todo_id,
        action=Verdict.APPROVED.value if activity.verdict == Verdict.APPROVED else activity.action.value,
        digest=digest_of(activity),
    )


async def _mail(tx: TodoTransaction, remark: Remark, work: Work) -> str | None:
    """Return the message's id. A remark that is too long for a message waits for the end of the attempt."""
    body = wording.mail(remark, work.todo)
    if len(body.encode()) > MAX_BODY:
        return None
    new = NewMessage(sender="postroom", recipient=work.todo.owner, kind=MAIL_KIND, body=body)
    tx.changes += await MessageStore(tx).send(new)
    return new.id
