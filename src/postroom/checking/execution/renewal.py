"""What has to run again before a stored result of the base counts. The machine may have changed since. No I/O."""

from collections import Counter

from postroom.checking.execution.flaky import count_failures
from postroom.checking.execution.repeats import MAX_REPEATED_FILES
from postroom.checking.model import CheckResult
from postroom.checking.watching.watch import Sample

TestId = tuple[str, str]


def choose_tests(stored: CheckResult, on_change: CheckResult | None) -> Sample | None:
    """Return the tests that failed on the base, or that do worse on the change. Return None for the whole check."""
    if not stored.is_watched:
        return {} if stored.has_passed and (not on_change or on_change.has_passed) else None
    worse = _list_worse(stored, on_change) if on_change else set()
    if worse is None or len({file for file, _ in worse}) > MAX_REPEATED_FILES:
        return None
    if not (stored.has_passed or stored.is_runner_alone):
        return None
    sample: dict[str, list[str]] = {}
    for file, function in sorted(worse | {(file, function) for file, function, _ in count_failures(stored)}):
        sample.setdefault(file, []).append(function)
    return None if "" in sample else sample


def still_holds(stored: CheckResult, now: CheckResult, sample: Sample) -> bool:
    """Return whether the chosen tests have just done what the stored result says."""
    missing = _count_passes(stored) - _count_passes(now)
    if any(function in sample.get(file, ()) for file, function in missing):
        return False
    return count_failures(now) == count_failures(stored)


def _list_worse(stored: CheckResult, on_change: CheckResult) -> set[TestId] | None:
    """Return the tests that passed on the base, and do not on the change. Return None if it fails outside its tests."""
    before = _count_passes(stored)
    now = _count_passes(on_change)
    if on_change.has_passed or on_change.is_runner_alone or on_change.was_stopped:
        files = _count_by_file(before) - _count_by_file(now)  # only a file's count is sure, since names may be random
        files.update(file for file, _, _ in count_failures(on_change))
        return {(file, function) for file, function in before - now if file in files}
    unloaded = {case.file for case in on_change.report.unloaded} if on_change.report else set()
    return {(file, function) for file, function in before if file in unloaded} or None


def _count_passes(result: CheckResult) -> Counter[TestId]:
    cases = result.report.cases if result.report else []
    return Counter((case.file, case.function) for case in cases if case.outcome == "passed")


def _count_by_file(tests: Counter[TestId]) -> Counter[str]:
    return Counter(file for file, _ in tests.elements())
