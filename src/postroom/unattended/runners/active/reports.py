"""What reaches the daemon from a run: its agent's proposals, and its supervisor's heartbeats and report."""

from dataclasses import asdict

from pydantic_core import to_json

from postroom.checking.detect.model import FailedTrial
from postroom.checking.findings import fails_check
from postroom.checking.review.answer import read_result
from postroom.core.auth.model import Caller, RunScope
from postroom.core.work import Work
from postroom.errors import Conflict, Forbidden, Invalid, PostroomError
from postroom.programs import program_for
from postroom.queue.checks.service import ask_person
from postroom.queue.todos.requests import Completion, Lease, Outcome
from postroom.unattended.runners.active.run_secrets import RunSecrets
from postroom.unattended.runners.active.takes import Takes
from postroom.unattended.runners.gates.model import find_plan_fault
from postroom.unattended.runners.gates.service import Gates
from postroom.unattended.runners.model import TAKE, Run
from postroom.unattended.runners.progress import ClaimState, Directive
from postroom.unattended.runners.requests import Progress, Report
from postroom.unattended.runners.scheduling.scheduler import Scheduler

MAX_SUMMARY = 60_000


class Reports:
    """Receives what runs send. Only a supervisor's report ends a run's attempt."""

    def __init__(self, scheduler: Scheduler, secrets: RunSecrets, takes: Takes) -> None:
        self._takes = takes
        self._gates = Gates(scheduler.db)
        self._secrets = secrets
        self.scheduler = scheduler
        self.store = scheduler.store
        self.todos = scheduler.todos

    async def identify(self, digest: str) -> Caller | None:
        """Return the agent of the unfinished run with this token."""
        for run in await self.store.find("by_token", digest=digest):
            member = self.scheduler.fleet.members.get(run.runner)
            delegate_to = frozenset(member.settings.delegate_to if member and not run.has_foreign_code else ())
            if delegate_to and await self._gates.is_planning(run):
                delegate_to = frozenset()
            scope = RunScope(
                id=run.id,
                runner=run.runner,
                todo_id=run.todo_id,
                delegate_to=delegate_to,
                has_mail_hook=program_for(run.program or "", protocol=run.protocol).has_mail_hook,
            )
            return Caller(name=run.agent, role="agent", token=f"run:{run.agent}", run=scope, trusted_only=True)
        return None

    async def count_proposals(self, run_id: str) -> int:
        """Return how many outcomes a run's agent has proposed, in all its turns."""
        [run] = await self.store.find("get", id=run_id)
        count, _ = await self.store.proposal(run)
        return count

    async def _renew(self, run: Run) -> ClaimState:
        """Renew the run's lease. A stopped run keeps it until its work is saved."""
        if await self._holds_lease(run):
            return "lost" if run.stopped_by else "claimed"
        todo = await self.todos.get(_agent(run), run.todo_id)
        return "done" if todo.state == "done" and todo.lease_id == run.lease_id else "lost"

    async def progress(self, run: Run, progress: Progress) -> Directive:
        """Handle a heartbeat: renew the lease, store the observations, and return the agent's last proposal."""
        claim = await self._renew(run)
        if any(to_json(value) != to_json(getattr(run, key, value)) for key, value in progress):
            await self.store.observe(run.id, progress)
            self.scheduler.announce(run.runner)
        await self._store_rejections(run, progress)
        count, proposal = await self.store.proposal(run)
        if proposal is None:
            return Directive(claim=claim)
        remarks = read_result(proposal.result).with_tests if run.is_review else []
        return Directive(
            claim=claim,
            proposals=count,
            outcome=proposal.outcome,
            note=_note_of(proposal),
            retry=proposal.retry,
            screenshots=proposal.screenshots,
            tests=proposal.tests,
            remarks=[asdict(remark) for remark in remarks] or None,
        )

    async def finish(self, run: Run, report: Report) -> None:
        """Store the observations, then end the attempt, then the run. A repeated report does the remaining steps."""
        await self.store.observe(run.id, report, None if run.taken_by else report.pause)
        await self._store_rejections(run, report)
        outcome, note = await self._end_attempt(run, report)
        may_be_accepted = outcome == "asked" and report.work is not None
        await self.store.finish(run, outcome=outcome, note=note, keeps_proposal=may_be_accepted)
        if outcome == "done" and report.check_exit_code == 0 and not fails_check(0, report.evidence):
            FailedTrial(self.scheduler.data, run.runner).settle()
        await self.scheduler.refresh()
        self.scheduler.announce(run.runner, "ended", run.id)

    async def release(self, run: Run, report: Report, *, note: str) -> None:
        """End a run whose verdict does not count. Its commit, its cost and a pause are kept, and no attempt is used."""
        await self.finish(run, report.model_copy(update={"outcome": "released", "note": note, "retry": True}))

    async def _store_rejections(self, run: Run, progress: Progress) -> None:
        for number, reason in enumerate(progress.rejections):
            await self.todos.store.add_rejection(
                run.todo_id, run.lease_id, agent=run.agent, reason=reason, number=number
            )

    async def _end_attempt(self, run: Run, report: Report) -> tuple[str, str]:
        """Apply a report to the todo, and return the outcome and the note for the run."""
        if run.stopped_by:
            if await self._holds_lease(run):
                await self.todos.cancel(Caller(run.stopped_by, "admin"), run.todo_id, "its run was stopped")
            return "stopped", f"stopped by {run.stopped_by}"
        if run.taken_by and (report.outcome in ("asked", "failed") or report.pause):
            todo = await self.todos.get(_agent(run), run.todo_id)
            await self._takes.set_aside(todo, lease_id=run.lease_id, reason=report.note)
            return "stopped", report.note
        if report.outcome == "done" and await self._gates.is_planning(run):
            report = await self._ask_about_plan(run, report)
        if report.outcome == "asked" and report.work:
            return await self._ask_about_verdict(run, report, report.work)
        outcome = await self._outcome(run, report)
        work = report.work if report.outcome == "done" else None
        if work and report.step_id == run.todo_id:
            outcome = Completion.of(outcome, work)
        [refusal] = await self.todos.leases.finish(_agent(run), [outcome])
        if refusal is not None:
            return "stopped", "its todo was taken back"
        if work and report.step_id != run.todo_id and (report.changed or report.check_exit_code is not None):
            await self.store.db.run("runners.replace_work", id=report.step_id, work=work.dump())
        return report.outcome, report.note

    async def _ask_about_verdict(self, run: Run, report: Report, work: Work) -> tuple[str, str]:
        """The agent is done, but its work has no verdict."""
        done = await self._outcome(run, report.model_copy(update={"outcome": "done", "note": report.summary}))
        proposal = Completion.of(done, work)
        has_asked = await self.todos.transaction(lambda tx: ask_person(self.todos, tx, proposal, report.note))
        return ("asked", report.note) if has_asked else ("stopped", "its todo was taken back")

    async def _ask_about_plan(self, run: Run, report: Report) -> Report:
        if fault := find_plan_fault(report.note):
            return report.model_copy(update={"outcome": "failed", "note": fault})
        plan = await self._gates.add_plan(run, report.note)
        return report.model_copy(update={"outcome": "asked", "note": plan.question})

    async def _outcome(self, run: Run, report: Report) -> Outcome:
        _, proposal = await self.store.proposal(run)
        accepted = proposal if proposal and not run.taken_by and proposal.outcome == report.outcome else None
        branch = report.branch or next(iter(report.other_branches), None)
        observed = {"summary": report.note, "branch": branch, "session": report.session}
        if run.taken_by and (await self.todos.get(_agent(run), run.todo_id)).kind == TAKE:
            observed["commit_message"] = report.note  # otherwise the commit has an agent's work too
        result = observed if report.outcome == "done" else None
        return Outcome(
            id=run.todo_id,
            lease_id=run.lease_id,
            outcome=report.outcome,
            note=report.note,
            retry=report.retry,
            result=accepted.result if accepted and accepted.result is not None else result,
            delay_s=accepted.delay_s if accepted else None,
        )

    async def propose(self, caller: Caller, outcome: Outcome) -> PostroomError | None:
        """Store the outcome of a run's agent instead of applying it, or return why not."""
        run = caller.run
        assert run
        if outcome.id != run.todo_id:
            return Forbidden(f"this run may report only on todo {run.todo_id}")
        [stored] = await self.store.find("get", id=run.id)
        is_plan = outcome.outcome == "done" and await self._gates.is_planning(stored)
        if is_plan and (fault := find_plan_fault(_note_of(outcome))):
            return Invalid(fault, hint="call `complete` again, with the whole plan as a short text in `result`")
        redactor = await self._secrets.redactor(stored)
        redacted = {"note": redactor.text(outcome.note), "result": redactor.value(outcome.result)}
        if await self.store.propose(stored, outcome.model_copy(update=redacted)):
            return None
        hint = "use the lease_id of the latest task; if you did, the todo was taken back: end your turn"
        return Conflict(f"todo {outcome.id} is not yours under this lease_id", hint=hint)

    async def _holds_lease(self, run: Run) -> bool:
        [refusal] = await self.todos.leases.heartbeat(_agent(run), [Lease(id=run.todo_id, lease_id=run.lease_id)])
        return refusal is None


def _agent(run: Run) -> Caller:
    return Caller(run.agent, "agent")


def _note_of(proposal: Outcome) -> str:
    """Return a proposal's note, or else the text of its result."""
    if proposal.note:
        return proposal.note
    summary = proposal.result.get("summary") if isinstance(proposal.result, dict) else proposal.result
    return summary[:MAX_SUMMARY] if isinstance(summary, str) else ""
