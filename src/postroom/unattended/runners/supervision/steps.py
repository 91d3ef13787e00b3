"""Perform the steps of a run, and record what they observe. `state_machine.py` decides which one follows."""

import os
from contextlib import ExitStack, closing
from dataclasses import replace

from postroom.checking.change.api import find_breakage
from postroom.checking.findings import is_unchecked
from postroom.checking.review.api import describe_diff
from postroom.checking.steps.api import list_failures
from postroom.core.fingerprint import digest
from postroom.programs import ProgramResult, TroubleKind, program_for
from postroom.programs.turn import Turn
from postroom.sandbox.config import Environment
from postroom.sandbox.kinds import isolation_for
from postroom.unattended.runners.job import Job
from postroom.unattended.runners.progress import Directive
from postroom.unattended.runners.supervision import briefing
from postroom.unattended.runners.supervision.agent_workspace import describe_unsaved
from postroom.unattended.runners.supervision.conversation import AgentConversation
from postroom.unattended.runners.supervision.heartbeat import Heartbeat
from postroom.unattended.runners.supervision.inspection import Inspector
from postroom.unattended.runners.supervision.interim import InterimReports
from postroom.unattended.runners.supervision.journal import Journal
from postroom.unattended.runners.supervision.person import Decision, InteractiveSession, Terminal
from postroom.unattended.runners.supervision.personal_supply import PersonalSupply
from postroom.unattended.runners.supervision.preparation import Preparation, PreparedRun
from postroom.unattended.runners.supervision.reviews import PullRequestReview
from postroom.unattended.runners.supervision.state_machine import (
    RunState,
    awaiting_repair,
    next_step,
    obstructed,
    proposal_for,
)
from postroom.unattended.runners.supervision.step_checks import StepChecks
from postroom.unattended.runners.supervision.step_types import (
    AgentTurn,
    Edited,
    Inspect,
    Inspected,
    Observe,
    Observed,
    Obstacle,
    PersonTurn,
    Prepare,
    Ready,
    Step,
    StepResult,
    TurnResult,
    Verdict,
    Verified,
    Verify,
)
from postroom.unattended.runners.supervision.work_review import WorkReview
from postroom.unattended.runners.workspaces.workspace import Saved, Workspace

_WITHOUT_SERVICE = """
In your workspace, {failure}, so this turn runs without it. The checks need it.
Its output is data:
{output}
"""


class Steps:
    """Performs the steps of one run in its workspace."""

    def __init__(
        self,
        job: Job,
        environment: Environment,
        journal: Journal,
        heartbeat: Heartbeat,
        terminal: Terminal | None = None,
    ) -> None:
        config = job.config
        self.job = job
        self._journal = journal
        self._observations = journal.observations
        self._heartbeat = heartbeat
        attachments = job.task.attachments if os.path.isdir(job.task.attachments) else ""  # or a mount would fail
        self._program = program_for(
            config.program,
            config.arguments,
            protocol=config.protocol,
            allow_tools=config.allow_tools,
            repository=config.repository,
            workspace=os.path.realpath(job.workspace),
            attachments=attachments,
            is_sandboxed=config.sandbox_config.sandbox,
        )
        self._program.conversation = digest(job.workspace)  # a subject keeps its workspace, and a review has another
        self.workspace = Workspace(
            repository=config.repository,
            folder=job.workspace,
            branch=job.branch,
            base=config.base,
            copy=config.sandbox_config.copy,
            fetch=config.fetch,
            fetch_variables=environment.fetch_variables,
            reuse=job.policy.reuse_workspace or job.slot.has_fallback,
            settings=isolation_for(config.sandbox_config).git_settings,
            committer=job.agent if job.start.publishes else "",
            counterpart=job.start.counterpart,
        )
        personal = PersonalSupply(
            job, self._program, environment, folder=self.workspace.personal_folder, journal=journal
        )
        self._conversation = AgentConversation(
            job, self._program, personal=personal, journal=journal, heartbeat=heartbeat, is_futile=self._is_base_broken
        )
        self._person = InteractiveSession(terminal, self._program, job.task.session, personal) if terminal else None
        self._preparation = Preparation(
            job,
            environment=environment,
            workspace=self.workspace,
            program=self._program,
            personal=personal,
            journal=journal,
            heartbeat=heartbeat,
        )
        self._run: PreparedRun
        self._resources = ExitStack()
        self._work_review = WorkReview(job, self.workspace, journal, self._conversation)
        self._step_checks = StepChecks(job, self.workspace.source, journal)
        self._pull_review: PullRequestReview | None = None
        self._interim: InterimReports
        self._screenshots: list[str] | None = None
        """The paths that the agent has last named."""
        self._reason = ""
        """The text of the result that the agent has last proposed."""
        self.has_unsaved_work = False

    def work(self) -> Verdict:
        """Take the run to its verdict; raise Interrupted, or OSError if the work cannot be saved."""
        state = RunState(job=self.job)
        step: Step | Verdict = Prepare()
        with closing(self._preparation), self._resources:
            while not isinstance(step, Verdict):
                result = self._perform(step)
                state, step = next_step(state, result)
                self._note_rejection(result, step)
                if isinstance(result, TurnResult) and isinstance(step, Verdict):
                    step = self._blame_base(result, step)
                elif isinstance(result, TurnResult) and state.before_remarks and result.has_broken_off:
                    reason = result.turn.cutoff or result.turn.result.note
                    self._journal.warn([f"The agent's turn ended before it had answered Postroom's remarks: {reason}"])
            if step.outcome == "done":
                self._work_review.conclude(self._run)
                step = self._conclude(step)
                self._take_screenshots()
        return step

    def _note_rejection(self, result: StepResult, step: Step | Verdict) -> None:
        """Record why an agent that was done gets another turn."""
        if not (isinstance(step, AgentTurn) and step.feedback) or self.job.start.is_review:
            return
        reasons = []
        if isinstance(result, Verified):
            reasons = list_failures(self._observations.evidence)
        if isinstance(result, Inspected):
            reasons = [remark.partition("\n")[0].removeprefix("❌ ") for remark in result.remarks]
        reason = "; ".join(reasons) or step.feedback.partition("\n\n")[2].strip().partition("\n")[0]
        self._observations.rejections = [*self._observations.rejections, self._journal.redactor.text(reason)]

    def _conclude(self, verdict: Verdict) -> Verdict:
        """Work without a verdict becomes a draft if it is published. Otherwise a person decides, and others wait."""
        start = self.job.start
        if start.is_planning or start.is_review or not self._observations.commit:
            return verdict
        judgement = self._step_checks.conclude(self._run, self._reason or verdict.note)
        work = judgement.work
        has_work = self._observations.changed or start.has_unpublished_work
        if judgement.is_refused and has_work and not (start.publishes or self.job.take):
            question = judgement.question or f"The work of {work.agent} is not done: {work.headline}"
            reason = f"the check gives no verdict: {work.summary}"
            pause = Obstacle(cause=TroubleKind.CONFIGURATION, reason=reason) if judgement.question else None
            return Verdict(outcome="asked", note=question, pause=verdict.pause or pause, work=work)
        return replace(verdict, step_id=start.step_id, work=work) if start.step_id else verdict

    def save(self, message: str = "") -> Saved:
        """Commit what is in the workspace, and record the result."""
        observations = self._observations
        observations.phase = "save"
        with self._journal.timeline.step("saving the work"):
            saved = self.workspace.save(message or self.job.title, self.job.agent)
        self.has_unsaved_work = False
        if saved.commit != observations.commit:
            observations.check_exit_code = None
            observations.evidence = []
        observations.branch = saved.branch
        observations.commit = saved.commit
        observations.base_commit = saved.base_commit
        observations.changed = observations.changed or saved.changed
        observations.other_branches = list(saved.other_branches)
        self._journal.warn(saved.warnings)
        return saved

    def _save_for_checks(self, message: str = "") -> Saved:
        """Save, and remember the commit, so that the next turn's work can be told from it."""
        saved = self.save(message)
        self._run.workspace.saved_commit = saved.commit
        return saved

    def _is_base_broken(self) -> bool:
        return bool(self._run.lookahead and self._run.lookahead.breakage)

    def _blame_base(self, result: TurnResult, verdict: Verdict) -> Verdict:
        """Before a turn costs the todo an attempt, find out whether it has started on a broken base."""
        lookahead = self._run.lookahead
        if not (lookahead and lookahead.required) or result.directive.claim == "lost":
            return verdict
        has_broken_off = bool(result.turn.cutoff or result.turn.obstacle) and not result.has_proposed
        if verdict.outcome != "failed" and not (verdict.outcome == "released" and has_broken_off):
            return verdict
        self._observations.phase = "check"
        lookahead.wait(self._journal)
        if lookahead.breakage:
            self._journal.announce(f"the base is broken: {lookahead.breakage}")
            self._journal.write(self._run.verifier.stored(lookahead.required.commit).output)
            return awaiting_repair(self.job, lookahead.breakage)
        return self._preparation.check_base(self._run.verifier, lookahead.required.commit) or verdict

    def _perform(self, step: Step) -> StepResult:
        match step:
            case Prepare():
                if step.merges_target:
                    self._preparation.include_target(self._run.target)
                return self._prepare()
            case AgentTurn():
                return self._run_agent_turn(step.feedback)
            case PersonTurn():
                return self._run_person_turn(step.problem)
            case Verify():
                return self._verify(keep_edits=step.keep_edits)
            case Observe():
                return self._observe()
            case Inspect() if self._pull_review:
                directive = self._heartbeat.directive
                return Inspected(tuple(self._pull_review.confirm(directive, step.description, step.review_failure)))
            case Inspect():
                return self._inspect(step.description)

    def _prepare(self) -> Ready | Verdict:
        run = self._preparation.prepare()
        if isinstance(run, Verdict):
            return run
        self._run = run
        self._interim = InterimReports(self.job, run, self.workspace, self._journal)
        if not self.job.start.is_review:
            self._work_review.hand_over(run)
        return Ready(has_checks=bool(run.recipe.checks), is_known_program=self._program.is_known)

    def _run_agent_turn(self, feedback: str) -> TurnResult | Verdict:
        observations = self._observations
        observations.phase = "agent"
        observations.rounds += 1
        is_review = self.job.start.is_review
        self.has_unsaved_work = not is_review
        if observations.rounds > 1 or self._run.recipe.setups:
            self._journal.announce(f"round {observations.rounds}")
        earlier_proposals = self._heartbeat.directive.proposals
        self._run.workspace.begin_turn()
        try:
            with self._pull_review.session.serving() if self._pull_review else self._interim.serving():
                turn = self._take_turn(feedback)
        except (OSError, ValueError) as error:
            return obstructed(f"{self.job.config.program} cannot run: {error}", holder=self.job.slot.own_holder)
        result = turn.result
        if result.succeeded:
            observations.summary = result.note
        saved = self._nothing_saved() if is_review else self._save_turn()
        directive = self._heartbeat.synchronize()
        has_proposed = directive.proposals > earlier_proposals
        if has_proposed:
            self._record_proposal(directive)
        elif result.trouble or turn.unanswered:
            observations.summary = result.last_message or observations.summary  # for the program that goes on
        elif result.advice and result.succeeded and (observations.changed or self.job.start.has_earlier_changes):
            self._journal.warn([f"{result.advice[0].upper()}{result.advice[1:]}"])
        return self._turn_result(turn, saved, directive, has_proposed=has_proposed)

    def _save_turn(self) -> Saved:
        before = self._run.workspace.saved_commit
        saved = self._save_for_checks()
        is_whole = saved.on_branch and not saved.conflict
        if is_whole and self._work_review.add_forgotten_tests(self._run, old=before, new=saved.commit):
            return self._save_for_checks("Add the reviewer's tests")
        return saved

    def _nothing_saved(self) -> Saved:
        prepared = self._run.prepared
        return Saved(
            branch=None,
            commit=prepared.commit,
            base_commit=prepared.base_commit,
            changed=False,
            on_branch=True,
            other_branches=[],
            conflict=None,
            warnings=[],
        )

    def _record_proposal(self, directive: Directive) -> None:
        self._reason = directive.note
        self._step_checks.tests = directive.tests or {}
        if directive.outcome == "done" and not self._observations.summary:
            self._observations.summary = directive.note
        if directive.screenshots is not None:
            self._screenshots = directive.screenshots

    def _take_turn(self, feedback: str) -> Turn:
        """Give the agent a turn. It goes on without a service that fails here and works on the base."""
        run = self._run
        recipe = run.recipe
        proposals = self._heartbeat.directive.proposals
        notes = ""
        while True:
            turn = self._conversation.ask_agent(
                self._pull_review.session.shell if self._pull_review else run.shell,
                recipe,
                run.workspace,
                resumed=(feedback or run.news) + notes,
                fresh=f"{run.prompt}{self.job.task.history}\n{feedback}{notes}",
            )
            if not turn.obstacle or self._heartbeat.synchronize().proposals > proposals:
                return turn
            remaining = recipe.without_service(turn.obstacle.service_port)
            if remaining == recipe:
                return turn
            if run.lookahead:
                run.lookahead.wait(self._journal)
            if not self._may_repair_services():
                return turn
            self._journal.announce(f"going on, although {turn.obstacle.failure}")
            notes += _WITHOUT_SERVICE.format(failure=turn.obstacle.failure, output=turn.obstacle.tail)
            recipe = remaining

    def _may_repair_services(self) -> bool:
        return self.job.start.accepts_broken_base or self._services_work_on_base()

    def _services_work_on_base(self) -> bool:
        """Whether the base gets through its checks with all services. No stored result can tell that."""
        run = self._run
        only = {check.name: () for check in run.recipe.checks if check.services}
        verification = run.verifier.run(run.prepared.base, name="the base", only=only)
        return all(result.step in ("prepare", "check") for result in verification.results.values())

    def _run_person_turn(self, problem: str) -> TurnResult:
        """Let the person work and decide. They may also edit from outside, so save before and after each question."""
        assert self._person
        observations = self._observations
        run = self._run
        shell = run.shell
        observations.session = self.job.task.session
        observations.phase = "person"
        self.has_unsaved_work = True
        run.workspace.begin_turn()
        decision = self._person.decide(shell, problem) if problem else Decision("open")
        while decision.choice in ("open", "shell"):
            with self._journal.timeline.step("the person's turn"):
                self._person.work(shell, run.recipe, run.workspace, wants_shell=decision.choice == "shell")
            self._save_for_checks()
            observations.phase = "person"
            self.has_unsaved_work = True
            decision = self._person.decide(shell, "")
        saved = self._save_for_checks()
        directive = proposal_for(self.job, decision, changed=observations.changed)
        observations.summary = directive.note if directive.outcome == "done" else ""
        directive = replace(directive, claim=self._heartbeat.synchronize().claim)
        turn = Turn(ProgramResult.of_success(directive.note))
        return self._turn_result(turn, saved, directive, has_proposed=True)

    def _turn_result(self, turn: Turn, saved: Saved, directive: Directive, *, has_proposed: bool) -> TurnResult:
        return TurnResult(
            turn=turn,
            saved=saved,
            directive=directive,
            has_proposed=has_proposed,
            summary=self._observations.summary,
            changed=self._observations.changed,
            missing=tuple(self.workspace.missing_from(saved.commit)),
        )

    def _verify(self, *, keep_edits: bool) -> Edited | Verified | Verdict:
        run = self._run
        commit = str(self._observations.commit)
        self._observations.phase = "check"
        if run.lookahead:
            run.lookahead.give_way(self._journal)
        run.checks.merge(commit)
        verification = run.checks.run(commit, keep_edits=keep_edits)
        suspects_base = self.job.needs_working_base and find_breakage(verification)
        if suspects_base and (verdict := self._preparation.recheck_base(run.verifier)):
            self.has_unsaved_work = keep_edits and bool(verification.edits)
            return verdict
        unmet = verification.unmet
        if unmet and not (unmet.step == "service" and self._may_repair_services()):
            return obstructed(unmet.reason, output=unmet.command.tail)
        if keep_edits and verification.edits:
            saved = self._save_for_checks("Apply the changes made by the check")
            if saved.commit != commit:
                run.workspace.note_edits(commit, saved.commit)
                return Edited(saved=saved)
        elif verification.edits:
            self._journal.warn([describe_unsaved("check", verification.edits)])
        verified = run.checks.judge(commit)
        if not verified.objection and (failure := self._step_checks.find_failure(run)):
            self._observations.evidence = list(failure.findings)
            verified = replace(verified, objection=failure.explanation, blames_change=True)
        return replace(verified, was_seen=self._interim.has_seen_failure(commit))

    def _observe(self) -> Observed | Verdict:
        """Record the evidence for the commit that the run has started from, and add it to a prompt that is to come."""
        run = self._run
        observations = self._observations
        commit = run.prepared.commit
        if run.prepared.conflict or observations.check_exit_code is not None:
            return Observed()
        observations.commit = commit
        observations.base_commit = run.prepared.base_commit
        verified = self._verify(keep_edits=False) if run.recipe.checks else Verified()
        if isinstance(verified, Verdict):
            return verified
        if isinstance(verified, Verified) and not verified.objection:
            run.checks.gather_evidence(commit)
        if not observations.rounds:
            base = run.target.fork_of(commit, run.prepared.base_commit)
            observations.base_commit = base.commit
            report = briefing.describe_report(observations.evidence, commit, base)
            run.news += report
            run.prompt += report + describe_diff(run.verifier.git, base.commit, commit)
        if self.job.start.is_review and is_unchecked(observations.evidence):
            return Verdict(outcome="done", note="Not checked: a fork's code gets no login for a private registry.")
        if self.job.start.is_review:
            self.workspace.temporary_checkout.begin(commit)  # so that all edits are discarded
            self._resources.callback(self.workspace.temporary_checkout.end)
            self._pull_review = PullRequestReview(self.job, run, self._journal)
            self._resources.callback(self._pull_review.session.close)
        return Observed()

    def _inspect(self, description: str) -> Inspected:
        checks = self._run.checks
        commit = str(self._observations.commit)
        findings = checks.caused_by_agent(commit, checks.gather_evidence(commit))
        lost_work = self._step_checks.inspect(self._run, self._reason or description)
        inspector = Inspector(self.job, self._journal, self.workspace.source)
        remarks = inspector.inspect(findings, description, seen=self._interim.seen_findings)
        if review_remarks := self._work_review.inspect(self._run, description):
            remarks += review_remarks
            self._heartbeat.synchronize()  # the findings must survive a kill during the next turn
        return Inspected((*lost_work, *remarks), has_lost_work=bool(lost_work))

    def _take_screenshots(self) -> None:
        """Take screenshots of the last commit. Paths that earlier work named are used again, unless it is published."""
        commit = self._observations.commit
        paths = self._screenshots
        if paths is None and commit not in self.job.start.published:
            paths = self.job.task.screenshots
        if not paths:
            return
        if not self._run.recipe.preview:
            self._journal.warn(
                ["No screenshots were taken, since neither the runner nor .postroom.toml has a preview."]
            )
        elif self._observations.branch:
            self._run.checks.take_screenshots(str(commit), paths)
