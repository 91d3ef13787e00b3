"""Combine several results of a check on the same files. A test that has both passed and failed there is flaky."""

import re
from collections import Counter
from dataclasses import replace

from postroom.checking.model import CheckResult
from postroom.checking.testing.model import Case
from postroom.checking.testing.signatures import signature

CaseId = tuple[str, str, str]
_COUNTER = re.compile(r"\bcov_[0-9a-z]{8,}\b")
"""Jest measures by putting these into the code. They break a test that uses the text of a function."""


def after(earlier: CheckResult, now: CheckResult) -> CheckResult:
    """Return the later result, with what passes in it marked if it has failed before."""
    if now.has_passed:
        has_failed = earlier.step in ("check", "prepare") and not earlier.has_passed
        now = replace(now, earlier_failure=earlier.command.tail if has_failed else earlier.earlier_failure)
    failures = [case for case in _cases(earlier) if case.is_flaky or case.outcome in ("failed", "error")]
    return _mark(now, failures)


def passed_unwatched(watched: CheckResult, plain: CheckResult) -> CheckResult:
    """Return the result of a check that has failed with the hooks, and passed without them."""
    result = replace(watched, command=plain.command, earlier_failure=watched.command.tail)
    if not watched.report:
        return result
    cases = []
    for case in watched.report.cases:
        has_failed = case.outcome in ("failed", "error")
        cases.append(case._replace(outcome="passed", is_flaky=True) if has_failed else case)
    return replace(result, report=watched.report._replace(cases=cases, unloaded=[]))


def with_flaky_tests(result: CheckResult, *, seen_in: CheckResult) -> CheckResult:
    """Mark the tests that another result has shown to be flaky."""
    return _mark(result, [case for case in _cases(seen_in) if case.is_flaky])


def best_of(first: CheckResult, second: CheckResult) -> CheckResult:
    """Return a result in which a check or a test counts as failing only if it has failed both times."""
    if first.has_passed:
        return after(second, first)
    if second.has_passed or not second.report:
        return after(first, second)
    uses = Counter(map(_id_of, _cases(first)))  # two tests may have one name
    passed = {_id_of(case) for case in _cases(first) if case.outcome == "passed" and uses[_id_of(case)] == 1}
    cases = []
    for case in second.report.cases:
        is_flaky = case.outcome in ("failed", "error") and _id_of(case) in passed
        cases.append(case._replace(outcome="passed", is_flaky=True) if is_flaky else case)
    return after(first, replace(second, report=second.report._replace(cases=cases)))


def resolve_doubt(doubtful: CheckResult, plain: CheckResult) -> CheckResult:
    """Combine a failure that the hooks may have caused with a run in which they have only watched."""
    failed = {case.file for case in _cases(doubtful) if case.outcome in ("failed", "error")}
    if not (failed or doubtful.is_watched):
        return plain
    if not failed <= {case.file for case in _cases(plain)} | {""}:  # a wrapper's cache may have answered
        return doubtful
    if plain.has_passed and any(case.outcome in ("failed", "error") for case in _cases(plain)):
        return plain  # the command ignores failures, or has tried again
    new_failures = count_failures(doubtful) - count_failures(plain)
    broken = {(case.file, case.function) for case in _cases(doubtful) if _COUNTER.search(case.message)}
    if broken and all((file, function) in broken for file, function, _ in new_failures):
        return plain
    return best_of(plain, doubtful)


def after_repeat(first: CheckResult, second: CheckResult) -> CheckResult:
    """Like `best_of`, unless the second run has left out a failing file, as a wrapper's cache does."""
    if first.was_stopped and second.is_runner_alone:  # only the second has shown the rest of the command
        first = replace(first, was_stopped=False, is_runner_alone=True)
    if first.is_watched:
        return resolve_doubt(first, second)
    failed = {case.file for case in _cases(first) if case.outcome in ("failed", "error")}
    if not failed <= {case.file for case in _cases(second)} | {""}:
        return first
    return best_of(first, second)


def count_failures(result: CheckResult) -> Counter[tuple[str, str, str]]:
    """Count the failed cases by file, function and the way in which they fail."""
    cases = [case for case in _cases(result) if case.outcome in ("failed", "error")]
    if result.report:
        cases += result.report.unloaded
    return Counter((case.file, case.function, signature(case.message)) for case in cases)


def _mark(result: CheckResult, failures: list[Case]) -> CheckResult:
    if not (result.report and failures):
        return result
    messages = {_id_of(case): case.message for case in failures}
    cases = []
    for case in result.report.cases:
        is_flaky = case.outcome == "passed" and _id_of(case) in messages
        cases.append(case._replace(is_flaky=True, message=messages[_id_of(case)]) if is_flaky else case)
    return replace(result, report=result.report._replace(cases=cases))


def _cases(result: CheckResult) -> list[Case]:
    return result.report.cases if result.report else []


def _id_of(case: Case) -> CaseId:
    return case.file, case.function, case.parameters
