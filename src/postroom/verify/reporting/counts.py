"""Sum up a report without a new failure, for the sentence of a plan's result."""

from postroom.core.work import SuiteCounts
from postroom.verify.evidence.comparison import has_many_failures
from postroom.verify.evidence.model import MAX_PATHS
from postroom.verify.evidence.tally import Tally, Test
from postroom.verify.model import Verification
from postroom.verify.outcome import Outcome
from postroom.verify.reporting.report import ChangeReport


def count_suite(verification: Verification, report: ChangeReport) -> SuiteCounts:
    """`verification` has the results of the checks on the report's change."""
    tallies = {name: Tally(result.report, {}) for name, result in verification.results.items() if result.report}
    compared = {test.check for test in report.tests if test.old}
    new = 0
    for test in report.tests:
        if test.check in compared and test.old is None and test.new != "renamed":
            new += tallies[test.check][Test(test.file, test.name)].passed
    old_failures = [finding for finding in report.findings if finding.kind == "old_failures"]
    return SuiteCounts(
        passed=sum(tally.passed for tally in tallies.values()),
        new=new,
        base=report.base.name,
        has_old_failures=report.outcome is Outcome.OLD_FAILURES,
        failing=sum(finding.count for finding in old_failures),
        failing_names=[name for finding in old_failures for name in finding.tests][:MAX_PATHS],
        has_many_failures=any(map(has_many_failures, tallies.values())),
    )
