"""The owner of issues, as webhooks, polls and runners see it."""

import logging
import math
import re
import shlex
import time
from collections import defaultdict
from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass, field
from functools import partial

from postroom.core.problem import Problem
from postroom.core.settings import Runner
from postroom.errors import Unavailable
from postroom.forges.accounts import has_name
from postroom.forges.errors import BadToken, ForgeError, RateLimited
from postroom.forges.model import Activity, Issue
from postroom.queue.notifications.service import Notifications
from postroom.queue.outbox.service import Outbox
from postroom.queue.todos.model import Todo
from postroom.queue.todos.transitions import TodoTransaction
from postroom.sources.arrival import Arrival
from postroom.sources.model import Facts, Stored
from postroom.sources.polling.model import Poll
from postroom.sources.polling.store import wake_poller
from postroom.sources.registry import Sources
from postroom.sources.rules import fit_key
from postroom.sources.settings import Source
from postroom.unattended.issues import decide, state
from postroom.unattended.issues.continuation.follow_ups import FollowUps
from postroom.unattended.issues.effects import describe
from postroom.unattended.issues.events import priorities
from postroom.unattended.issues.events.recorder import Recorder
from postroom.unattended.issues.external_pulls.watching import Watcher
from postroom.unattended.issues.model import milliseconds
from postroom.unattended.issues.notices import wording
from postroom.unattended.issues.notices.replies import Replies
from postroom.unattended.issues.observer import observe
from postroom.unattended.issues.origin import origin_of, subject_origin
from postroom.unattended.issues.pulls.model import OwnPull
from postroom.unattended.issues.pulls.store import OwnPulls
from postroom.unattended.issues.reconciling import installations, rechecks
from postroom.unattended.issues.reconciling.conflict_line import ConflictLine
from postroom.unattended.issues.reconciling.conversation import RemarkHandler
from postroom.unattended.issues.reconciling.pacing import Pacing
from postroom.unattended.issues.reconciling.reconciler import Reconciler
from postroom.unattended.issues.start.admission import Admission
from postroom.unattended.issues.start.starting import Starter
from postroom.unattended.issues.start.task_writer import TaskWriter
from postroom.unattended.issues.start.vetoes import Vetoes
from postroom.unattended.issues.store import Due, IssueStore, request_reconcile
from postroom.unattended.issues.writeback import Writebacks
from postroom.unattended.runners.start_decision import StartDecision

SWEEP_S = 300.0
"""How often the open labelled issues and our open pull requests are compared with what is stored."""

logger = logging.getLogger(__name__)


@dataclass
class _Schedule:
    """When the subjects of one repository were last read."""

    swept_at: float = -math.inf
    pulls: Pacing = field(default_factory=Pacing)
    bases: Pacing = field(default_factory=Pacing)
    blocked: Pacing = field(default_factory=Pacing)


class Issues:
    """Stores events, finds out which subjects they concern, and reconciles those."""

    def __init__(
        self,
        *,
        sources: Sources,
        outbox: Outbox,
        notifications: Notifications,
        is_runner_claim: Callable[[Todo], bool] = lambda _: False,
    ) -> None:
        self._db = outbox.db
        self._todos = outbox.todos
        self._sources = sources
        self._pulls = OwnPulls(outbox.db)
        self._schedules: defaultdict[tuple[str, str], _Schedule] = defaultdict(_Schedule)
        self.writebacks = Writebacks(outbox, sources=lambda: sources.all)
        observe(outbox, self.writebacks, is_runner_claim)
        replies = Replies(outbox, self.writebacks)
        self.replies = replies
        follow_ups = FollowUps(todos=outbox.todos, replies=replies, notifications=notifications)
        remark_handler = RemarkHandler(todos=outbox.todos, replies=replies, follow_ups=follow_ups)
        self._recorder = Recorder(todos=outbox.todos, replies=replies)
        self._reconciler = Reconciler(
            outbox=outbox,
            connections=sources.forges,
            recorder=self._recorder,
            replies=replies,
            follow_ups=follow_ups,
            remark_handler=remark_handler,
        )
        self._conflict_line = ConflictLine(todos=outbox.todos, replies=replies, reconcile=self._reconcile_pull)
        self._watcher = Watcher(todos=outbox.todos, replies=replies, connections=sources.forges)
        self._admission = Admission(todos=outbox.todos, replies=replies)
        self._starter = Starter(
            todos=outbox.todos,
            sources=sources,
            admission=self._admission,
            vetoes=Vetoes(todos=outbox.todos, replies=replies, admission=self._admission, daemon=outbox.daemon),
            task_writer=TaskWriter(todos=outbox.todos, remark_handler=remark_handler, admission=self._admission),
        )

    async def before_start(self, runner: Runner, todo: Todo) -> StartDecision:
        """Confirm a run, and write its task."""
        if todo.source and not self.writebacks.get(todo.source):  # another daemon may have just added it
            await self.writebacks.tick()
        decision = await self._starter.before_start(runner, todo)
        writeback = self.writebacks.get(todo.source)
        if decision.veto is None and writeback and writeback.replies and (origin := origin_of(writeback, todo)):
            await self._todos.transaction(partial(self.replies.refresh, origin=origin))
        return decision

    async def record(self, tx: TodoTransaction, arrivals: Sequence[Arrival]) -> list[Stored]:
        """Store events with what they do to todos."""
        return await self._recorder.record(tx, arrivals)

    async def take_webhook(self, source: Source, facts: Facts) -> str:
        """Ask to reconcile what a webhook is about. Return why it skips the rules, if it does."""
        if source.is_forge:
            is_feedback = await self._take_feedback(source, facts)
            return "handled as feedback" if is_feedback else ""
        is_polled = await self._leave_to_poll(source, facts)
        return "starts a poll" if is_polled else ""

    async def _leave_to_poll(self, source: Source, facts: Facts) -> bool:
        """Wake the poll that reports a tracker's event too, and return whether there is one.

        What a poll reports too must make no second todo. Another source's poll gets only its own issues.
        """
        if not (facts.kind in ("Issue", "Comment") and (facts.action == "create" or "assignee" in facts.changed)):
            return False
        for polled in self._sources.all.values():
            if polled.provider == source.provider and polled.polls(facts.repository):
                is_known = await IssueStore(self._db, polled.name).subjects_of(facts.repository, [facts.number])
                if polled.name == source.name or is_known or has_name(facts.labels, polled.trust.label):
                    await self._todos.transaction(partial(wake_poller, source=polled.name, repository=facts.repository))
                    return True
        return False

    async def _take_feedback(self, source: Source, facts: Facts) -> bool:
        """Ask to reconcile the pull request that a webhook is about. Return whether the event skips the rules."""
        pull = await self._find_pull(source, facts) if source.publish else None
        if not pull:
            return await self._watcher.take_webhook(source, facts)
        if pull.state == "merged":  # after a fast-forward, its head's checks are the base branch's
            return False
        await self._todos.transaction(lambda tx: request_reconcile(tx, pull.subject))
        return facts.provenance.is_check or decide.is_feedback(source, facts.issue.actions, facts.targets)

    async def find_feedback(self, poll: Poll) -> Collection[str]:
        """Return the ids of the activities that are feedback on our pull requests, and so skip the rules."""
        if not poll.source.publish:
            return set()
        on_pulls = [activity for activity in poll.activities if activity.issue.ref.pull]
        remarks = [
            activity for activity in on_pulls if decide.is_feedback(poll.source, [activity.action], [activity.target])
        ]
        pulls = {activity.issue.ref: activity.issue for activity in remarks}
        ours = {ref for ref, pull in pulls.items() if await self._is_ours(poll, pull)}
        return {activity.id for activity in remarks if activity.issue.ref in ours}

    async def note_other_installations(self, poll: Poll, activities: Sequence[Activity]) -> None:
        """Look for foreign status comments on the issues that have our label. A rehearsal uses another label."""
        labelled = [activity for activity in activities if has_name(activity.issue.labels, poll.source.trust.label)]
        await installations.note_others(self._db, poll, labelled)

    async def wake(self, tx: TodoTransaction, poll: Poll) -> None:
        """Make a reconciliation due for each subject that a poll has found activity on."""
        store = IssueStore(tx, poll.source.name)
        earliest = {activity.issue.ref: activity for activity in reversed(poll.activities)}
        if poll.source.publish:
            numbers = [ref.number for ref in earliest if ref.pull]
            for number in numbers:
                if pull := await OwnPulls(tx).by_number(poll.source.name, poll.repository, number):
                    await store.track(subject_origin(poll.source, pull.subject, pull.repository))
                    await store.wake(pull.subject)
        await self._watcher.track_mentions(tx, poll)
        await _wake_issues(store, poll, {activity.issue: milliseconds(activity.at) for activity in earliest.values()})

    async def reconcile(self, poll: Poll) -> None:
        """Reconcile the subjects that are due in a repository. Raise only errors that would hit all of them."""
        source = poll.source
        store = IssueStore(self._db, poll.source.name)
        now = time.monotonic()
        is_polled = source.polls(poll.repository)
        schedule = self._schedules[source.name, poll.repository.lower()]
        is_sweep = now > schedule.swept_at + SWEEP_S
        if is_sweep:
            if is_polled and source.trust.label:
                await self._sweep(poll)
            schedule.swept_at = now
        await priorities.wake_changed(self._db, poll)
        by_subject = {due.subject: due for due in await store.due(poll.repository)}
        for due in by_subject.values():
            if due.is_woken:
                await self._reconcile_subject(poll, due, is_needed=True)
                schedule.pulls.note_change(due.subject)
        paced = list(by_subject) if source.publish else []
        for subject in schedule.pulls.due(poll, paced, now=now, is_sweep=is_sweep):
            due = by_subject[subject]
            is_needed = schedule.pulls.take_full_read(subject) or not is_polled
            if not due.is_woken and await self._reconcile_subject(poll, due, is_needed=is_needed):
                schedule.pulls.note_change(subject)
        if source.wait_for_blockers:
            await self._admission.review_blocked(poll, schedule.blocked, now=now)
        await self._watcher.find_repairs(poll, is_sweep=is_sweep)
        if paced:
            await self._conflict_line.advance(poll)
            await rechecks.watch_bases(self._db, poll, schedule.bases, now=now)

    async def _reconcile_pull(self, poll: Poll, pull: OwnPull, *, is_needed: bool) -> None:
        for due in await IssueStore(self._db, poll.source.name).due(poll.repository):
            if due.subject == pull.subject:
                await self._reconcile_subject(poll, due, is_needed=is_needed)

    async def _reconcile_subject(self, poll: Poll, due: Due, *, is_needed: bool) -> bool:
        """Reconcile a subject if that `is_needed`, or else if its pull request has changed.

        Return whether such a change was found.
        """
        store = IssueStore(self._db, poll.source.name)
        origin = subject_origin(poll.source, due.subject, due.repository)
        try:
            if due.digest is None:
                await store.track(origin)
            if is_needed or await self._reconciler.has_pull_changed(poll, origin, due.digest):
                await self._reconciler.reconcile(poll, origin)
                return not is_needed
        except (RateLimited, BadToken, Unavailable):
            raise
        except ForgeError as error:
            await store.failed(due.subject, f"it cannot be read: {describe(error)}")
        except Exception:
            logger.exception("reconciling %s failed", due.subject)
            await store.failed(due.subject, "an internal error occurred; the daemon's log has the traceback")
        return False

    async def problems(self) -> list[Problem]:
        """Return the subjects that cannot start or be reconciled, or whose pull requests need a person."""
        names = [name for name, source in self._sources.all.items() if source.is_followed]
        problems = [_stopped_pull(pull) for pull in await self._pulls.list_open() if pull.stopped_at]
        if any(source.wait_for_blockers for source in self._sources.all.values()):
            problems += [_cycle(*row) for row in await self._db.run("issues.cycles")]
        if names:
            problems += [_needs_attention(*row) for row in await self._db.run("issues.problems", sources=names)]
            problems += await installations.list_problems(self._db, names)
        return problems

    async def held(self) -> dict[str, Problem]:
        """Return the publications that wait for a person, by their effects' ids. A retry would change nothing."""
        return {
            id: Problem(
                kind="held",
                name=name,
                what=f"the work on {name} is held",
                why=reason.replace("`", ""),
                since=since,
                fix=shlex.join(["postroom", "issues", "show", name]),
            )
            for id, name, reason, since in await self._db.run("ledger.held")
        }

    async def _sweep(self, poll: Poll) -> None:
        """Wake the open labelled issues that have changed since their last reconciliation, or never had one."""
        store = IssueStore(self._db, poll.source.name)
        labelled = await poll.tracker.indexed_issues(poll.source.trust.label)
        issues = {state.item_of(poll.source, issue.ref): issue for issue in labelled}
        rows = await store.subjects_of(poll.repository, issues)
        settled = {item for item, _, at in rows if at == milliseconds(issues[item].updated_at)}
        await _wake_issues(store, poll, {issue: None for item, issue in issues.items() if item not in settled})

    async def _is_ours(self, poll: Poll, pull: Issue) -> bool:
        if stored := await self._pulls.by_number(poll.source.name, poll.repository, pull.ref.number):
            return stored.state != "merged"
        return await state.is_our_pull(self._db, poll.forge, poll.source.name, poll.repository, pull)

    async def _find_pull(self, source: Source, facts: Facts) -> OwnPull | None:
        name = source.name
        repository = facts.repository
        number: int | None = None
        if re.fullmatch(r"!\d{1,15}" if source.provider == "gitlab" else r"#\d{1,15}", facts.number):
            number = int(facts.number[1:])
        elif facts.provenance.is_check and (source.fork or facts.provenance.code != "fork"):
            branch = "" if source.fork else facts.branch  # only the commit tells our fork from others
            if pull := await self._pulls.by_head(name, repository, branch=branch, commit=facts.ref):
                return pull
            number = await IssueStore(self._db, name).find_number(repository, facts.ref)
        return await self._pulls.by_number(name, repository, number) if number else None


async def _wake_issues(store: IssueStore, poll: Poll, issues: dict[Issue, int | None]) -> None:
    """Wake the subjects of issues. An open labelled one without any gets one, whose conversation begins as given."""
    source = poll.source
    by_item = {state.item_of(source, issue.ref): issue for issue in issues}
    subjects = {subject: item for item, subject, _ in await store.subjects_of(poll.repository, by_item)}
    for item in sorted(by_item.keys() - subjects.values()):
        issue = by_item[item]
        if issue.open and not issue.ref.pull and has_name(issue.labels, source.trust.label):
            subject = fit_key(f"{source.provider}:{poll.repository}{item}")
            await store.track(subject_origin(source, subject, poll.repository), since=issues[issue])
            subjects[subject] = item
    for subject in sorted(subjects):
        await store.wake(subject)


def _cycle(name: str, waits_for: str) -> Problem:
    return Problem(
        kind="dependency",
        name=name,
        what=f"the work on {name} cannot start",
        why=f"it waits for {waits_for}",
        since=None,
        fix=shlex.join(["postroom", "issues", "show", name]),
    )


def _needs_attention(source: str, subject: str, why: str) -> Problem:
    return Problem(
        kind="pull_request",
        name=source,
        what=f"{subject.partition(':')[2] or subject} needs attention",
        why=why,
        since=None,
        fix=f"postroom source poll {source}",
    )


def _stopped_pull(pull: OwnPull) -> Problem:
    return Problem(
        kind="pull_request",
        name=pull.source,
        what=f"pull request {pull.number} of {pull.repository} stopped after {wording.used_up(pull)}",
        why=f"it still needs work; to continue, comment on {pull.url}",
        since=pull.stopped_at,
        fix=f"postroom trace {pull.todo_id}",
        todo_id=pull.todo_id,
    )
