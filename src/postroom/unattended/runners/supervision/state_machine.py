"""A run's state machine: a pure function from its state and the last step's result to the next step.

Prepare ─► AgentTurn ─► Verify ─► Inspect ─► Verdict
   ▲          ▲ │         │          │
   └──────────┼─┘         │          │       a predecessor is still to be merged
              └───────────┴──────────┘       a failed check, or remarks

Verify also leads back to Prepare, if the target branch has to be merged in.
Observe checks a commit only to report on it: somebody else's before the first turn, or in place of Verify if the
agent has only answered. A review goes from its turn straight to Inspect, which runs its tests.
A plan ends the run after its turn. If a person has taken the run over, PersonTurn replaces AgentTurn.
"""

import math
from dataclasses import dataclass, replace

from postroom.programs import TroubleKind
from postroom.sandbox.causes import find_cause
from postroom.unattended.runners.job import Job
from postroom.unattended.runners.progress import Directive, base_holder_of
from postroom.unattended.runners.supervision.feedback import (
    FAILING_BASE,
    FAILING_BASE_FOR_PERSON,
    FEEDBACK,
    INHERITED_FAILURE,
    REMARKS,
    TARGET_MERGED,
)
from postroom.unattended.runners.supervision.person import Decision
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

__all__ = ["RunState", "Verdict", "awaiting_repair", "next_step", "obstructed", "proposal_for"]

MAX_TARGET_MERGES = 3
REFUSED = "the agent was not allowed a tool that it needs"


@dataclass(frozen=True)
class PassedWork:
    """A commit that has passed its checks, and the verdict on it."""

    commit: str
    verdict: Verdict


@dataclass(frozen=True, kw_only=True)
class RunState:
    """What the next step depends on, besides the last result."""

    job: Job
    preparations: int = 0
    ready: Ready | None = None
    last_turn: TurnResult | None = None
    verdict: Verdict | None = None
    """What the last turn amounts to, if its work passes."""
    failed_rounds: int = 0
    target_merges: int = 0
    after_merge: str = ""
    """What the author is told once the target is merged."""
    knows_base_fails: bool = False
    """Whether the author has been told that the check also fails on the base."""
    before_remarks: PassedWork | None = None
    """Set once the author has been given a turn for remarks."""


Transition = tuple[RunState, Step | Verdict]


def next_step(state: RunState, result: StepResult) -> Transition:
    """Return the new state, and the next step or the verdict. A run begins with `Prepare`."""
    match result:
        case Ready() if state.after_merge:
            return _send_back(replace(state, ready=result, after_merge=""), state.after_merge)
        case Ready():
            state = RunState(job=state.job, preparations=state.preparations + 1, ready=result)
            if state.job.take:
                return state, PersonTurn()
            return state, Observe() if state.job.begins_with_checks and state.preparations == 1 else AgentTurn()
        case Observed():
            return state, state.verdict or AgentTurn()
        case TurnResult():
            return _after_turn(replace(state, last_turn=result))
        case Edited(saved=saved):
            assert state.last_turn
            last_turn = replace(state.last_turn, saved=saved)
            return _request_check(replace(state, last_turn=last_turn), keep_edits=False)
        case Verified():
            return _after_check(state, result)
        case Inspected():
            return _after_inspection(state, result)
    return state, result


def obstructed(
    reason: str, cause: TroubleKind = TroubleKind.CONFIGURATION, *, output: str = "", advice: str = "", holder: str = ""
) -> Verdict:
    """Release the todo without using an attempt, and pause the runner, or only the `holder`."""
    summary = f"{reason}: {find_cause(output)}" if output else reason
    if advice:
        summary = f"{summary.removesuffix('.')}. {' '.join(advice.split())}"
    note = "\n".join(filter(None, [reason, output, advice])).strip()
    return Verdict(outcome="released", note=note, pause=Obstacle(cause=cause, reason=summary, holder=holder))


def awaiting_repair(job: Job, reason: str) -> Verdict:
    """Release the todo without using an attempt, and pause the runner until its base works again."""
    pause = Obstacle(cause="broken_base", reason=reason, holder=base_holder_of(job.config.runner))
    return Verdict(outcome="released", note=reason, pause=pause)


def proposal_for(job: Job, decision: Decision, *, changed: bool) -> Directive:
    """Express a person's decision as an agent's proposal. With the outcome `asked`, the work waits for a person."""
    assert job.take
    has_instructions = decision.choice == "agent" and decision.message
    if job.take.is_optional and not changed and not has_instructions:
        return Directive(claim="claimed", outcome="asked", note="Nothing was changed.")
    if decision.choice == "finish":
        return Directive(claim="claimed", outcome="done", note=decision.message or "Edit by hand")
    if decision.choice == "agent":
        note = "a person hands it back."
        if changed:
            note = "a person has worked on the branch. Read their change, and go on."
        if decision.message:
            note += f" They say: {decision.message}"
        return Directive(claim="claimed", outcome="released", note=note)
    note = f"The work is saved on {job.branch}, and not published."
    return Directive(claim="claimed", outcome="asked", note=note)


def _after_turn(state: RunState) -> Transition:
    assert state.last_turn
    last_turn = state.last_turn
    if last_turn.directive.claim == "lost":
        return state, Verdict(outcome="failed", note="its todo was taken back")
    if state.job.start.is_review:
        return _after_review_turn(state, last_turn)
    if last_turn.turn.is_over_limit:
        note = f"the agent's turn was stopped: {last_turn.turn.cutoff}"
        return state, Verdict(outcome="failed", note=note, retry=not last_turn.turn.is_final)
    verdict = _judge_turn(state, last_turn)
    has_broken_off = not last_turn.has_proposed and verdict.outcome != "done"
    if has_broken_off and state.before_remarks and state.before_remarks.commit == last_turn.saved.commit:
        verdict = state.before_remarks.verdict  # what had passed still stands
    if trouble := last_turn.turn.result.trouble:
        verdict = replace(verdict, pause=Obstacle.of(trouble, state.job))
    if verdict.outcome != "done":
        if state.knows_base_fails and last_turn.has_proposed and verdict.outcome == "failed":
            verdict = replace(verdict, retry=False)
        return state, verdict
    if state.job.start.is_planning:  # the daemon turns this into a question
        return state, replace(verdict, note=last_turn.directive.note or last_turn.turn.result.last_message.strip())
    if _is_answer(state.job, last_turn):
        return replace(state, verdict=verdict), Observe() if last_turn.saved.branch else verdict
    if last_turn.missing and not last_turn.saved.conflict:  # git leaves only one conflict at a time
        if state.preparations <= len(state.job.start.inherited):
            return state, Prepare()
        note = f"the branch lacks the work of its predecessors on {', '.join(last_turn.missing)}"
        return state, Verdict(outcome="failed", note=note)
    return _request_check(replace(state, verdict=verdict), keep_edits=last_turn.saved.branch is not None)


def _after_review_turn(state: RunState, last_turn: TurnResult) -> Transition:
    """Confirm the reviewer's tests. If it has crashed or reached a limit, Postroom's own report is still posted."""
    verdict = _judge_turn(state, last_turn)
    failure = ""
    if state.before_remarks and not last_turn.has_proposed:
        verdict = state.before_remarks.verdict
    elif verdict.outcome == "failed" and not last_turn.has_proposed:
        failure = verdict.note
        verdict = Verdict(outcome="done", note="The reviewing agent did not finish.")
    if trouble := last_turn.turn.result.trouble:
        verdict = replace(verdict, pause=Obstacle.of(trouble, state.job))
    if verdict.outcome != "done":
        return state, verdict
    return replace(state, verdict=verdict), Inspect(verdict.note, failure)


def _is_answer(job: Job, last_turn: TurnResult) -> bool:
    """Whether the agent has changed nothing, and no unpublished work of an earlier run would go out unchecked."""
    start = job.start
    saved = last_turn.saved
    if not start.may_answer or last_turn.changed or last_turn.missing or not saved.on_branch:
        return False
    if saved.commit in start.published or not saved.branch:
        return True
    must_deliver_merge = start.must_pass and not start.may_decline  # as in the repair of a conflict
    return not (start.has_unpublished_work or must_deliver_merge)


def _judge_turn(state: RunState, last_turn: TurnResult) -> Verdict:
    """Decide what a turn amounts to. `done` still has to be verified."""
    assert state.ready
    job = state.job
    turn = last_turn.turn
    result = last_turn.turn.result
    directive = last_turn.directive
    if last_turn.has_proposed and directive.outcome == "failed" and result.advice:
        return Verdict(outcome="failed", note=f"{REFUSED}\n{result.advice}\n{directive.note}", retry=False)
    if last_turn.has_proposed and directive.outcome == "done":
        return Verdict(outcome="done", note=last_turn.summary)
    if last_turn.has_proposed and directive.outcome:
        return Verdict(outcome=directive.outcome, note=directive.note, retry=directive.retry)
    if turn.is_final:
        return Verdict(outcome="failed", note=turn.cutoff or result.note, retry=False)
    if turn.obstacle:
        return obstructed(str(turn.obstacle.failure), output=turn.obstacle.tail)
    if result.trouble:
        return Verdict(outcome="released", note=result.trouble.reason)
    if turn.unanswered:
        reason = f"{job.config.program} got no answer from its model: {turn.cutoff}"
        return obstructed(reason, TroubleKind.OUTAGE, holder=job.slot.account_holder)
    if turn.is_over_budget and not job.start.is_review:  # the scheduler then asks a person, or waits for the next day
        return Verdict(outcome="released", note="it was interrupted when it reached its budget")
    if turn.cutoff:
        return Verdict(outcome="failed", note=turn.cutoff)
    has_completed = directive.outcome == "done"  # in an earlier round
    has_changes = last_turn.changed or (job.start.has_earlier_changes and last_turn.saved.branch is not None)
    has_work_to_check = has_completed or (result.succeeded and has_changes)
    if result.advice and not has_work_to_check:
        return Verdict(outcome="failed", note=f"{REFUSED}\n{result.advice}", retry=False)
    if not result.succeeded:
        return Verdict(outcome="failed", note=result.note)
    is_idle = not (has_completed or has_changes or last_turn.saved.other_branches)
    if state.ready.is_known_program and is_idle and not job.start.may_decline:
        return Verdict(outcome="failed", note=f"the agent changed nothing and did not call `complete`\n{result.note}")
    return Verdict(outcome="done", note=result.note)


def _request_check(state: RunState, *, keep_edits: bool) -> Transition:
    """Verify the last save, if it is fit for that."""
    assert state.last_turn
    assert state.ready
    saved = state.last_turn.saved
    ready = state.ready
    if saved.conflict:
        return _after_check(state, Verified(objection=saved.conflict))
    if not saved.on_branch and (ready.has_checks or ready.is_known_program):
        objection = (
            f"The workspace is not on the branch {state.job.branch}. Switch back to it and bring the work there."
        )
        return _after_check(state, Verified(objection=objection))
    if ready.has_checks:
        return state, Verify(keep_edits)
    return _after_check(state, Verified())


def _can_go_on(state: RunState) -> bool:
    """Whether the last turn has left the program able to take another."""
    assert state.last_turn
    assert state.verdict
    return not (state.verdict.pause or state.last_turn.turn.is_final)


def _after_check(state: RunState, verified: Verified) -> Transition:
    """Go on to the inspection, give another turn, or end the run.

    Besides the rounds for the check, the agent gets one turn for remarks, one if the base fails too, and one after
    each merge of the target. A person gets as many as they want.
    """
    assert state.last_turn
    assert state.verdict
    last_turn = state.last_turn
    verdict = state.verdict
    objection = verified.objection
    if verified.needs_target and _can_go_on(state) and state.target_merges < MAX_TARGET_MERGES:
        text = TARGET_MERGED.format(reason=verified.needs_target, objection=objection).strip()
        return replace(state, target_merges=state.target_merges + 1, after_merge=text), Prepare(merges_target=True)
    if not objection:
        if not (last_turn.saved.on_branch and last_turn.saved.branch):
            return state, verdict
        if last_turn.directive.outcome == "done" and last_turn.directive.note:
            return state, Inspect(last_turn.directive.note)
        return state, Inspect(verdict.note)
    if last_turn.turn.is_final and not (verified.is_inherited or verified.base_failure is not None):
        note = f"{last_turn.turn.cutoff or 'its budget may be used up'}\n{objection}"
        return state, replace(verdict, outcome="failed", note=note, retry=False)
    if last_turn.turn.is_final:
        return state, _judge_failing_base(state.job, last_turn, verdict, objection)
    if verdict.pause:
        return state, replace(verdict, outcome="released", note=f"{verdict.pause.reason}\n{objection}")
    state = replace(state, failed_rounds=state.failed_rounds + 1)
    rounds_left = math.inf if state.job.take else state.job.policy.check_rounds - state.failed_rounds
    can_fix_new_failures = verified.blames_change and rounds_left > 1
    if verified.is_inherited or (verified.base_failure is not None and not can_fix_new_failures):
        is_known = state.knows_base_fails or verified.was_seen
        if is_known or (state.job.start.may_decline and not last_turn.changed):
            return state, _judge_failing_base(state.job, last_turn, verdict, objection)
        state = replace(state, knows_base_fails=True)
        template = FAILING_BASE_FOR_PERSON if state.job.take else FAILING_BASE
        if verified.is_inherited:
            template = INHERITED_FAILURE
        objection = template.format(objection=objection, output=verified.base_failure)
    elif rounds_left <= 0:
        return state, Verdict(outcome="failed", note=objection)
    return _send_back(state, objection)


def _send_back(state: RunState, objection: str) -> Transition:
    if state.job.take:
        return state, PersonTurn(objection)
    return state, AgentTurn(FEEDBACK.format(objection=objection))


def _after_inspection(state: RunState, inspected: Inspected) -> Transition:
    """End the run, unless there are remarks and the author has not had a turn for them."""
    assert state.last_turn
    assert state.verdict
    has_had_turn = state.before_remarks and not inspected.has_lost_work
    if has_had_turn or not _can_go_on(state) or not inspected.remarks:
        return state, state.verdict
    if state.job.start.is_review and state.last_turn.turn.cutoff:
        return state, state.verdict
    state = replace(state, before_remarks=PassedWork(state.last_turn.saved.commit, state.verdict))
    remarks = "\n\n".join(inspected.remarks)
    if state.job.take:
        return state, PersonTurn(remarks)
    if state.job.start.is_review:
        return state, AgentTurn(remarks)
    return state, AgentTurn(REMARKS.format(remarks=remarks))


def _judge_failing_base(job: Job, last_turn: TurnResult, verdict: Verdict, objection: str) -> Verdict:
    """End a run whose check also fails on the base.

    Another attempt would end in the same way. A pull request can say so, as a draft.
    """
    if job.start.publishes and (last_turn.saved.branch or job.start.may_decline):
        return verdict
    note = f"the check fails on the base too\n{objection}\nThe agent says: {verdict.note}"
    return Verdict(outcome="failed", note=note, retry=False)
