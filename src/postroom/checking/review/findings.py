"""Turn the outcomes of a reviewer's tests into findings."""

from collections.abc import Sequence
from dataclasses import replace

from postroom.checking.evidence.declarations import find_tests
from postroom.checking.findings import MAX_PATHS, Finding, Kind
from postroom.checking.review.intake import ReviewTest
from postroom.checking.review.opinions import shorten
from postroom.checking.review.reproduction import Outcome, Reproducer

CONFIRMED: dict[str, Kind] = {"reproduced": "review_reproduced", "example": "review_example"}
_PASSES_IN_CHECK = Outcome("passes", "it passes in the change's checks")
_CANNOT_RUN = Outcome("unconfirmed", "it cannot run")


def failed_review(reason: str) -> Finding:
    return Finding("review_unobserved", reason=shorten(" ".join(reason.split()), 300))


def with_failing_test(finding: Finding, test: ReviewTest, outcome: Outcome, reproducer: Reproducer) -> Finding:
    sanitize = reproducer.verifier.sanitize
    return replace(
        finding,
        kind=CONFIRMED[outcome.status],
        test_file=test.path,
        test_source=test.source,
        test_place=outcome.place,
        tests=list(find_tests(test.source, test.path))[:MAX_PATHS],
        output=sanitize(outcome.output),
        reason=outcome.unobserved,
        check=sanitize(outcome.check),
        base=reproducer.checked.change.base.name,
    )


def test_of(finding: Finding) -> ReviewTest:
    return ReviewTest(finding.test_file, finding.test_source)


def recheck_findings(findings: Sequence[Finding], reproducer: Reproducer) -> list[Finding]:
    """Return the findings about an earlier version of a change as they stand now. Their failing tests run again."""
    findings = [replace(finding, is_earlier=True, line=0) for finding in findings]
    tests = [test_of(finding) for finding in findings if finding.test_source]
    outcomes = {
        test: _PASSES_IN_CHECK
        for test in tests
        if reproducer.is_in_change(test) and reproducer.has_passed_in_check(test)
    }
    unknown = [test for test in tests if test not in outcomes]
    current = []
    try:
        outcomes.update(zip(unknown, reproducer.judge(unknown), strict=True))
    except OSError as error:
        current.append(failed_review(reproducer.verifier.sanitize(f"its earlier tests cannot run: {error}")))
        outcomes.update(dict.fromkeys(unknown, _CANNOT_RUN))
    for finding in findings:
        if finding.test_source:
            current.append(_with_outcome(finding, outcomes[test_of(finding)], reproducer))
        elif finding.kind != "review_fixed" or reproducer.has_passed_in_check(test_of(finding)):
            current.append(finding)
    return current


def _with_outcome(finding: Finding, outcome: Outcome, reproducer: Reproducer) -> Finding:
    """Only a pass closes a finding. Otherwise it keeps its test, which runs again on the next version."""
    if outcome.status in CONFIRMED:
        return with_failing_test(finding, test_of(finding), outcome, reproducer)
    if outcome.status == "passes":
        return replace(finding, kind="review_fixed", reason="", test_source="", output="", reply="")
    return replace(finding, kind="review_lapsed", reason=outcome.reason)
