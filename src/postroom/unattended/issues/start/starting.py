"""What a run needs from the forge before it starts: a confirmation, its task, and access to the commits."""

import asyncio
from collections.abc import Sequence
from dataclasses import dataclass, replace

from postroom.core.checklist import Checklist
from postroom.core.markdown import quoted
from postroom.core.requirements import check_limits
from postroom.core.settings import Runner
from postroom.errors import TooLarge
from postroom.forges import description
from postroom.forges.errors import ForgeError, Temporary
from postroom.forges.model import PullRequest
from postroom.forges.tracker import Tracker
from postroom.queue.todos.model import Todo
from postroom.queue.todos.service import Todos
from postroom.queue.todos.transitions import TodoTransaction
from postroom.sources.polling.model import Poll
from postroom.sources.registry import Sources
from postroom.sources.settings import Source
from postroom.unattended.issues import state
from postroom.unattended.issues.briefing import guidance
from postroom.unattended.issues.destinations import confidentiality, fetching, routing
from postroom.unattended.issues.effects import describe
from postroom.unattended.issues.external_pulls import starting as external_pulls
from postroom.unattended.issues.ledger.store import Ledger
from postroom.unattended.issues.model import FEEDBACK, ISSUE, REPAIR, Work
from postroom.unattended.issues.origin import Origin, facts_of, open_forge, open_tracker, origin_of
from postroom.unattended.issues.record import PushMode, Record
from postroom.unattended.issues.start.admission import Admission
from postroom.unattended.issues.start.commits import base_to_merge, obtain, with_requested_commit, with_target
from postroom.unattended.issues.start.sides import Side, is_for_agent
from postroom.unattended.issues.start.task_writer import TaskWriter, with_failed_checks
from postroom.unattended.issues.start.vetoes import Vetoes, wait_for
from postroom.unattended.issues.store import IssueStore
from postroom.unattended.issues.trackers import tracked
from postroom.unattended.runners.checkout import Checkout
from postroom.unattended.runners.start_decision import Section, StartDecision

RETRY_START_S = 60
PUSH_WAIT_S = 15
ON_THEIR_COMMIT = ("reviewed", "mention", "checks", ISSUE, FEEDBACK)
"""The kinds of todo that can ask for changes to a pull request which Postroom did not open."""


@dataclass(frozen=True, kw_only=True)
class Starter:
    """Confirms that a run should start, and writes its task."""

    todos: Todos
    sources: Sources
    admission: Admission
    vetoes: Vetoes
    task_writer: TaskWriter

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
        if origin and decision.checklist and decision.checklist.unticked:
            try:
                checklist = await _without_templates(decision.checklist, runner, credentials)
            except TooLarge as error:
                return await self.vetoes.refuse(origin, f"{error}: {error.hint}")
            decision = replace(decision, checklist=checklist)
        if source and origin and decision.is_review:
            await obtain(decision.their_commit, decision, runner, source, origin)  # the run reports a failure
        is_merged_in = todo.kind in ON_THEIR_COMMIT and facts_of(todo).get("ref") and not decision.counterpart
        if source and origin and origin.item and is_merged_in:
            decision = await with_requested_commit(self.todos.db, decision, runner, source, origin, todo)
        return decision

    async def _confirm(self, runner: Runner, source: Source, origin: Origin, todo: Todo) -> StartDecision:
        """Confirm work that has a code host."""
        db = self.todos.db
        checkout = Checkout(runner.repository)
        await self._await_push(origin)
        if is_for_agent(todo):
            reason = await self.admission.check_open_pull_request_limit(source, origin, todo)
            if reason:
                return wait_for(reason)
        forge, repository = await open_forge(self.sources.forges, origin)
        view = await state.read_view(db, forge, origin)
        view = await tracked.with_tracker(view, db, self.sources.forges, origin)
        if todo.kind == REPAIR:
            view = await state.with_checks(view, forge, source)
        record = await state.load(db, source, origin, view)
        await confidentiality.note_issue(db, record)
        work = replace(record.work_of(todo), todo=todo)  # with its questions
        sides = await self._sides(record, forge)
        if veto := await self.vetoes.find(runner, sides, work):
            return veto
        record = await external_pulls.begin(db, forge, record, work)
        if pull := record.reviewed_by(work):
            return await self._confirm_review(runner, sides, work, pull)
        opens_pull = source.publish and record.destination.mode is PushMode.OPEN
        if opens_pull and is_for_agent(todo):
            reason = await self.admission.check_pull_request_policy(forge, repository, origin, todo)
            if reason:
                return wait_for(reason)
        templates = await asyncio.to_thread(checkout.pull_request_templates, runner.base) if opens_pull else {}
        subjects = await asyncio.to_thread(checkout.recent_subjects, runner.base) if source.publish else []
        branch = await self.admission.choose_branch(forge, record, work)
        decision = replace(
            await self.task_writer.write(sides, record, work, templates=templates, subjects=subjects),
            merge=await asyncio.to_thread(base_to_merge, runner, record, work),
            published=await state.published_commits(db, source.name, origin.subject),
            is_merged=view.pull_state == "merged",
            publishes=source.publish,
            pull_description=description.read(view.pull) if view.pull and view.pull.open else "",
            branch=branch,
        )
        decision = await with_target(decision, runner, record, record.destination.base)
        if todo.kind in external_pulls.ASKED_IN_WORDS:
            pull = view.pull if "branch" in work.facts else view.external_pull or view.pull
            decision = await with_failed_checks(decision, forge, record, work, pull)
        decision = await external_pulls.adapt(decision, runner, forge, record, work)
        base = decision.target_name
        if not base:
            base = await asyncio.to_thread(checkout.name_base, runner.base, repository.default_branch)
        return replace(decision, guidance=guidance.for_subject(record, work, base=base))

    async def _confirm_review(
        self, runner: Runner, sides: Sequence[Side], work: Work, pull: PullRequest
    ) -> StartDecision:
        """Write the task of a review. It takes no other request along, since it could not carry that out."""
        poll, record = sides[-1]
        if not is_for_agent(work.todo):
            return StartDecision(veto="a review has no work to take over")
        await self.admission.choose_branch(poll.forge, record, work)  # after a run, the subject would get no name
        commit = external_pulls.requested_commit(pull, work)
        if not commit:
            return StartDecision(veto="its todo does not say which commit of the fork to review")
        decision = replace(
            await self.task_writer.write(sides, record, work, templates={}, subjects=[]),
            task=f"Review {pull.url} at {commit}, which is to be merged into `{pull.base}`.",
            guidance=guidance.FOR_REVIEW,
            is_review=True,
            may_decline=True,
            must_pass=False,
            their_commit=commit,
            published=[commit],
        )
        if pull == record.forge.pull:  # the thread of a person's pull request begins with its description
            section = Section(f"## The pull request's description\n\n{quoted(description.read(pull))}")
            decision = replace(decision, context=[*decision.context, section])
        decision = await with_target(decision, runner, record, pull.base)
        return await with_failed_checks(decision, poll.forge, record, work, pull)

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
        if veto := await self.vetoes.find(runner, sides, work):
            return veto
        decision = await self.task_writer.write(sides, record, work, templates={}, subjects=[])
        return replace(decision, guidance=guidance.for_local_work(reason, record))

    async def _sides(self, record: Record, tracker: Tracker) -> list[Side]:
        """Return where the subject's conversation is. The first has its issue."""
        poll = Poll(source=record.source, repository=record.origin.repository, tracker=tracker, activities=[])
        side = Side(poll, record)
        if not record.tracked:
            return [side]
        issue = record.tracked.origin
        issue_tracker = await self.sources.forges.tracker(issue.source, issue.repository)
        return [*await self._sides(record.tracked, issue_tracker), side]

    async def _await_push(self, origin: Origin) -> None:
        """Wait a little while for the subject's publication to end.

        A publication rewrites the local branch, so a run that starts meanwhile would have to save to another.
        """
        for _ in range(10 * PUSH_WAIT_S):
            if not await self.todos.db.run("issues.is_pushing", subject=origin.subject):
                return
            await asyncio.sleep(0.1)


async def _without_templates(checklist: Checklist, runner: Runner, credentials: dict[str, str]) -> Checklist:
    """Leave out the items of the repository's issue templates. Raise TooLarge if the others exceed the limits."""
    checkout = Checkout(runner.repository, credentials)
    of_templates = await asyncio.to_thread(checkout.list_template_items, runner.base, online=runner.fetch)
    unticked = [text for text in checklist.unticked if text not in of_templates]
    check_limits(unticked)
    return checklist._replace(unticked=unticked)


async def _note_route(tx: TodoTransaction, host: Origin, todo: Todo) -> None:
    """Store a todo's code host, to which its transitions lead from now on."""
    await Ledger(tx).note_todo(host, todo)
    if todo.source and todo.source != host.source:
        await Ledger(tx).set_tracker(host.subject, todo.source)
