"""The one rule that turns a step's result into its todo's `work`, and says whether the todo may be done. No I/O."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import partial
from typing import NamedTuple

from postroom.checking.finding_kinds import on_one_line
from postroom.checking.findings import ABOUT_PLAN, Finding
from postroom.checking.outcome import Cause, Outcome
from postroom.checking.reporting.summary import list_lines
from postroom.checking.steps import lost_tests, requirements
from postroom.checking.steps.check import StepResult
from postroom.checking.steps.lost_tests import list_reasons
from postroom.checking.steps.lost_work.messages import ask_to_restore, summarize_losses, warn
from postroom.checking.steps.lost_work.work import Loss, list_dropped
from postroom.checking.steps.step import Step
from postroom.core.requirement_results import RequirementResult, list_warnings
from postroom.core.text import some_of
from postroom.core.work import Verdict, Work


@dataclass(frozen=True, kw_only=True)
class Completion:
    """An agent's claim that a step is done."""

    work: Work
    """Where the files are, and any warnings of the caller. Without a `check`, no verdict is expected."""
    name: str
    """The step's ref in its plan, or its todo's id."""
    result: str
    told: Collection[str] = ()
    """The topics for which the step was sent back. None of them sends it back again."""
    reasons: Mapping[str, str] = field(default_factory=dict)
    """What earlier attempts at the same work have answered for. See `list_reasons`."""
    claims: Sequence[RequirementResult] = ()
    """The todo's requirements, with the tests that are named for them."""
    is_final: bool = False
    """The agent cannot get another turn, so nothing is sent back only to hear its reason."""


class Judgement(NamedTuple):
    """A step's verdict."""

    work: Work
    findings: Sequence[Finding] = ()
    is_refused: bool = False
    """The todo must not be done."""
    text: str = ""
    """What the agent is told. The rule writes it only for a refusal with `topics`."""
    topics: Sequence[str] = ()
    """What the work is sent back for, if that happens only once."""
    question: str = ""
    """What the todo asks a person, since the cause would stop any other todo too."""


def judge_step(step: Step, result: StepResult, completion: Completion) -> Judgement:
    """A todo with a check is done if it has passed, has only old failures, or has changed nothing."""
    verdict, summary = _choose_verdict(step, result)
    work = replace(
        completion.work,
        verdict=verdict,
        summary=summary,
        base=step.base.commit,
        is_whole_plan=step.is_whole_plan,
        requirements=requirements.confirm(completion.claims, result.catalog),
    )
    is_refused = verdict == "failed" or (verdict == "unchecked" and bool(work.check))
    losses = step.losses if result.losses is None else result.losses
    reasons = {**step.test_reasons, **completion.reasons}
    if not (is_refused or completion.is_final):
        refusal = _send_back_once(work, _without_revised(result, step), losses, replace(completion, reasons=reasons))
        if refusal:
            return refusal

    reason = on_one_line(completion.result)
    if is_refused and not completion.is_final:
        # A failure is sent back first, so the result answers only what the agent was asked before.
        unasked = [loss.describe() for loss in list_untold(losses, completion)]
        unasked += [topic for topic in list_reasons(result.lost_tests) if topic not in completion.told]
        reasons = dict.fromkeys(unasked, "") | reasons
    add_reason = partial(lost_tests.add_reason, result=reason, earlier=reasons)
    kinds = {finding.kind for finding in result.lost_tests}
    findings = [add_reason(finding) if finding.kind in kinds else finding for finding in result.findings]
    for loss in losses:
        given = reasons.get(loss.describe(), reason)
        warning = warn(loss, step=f"{completion.name} by {work.agent}", reason=given)
        findings.append(Finding("lost_work", reason=warning, remark=loss.describe(), reply=given))
    if step.unplanned:
        findings.append(Finding.about("unplanned_changes", step.unplanned, base=step.reference.name))

    gone = [loss for loss in losses if loss.is_whole]
    # The steps after an incomplete one look for the same work again, and give their own warning.
    lasting = [finding for finding in findings if finding.kind in ABOUT_PLAN and not (gone and finding.remark)]
    unconfirmed = [] if is_refused else list_warnings(work.requirements)
    work = replace(
        work,
        requirements=requirements.add_reasons(work.requirements, reason, told=completion.told),
        warnings=[*unconfirmed, *list_lines(findings, "warning"), *work.warnings],
        lasting_warnings=[*list_lines(lasting, "warning"), *work.warnings],
        dropped=list_dropped(gone),
        test_reasons=list_reasons(map(add_reason, result.lost_tests)),
    )
    if is_refused:
        return Judgement(work, findings, is_refused=True, question=_ask_person(result, work))
    if gone:
        work = replace(work, verdict="incomplete", summary=summarize_losses(gone))
    elif not any(finding.kind == "ignored_files" for finding in findings):  # a clone would not pass
        work = replace(work, is_tested=result.outcome is Outcome.PASSED, tests=result.counts)
    return Judgement(work, findings)


def list_untold(losses: Iterable[Loss], completion: Completion) -> list[Loss]:
    """Return the losses that send a step back. No agent is asked to merge work that is not approved."""
    untold = []
    for loss in losses:
        is_known = loss.is_settled or loss.topic in completion.told or loss.describe() in completion.reasons
        if loss.handover.is_trusted and not is_known:
            untold.append(loss)
    return untold


def list_failures(findings: Sequence[Finding]) -> list[str]:
    kinds = {finding.kind for finding in findings}
    if kinds & {"new_failures", "different_failures"}:  # `check_fails` repeats those tests, and names the old ones too
        findings = [finding for finding in findings if finding.kind != "check_fails"]
    return list_lines(findings, "failure")


def _choose_verdict(step: Step, result: StepResult) -> tuple[Verdict, str]:
    if result.outcome is None:
        return "unchanged", "the files are as they were when the work began, so no test has run"
    if result.outcome is Outcome.FAILED:
        return "failed", "; ".join(list_failures(result.findings))
    if result.cause is Cause.CHANGE:
        return "failed", f"this change keeps the check from giving a verdict: {result.obstacle}"
    if result.outcome is Outcome.NO_VERDICT:
        return "unchecked", result.obstacle

    verdict: Verdict = "passed"
    summary = "; ".join(list_lines(result.findings, "good"))
    if result.outcome is Outcome.OLD_FAILURES:
        assert result.counts
        verdict = "old_failures"
        summary = result.counts.describe_failures()
    if step.has_own_work:
        return verdict, summary
    if step.earlier and (names := step.earlier.describe_steps(step.merged)):
        return verdict, f"{summary}; this step adds nothing to the work of {some_of(names)}"
    return "unchanged", f"the todo has made no change of its own; {summary}"


def _send_back_once(work: Work, result: StepResult, losses: Sequence[Loss], completion: Completion) -> Judgement | None:
    """Return a refusal for the lost work, lost tests and requirements that the agent has not answered for."""
    untold = list_untold(losses, completion)
    settled = {*completion.told, *completion.reasons}
    tests = lost_tests.find_unexplained(result.lost_tests, result=completion.result, settled=settled)
    unanswered = requirements.find_unanswered(work.requirements, told=completion.told)
    if problems := [*list_lines(tests, "warning"), *requirements.list_problems(unanswered)]:
        work = replace(work, verdict="failed", summary="; ".join(problems))
    texts = []
    if tests:
        texts.append(lost_tests.ask_to_restore_tests(tests))
    if unanswered:
        texts.append(requirements.ask_for_tests(unanswered, result.catalog))
    if untold:
        work = replace(work, verdict="incomplete", summary=summarize_losses(untold))
        texts.insert(0, ask_to_restore(untold))
    if not texts:
        return None
    # The next completion's result replaces this one, and need not name the same tests again.
    topics = [loss.topic for loss in untold] + list(list_reasons(result.lost_tests))
    topics += map(requirements.topic_of, unanswered)
    return Judgement(work, result.findings, is_refused=True, text="\n".join(texts), topics=topics)


def _without_revised(result: StepResult, step: Step) -> StepResult:
    """A todo that revises a step has its reason for changing the tests in that step's files."""
    revised = step.earlier.list_revised_files() if step.earlier else set()
    unwanted = [finding for finding in result.lost_tests if not (finding.paths and revised.issuperset(finding.paths))]
    return replace(result, lost_tests=unwanted)


def _ask_person(result: StepResult, work: Work) -> str:
    """Return "" if the agent may be able to remove the obstacle. It may have changed the shared state itself."""
    if result.blames_change or result.cause in (Cause.SHARED_STATE, Cause.OTHER_CODE):
        return ""
    remedy = "repair the command, or what it lacks, such as a service or a free port"
    if result.cause is Cause.MISSING_PROGRAM:
        remedy = "install the program that is missing"
    return (
        f"The work of {work.agent} got no verdict: {result.obstacle}\n"
        f"Run `{work.check}` in {work.directory}, and {remedy}."
    )
