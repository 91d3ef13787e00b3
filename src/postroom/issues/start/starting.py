"""What a run needs from the forge before it starts: a confirmation, its task, and access to the commits."""

import asyncio
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple

from pydantic_core import to_json

from postroom.core.settings import Runner
from postroom.forges.code_host import CodeHost
from postroom.forges.errors import ForgeError, Temporary
from postroom.forges.model import Attachment, PullRequest, Ref
from postroom.forges.tracker import Tracker
from postroom.issues import decide, state
from postroom.issues.briefing import guidance, task
from postroom.issues.briefing.rereading import reread
from postroom.issues.briefing.thread import VisibleThread, read_thread
from postroom.issues.continuation import redoing
from postroom.issues.decide.plan_first import read_plan_request
from postroom.issues.destinations import confidentiality, fetching, routing
from postroom.issues.effects import DAEMON, describe
from postroom.issues.ledger.store import Ledger
from postroom.issues.model import CATCH_UP, FEEDBACK, ISSUE, PART, REPAIR, Decline, PushMode, Record, Work
from postroom.issues.origin import Origin, facts_of, open_forge, open_tracker, origin_of
from postroom.issues.reconciling.conversation import RemarkHandler
from postroom.issues.start.admission import Admission
from postroom.issues.store import IssueStore
from postroom.issues.theirs import reading
from postroom.issues.theirs import starting as theirs
from postroom.issues.trackers import synced, tracked
from postroom.queue.todos.changes import TodoChanges
from postroom.queue.todos.model import Question, Todo
from postroom.queue.todos.service import Todos
from postroom.queue.todos.transitions import TodoTransaction
from postroom.runners.checkout import Checkout
from postroom.runners.model import TAKE, Run, Section, StartDecision
from postroom.runners.scheduling.prompt import list_answers
from postroom.sources.polling.model import Poll
from postroom.sources.registry import Sources
from postroom.sources.service import proves_own_code
from postroom.sources.settings import Source

RETRY_START_S = 60
RETRY_WAITING_S = 600
PUSH_WAIT_S = 15
MAX_IMAGES = 10
ON_THEIR_COMMIT = ("reviewed", "mention", "checks", ISSUE, FEEDBACK)
"""The kinds of todo that can ask for changes to a pull request which Postroom did not open."""


class _Side(NamedTuple):
    """A subject at one of its sources."""

    poll: Poll
    record: Record


@dataclass(frozen=True, kw_only=True)
class Starter:
    """Confirms that a run should start, and writes its task."""

    todos: Todos
    sources: Sources
    remark_handler: RemarkHandler
    admission: Admission
    daemon: str

    async def before_start(self, runner: Runner, todo: Todo) -> StartDecision:
        """Veto a run that is no longer wanted, and postpone it while the forge cannot be asked."""
        await confidentiality.note_lineage(self.todos.db, self.sources, todo)
        source = self.sources.all.get(todo.source or "")
        origin = origin_of(source, todo) if source and source.is_tracker else None
        decision = StartDecision()
        on_forge = origin if source and source.is_forge else None
        host = on_forge or await routing.find_host(self.todos.db, self.sources, runner, todo)
        if isinstance(host, str):
            decision = StartDecision(guidance=guidance.for_local_work(host))
        elif not on_forge:
            source = self.sources.all[host.source]
            origin = host
            await self.todos.transaction(lambda tx: _note_route(tx, host, todo))
        if source and source.token and origin:
            try:
                await IssueStore(self.todos.db, source.name).track(origin)
                await Ledger(self.todos.db).touch(origin, todo)
                if isinstance(host, str):
                    decision = await self._confirm_local(runner, source, origin, todo, reason=host)
                else:
                    decision = await self._confirm(runner, source, origin, todo)
            except ForgeError as error:
                wait_s = max(RETRY_START_S, error.retry_after_s if isinstance(error, Temporary) else 0)
                return StartDecision(veto=f"cannot confirm the work: {describe(error)}", retry_in_s=wait_s)
            if decision.veto is not None:
                return decision
        credentials = await fetching.variables(self.sources, runner, origin) if runner.fetch else {}
        decision = replace(decision, fetch_variables=credentials)
        if source and origin and decision.is_review:
            await _obtain(decision.their_commit, decision, runner, source, origin)  # the run reports a failure
        is_merged_in = todo.kind in ON_THEIR_COMMIT and facts_of(todo).get("ref") and not decision.counterpart
        if source and origin and origin.item and is_merged_in:
            decision = await self._with_requested_commit(decision, runner, source, origin, todo)
        return decision

    async def _with_requested_commit(
        self, decision: StartDecision, runner: Runner, source: Source, origin: Origin, todo: Todo
    ) -> StartDecision:
        """Have the run merge the commit that its todo is about, if the clone can get it."""
        commit = str(facts_of(todo).get("ref"))
        if not await _obtain(commit, decision, runner, source, origin):
            return decision
        if not source.token and not await proves_own_code(self.todos.db, source, todo.event_id):
            decision = replace(decision, has_foreign_code=True)
        must_pass = not (source.publish and todo.kind in theirs.ASKED_IN_WORDS)
        return replace(decision, merge=[commit], their_commit=commit, must_pass=must_pass)

    async def _confirm(self, runner: Runner, source: Source, origin: Origin, todo: Todo) -> StartDecision:
        """Confirm work that has a code host."""
        db = self.todos.db
        checkout = Checkout(runner.repository)
        await self._await_push(origin)
        if _is_for_agent(todo):
            reason = await self.admission.check_open_pull_request_limit(source, origin, todo)
            if reason:
                return _wait_for(reason)
        forge, repository = await open_forge(self.sources.forges, origin)
        view = await state.read_view(db, forge, origin)
        view = await tracked.with_tracker(view, db, self.sources.forges, origin)
        if todo.kind == REPAIR:
            view = await state.with_checks(view, forge, source)
        record = await state.load(db, source, origin, view)
        await confidentiality.note_issue(db, record)
        work = replace(record.work_of(todo), todo=todo)  # with its questions
        sides = await self._sides(record, forge)
        if veto := await self._find_veto(runner, sides, work):
            return veto
        record = await theirs.begin(db, forge, record, work)
        if pull := record.reviewed_by(work):
            return await self._confirm_review(runner, sides, work, pull)
        opens_pull = source.publish and record.destination.mode is PushMode.OPEN
        templates = await asyncio.to_thread(checkout.pull_request_templates, runner.base) if opens_pull else {}
        subjects = await asyncio.to_thread(checkout.recent_subjects, runner.base) if source.publish else []
        branch = await self.admission.choose_branch(forge, record, work)
        decision = replace(
            await self._write_task(sides, record, work, templates=templates, subjects=subjects),
            merge=await asyncio.to_thread(_base_to_merge, runner, record, work),
            published=await state.published_commits(db, source.name, origin.subject),
            is_merged=view.pull_state == "merged",
            publishes=source.publish,
            branch=branch,
        )
        decision = await _with_target(decision, runner, record, record.destination.base)
        if todo.kind in theirs.ASKED_IN_WORDS:
            pull = view.pull if "branch" in work.facts else view.theirs or view.pull
            decision = await _with_failed_checks(decision, forge, record, work, pull)
        decision = await theirs.adapt(decision, runner, forge, record, work)
        base = decision.target_name
        if not base:
            base = await asyncio.to_thread(checkout.name_base, runner.base, repository.default_branch)
        return replace(decision, guidance=guidance.for_subject(record, work, base=base))

    async def _confirm_review(
        self, runner: Runner, sides: Sequence[_Side], work: Work, pull: PullRequest
    ) -> StartDecision:
        """Write the task of a review. It takes no other request along, since it could not carry that out."""
        poll, record = sides[-1]
        if not _is_for_agent(work.todo):
            return StartDecision(veto="a review has no work to take over")
        await self.admission.choose_branch(poll.forge, record, work)  # after a run, the subject would get no name
        commit = theirs.requested_commit(pull, work)
        if not commit:
            return StartDecision(veto="its todo does not say which commit of the fork to review")
        decision = replace(
            await self._write_task(sides, record, work, templates={}, subjects=[]),
            task=f"Review {pull.url} at {commit}, which is to be merged into `{pull.base}`.",
            guidance=guidance.FOR_REVIEW,
            is_review=True,
            may_decline=True,
            must_pass=False,
            their_commit=commit,
            published=[commit],
        )
        decision = await _with_target(decision, runner, record, pull.base)
        return await _with_failed_checks(decision, poll.forge, record, work, pull)

    async def _confirm_local(
        self, runner: Runner, source: Source, origin: Origin, todo: Todo, *, reason: str
    ) -> StartDecision:
        """Confirm the work on a tracker's issue that has no code host, for this `reason`."""
        db = self.todos.db
        tracker = await open_tracker(self.sources.forges, origin)
        view = await tracked.read_view(db, self.sources.forges, tracker, origin)
        record = await state.load(db, source, origin, view)
        await confidentiality.note_issue(db, record)
        work = replace(record.work_of(todo), todo=todo)
        sides = await self._sides(record, tracker)
        if veto := await self._find_veto(runner, sides, work):
            return veto
        decision = await self._write_task(sides, record, work, templates={}, subjects=[])
        return replace(decision, guidance=guidance.for_local_work(reason, record))

    async def _sides(self, record: Record, tracker: Tracker) -> list[_Side]:
        """Return where the subject's conversation is. The first has its issue."""
        poll = Poll(source=record.source, repository=record.origin.repository, tracker=tracker, activities=[])
        side = _Side(poll, record)
        if not record.tracked:
            return [side]
        issue = record.tracked.origin
        issue_tracker = await self.sources.forges.tracker(issue.source, issue.repository)
        return [*await self._sides(record.tracked, issue_tracker), side]

    async def _find_veto(self, runner: Runner, sides: Sequence[_Side], work: Work) -> StartDecision | None:
        """Return the decision that cancels or postpones a run, if there is a reason to."""
        poll, record = sides[-1]
        todo = work.todo
        if reason := decide.withdrawal(record, work):
            return StartDecision(veto=reason)
        if _is_for_agent(todo):
            if reason := decide.outdated(record, work) or await self._redo_missing_work(record, todo):
                return StartDecision(veto=reason)
            reason = await self.admission.check_blockers(sides[0].poll.tracker, record.at_issue, todo)
            if not reason and record.source.is_forge:
                reason = await self.admission.check_competing_pull_requests(poll.forge, record, todo)
            if reason:
                return _wait_for(reason)
        reason = theirs.find_obstacle(runner, record, work)
        if not reason and _is_for_agent(todo):
            reason = await synced.claim(self.todos.db, record, todo)
        if reason:
            text = f"Postroom has not started, because {reason}."
            await self.todos.transaction(lambda tx: self.remark_handler.replies.say(tx, record.origin, text))
            return StartDecision(veto=reason)
        return await self._veto_changed_request(sides, work) if _is_for_agent(todo) else None

    async def _redo_missing_work(self, record: Record, todo: Todo) -> str:
        """Replace a catch-up whose work this machine lacks with copies of the original todos, and return why."""
        originals = [work.todo for work in reversed(record.overtaken_by(todo)) if work.todo.kind != CATCH_UP]
        copies = []
        for original in originals:
            rows = await self.todos.db.run("takeover.last_run", todo_id=original.id, lease_id=original.lease_id)
            if rows and Run(*rows[0]).is_missing_at(self.daemon):
                copies.append(await redoing.redo(self.todos, original.id))
        return f"the work to merge is on another machine, and is done again by {', '.join(copies)}" if copies else ""

    async def _veto_changed_request(self, sides: Sequence[_Side], work: Work) -> StartDecision | None:
        """Veto a run whose comments were deleted or edited. After an edit, the next claim has the new payload."""
        asking = next((side for side in sides if side.record.source.name == work.todo.source), sides[-1])
        change = await reread(asking.poll, asking.record, work)
        if change is None:
            return None
        if isinstance(change, Decline):
            return StartDecision(veto=change.reason)
        payload = to_json(change).decode()
        await self.todos.transaction(lambda tx: TodoChanges(self.todos, tx).rewrite(work.todo, payload))
        return StartDecision(veto="its request was edited, and is read again", retry_in_s=0)

    async def _write_task(
        self,
        sides: Sequence[_Side],
        record: Record,
        work: Work,
        *,
        templates: Mapping[str, str],
        subjects: Sequence[str],
    ) -> StartDecision:
        """Write the task, and note that the work begins."""
        threads = [await read_thread(side.poll, side.record, work) for side in sides]
        images = []
        for side, thread in zip(sides, threads, strict=True):
            images += await _read_images(side, thread)
        await self.admission.admit(record.origin)
        is_agents_work = _is_for_agent(work.todo) and not record.reviewed_by(work)
        if is_agents_work:
            for side, thread in zip(sides, threads, strict=True):
                await self._include(side.poll, side.record, thread, work.todo)
        for thread in threads[1:]:
            threads[0].add(thread)
        context = task.write_context(record, work, threads[0], templates=templates, subjects=subjects)
        return StartDecision(
            task=task.write_request(record, work),
            context=[*context, *await self._list_earlier_answers(record, work.todo)],
            images=images,
            plan_request=read_plan_request(record, work.todo) if is_agents_work else None,
            may_decline=work.todo.kind == FEEDBACK,
            may_answer=bool(record.at_issue.origin.item) or work.todo.kind in (FEEDBACK, REPAIR),
        )

    async def _list_earlier_answers(self, record: Record, todo: Todo) -> list[Section]:
        """Quote the questions of the subject's other todos. The conversation has at most their answers."""
        questions: list[Question] = []
        for other in reversed(record.work):
            if other.todo.trusted and other.todo.id != todo.id:
                questions += (await self.todos.get(DAEMON, other.todo.id)).questions
        own = list_answers(todo.questions)
        plans = list_answers([question for question in questions if question.kind == "plan"])
        sections = []
        for answer in list_answers(questions):
            if answer not in own:
                noun = "plan" if answer in plans else "question"
                sections.append(Section(f"## A {noun} from earlier work\n\n{answer.text}", answer.identity))
        return sections

    async def _await_push(self, origin: Origin) -> None:
        """Wait a little while for the subject's publication to end.

        A publication rewrites the local branch, so a run that starts meanwhile would have to save to another.
        """
        for _ in range(10 * PUSH_WAIT_S):
            if not await self.todos.db.run("issues.is_pushing", subject=origin.subject):
                return
            await asyncio.sleep(0.1)

    async def _include(self, poll: Poll, record: Record, thread: VisibleThread, todo: Todo) -> None:
        """Record which open requests the task has."""
        shown = {entry.activity.id for entry in thread.entries}
        activities = await state.open_remarks(self.todos.db, record)
        remarks = [await state.read_remark(poll, record, activity) for activity in activities if activity.id in shown]

        async def include(tx: TodoTransaction) -> None:
            await IssueStore(tx, record.source.name).lock(record.origin.subject)
            current = await state.load(tx, record.source, record.origin, record.forge)
            for remark in remarks:
                await self.remark_handler.include(tx, current, remark, todo_id=todo.id)

        if remarks:
            await self.todos.transaction(include)


def _is_for_agent(todo: Todo) -> bool:
    """Return False if a person has taken the todo. A person waits for nothing, and is shown no task."""
    return todo.claim_key != TAKE


def _wait_for(reason: str) -> StartDecision:
    return StartDecision(veto=f"it waits for {reason}", retry_in_s=RETRY_WAITING_S)


async def _note_route(tx: TodoTransaction, host: Origin, todo: Todo) -> None:
    """Store a todo's code host, to which its transitions lead from now on."""
    await Ledger(tx).note_todo(host, todo)
    if todo.source and todo.source != host.source:
        await Ledger(tx).set_tracker(host.subject, todo.source)


async def _obtain(commit: str, decision: StartDecision, runner: Runner, source: Source, origin: Origin) -> bool:
    checkout = Checkout(runner.repository, decision.fetch_variables)
    remote = await asyncio.to_thread(fetching.remote_of, runner, source, origin)
    return await asyncio.to_thread(checkout.obtain, commit, online=runner.fetch, remote=remote)


async def _with_failed_checks(
    decision: StartDecision, host: CodeHost, record: Record, work: Work, pull: PullRequest | None
) -> StartDecision:
    """Add what CI says about the pull request, unless that is the output of a fork's unapproved commit."""
    if not pull or (pull == record.forge.theirs and pull.head_sha != theirs.requested_commit(pull, work)):
        return decision
    text = await reading.describe_failed_checks(host, record, pull)
    return replace(decision, context=[*decision.context, Section(text)])


async def _with_target(decision: StartDecision, runner: Runner, record: Record, base: str) -> StartDecision:
    """Have the run compare its work with a branch of the forge.

    Compared with a pull request's failing head, a check that still fails would count as failing on the base too.
    """
    if not base:
        return decision
    remote = await asyncio.to_thread(fetching.remote_of, runner, record.source, record.origin)
    target = f"{remote}/{base}" if remote else base
    return replace(decision, target=target, target_name=base, has_foreign_code=record.destination.has_foreign_code)


def _base_to_merge(runner: Runner, record: Record, work: Work) -> list[str]:
    """Return the base branch, if it has to be merged before the agent starts, which may not fetch it."""
    pull = record.forge.pull
    if not (pull and (record.has_failing_merge or _needs_base(pull, work.todo))):
        return []
    remote = fetching.remote_of(runner, record.source, record.origin)
    return [f"{remote}/{pull.base}"] if remote else []


def _needs_base(pull: PullRequest, todo: Todo) -> bool:
    if not pull.open:
        return todo.kind == PART  # the next part builds on the merge of the last
    if pull.conflict is None:  # the forge does not know yet
        return todo.kind == REPAIR
    return pull.conflict and todo.kind in (REPAIR, FEEDBACK)


async def _read_images(side: _Side, thread: VisibleThread) -> list[Attachment]:
    """Return the attachments of the texts that are shown, and the files that are listed."""
    issue = side.record.forge.issue
    texts: dict[Ref, list[str]] = {}
    if issue and thread.body:
        texts[issue.ref] = [thread.body]
    for entry in thread.entries:
        texts.setdefault(entry.activity.issue.ref, []).append(entry.activity.full_text)
    for file in thread.files:
        texts.setdefault(file.ref, []).append(file.link)
    downloads = [side.poll.tracker.images(ref, bodies, most=MAX_IMAGES) for ref, bodies in texts.items()]
    attachments = []
    for ref, images in zip(texts, await asyncio.gather(*downloads), strict=True):
        prefix = "pull" if ref.pull else "issue"
        attachments += [image.model_copy(update={"name": f"{prefix}-{image.name}"}) for image in images]
    return attachments
