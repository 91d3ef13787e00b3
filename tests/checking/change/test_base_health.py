"""Which results of the base mean that it is broken."""

import pytest

from postroom.checking.change.base_health import find_breakage
from postroom.checking.model import CheckResult, Verification
from postroom.checking.testing.model import Case, SuiteReport
from postroom.sandbox.model import CommandResult


def report(*, passed=0, failed=0, unloaded=0):
    def cases(outcome, count):
        values = {"function": "test", "parameters": "", "outcome": outcome, "message": "No Redis\nat line 3"}
        return [Case(file=f"{outcome}{number}.py", **values) for number in range(count)]

    return {"report": SuiteReport(cases("passed", passed) + cases("failed", failed), cases("error", unloaded), False)}


@pytest.mark.parametrize(
    ("values", "breakage"),
    [
        (report(passed=5, failed=21), "21 of 26 tests of `unit` fail: No Redis"),
        (report(failed=3), ""),
        (report(passed=90, failed=10), ""),
        (report(), ""),
        (report(unloaded=1), "`unit` cannot load error0.py: No Redis"),
        (report(passed=20, unloaded=1), ""),
        ({}, ""),
        ({"report_problem": "is missing"}, "check `make` failed (exit code 1): last"),
        ({"command": CommandResult(127, "exit code 127", "no make")}, "check `make` failed (exit code 127): no make"),
        ({"step": "setup"}, "setup `make` failed (exit code 1): last"),
        ({"step": "prepare"}, "prepare `make` failed (exit code 1): last"),
    ],
)
def test_a_base_is_broken_if_many_tests_fail_or_cannot_run(values, breakage):
    failure = {"step": "check", "script": "make", "command": CommandResult(1, "exit code 1", "first\nlast\n")}
    assert find_breakage(Verification({"unit": CheckResult(**failure | values)})) == breakage
