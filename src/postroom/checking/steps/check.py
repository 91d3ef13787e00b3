"""Run what a step's verdict needs. `verdict.py` turns the result into the todo's `work`, and runs nothing."""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace

from postroom.checking.change.assessment import Assessment
from postroom.checking.change.check import ChangeToCheck, CheckedChange, check_change
from postroom.checking.evidence.catalog import Catalog
from postroom.checking.findings import Finding
from postroom.checking.outcome import Cause, Outcome
from postroom.checking.steps.lost_work.work import Loss
from postroom.checking.steps.step import Step
from postroom.core.work import SuiteCounts
from postroom.git.merging import join_commits
from postroom.git.repository import Repository


@dataclass(frozen=True, kw_only=True)
class StepResult:
    """What the runs on a step have shown."""

    outcome: Outcome | None = None
    """None if nothing had to run."""
    findings: Sequence[Finding] = ()
    explanation: str = ""
    """Why the checks fail, for the author."""
    cause: Cause | None = None
    obstacle: str = ""
    """Why there is no verdict."""
    is_blind: bool = False
    """The obstacle is that the checks pass whatever the code is."""
    counts: SuiteCounts | None = None
    catalog: Catalog = field(default_factory=Catalog)
    lost_tests: Sequence[Finding] = ()
    """The removed, skipped and changed tests that need a reason."""
    losses: Sequence[Loss] | None = None
    """What is gone of earlier steps. Like the counts, it is known only if the outcome is accepted."""

    @property
    def blames_change(self) -> bool:
        return self.outcome is Outcome.FAILED or self.cause is Cause.CHANGE


def check_step(step: Step, checked: CheckedChange) -> StepResult:
    """`checked` has the results of the checks on the step's files, and names the base of the report."""
    if failure := find_failure(step, checked):
        return failure
    assessment = checked.examine()
    result = _describe(assessment)
    may_be_unseen = step.earlier and not (step.is_whole_plan or step.earlier.is_tested)
    if result.outcome is Outcome.PASSED and checked.doubt and may_be_unseen:
        # The report is not about an untested predecessor's code, and no other has shown that the tests run it.
        since_reference = check_change(checked.verifier, ChangeToCheck(step.commit, step.reference))
        wider = _describe(replace(since_reference, doubt=checked.doubt).examine())
        if wider.is_blind:
            return replace(wider, findings=result.findings)
    if result.outcome and result.outcome.is_accepted:
        losses = step.earlier.examine(checked) if step.earlier else []
        return replace(result, counts=assessment.counts(), lost_tests=assessment.list_lost_tests(), losses=losses)
    return result


def find_failure(step: Step, checked: CheckedChange) -> StepResult | None:
    """Return the result if a failure is not old on both of the step's bases, or the machine has changed."""
    if checked.judge().outcome is Outcome.PASSED:
        return None
    assessments: list[Assessment] = []
    compared = checked
    for base in dict.fromkeys([step.reference, step.base]):
        if checked.change.merge_of:  # the results are those of a merge into the target's tip
            git = Repository(checked.verifier.git.folder)
            base = base._replace(commit=join_commits(git, [checked.change.base.commit, base.commit]))
        is_old_on_reference = assessments and assessments[0].outcome is Outcome.OLD_FAILURES
        if is_old_on_reference and not step.unplanned and compared.shares_failures_with(base.commit, step.merged):
            break
        change = replace(checked.change, base=base)
        compared = checked if change == checked.change else replace(checked, change=change)
        assessments.append(compared.judge())
        if assessments[-1].outcome is Outcome.FAILED:
            return _describe(assessments[-1])
    # Only the reference can show this, since a base that is made by merging has no history.
    return _describe(assessments[0]) if assessments[0].cause is Cause.SHARED_STATE else None


def _describe(assessment: Assessment) -> StepResult:
    return StepResult(
        outcome=assessment.outcome,
        findings=assessment.evidence(),
        explanation=assessment.explain_failures(),
        catalog=assessment.catalog(),
        cause=assessment.cause,
        obstacle=assessment.obstacle,
        is_blind=bool(assessment.why_insensitive) and assessment.why_insensitive == assessment.obstacle,
    )
