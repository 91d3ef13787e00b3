"""What the transitions of todos cause. The effects are stored by whichever process made the transition."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from typing import get_args

from postroom.mail.messages.store import MessageStore
from postroom.queue.outbox.model import Effect
from postroom.queue.outbox.service import Outbox
from postroom.queue.queues.model import OUTBOX
from postroom.queue.todos.changes import TodoChanges
from postroom.queue.todos.model import Todo
from postroom.queue.todos.transitions import Kind, Observer, TodoTransaction, Transition
from postroom.sources.access import FORGE_KINDS, TRACKER_KINDS
from postroom.unattended.issues.continuation import merges
from postroom.unattended.issues.destinations import confidentiality
from postroom.unattended.issues.effects import COMMENT, PUBLISH, Message, NewComment, Publication, Submission
from postroom.unattended.issues.ledger.model import SECRET
from postroom.unattended.issues.ledger.store import Ledger
from postroom.unattended.issues.ledger.subject_status import is_reported
from postroom.unattended.issues.model import CATCH_UP, FEEDBACK, MENTION, REVIEW
from postroom.unattended.issues.notices.replies import Replies, reply_target
from postroom.unattended.issues.origin import Origin, facts_of, origin_of, parse_origin
from postroom.unattended.issues.publishing import wording
from postroom.unattended.issues.publishing.delivery import PostedReply
from postroom.unattended.issues.pulls.store import OwnPulls
from postroom.unattended.issues.store import IssueStore, request_reconcile
from postroom.unattended.issues.writeback import Writeback, Writebacks
from postroom.unattended.runners.gates.service import Gates


def observe(outbox: Outbox, writebacks: Writebacks, is_runner_claim: Callable[[Todo], bool] = lambda _: False) -> None:
    """Subscribe to the transitions of this process."""
    effects = _Effects(
        outbox=outbox, writebacks=writebacks, replies=Replies(outbox, writebacks), is_runner_claim=is_runner_claim
    )
    outbox.todos.observe(Observer(handle=effects.on_todos, kinds=_NeededKinds(writebacks)))
    outbox.todos.observe(Observer(handle=effects.on_effects, kinds={"done", "dead", "cancelled"}, queues={OUTBOX}))


@dataclass(frozen=True, kw_only=True)
class _Effects:
    """Adds the outbox effects that follow from the transitions of todos, and of other effects."""

    outbox: Outbox
    writebacks: Writebacks
    replies: Replies
    is_runner_claim: Callable[[Todo], bool]

    async def on_todos(self, tx: TodoTransaction, transitions: Sequence[Transition]) -> None:
        todos = [transition.todo for transition in transitions]
        origins = {todo.id: self._origin_of(todo) for todo in todos}
        without_host = [todo.id for todo in todos if todo.owner and not self._is_host(origins[todo.id])]
        routed = await Ledger(tx).routed(without_host)
        for transition in transitions:
            todo = transition.todo
            source, repository = routed.get(todo.id, ("", ""))
            host = self.writebacks.get(source)
            origin = parse_origin(host, todo.thread, repository) if host else origins[todo.id]
            if origin:
                await self._on_transition(tx, origin, transition)

    def _origin_of(self, todo: Todo) -> Origin | None:
        writeback = self.writebacks.get(todo.source)
        return origin_of(writeback, todo) if writeback else None

    def _is_host(self, origin: Origin | None) -> bool:
        writeback = self.writebacks.get(origin.source) if origin else None
        return writeback is not None and writeback.provider in FORGE_KINDS

    async def _on_transition(self, tx: TodoTransaction, origin: Origin, transition: Transition) -> None:
        todo = transition.todo
        kind = transition.kind
        writeback = self.writebacks.get(origin.source)
        assert writeback
        if kind != "created" and any(other.responds for other in self.writebacks.all()):
            await _pass_on_requests(tx, origin, transition)
        if kind == "cancelled" and todo.kind in (FEEDBACK, CATCH_UP, MENTION, REVIEW):
            await request_reconcile(tx, origin.subject)  # which tells those who asked for it
        if not is_reported(todo):
            return
        if self._is_host(origin):
            await confidentiality.note_event(tx, writeback, todo)
            await Ledger(tx).note_todo(origin, todo)
            if kind == "done" and writeback.publish:
                await self._submit(tx, origin, todo)
        elif writeback.publish and writeback.provider in TRACKER_KINDS and not await Ledger(tx).get(origin.subject):
            await Ledger(tx).touch(origin, todo)  # it is listed while it waits, and gets its code host at the start
        if kind == "claimed" and todo.source == origin.source and self.is_runner_claim(todo):
            return  # the start may yet be postponed, so `before_start` reports it
        await self.replies.refresh(tx, origin)
        if kind in ("asked", "dead"):
            await self._ask_for_help(tx, origin, writeback, transition)

    async def _ask_for_help(
        self, tx: TodoTransaction, origin: Origin, writeback: Writeback, transition: Transition
    ) -> None:
        """Post an agent's question or its final failure where the todo was asked for."""
        todo = transition.todo
        target = await self.replies.place_of(tx, await reply_target(OwnPulls(tx), origin, todo))
        on_forge = self._is_host(target) and bool(target.item)
        if transition.kind == "asked":
            gate = await Gates(tx).find_open(todo)
            message = wording.gate(gate, todo) if gate else wording.question(todo, on_forge=on_forge)
        else:
            responds = (self.writebacks.get(target.source) or writeback).responds
            needs_mention = target == origin and facts_of(todo).get("ref")  # the subject itself is a pull request
            message = wording.failure(todo, responds=responds and not needs_mention, on_forge=on_forge)
        await self.replies.comment(tx, target, message)

    async def on_effects(self, tx: TodoTransaction, transitions: Sequence[Transition]) -> None:
        for transition in transitions:
            effect = transition.todo
            if effect.kind == PUBLISH:
                await self._report_publication(tx, transition.kind, effect)
            elif effect.kind == COMMENT and transition.kind == "done":
                await PostedReply(tx, NewComment.model_validate_json(effect.payload or "").origin, effect.id).forget()

    async def _submit(self, tx: TodoTransaction, origin: Origin, todo: Todo) -> None:
        was_run = await tx.run("issues.was_run", todo_id=todo.id, lease_id=todo.lease_id)
        effect = Effect(
            kind=PUBLISH,
            title=f"Publish {origin.subject}",
            payload=Submission(origin=origin, todo_id=todo.id, lease_id=todo.lease_id or "").model_dump(),
            subject=origin.subject,
            source=None if was_run else origin.source,
            daemon=self.outbox.daemon if was_run else None,  # a run reports to the daemon that has its commits
        )
        await self.outbox.add(tx, effect)
        changes = TodoChanges(self.outbox.todos, tx)
        await changes.set_merge_state([todo.id], "open")
        for (id,) in await tx.run("issues.waiting_refreshes", subject=origin.subject):
            await changes.run_now(id)  # its backoff must not hold up the publication

    async def _report_publication(self, tx: TodoTransaction, kind: Kind, effect: Todo) -> None:
        submission = Submission.model_validate_json(effect.payload or "")
        origin = submission.origin
        changes = TodoChanges(self.outbox.todos, tx)
        publication = Publication.model_validate_json(effect.result or "") if kind == "done" else None
        await merges.record_publication(changes, origin.subject, publication.outcome if publication else "failed")
        await self.replies.refresh(tx, origin)
        if kind == "dead":
            await self.replies.comment(tx, origin, await self._explain_unpublished(tx, origin, effect))
        if not publication:
            return
        for comment in filter(None, [publication.comment, *publication.notices]):
            await self.replies.comment(tx, comment.origin, comment.message)
        if publication.link:
            await self.replies.link(tx, publication.link)
        if publication.outcome in ("opened", "updated", "pushed"):
            await request_reconcile(tx, origin.subject)  # people may have commented before it was stored
            note = f"settled by {submission.todo_id}"
            await changes.dismiss_before(effect.id, subject=effect.thread, note=note)
            if await changes.dismiss_before(submission.todo_id, subject=origin.subject, note=note):
                await self.replies.comment(tx, origin, wording.settled(publication.url))

    async def _explain_unpublished(self, tx: TodoTransaction, origin: Origin, effect: Todo) -> Message:
        """Return the comment on a publication that is held or has failed."""
        place = await self.replies.place_of(tx, origin)
        writeback = self.writebacks.get(place.source)
        entry = await Ledger(tx).get(origin.subject)
        if not (entry and entry.hold):
            return wording.unpublished(effect)
        can_fix = bool(writeback and writeback.responds and place.item) and entry.hold.startswith(SECRET)
        return wording.held(origin.name, entry.held_for, can_fix=can_fix)


async def _pass_on_requests(tx: TodoTransaction, origin: Origin, transition: Transition) -> None:
    """Take back the messages for an attempt that has ended, and have the reconciler pass on those not delivered."""
    store = IssueStore(tx, origin.source)
    todo = transition.todo
    pending = await store.pending(todo.id)
    if not pending:
        return
    if transition.kind != "claimed":
        await store.settle_mail(todo.id)
        for _, message_id in pending:
            if message_id:
                tx.changes += await MessageStore(tx).cancel(message_id, None)
    await request_reconcile(tx, origin.subject)


class _NeededKinds:
    """A live view of the transitions that the sources need. Without any, the queue keeps its fast path."""

    def __init__(self, writebacks: Writebacks) -> None:
        self._writebacks = writebacks

    def __iter__(self) -> Iterator[Kind]:
        writebacks = self._writebacks.all()
        if any(writeback.replies or writeback.responds for writeback in writebacks):
            yield from get_args(Kind)
        elif any(writeback.publish for writeback in writebacks):
            yield from ("done", "dead", "cancelled")

    def __contains__(self, kind: object) -> bool:
        return any(kind == needed for needed in self)

    def __len__(self) -> int:
        return sum(1 for _ in self)
