"""A failure that was seen is a failure, whatever the exit code."""

from collections.abc import Mapping
from dataclasses import replace

from postroom.checking.model import CheckResult
from postroom.checking.testing.model import SuiteReport
from postroom.checking.watching.records import LATER_RUN

HIDDEN = "tests fail, although its exit code is 0"


def reveal(results: Mapping[str, CheckResult]) -> dict[str, CheckResult]:
    """Let the checks fail that hide failed tests, as `pytest | tail` does. They keep their exit code."""
    revealed = dict(results)
    for name, result in results.items():
        if result.has_passed and result.report and _has_failure(result.report):
            revealed[name] = replace(result, command=result.command._replace(failure=HIDDEN), is_runner_alone=True)
    return revealed


def _has_failure(report: SuiteReport) -> bool:
    """A test does not count if the command has tried it again with success, as in `pytest || pytest --lf`."""
    retries: dict[tuple[str, str], set[str]] = {}
    for case in report.cases:
        if LATER_RUN in case.parameters:
            retries.setdefault((case.file, case.function), set()).add(case.outcome)
    failed = {(case.file, case.function) for case in report.cases if case.outcome in ("failed", "error")}
    return bool(report.unloaded) or any(retries.get(test) != {"passed"} for test in failed)
