"""The effect that turns a done todo into a push and a pull request. Every step is safe to repeat."""

import asyncio
import re
from collections.abc import Sequence
from typing import Any

from postroom.core.markup import MAX_QUOTE, clip, marker_of, prose
from postroom.errors import NotFound
from postroom.forges.description import Ending
from postroom.forges.model import PullRequest
from postroom.queue.notifications.service import Notifications
from postroom.queue.outbox.model import Attempt, PermanentFailure
from postroom.queue.outbox.service import Outbox
from postroom.queue.todos.model import Todo
from postroom.sources.connections import Connections
from postroom.sources.settings import Source
from postroom.unattended.issues import decide, results, state
from postroom.unattended.issues.continuation import redoing
from postroom.unattended.issues.decide import parts
from postroom.unattended.issues.decide.dropped import requests_in
from postroom.unattended.issues.decide.plan_first import lacks_plan
from postroom.unattended.issues.destinations import confidentiality, routing
from postroom.unattended.issues.effects import DAEMON, Message, NewComment, Publication, Submission
from postroom.unattended.issues.external_pulls import reading
from postroom.unattended.issues.ledger.store import Ledger
from postroom.unattended.issues.model import FEEDBACK, ISSUE, REPAIR
from postroom.unattended.issues.notices import dropped
from postroom.unattended.issues.notices.replies import reply_target
from postroom.unattended.issues.notices.wording import IGNORE_CHECKS, unfinished
from postroom.unattended.issues.origin import Origin, open_forge
from postroom.unattended.issues.publishing import evidence, reviewing, wording
from postroom.unattended.issues.publishing.proposing import PullRequestWriter
from postroom.unattended.issues.publishing.pushing import Pusher
from postroom.unattended.issues.publishing.work import DoneWork
from postroom.unattended.issues.pulls.store import OwnPulls
from postroom.unattended.issues.record import PushMode, Record
from postroom.unattended.issues.store import IssueStore
from postroom.unattended.issues.trackers import tracked
from postroom.unattended.runners.checkout import Checkout
from postroom.unattended.runners.model import Run
from postroom.unattended.runners.service import Runners
from postroom.unattended.runners.workspaces.push import BranchPusher, Pushed, remote_branch

ABOUT_ALL = "The report below covers the whole pull request, not only this push."
REDONE = "The machine that did this work went offline before it was published, so Postroom is doing it again."
LATE_PLAN = (
    "A plan was requested after the agent had begun. Postroom does not publish that work, and will post a plan first."
)


class Publisher:
    """Performs the effect that publishes a done todo."""

    def __init__(
        self,
        *,
        outbox: Outbox,
        runners: Runners,
        connections: Connections,
        pusher: BranchPusher,
        notifications: Notifications,
    ) -> None:
        self._pusher = Pusher(outbox=outbox, runners=runners, connections=connections, push_branch=pusher)
        self._writer = PullRequestWriter(outbox=outbox, connections=connections, notifications=notifications)
        self._todos = outbox.todos
        self._daemon = outbox.daemon
        self._pulls = OwnPulls(outbox.db)
        self._runners = runners
        self._connections = connections

    async def perform(self, attempt: Attempt) -> Any:
        publication = await self._attempt(attempt, Submission.model_validate(attempt.payload))
        return publication.model_dump(exclude_defaults=True)

    async def _attempt(self, attempt: Attempt, submission: Submission) -> Publication:
        origin = submission.origin
        try:
            source = self._connections.source(origin.source)
        except NotFound:
            raise PermanentFailure(
                f"the daemon that has the commits lacks the source {origin.source}. Add it to that daemon's settings."
            ) from None
        if not source.publish:
            return Publication(outcome="skipped", reason="publishing was turned off")
        try:
            todo = await self._todos.get(DAEMON, submission.todo_id)
        except NotFound:
            raise PermanentFailure(
                "the todo was deleted after its retention period. Push its branch yourself."
            ) from None
        runs = await self._runners.list_runs(todo.id)
        if not runs or runs[0].lease_id != submission.lease_id or not runs[0].commit:
            return Publication(outcome="skipped", reason="the todo was not finished by a runner")
        is_here = runs[0].is_available_to(self._daemon)
        if is_here and (reason := await self._find_objection(origin, todo, runs[0])):
            return Publication(outcome="skipped", reason=reason)
        work, record = await self._load(attempt, source, origin, todo, runs)
        if is_here and work.run.is_review:
            return await _post_review(work, record)
        if attempt.is_repeat and work.run.branch:
            pull = await work.forge.find_pull_request(remote_branch(work.run), include_closed=True)
            if pull and marker_of(pull.body) == work.marker:
                return await self._writer.announce(work, pull, pull.head_sha)
        await Ledger(self._todos.db).hold(origin.subject)  # it is decided anew
        if reason := decide.withdrawal(record, record.work_of(todo)):
            if is_here and record.forge.pull_state == "merged" and any(run.changed for run in work.runs):
                return Publication(outcome="withdrawn", reason=reason, comment=await _unpushed_notice(work, record))
            return _withdrawn(work, record, reason)
        if not is_here:
            return await self._redo(work, REDONE)
        if work.run.branch and not work.run.taken_by and await lacks_plan(self._todos.db, record, todo):
            return await self._redo(work, LATE_PLAN)
        return await self._publish(work, record)

    async def _redo(self, work: DoneWork, notice: str) -> Publication:
        """Have work done again whose commits cannot be published."""
        if work.run.taken_by:
            raise PermanentFailure(
                f"the commits of {work.run.taken_by} are on {work.run.place}, which was lost. "
                f"Push {work.run.commit} from there."
            )
        await work.attempt.confirm()
        todo_id = await redoing.redo(self._todos, work.todo.id)
        target = await reply_target(self._pulls, work.origin, work.todo)
        comment = NewComment(origin=target, message=Message(text=notice))
        return Publication(outcome="redone", reason=f"{todo_id} does the work again", comment=comment)

    async def _load(
        self, attempt: Attempt, source: Source, origin: Origin, todo: Todo, runs: Sequence[Run]
    ) -> tuple[DoneWork, Record]:
        """Read what a publication needs from the forge and the database."""
        forge, repository = await open_forge(self._connections, origin)
        db = self._todos.db
        await IssueStore(db, origin.source).track(origin)
        view = await state.read_view(db, forge, origin, with_remarks=False)
        view = await tracked.with_tracker(view, db, self._connections, origin)
        record = await state.load(db, source, origin, view)
        await confidentiality.note_issue(db, record)
        record = await reading.with_destination(forge, record, record.work_of(todo))
        issue = record.at_issue.forge.issue
        if (issue and issue.confidential) or (record.tracked and not repository.private):
            runs = [evidence.without_requirement_texts(run) for run in runs]
        work = DoneWork(
            attempt=attempt,
            origin=origin,
            todo=todo,
            runs=runs,
            forge=forge,
            repository=repository,
            all_runs=[*runs, *await self._earlier_runs(record, todo)],
            ending=await self._ending_of(record, todo),
            tracked=record.tracked.origin if record.tracked else None,
            pages_url=self._runners.pages_url,
        )
        return work, record

    async def _find_objection(self, origin: Origin, todo: Todo, run: Run) -> str:
        """Return why work from elsewhere may not go to this code host after all, or an empty string.

        Another runner may have made the last attempt, or the settings may have changed since the start.
        """
        if todo.source == origin.source:
            return ""
        if self._runners.host_of(run) != origin.source:
            return f"the runner {run.runner} does not publish to {origin.source}"
        return (await routing.read_lineage(self._todos.db, todo)).objection(self._connections)

    async def _earlier_runs(self, record: Record, todo: Todo) -> list[Run]:
        """Return the runs of other todos, since the last merge."""
        pulls = await self._pulls.of_subject(record.origin.subject)
        since = max((pull.closed_at or 0 for pull in pulls if pull.state == "merged"), default=0)
        runs = []
        for work in record.work:
            if work.todo.id != todo.id and work.todo.created_at >= since:
                runs += await self._runners.list_runs(work.todo.id)
        return runs

    async def _ending_of(self, record: Record, todo: Todo) -> Ending:
        origin = record.origin
        issue = record.forge.issue
        remaining = parts.remainder(record, todo)
        if issue and not issue.ref.pull:
            return Ending(issue=origin.item, remaining=remaining)
        if issue:
            link = f"Follows up on {origin.item}"
            if reason := record.destination.fallback_reason:
                link += f". Postroom has not pushed there, since {reason}."
            return Ending(link=link, remaining=remaining)
        entry = await Ledger(self._todos.db).get(origin.subject)
        link = ""
        if entry and entry.tracker and re.fullmatch(r"https?://\S+", entry.url):
            link = prose(f"Requested in {entry.url}")
        return Ending(link=link, key=record.at_issue.origin.key, remaining=remaining)

    async def _publish(self, work: DoneWork, record: Record) -> Publication:
        """Push the work to its destination, and report it there."""
        destination = record.destination
        if not (work.run.branch and _has_work_to_push(work, record)):
            return await self._unchanged(work, record)
        pushed = await self._pusher.push(work, record)
        if pushed.state == "diverged":
            return await self._pusher.catch_up(work, pushed, record)
        if pushed.state == "empty" or (destination.mode is PushMode.APPEND and not pushed.is_sent):
            return await self._unchanged(work, record)
        await self._pusher.note(work, pushed)
        pull = destination.pull_to_update
        if not pull:
            return await self._writer.open(work, record, pushed)
        if missed := await _missed_merge(work, pull, pushed):
            return missed
        if destination.mode is PushMode.APPEND:
            return _report_in_comment(work, pull, pushed, destination.reply_to)
        update = await self._writer.update(work, record, pull, pushed)
        publication = update.publication or await self._unchanged(work, record)
        return publication.model_copy(update={"notices": update.notices})

    async def _unchanged(self, work: DoneWork, record: Record) -> Publication:
        """Report work that has changed nothing.

        An answer is posted as it is. A comment that needs no change gets one only if the agent has written it.
        """
        requests = record.requests_of(work.todo.id)
        answer = results.reply(work.todo, work.run)
        limit = MAX_QUOTE // 2
        is_chat = work.todo.kind == FEEDBACK and all(request.kind == "comment" for request in requests)
        if answer and work.todo.kind != REPAIR:
            message = Message(text=prose(clip(answer, limit)))
        else:
            summary = clip(results.summary_of(work.todo) or work.run.summary, limit)
            text = "The agent finished without changing any files."
            if work.todo.kind == REPAIR:
                text += f" {IGNORE_CHECKS}"
            message = Message(text=text, quote=summary)
        target = await reply_target(self._pulls, work.origin, work.todo)
        report = _unreported_evidence(work, record)
        if report:
            message = Message(text=f"{wording.markdown(message)}\n\n{report}")
        comment = NewComment(origin=target, message=message) if answer or report or not is_chat else None
        if record.destination.mode is PushMode.UPDATE:  # its description says what is left
            return Publication(outcome="unchanged", comment=comment)
        notices = _unfinished_notices(work.todo, target, "there is no change to merge")
        return Publication(outcome="unchanged", comment=comment, notices=notices)


def _withdrawn(work: DoneWork, record: Record, reason: str) -> Publication:
    """Leave finished work unpublished, and tell those who asked for it."""
    notices = dropped.write_notices(record, requests_in(record, record.work_of(work.todo)), reason)
    return Publication(outcome="withdrawn", reason=reason, notices=notices)


async def _post_review(work: DoneWork, record: Record) -> Publication:
    request = record.work_of(work.todo)
    if reason := decide.withdrawal(record, request):
        return _withdrawn(work, record, reason)
    pull = record.reviewed_by(request)
    if not pull:
        return Publication(outcome="skipped", reason="reviews were turned off")
    return await reviewing.post(work, record, pull)


def _unreported_evidence(work: DoneWork, record: Record) -> str:
    """Return what a run without a change has found on a pull request, unless its readers have that already."""
    run = work.run
    external_pull = record.forge.external_pull
    is_wanted = external_pull or (record.forge.pull_state == "open" and run.fails_check)
    if not (is_wanted and run.branch and run.check_exit_code is not None):
        return ""
    for earlier in work.all_runs[1:]:
        if earlier.outcome == "done" and earlier.commit == run.commit and earlier.fails_check == run.fails_check:
            return ""
    heads = [external_pull.head_sha if external_pull else "", record.forge.head]
    notes = (
        []
        if run.commit in heads
        else ["These results are not for the latest commit, but for an earlier one or a local merge"]
    )
    return evidence.collect(
        work.runs, commit=str(run.commit), base="", notes=notes, pages_url=work.pages_url
    ).to_markdown()


def _report_in_comment(work: DoneWork, pull: PullRequest, pushed: Pushed, reply_to: Origin) -> Publication:
    """Report a push without storing the pull request, so that nothing edits it or deletes its branch."""
    opening = " ".join([f"Pushed {pushed.commit} to this branch.", *pushed.notes, ABOUT_ALL])
    report = wording.report(opening, todo=work.todo, runs=work.all_runs, commit=pushed.commit, pages_url=work.pages_url)
    return Publication(
        outcome="pushed",
        url=pull.url,
        comment=NewComment(origin=reply_to, message=report),
        notices=_unfinished_notices(
            work.todo, reply_to, "it does not split work into parts on somebody else's pull request"
        ),
        fails_check=work.fails_check,
    )


def _unfinished_notices(todo: Todo, reply_to: Origin, reason: str) -> tuple[NewComment, ...]:
    """Return a comment on what the agent has left undone, if anything. `reason` says why no further part follows."""
    remaining = results.text_field(todo, "remaining")
    if not remaining:
        return ()
    return (NewComment(origin=reply_to, message=unfinished(reason, remaining)),)


async def _unpushed_notice(work: DoneWork, record: Record) -> NewComment | None:
    """Say if the merge came first, as it does while a merge queue locks the branch."""
    pull = record.destination.pull
    run = work.run
    if not (pull and run.commit):
        return None
    is_ahead = await asyncio.to_thread(Checkout(run.repository or "").is_ahead, run.commit, of=pull.head_sha)
    message = wording.unpushed(dropped.advice(record))
    return NewComment(origin=work.origin.at_pull(pull.number), message=message) if is_ahead else None


async def _missed_merge(work: DoneWork, pull: PullRequest, pushed: Pushed) -> Publication | None:
    """Report a push that came too late for the merge, if this one did.

    A push still succeeds just after the merge. Its commit must not pass for merged, or be deleted as such.
    """
    if not pushed.is_sent:
        return None
    present = await work.forge.pull_request(pull.number)
    if not present.merged or present.head_sha == pushed.head:
        return None
    comment = NewComment(origin=work.origin.at_pull(pull.number), message=wording.too_late(pushed.commit, pull.head))
    return Publication(outcome="withdrawn", reason="the pull request was merged", comment=comment)


def _has_work_to_push(work: DoneWork, record: Record) -> bool:
    """Return whether the branch has an agent's work, and not only merges or the files of `setup`.

    After a pull request has ended, a comment that leads to no change must not propose the old work again.
    """
    mode = record.destination.mode
    pull = record.destination.pull_to_update
    is_failing_update = pull and work.fails_check and work.run.commit != pull.head_sha
    if is_failing_update and work.todo.kind in (FEEDBACK, ISSUE):  # an answer's start may have merged the base
        return any(run.changed for run in work.runs)
    if mode is PushMode.APPEND:
        return any(run.changed for run in work.all_runs)
    if mode is PushMode.UPDATE or any(run.changed for run in work.runs):
        return True
    if record.pull and work.todo.kind == FEEDBACK:
        return False
    return any(run.changed for run in work.all_runs) or bool(record.pull)
