"""Turn the outcomes of a reviewer's tests into findings."""

from collections.abc import Sequence
from dataclasses import replace

from postroom.review.intake import ReviewTest
from postroom.review.opinions import shorten
from postroom.review.reproduction import Outcome, Reproducer
from postroom.verify.evidence.declarations import find_tests
from postroom.verify.evidence.model import FAILING_REVIEW_TESTS, MAX_PATHS, Finding, Kind

CONFIRMED: dict[str, Kind] = {"reproduced": "review_reproduced", "example": "review_example"}


def of_failure(reason: str) -> Finding:
    return Finding("review_unobserved", reason=shorten(" ".join(reason.split()), 300))


def with_failing_test(finding: Finding, test: ReviewTest, outcome: Outcome, reproducer: Reproducer) -> Finding:
    sanitize = reproducer.verifier.sanitize
    return replace(
        finding,
        kind=CONFIRMED[outcome.status],
        test_file=test.path,
        test_source=test.source,
        tests=list(find_tests(test.source, test.path))[:MAX_PATHS],
        output=sanitize(outcome.output),
        reason=outcome.unobserved,
        check=sanitize(outcome.check),
        base=reproducer.checked.change.base.name,
    )


def test_of(finding: Finding) -> ReviewTest:
    return ReviewTest(finding.test_file, finding.test_source)


def repeat(findings: Sequence[Finding], reproducer: Reproducer) -> list[Finding]:
    """Return the findings about an earlier version of a change as they stand now. Their failing tests run again."""
    findings = [replace(finding, is_earlier=True, line=0) for finding in findings]
    failing = [finding for finding in findings if finding.kind in FAILING_REVIEW_TESTS]
    others = [finding for finding in findings if finding not in failing]
    try:
        outcomes = reproducer.judge([test_of(finding) for finding in failing])
    except OSError as error:
        return [of_failure(reproducer.verifier.sanitize(f"its earlier tests cannot run: {error}")), *others]
    repeated = []
    for finding, outcome in zip(failing, outcomes, strict=True):
        if outcome.status in CONFIRMED:
            repeated.append(with_failing_test(finding, test_of(finding), outcome, reproducer))
        else:
            kind: Kind = "review_fixed" if outcome.status == "passes" else "review_lapsed"
            repeated.append(replace(finding, kind=kind, reason=outcome.reason, test_source="", output="", reply=""))
    return [*repeated, *others]
