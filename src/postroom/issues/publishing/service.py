"""Decide which transitions of todos cause a push or a reply, and confirm runs before they start."""

from collections.abc import Iterator, Sequence
from typing import get_args

from postroom.core.settings import Runner
from postroom.forges.errors import ForgeError, Temporary
from postroom.issues.publishing import merges, push, wording
from postroom.issues.publishing.delivery import Delivery
from postroom.issues.publishing.effects import COMMENT, PUBLISH, NewComment, Publication, Submission, describe, handler
from postroom.issues.publishing.origin import Origin, open_forge, origin_of
from postroom.issues.publishing.publisher import Publisher
from postroom.issues.publishing.pulls import OwnPulls
from postroom.issues.publishing.replies import Replies, reply_target
from postroom.issues.publishing.status import is_reported
from postroom.issues.publishing.wanted import Withdrawn, confirm
from postroom.queue.outbox.model import Effect
from postroom.queue.outbox.service import Outbox
from postroom.queue.queues.model import OUTBOX
from postroom.queue.todos.changes import TodoChanges
from postroom.queue.todos.model import Todo
from postroom.queue.todos.transitions import Kind, Observer, TodoTransaction, Transition
from postroom.runners.model import StartDecision
from postroom.runners.service import Runners
from postroom.sources.access import FORGE_KINDS
from postroom.sources.service import Webhooks

RETRY_START_S = 60


class Publishing:
    """Writes back to the sources that have turned on `publish` or `replies`."""

    def __init__(self, *, outbox: Outbox, webhooks: Webhooks, runners: Runners) -> None:
        self._outbox, self._webhooks, self._connections = outbox, webhooks, webhooks.forges
        self.replies = Replies(outbox=outbox, webhooks=webhooks)
        publisher = Publisher(outbox=outbox, runners=runners, connections=webhooks.forges)
        outbox.register(PUBLISH, handler(publisher.perform, timeout_s=4 * push.TIMEOUT_S))
        outbox.todos.observe(Observer(handle=self._on_todos, kinds=_NeededKinds(webhooks)))
        outbox.todos.observe(Observer(handle=self._on_effects, kinds={"done", "dead", "cancelled"}, queues={OUTBOX}))
        runners.before_start = self.before_start

    async def before_start(self, runner: Runner, todo: Todo) -> StartDecision:
        """Veto a run that is no longer wanted, and postpone it while the forge cannot be asked."""
        source = self._webhooks.sources.get(todo.source or "")
        if source and source.token and source.provider in FORGE_KINDS and (origin := origin_of(source, todo)):
            try:
                forge, _ = await open_forge(self._connections, origin)
                pulls = await OwnPulls(self._outbox.db).of_subject(origin.subject)
                await confirm(forge, origin, todo, label=source.trigger_label, pulls=pulls)
            except Withdrawn as reason:
                return StartDecision(veto=str(reason))
            except ForgeError as error:
                wait_s = max(RETRY_START_S, error.retry_after_s if isinstance(error, Temporary) else 0)
                return StartDecision(veto=f"cannot confirm the work: {describe(error)}", retry_in_s=wait_s)
        return StartDecision()

    async def _on_todos(self, tx: TodoTransaction, transitions: Sequence[Transition]) -> None:
        for each in transitions:
            todo, source = each.todo, self._webhooks.sources.get(each.todo.source or "")
            if not (source and is_reported(todo) and (origin := origin_of(source, todo))):
                continue
            if each.kind == "done" and source.publish:
                await self._submit(tx, origin, todo)
            await self.replies.refresh(tx, origin.source, origin.subject)
            if each.kind == "asked":
                await self.replies.comment(tx, origin, wording.question(todo))
            elif each.kind == "dead":
                await self.replies.comment(tx, await reply_target(OwnPulls(tx), origin, todo), wording.failure(todo))

    async def _submit(self, tx: TodoTransaction, origin: Origin, todo: Todo) -> None:
        effect = Effect(
            kind=PUBLISH,
            title=f"Publish {origin.subject}",
            payload=Submission(origin=origin, todo_id=todo.id, lease_id=todo.lease_id or "").model_dump(),
            subject=origin.subject,
            daemon=self._outbox.daemon,  # a run reports to the daemon that has its repository
        )
        await self._outbox.add(tx, effect)
        await TodoChanges(self._outbox.todos, tx).set_merge_state([todo.id], "open")

    async def _on_effects(self, tx: TodoTransaction, transitions: Sequence[Transition]) -> None:
        for each in transitions:
            effect = each.todo
            if effect.kind == PUBLISH:
                await self._report_publication(tx, each.kind, effect)
            elif effect.kind == COMMENT and each.kind == "done":
                await Delivery(tx, NewComment.model_validate_json(effect.payload or "").origin, effect.id).forget()

    async def _report_publication(self, tx: TodoTransaction, kind: Kind, effect: Todo) -> None:
        origin = Submission.model_validate_json(effect.payload or "").origin
        publication = Publication.model_validate_json(effect.result or "") if kind == "done" else None
        changes = TodoChanges(self._outbox.todos, tx)
        await merges.record_publication(changes, origin.subject, publication.outcome if publication else "failed")
        await self.replies.refresh(tx, origin.source, origin.subject)
        if kind == "dead":
            await self.replies.comment(tx, origin, wording.unpublished(effect))
        elif publication and (comment := publication.comment):
            await self.replies.comment(tx, comment.origin, comment.message)


class _NeededKinds:
    """A live view of the transitions that the sources need. Without any, the queue keeps its fast path."""

    def __init__(self, webhooks: Webhooks) -> None:
        self._webhooks = webhooks

    def __iter__(self) -> Iterator[Kind]:
        sources = self._webhooks.sources.values()
        if any(source.replies for source in sources):
            yield from get_args(Kind)
        elif any(source.publish for source in sources):
            yield "done"

    def __contains__(self, kind: object) -> bool:
        return any(kind == each for each in self)

    def __len__(self) -> int:
        return sum(1 for _ in self)
