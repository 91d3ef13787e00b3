"""The one rule that turns the results of a change's checks into its outcome. No I/O."""

from collections.abc import Sequence
from typing import NamedTuple

from postroom.checking.evidence.comparison import Comparison
from postroom.checking.outcome import Cause, Outcome

_MISSING_PROGRAM = (126, 127)
"""A shell's exit codes for a program that cannot be executed, and for one that is not found."""
_WORST_FIRST = (Outcome.FAILED, Outcome.NO_VERDICT, Outcome.OLD_FAILURES, Outcome.PASSED)


class Judgement(NamedTuple):
    """An outcome, and the check that has decided it."""

    outcome: Outcome
    cause: Cause | None = None
    """Only without a verdict."""
    check: str = ""


def judge(comparisons: Sequence[Comparison]) -> Judgement:
    """Return the worst outcome of the checks. One that has no tests yet, as in a monorepo, leaves it to the others."""
    has_other_tests = any(not (other.head.gap or other.head.result.is_linter) for other in comparisons)
    judgements = []
    for comparison in comparisons:
        judgement = judge_check(comparison)
        if not (has_other_tests and comparison.head.gap == "no_test_ran" and judgement.cause is Cause.OTHER):
            judgements.append(judgement)
    return min(judgements, key=_rank, default=Judgement(Outcome.PASSED))


def judge_check(comparison: Comparison) -> Judgement:
    check = comparison.check
    head = comparison.head
    if head.gap:
        is_caused_by_change = comparison.base and comparison.base.gives_verdict
        return Judgement(Outcome.NO_VERDICT, Cause.CHANGE if is_caused_by_change else Cause.OTHER, check)
    if head.result.has_passed:
        return Judgement(Outcome.PASSED, check=check)
    if comparison.is_excused:
        return Judgement(Outcome.OLD_FAILURES, check=check)
    if comparison.has_own_failure:
        return Judgement(Outcome.FAILED, check=check)
    if head.result.command.code in _MISSING_PROGRAM:
        return Judgement(Outcome.NO_VERDICT, Cause.MISSING_PROGRAM, check)
    if comparison.has_machine_changed or comparison.fail_like_old_tests:
        return Judgement(Outcome.NO_VERDICT, Cause.SHARED_STATE, check)
    return Judgement(Outcome.NO_VERDICT, Cause.OTHER, check)


def _rank(judgement: Judgement) -> tuple[int, int]:
    return _WORST_FIRST.index(judgement.outcome), list(Cause).index(judgement.cause or Cause.OTHER)
