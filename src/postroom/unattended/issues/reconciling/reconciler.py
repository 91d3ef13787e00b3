"""Reconcile one subject: read the forge, then decide and act in one transaction. Doing it twice changes nothing."""

import hashlib
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace

from postroom.forges.cursor import OVERLAP
from postroom.forges.model import Activity
from postroom.queue.outbox.service import Outbox
from postroom.queue.todos.changes import TodoChanges
from postroom.queue.todos.transitions import TodoTransaction
from postroom.sources.arrival import Arrival
from postroom.sources.connections import Connections
from postroom.sources.model import KEEP_EVENTS_MS
from postroom.sources.polling.events import read_events
from postroom.sources.polling.model import Poll
from postroom.unattended.issues import decide, state
from postroom.unattended.issues.continuation import merges
from postroom.unattended.issues.continuation.follow_ups import FollowUps, queue_of, unaddressed_review_key
from postroom.unattended.issues.decide.dropped import find_cut_off
from postroom.unattended.issues.decide.turns import next_turn
from postroom.unattended.issues.decisions import Decline, FollowUp, Review, Stop, Wait
from postroom.unattended.issues.destinations import confidentiality
from postroom.unattended.issues.effects import DAEMON, Submission, cleanup_effect
from postroom.unattended.issues.events import priorities
from postroom.unattended.issues.events.lifecycle import AGAIN
from postroom.unattended.issues.events.recorder import Recorder
from postroom.unattended.issues.forge_view import Remark, View
from postroom.unattended.issues.ledger.store import Ledger
from postroom.unattended.issues.model import WorkRequest, milliseconds
from postroom.unattended.issues.notices.replies import Replies
from postroom.unattended.issues.origin import Origin
from postroom.unattended.issues.publishing.evidence_store import EvidenceStore
from postroom.unattended.issues.pulls.model import OwnPull, PullState, Turn
from postroom.unattended.issues.pulls.store import OwnPulls
from postroom.unattended.issues.reconciling import drops, installations
from postroom.unattended.issues.reconciling.conversation import RemarkHandler, request_for
from postroom.unattended.issues.record import Record
from postroom.unattended.issues.store import IssueStore, KnownEvent, request_reconcile
from postroom.unattended.issues.trackers import tracked

MAX_REMARKS = 50
"""How many remarks one transaction handles. Another reconciliation follows for the rest."""
MISSED_AFTER_MS = 1000 * OVERLAP.total_seconds()
"""Until then a poll may still bring an activity, in its order among the others."""


@dataclass(frozen=True, kw_only=True)
class _Snapshot:
    """What a reconciliation has read before its transaction."""

    view: View
    wakes: int
    read_at: int
    missed: Sequence[Arrival]
    """The events that no poll has brought. They go through the rules."""
    past_requests: Sequence[WorkRequest]
    """A label that release 0.3 has handled, and remarks on earlier pull requests."""
    remarks: Sequence[tuple[Remark, Arrival]]
    has_more: bool
    is_settled: bool
    """The issue has nothing that a later reconciliation could see differently."""
    reports: Mapping[str, str] | None
    """The logs by check id, if a repair was due."""


@dataclass(frozen=True, kw_only=True)
class _EventLog:
    """Which activities on an issue have reached the rules as events."""

    stored: Mapping[str, KnownEvent]
    """The events by key."""
    awaited: Collection[str]
    """The ids of the activities that a poll may still bring."""
    missed: Collection[str]
    """The ids of those that no poll will bring any more."""


@dataclass(frozen=True, kw_only=True)
class Reconciler:
    """Brings what is stored about a subject in line with what its forge or tracker says."""

    outbox: Outbox
    connections: Connections
    recorder: Recorder
    replies: Replies
    follow_ups: FollowUps
    remark_handler: RemarkHandler

    async def has_pull_changed(self, poll: Poll, origin: Origin, digest: str | None) -> bool:
        """Return whether our pull request or its checks have changed, which is no activity on any forge."""
        pulls = [pull for pull in await OwnPulls(self.outbox.db).of_subject(origin.subject) if pull.state == "open"]
        if not (pulls and digest):
            return True
        view = View(stored_pull=pulls[-1], pull=await state.read_pull(poll.forge, pulls[-1]))
        return _digest(await state.with_checks(view, poll.forge, poll.source)) != digest

    async def reconcile(self, poll: Poll, origin: Origin) -> None:
        poll = replace(poll, repository=origin.repository)
        snapshot = await self._read(poll, origin)
        await self._end_needless_hold(poll, origin, snapshot.view)
        await installations.note_others(self.outbox.db, poll, snapshot.view.history)

        async def act(tx: TodoTransaction) -> None:
            store = IssueStore(tx, origin.source)
            await store.lock(origin.subject)
            is_current = poll.source.is_forge and await self._sync_pull(tx, poll, origin, snapshot.view)
            await self.recorder.record(tx, snapshot.missed)
            for request in snapshot.past_requests:
                await store.set_disposition(request)
            record, cut_off = await self._handle_remarks(tx, poll, origin, snapshot)
            await drops.report(tx, self.replies, record, cut_off=cut_off, read_at=snapshot.read_at)
            if is_current:
                await self.follow_ups.for_next_part(tx, record)
            decision = decide.repair(record) if is_current else Wait()
            if isinstance(decision, Stop):
                await self.follow_ups.stop(tx, record)
            elif isinstance(decision, FollowUp) and snapshot.reports is not None:
                await self.follow_ups.for_defects(tx, record, decision, reports=snapshot.reports)
            if is_current:
                await self._store_turn(tx, record, next_turn(record, decision))
            issue = snapshot.view.issue
            if issue:
                changes = TodoChanges(self.outbox.todos, tx)
                await priorities.apply(changes, poll.source, origin.subject, labels=issue.labels, name=issue.priority)
            await store.mark_reconciled(
                origin.subject,
                wakes=snapshot.wakes,
                settled_at=milliseconds(issue.updated_at) if issue and snapshot.is_settled else None,
                digest=_digest(snapshot.view) if isinstance(decision, Decline | Stop) else "",
                verdict=decision.reason if isinstance(decision, Decline) else "",
                problem=decide.problem(record),
            )
            if snapshot.has_more:
                await request_reconcile(tx, origin.subject)

        await self.outbox.todos.transaction(act)

    async def _read(self, poll: Poll, origin: Origin) -> _Snapshot:
        """Read all that the transaction will need from the forge, and create the queues that it may use."""
        db = self.outbox.db
        source = poll.source
        store = IssueStore(db, source.name)
        _, wakes, read_at = await store.get(origin.subject)
        view = await self._read_view(poll, origin)
        record = await state.load(db, source, origin, view)
        await confidentiality.note_issue(db, record)
        activities = await state.open_remarks(db, record)
        label = await _unhandled_label(store, poll, record)
        log = await _read_event_log(store, poll, record, [label, *activities] if label else activities)
        ready = [activity for activity in activities if activity.id not in log.awaited]
        missed = [activity for activity in ready[:MAX_REMARKS] if activity.id in log.missed]
        superseded = await state.superseded_remarks(db, poll.forge, record) if source.is_forge else []
        past_requests = [_too_late(record, activity, pull) for activity, pull in superseded]
        if label and label.id not in log.awaited:
            event = log.stored.get(_event_key(poll, label))
            if await _was_label_handled(store, record, label, event):
                past_requests.append(_handled_before(record, label, event.todo_id if event else None))
            elif event:
                missed.insert(0, label.model_copy(update={"key": label.key + AGAIN}))
            else:
                missed.insert(0, label)

        batch, has_more = _next_batch(record, ready)
        remarks = [await state.read_remark(poll, record, activity) for activity in batch]
        arrivals = await read_events(replace(poll, activities=batch), handled={activity.id for activity in batch})
        missed_events = await read_events(replace(poll, activities=missed), handled=())
        reports = None
        if source.is_forge and isinstance(decide.repair(record), FollowUp):
            reports = await state.read_failure_reports(poll.forge, record)

        queues = [queue for arrival in missed_events for queue in arrival.queues]
        if remarks or reports is not None:
            queues.append(queue_of(record))
        await self.outbox.todos.add_queues(queues)
        is_fresh = view.issue and milliseconds(view.issue.updated_at) > record.now - MISSED_AFTER_MS
        return _Snapshot(
            view=view,
            wakes=wakes,
            read_at=read_at,
            missed=missed_events,
            past_requests=past_requests,
            remarks=list(zip(remarks, arrivals, strict=True)),
            has_more=has_more,
            is_settled=not (log.awaited or is_fresh),
            reports=reports,
        )

    async def _read_view(self, poll: Poll, origin: Origin) -> View:
        db = self.outbox.db
        source = poll.source
        if not source.is_forge:
            return await tracked.read_view(db, self.connections, poll.tracker, origin)
        view = await state.read_view(db, poll.forge, origin)
        view = await tracked.with_tracker(view, db, self.connections, origin)
        return await state.with_checks(view, poll.forge, source) if source.publish else view

    async def _end_needless_hold(self, poll: Poll, origin: Origin, view: View) -> None:
        """Retry a held publication whose work is no longer wanted. The new attempt finds it withdrawn, and says so."""
        for effect_id, payload in await self.outbox.db.run("ledger.held_submission", subject=origin.subject):
            record = await state.load(self.outbox.db, poll.source, origin, view)
            work = record.find_work(Submission.model_validate_json(payload).todo_id)
            if work and decide.withdrawal(record, work):
                await self.outbox.todos.retry_all(DAEMON, [effect_id])

    async def _sync_pull(self, tx: TodoTransaction, poll: Poll, origin: Origin, view: View) -> bool:
        """Store our pull request's state, and cancel what that has ended. Return False if the view may be stale."""
        pull = view.stored_pull
        if not (pull and view.pull_state):
            return True
        pulls = OwnPulls(tx)
        if await pulls.lock(pull) != pull:  # a push or another reconciliation came between
            return False
        changes = TodoChanges(self.outbox.todos, tx)
        await IssueStore(tx, origin.source).mark_handled(pull, [pull.head, view.head])
        has_new_head = view.head != pull.head
        if has_new_head:
            await pulls.set_head(pull, view.head)
        if view.pull and view.pull.base != pull.base:
            await pulls.set_base(pull, view.pull.base)
        has_new_state = await self._store_pull_state(changes, origin, pull, view.pull_state)

        record = await state.load(tx, poll.source, origin, view)
        for work in record.live:  # newest first: cancelling a todo before its follower would make that claimable
            reason = decide.pull_withdrawal(record, work) if has_new_state else ""
            if not reason and not work.is_started:
                reason = decide.outdated(record, work)
            if reason:
                await changes.cancel(work.todo.id, note=reason)
        if has_new_state:
            ended_at = milliseconds(view.pull.closed_at) if view.pull and view.pull.closed_at else record.now
            await Ledger(tx).note_pull(pull, view.pull_state, at=ended_at)
            for todo_id in await Ledger(tx).waiting(pull.repository):  # there may be room for one of them
                await changes.run_now(todo_id)
        if pull.stopped_at:
            has_recovered = decide.is_healthy(record) and unaddressed_review_key(pull) not in record.handled
            if has_new_head or has_recovered:
                await pulls.set_stopped(pull, is_stopped=False)
        return True

    async def _store_pull_state(self, changes: TodoChanges, origin: Origin, pull: OwnPull, new: PullState) -> bool:
        """Store a merge, close or reopening with its effects. Return whether the state has changed."""
        if new == pull.state or not await OwnPulls(changes.tx).set_state(pull, new):
            return False
        if not (pull.remaining and new == "merged"):  # dependents wait for the last part
            await merges.record_state(changes, pull.subject, new)
        await self.replies.refresh(changes.tx, origin)
        if new == "merged":
            await self.outbox.add(changes.tx, cleanup_effect(pull))
            await EvidenceStore(changes.tx).delete(pull)
        return True

    async def _store_turn(self, tx: TodoTransaction, record: Record, turn: Turn) -> None:
        pull = record.pull
        if not pull or pull.turn == turn:
            return
        await OwnPulls(tx).set_turn(pull, turn)
        if pull.turn in ("waiting", "repairing"):  # the status comment may still say that it waits
            await self.replies.refresh(tx, record.origin)

    async def _handle_remarks(
        self, tx: TodoTransaction, poll: Poll, origin: Origin, snapshot: _Snapshot
    ) -> tuple[Record, list[WorkRequest]]:
        """Give each remark its disposition. Return the record after that, and the requests that were cut off."""
        store = IssueStore(tx, origin.source)
        record = await state.load(tx, poll.source, origin, snapshot.view)
        cut_off: list[WorkRequest] = []
        if not snapshot.remarks:
            return record, cut_off
        still_open = {activity.id for activity in await state.open_remarks(tx, record)}
        events = await store.events([arrival.genuine.key for _, arrival in snapshot.remarks])
        for remark, arrival in snapshot.remarks:
            if remark.activity.id not in still_open:
                continue
            event = events.get(arrival.genuine.key)
            if event and event.todo_id and remark.key not in record.requests:
                await store.set_disposition(
                    request_for(record, remark, "started", reason="by a rule", todo_id=event.todo_id)
                )
                continue
            event_id = event.id if event else ""
            if not event and (remark.on_pull or isinstance(decide.remark(record, remark), FollowUp | Review)):
                [(event_id, _)] = await self.recorder.record(tx, [arrival])
            if reason := find_cut_off(record, remark):
                earlier = record.requests.get(remark.key)
                todo_id = earlier.todo_id if earlier else None
                cut_off.append(request_for(record, remark, "declined", reason=reason, todo_id=todo_id))
            if await self.remark_handler.handle(tx, record, remark, event_id=event_id):
                record = await state.load(tx, poll.source, origin, snapshot.view)
        return record, cut_off


async def _unhandled_label(store: IssueStore, poll: Poll, record: Record) -> Activity | None:
    """Return the activity that set the trigger label in a polled repository, unless it has a disposition."""
    if not poll.source.polls(poll.repository):
        return None
    label = decide.current_label_activity(record)
    if label and await store.known([state.request_key(record, label)]):
        return None
    return label


async def _was_label_handled(store: IssueStore, record: Record, label: Activity, event: KnownEvent | None) -> bool:
    """Return whether a label without a disposition has made work, or is older than any event that is kept."""
    if event:
        return await store.has_made_work(record.origin.subject)
    return milliseconds(label.at) < record.now - KEEP_EVENTS_MS


async def _read_event_log(store: IssueStore, poll: Poll, record: Record, activities: Sequence[Activity]) -> _EventLog:
    """Find the events of activities. In a polled repository, an activity on the issue goes through the rules first."""
    if not poll.source.polls(poll.repository):
        return _EventLog(stored={}, awaited=(), missed=())
    expected = [activity for activity in activities if not state.is_on_pull(record, activity)]
    stored = await store.events([_event_key(poll, activity) for activity in expected])
    absent = [activity for activity in expected if _event_key(poll, activity) not in stored]
    awaited = {activity.id for activity in absent if milliseconds(activity.at) > record.now - MISSED_AFTER_MS}
    return _EventLog(stored=stored, awaited=awaited, missed={activity.id for activity in absent} - awaited)


def _next_batch(record: Record, remarks: Sequence[Activity]) -> tuple[list[Activity], bool]:
    """Return what one transaction handles, and whether more is left. Remarks that wait for a live todo hold up none."""
    live = {work.todo.id for work in record.live}
    waiting = {key for key, request in record.requests.items() if request.todo_id in live}
    new = [remark for remark in remarks if state.request_key(record, remark) not in waiting]
    joined = [remark for remark in remarks if state.request_key(record, remark) in waiting]
    batch = sorted(new[:MAX_REMARKS] + joined[:MAX_REMARKS], key=lambda remark: remark.at)
    return batch, len(new) > MAX_REMARKS


def _event_key(poll: Poll, activity: Activity) -> str:
    return poll.repository.lower() + activity.id


def _handled_before(record: Record, label: Activity, todo_id: str | None) -> WorkRequest:
    return WorkRequest(
        source=record.source.name,
        key=state.request_key(record, label),
        subject=record.origin.subject,
        kind="label",
        actor=label.actor,
        made_at=milliseconds(label.at),
        url=label.issue.url,
        disposition="started" if todo_id else "declined",
        reason="" if todo_id else "an earlier release of Postroom has handled it",
        todo_id=todo_id,
    )


def _too_late(record: Record, activity: Activity, pull: OwnPull) -> WorkRequest:
    remark = Remark(key=state.request_key(record, activity), activity=activity, on_pull=True, is_trusted=False)
    return request_for(record, remark, "declined", reason=f"the pull request was {pull.state}")


def _digest(view: View) -> str:
    """Return a hash of our pull request's state and checks."""
    pull = view.pull
    checks = view.checks
    facts = (
        (view.pull_state, view.head, (pull.base, pull.conflict) if pull else None),
        sorted((check.id, check.state) for check in checks.results),
        (checks.refused, checks.red_on_base),
    )
    return hashlib.sha256(repr(facts).encode()).hexdigest()[:16]
