"""Carry out what an event does to the work on its issue or thread: cancel, answer, update, approve, or add to it."""

from dataclasses import replace
from functools import cached_property

from postroom.forges.accounts import has_name
from postroom.forges.feedback import is_own
from postroom.forges.model import Action
from postroom.queue.todos.changes import TodoChanges
from postroom.queue.todos.requests import Draft, NewTodo
from postroom.queue.todos.service import Todos
from postroom.queue.todos.transitions import TodoTransaction
from postroom.sources.arrival import Arrival
from postroom.sources.intake import Intake, RuleTodo, plan
from postroom.sources.model import EventTodo, Facts
from postroom.sources.priorities import priority_of
from postroom.sources.providers.provider import prose, text
from postroom.sources.rules import Decision, make_payload
from postroom.sources.store import WebhookStore
from postroom.unattended.issues import decide
from postroom.unattended.issues.events import priorities
from postroom.unattended.issues.events.event_state import record_of, remark_of
from postroom.unattended.issues.model import ISSUE, MENTION, PART, SECOND_MS, Disposition, Work, WorkRequest
from postroom.unattended.issues.notices.replies import Replies
from postroom.unattended.issues.notices.wording import label_awaits_approval
from postroom.unattended.issues.origin import parse_origin
from postroom.unattended.issues.record import Record
from postroom.unattended.issues.state import comment_key
from postroom.unattended.issues.store import IssueStore, request_reconcile

AGAIN = ":again"
"""Ends the key of a second event for a label whose first one release 0.3 judged by outdated facts."""
COVERED = ("item", "title", "text", "ref")
"""A label approves this issue or pull request with its current text and commit, and none of its comments."""


class Lifecycle:
    """Applies one new event, inside its transaction."""

    def __init__(self, todos: Todos, tx: TodoTransaction, event: Arrival, *, replies: Replies) -> None:
        self.todos = todos
        self.tx = tx
        self.replies = replies
        self.store = WebhookStore(tx)
        self.issues = IssueStore(tx, event.source.name)
        self.changes = TodoChanges(todos, tx)
        self.source = event.source
        self.event_id = event.id
        self.key = event.genuine.key
        self.facts = event.genuine.facts
        self.actor = f"{self.source.name}:{self.facts.provenance.actor}"
        self.is_followed = self.source.is_tracker and self.source.is_followed
        self.notes: list[str] = []
        """What happened besides the rules, for the event's `decision`."""

    @cached_property
    def visible(self) -> Facts:
        """The facts without hidden comments."""
        return self.source.visible(self.facts)

    @property
    def sets_label(self) -> bool:
        """Whether the event has added the trigger label."""
        return self.facts.issue.did(Action.LABELLED) and has_name(self.facts.issue.added, self.source.trust.label)

    def only_creates(self, planned: list[RuleTodo]) -> bool:
        """Return whether, on an issue without earlier todos, `apply` would create these todos and do nothing else."""
        issue = self.facts.issue
        if priority_of([*issue.labels, issue.priority], self.source.priorities):
            return False
        is_special = self.source.trust.approves(self.facts.provenance) or (self.is_followed and self.sets_label)
        record = record_of(self.source, self.facts, [])
        return not (is_special or any(self._is_repeat(todo, record) for todo in planned))

    async def apply(self, decision: Decision) -> list[EventTodo]:
        """Return the todos that the event has created or given new content."""
        facts = self.facts
        if any(is_own(action, facts.text) for action in facts.issue.actions):
            return []
        await self.issues.lock(facts.subject)
        earlier = await self.issues.work(facts.subject)
        has_other_host = self.source.is_tracker and not self.source.is_forge  # which makes some of the todos
        if not has_other_host:
            earlier = [work for work in earlier if work.todo.source == self.source.name]
        record = record_of(self.source, facts, earlier)
        await self._cancel(record)
        is_answer = await self._answer(record)
        links = [] if is_answer else await self._create(decision, record)
        if not links and facts.issue.did(Action.EDITED, Action.COMMENT_EDITED):
            links = await self._update(earlier)
        if links or (earlier and facts.issue.did(Action.LABELLED, Action.UNLABELLED)):
            issue = facts.issue
            await priorities.apply(self.changes, self.source, facts.subject, labels=issue.labels, name=issue.priority)
        if self.notes:
            summary = ", ".join(dict.fromkeys([*(link.rule for link in links), *self.notes]))
            await self.store.decide_again(self.event_id, facts.kind, facts.title, summary)
        if self.is_followed and facts.issue.did(Action.COMMENT) and not self.source.polls(facts.repository):
            for _, subject, _ in await self.issues.subjects_of(facts.repository, [facts.number]):
                await request_reconcile(self.tx, subject)
        return links

    async def _cancel(self, record: Record) -> None:
        is_reopened = self.facts.issue.did(Action.CLOSED) and not self.facts.issue.is_closed
        for work in record.live:
            is_spared = decide.is_left_to_finish(self.source, work, self.facts.author)
            if is_spared or not work.is_about(self.facts.subject):
                continue
            if is_reopened and work.todo.kind == PART and not self.source.is_forge:
                continue  # the code host may have seen the reopening first, and would not start the part again
            if reason := decide.withdrawal(record, work):
                await self.changes.cancel(work.todo.id, note=f"cancelled by {self.actor}: {reason}")
                self.notes.append(f"cancels the work: {reason}")

    async def _answer(self, record: Record) -> bool:
        """Take a comment as the answer to a question."""
        facts = self.facts
        source = self.source
        if not (source.replies and facts.issue.did(Action.COMMENT)):
            return False
        if self.is_followed and await self.issues.known([comment_key(facts.repository, facts.number, facts.item)]):
            return False  # the reconciler was faster
        remark = remark_of(source, self.visible)
        answer = remark.activity.text
        decision = decide.answer(record, remark)
        if decision and await self.changes.answer(decision.work.todo.id, answer, by=self.actor):
            todo = decision.work.todo
            self.notes.append(f"answers {todo.id}")
            await self._set_disposition("answered", todo_id=todo.id, subject=todo.subject)
            origin = parse_origin(source, facts.subject)
            if source.responds and origin:
                await self.replies.react(self.tx, origin, Action.COMMENT, facts.item)
            return True
        if decide.screen(record, remark):
            return False
        asked = [work.todo.id for work in record.live]
        if is_repeated := await self.issues.was_answered(asked, answer):
            self.notes.append("repeats an answer")  # Slack sends a mention as two events
        return is_repeated

    async def _create(self, decision: Decision, record: Record) -> list[EventTodo]:
        """Create the todos that the rules ask for, and store the disposition of the request."""
        earlier = record.work
        wanted = plan(decision, event_id=self.event_id, source=self.source.name)
        planned = [new for new in wanted if not self._is_repeat(new, record)]
        if len(planned) < len(wanted):
            self.notes.append(f"asks for no new work on {record.origin.key}")
        is_over_daily_limit = decide.is_over_daily_limit(self.source, earlier)
        if is_over_daily_limit and planned:
            planned = [replace(new, todo=new.todo.model_copy(update={"trusted": False})) for new in planned]
            self.notes.append(f"needs approval: over todos_per_issue ({self.source.todos_per_issue} a day)")
        links = await Intake(self.todos, self.tx).receive(planned)
        if self.source.trust.approves(self.facts.provenance) and not is_over_daily_limit:
            await self._approve()
        elif links and self.sets_label and not planned[0].todo.trusted:
            await self._explain_approval(record, links[0].id)
        live = record.live
        if links and (self.source.issues.is_request(self.facts.issue) or self.facts.issue.did(Action.COMMENT)):
            disposition: Disposition = "joined" if record.find_work(links[0].id) else "started"
            await self._set_disposition(disposition, todo_id=links[0].id, subject=planned[0].todo.subject)
        elif self.sets_label and wanted and live:
            await self._set_disposition("joined", todo_id=live[0].todo.id, subject=live[0].todo.subject)
        elif self.sets_label:
            await self._set_disposition("declined", reason=", ".join(self.notes) or decision.summary)
        return links

    async def _explain_approval(self, record: Record, todo_id: str) -> None:
        """Tell a member of Linear or Jira why their label has started nothing. A stranger's label gets no reply."""
        provenance = self.facts.provenance
        is_members = provenance.is_for_writer or self.source.trust.trusts_actor(provenance)
        if is_members and self.is_followed and not self.source.is_forge:
            await self.replies.say(self.tx, record.origin, label_awaits_approval(record, todo_id))

    async def _set_disposition(
        self, disposition: Disposition, *, reason: str = "", todo_id: str | None = None, subject: str | None = None
    ) -> None:
        """Store what became of a request, and reconcile its subject from then on."""
        if not self.is_followed:
            return
        facts = self.facts
        is_comment = self.facts.issue.did(Action.COMMENT)
        made_at = facts.issue.at - SECOND_MS if facts.issue.at else facts.issue.at
        if origin := parse_origin(self.source, subject or facts.subject):
            await self.issues.track(origin, since=made_at)
        request = WorkRequest(
            source=self.source.name,
            key=comment_key(facts.repository, facts.number, facts.item) if is_comment else self.key.removesuffix(AGAIN),
            subject=subject or facts.subject,
            kind="comment" if is_comment else "label",
            actor=facts.provenance.actor,
            made_at=made_at,
            url=facts.url,
            disposition=disposition,
            reason=reason,
            todo_id=todo_id,
            action=Action.LABELLED.value if self.sets_label else next(map(str, facts.issue.actions), ""),
        )
        await self.issues.set_disposition(request)

    def _is_repeat(self, new: RuleTodo, record: Record) -> bool:
        return self.source.is_preset(new.rule) and decide.is_repeat(record, self.facts, new.todo)

    async def _approve(self) -> None:
        """Approve the todos that have the labelled text, whichever rules created them."""
        for todo in await self.store.unapproved(self.source.name, self.facts.subject):
            if all(prose(todo.payload, name) == getattr(self.visible, name) for name in COVERED):
                await self.changes.approve(todo.id, event_id=todo.event_id, by=self.actor)

    async def _update(self, earlier: list[Work]) -> list[EventTodo]:
        """Give edited text to the waiting todos made from it. An untrusted edit never reaches a trusted todo."""
        if self.source.ignores(self.facts.author) or not self.source.preset:
            return []
        is_trusted = not self.source.trust.objection(self.facts.provenance)
        links = []
        for work in earlier:
            todo = work.todo
            if not (work.is_live and todo.kind in (ISSUE, MENTION) and text(work.facts, "item") == self.facts.item):
                continue
            waiting = await self.store.waiting(todo.queue, todo.idempotency_key)
            if waiting is None or (waiting.trusted and not is_trusted):
                continue
            new = NewTodo(
                queue=todo.queue,
                title=_retitle(todo.title, old=text(work.facts, "title"), new=self.facts.title),
                payload=make_payload(self.visible),
                idempotency_key=todo.idempotency_key,
                trusted=waiting.trusted,
            )
            name = self.source.name
            draft = Draft(todo=new, created_by=f"source:{name}", source=name, event_id=self.event_id)
            await self.todos.create_in(self.tx, [draft], replace=True)
            links.append(EventTodo(event_id=self.event_id, id=waiting.id, rule="edit", queue=todo.queue))
            self.notes.append("updates the waiting todo")
        await self.store.link(links)
        return links


def _retitle(title: str, *, old: str, new: str) -> str:
    """Replace the issue's title at the end of a todo's title, if it is still there."""
    prefix = title.removesuffix(old)
    if prefix == title:
        return title
    return (prefix + new)[:500] or title
