"""Create the todos that continue a subject's work, and count the automatic ones."""

import re
from collections.abc import Mapping
from dataclasses import dataclass

from postroom.forges import feedback_text
from postroom.queue.notifications.model import Item, excerpt
from postroom.queue.notifications.service import Notifications
from postroom.queue.todos.changes import TodoChanges
from postroom.queue.todos.requests import Draft, NewTodo
from postroom.queue.todos.service import Todos
from postroom.queue.todos.transitions import TodoTransaction
from postroom.sources.intake import Intake, RuleTodo
from postroom.sources.rules import fit_key
from postroom.unattended.issues import decide
from postroom.unattended.issues.continuation import merges
from postroom.unattended.issues.decide import parts
from postroom.unattended.issues.decisions import Decline, FollowUp, Review
from postroom.unattended.issues.forge_view import Remark
from postroom.unattended.issues.ledger.store import Ledger
from postroom.unattended.issues.model import FEEDBACK, PART, REPAIR, REVIEW
from postroom.unattended.issues.notices import wording
from postroom.unattended.issues.notices.replies import Replies
from postroom.unattended.issues.pulls.model import OwnPull
from postroom.unattended.issues.pulls.store import OwnPulls
from postroom.unattended.issues.record import Record
from postroom.unattended.issues.store import IssueStore


@dataclass(frozen=True, kw_only=True)
class FollowUps:
    """Creates follow-up todos. Works in the caller's transaction. The queue of `queue_of` exists."""

    todos: Todos
    replies: Replies
    notifications: Notifications

    async def for_remark(
        self, tx: TodoTransaction, record: Record, remark: Remark, decision: FollowUp, *, event_id: str
    ) -> str:
        """Return the id of the follow-up that has the remark's text."""
        await _count_round(tx, record, decision)
        activity = remark.activity
        name = wording.name_of(record, on_pull=remark.on_pull)
        facts = {"text": feedback_text.remark(activity), "url": activity.url or activity.issue.url}
        if commit := decide.approved_commit(record, remark):
            facts["ref"] = commit
        title = f"Respond to the request on {name}" if commit else f"Address the feedback on {name}"
        new = _new_todo(record, FEEDBACK, title, facts, on_pull=remark.on_pull)
        new = new.model_copy(update={"trusted": not decision.needs_approval})
        planned = RuleTodo(event_id=event_id, source=record.source.name, rule=FEEDBACK, todo=new, appends=True)
        [link] = await Intake(self.todos, tx).receive([planned])
        return link.id

    async def for_review(
        self, tx: TodoTransaction, record: Record, remark: Remark, decision: Review, *, event_id: str
    ) -> str:
        """Return the id of the todo for a review. It has the kind and the key of the rule `review-requested`."""
        name = wording.name_of(record, on_pull=remark.on_pull)
        facts = {"url": decision.pull.url, "ref": decision.pull.head_sha, "reviewer": decision.reviewer}
        new = _new_todo(record, REVIEW, f"Review {name}", facts, on_pull=remark.on_pull)
        key = fit_key(f"{record.source.provider}:{name}:review:{decision.reviewer}")
        new = new.model_copy(update={"idempotency_key": key, "trusted": not decision.needs_approval})
        planned = RuleTodo(event_id=event_id, source=record.source.name, rule=REVIEW, todo=new, appends=False)
        [link] = await Intake(self.todos, tx).receive([planned])
        return link.id

    async def for_defects(
        self, tx: TodoTransaction, record: Record, decision: FollowUp, *, reports: Mapping[str, str]
    ) -> None:
        """Create or update the repair of the pull request's head. `reports` are the failures' logs by check id."""
        assert record.pull
        await _count_round(tx, record, decision)
        name = record.source.name
        failures = decide.failures(record)
        await IssueStore(tx, name).mark_handled(record.pull, decide.defects(record))
        url = next((check.url for check in failures if re.match("https?://", check.url)), record.pull.url)
        facts = {"text": wording.repair(record, failures, reports), "url": url, "ref": record.forge.head}
        new = _new_todo(record, REPAIR, wording.repair_title(record, failures), facts, on_pull=True)
        await self.todos.create_in(tx, [Draft(todo=new, created_by=f"source:{name}", source=name)], replace=True)

    async def for_next_part(self, tx: TodoTransaction, record: Record) -> None:
        """Create the todo for what a merged part has left, or say why there is none."""
        pull = record.pull
        origin = record.origin
        ledger = Ledger(tx)
        if not (pull and pull.remaining):
            return
        pulls = await OwnPulls(tx).of_subject(origin.subject)
        decision = parts.next_part(record, pulls)
        if not decision:
            return
        await IssueStore(tx, origin.source).mark_handled(pull, parts.decision_keys(record))
        if isinstance(decision, Decline):
            await merges.record_state(TodoChanges(self.todos, tx), origin.subject, "closed")
            notice = wording.unfinished(decision.reason, pull.remaining, can_reopen=parts.awaits_reopening(record))
            await self.replies.comment(tx, origin, notice)
            await self.notify(tx, record, f"{origin.name} is left unfinished, since {decision.reason}")
            return
        number = parts.number_after(pulls)
        entry = await ledger.get(origin.subject)
        await ledger.set_branch(origin.subject, parts.name_branch(pull.branch, number))
        title = f"{(entry.title if entry else pull.title)[:400]} (part {number})"
        new = _new_todo(record, PART, title, {"text": wording.next_part(pull)}, on_pull=False)
        await self.todos.create_in(tx, [Draft(todo=new, created_by=f"source:{origin.source}", source=origin.source)])

    async def stop(self, tx: TodoTransaction, record: Record, *, has_unaddressed_review: bool = False) -> None:
        """Wait for a person, and say so once. `has_unaddressed_review` is about a bot's review."""
        pull = record.pull
        pulls = OwnPulls(tx)
        assert pull
        if not pull.stopped_at:
            await pulls.set_stopped(pull, is_stopped=True)
            await self.replies.say(tx, record.origin.at_pull(pull.number), wording.stopped(pull))
            await self.notify(tx, record, f"{wording.name_of(record)} stopped after {wording.used_up(pull)}")
        if has_unaddressed_review:
            await IssueStore(tx, pull.source).mark_handled(pull, [unaddressed_review_key(await pulls.lock(pull))])

    async def notify(self, tx: TodoTransaction, record: Record, headline: str) -> None:
        """Send the notification `pull_request`."""
        assert record.pull
        await self.notifications.add(tx, [pull_notification(record.pull, headline)])


def pull_notification(pull: OwnPull, headline: str) -> Item:
    return Item(
        event="pull_request",
        headline=excerpt(headline, 120),
        detail=f"{excerpt(pull.title, 120)}\n{pull.url}",
        path=f"/todos/{pull.todo_id}",
        queue=pull.queue,
    )


def unaddressed_review_key(pull: OwnPull) -> str:
    """Return the key of a stop that left a bot's review unaddressed. Passing checks do not end such a stop."""
    return f"unheard@{pull.stopped_at}"


def queue_of(record: Record) -> str:
    """Return the queue for a subject's follow-ups."""
    if record.pull:
        return record.pull.queue
    if record.work:
        return record.work[0].todo.queue
    return record.source.queue


async def _count_round(tx: TodoTransaction, record: Record, decision: FollowUp) -> None:
    if decision.takes_round and record.pull:
        await OwnPulls(tx).count_round(record.pull)
    if decision.takes_conflict_repair and record.pull:
        await OwnPulls(tx).count_conflict_repair(record.pull)


def _new_todo(record: Record, kind: str, title: str, facts: dict[str, str], *, on_pull: bool) -> NewTodo:
    """Return a follow-up with the assignee and priority of the last published todo, or else of the newest one."""
    pull = record.pull
    origin = record.origin
    previous = record.find_work(pull.todo_id) if pull else None
    if not previous and record.work:
        previous = record.work[0]
    about = {"number": origin.item}
    if pull and on_pull:
        about = {"number": wording.number_of(record), "branch": pull.branch}
    is_open = record.forge.pull_state == "open"
    return NewTodo(
        queue=queue_of(record),
        kind=kind,
        title=title[:500],
        payload={"repository": origin.repository, **about, **facts},
        subject=origin.subject,
        idempotency_key=fit_key(f"{origin.source}:{wording.name_of(record) if is_open else origin.subject}:{kind}"),
        assignee=previous.todo.assignee if previous else None,
        priority=previous.todo.priority if previous else None,
    )
