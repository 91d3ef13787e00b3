"""Find out whether checks that pass depend on the checkout's code at all."""

from collections.abc import Iterable

from postroom.detect import mutation
from postroom.git.listings import Listings
from postroom.verify.change_check import CheckedChange
from postroom.verify.coverage.measuring import is_as_good
from postroom.verify.model import CheckResult
from postroom.verify.recipe import Recipe, is_checked, is_test
from postroom.verify.report import ChangeReport
from postroom.verify.testing.model import Case
from postroom.verify.watching.records import LATER_RUN

_NEED_THE_CHANGE = ("fails_without_fix", "unloaded_without_fix", "old_tests_fail")


def list_changed_sources(checked: CheckedChange) -> list[str]:
    return _only_sources(checked.judge().changed_code, checked.verifier.recipe)


def list_ignored_failures(checked: CheckedChange, report: ChangeReport) -> list[str]:
    """Return the tests that fail only on the change, although their check exits with 0."""
    names = []
    for test in report.tests:
        result = checked.verification.results[test.check]
        is_new_failure = test.old == "newly_fails" or (test.new == "fails" and not test.old)
        if is_new_failure and result.has_passed and result.report:
            cases = [case for case in result.report.cases if (case.file, case.function) == (test.file, test.name)]
            if not _has_passed_when_repeated(cases):
                names.append(test.name)
    return names


def _has_passed_when_repeated(cases: list[Case]) -> bool:
    """Return whether a command such as `pytest || pytest --lf` has tried a test again, with success."""
    return {case.outcome for case in cases if LATER_RUN in case.parameters} == {"passed"}


def find(checked: CheckedChange, report: ChangeReport) -> str:
    """Return why the checks cannot fail, or "". Code is broken only if the report does not show that they can."""
    ignores_failures = any(map(_ignores_failures, checked.verification.results.values()))
    needs_change = any(finding.kind in _NEED_THE_CHANGE for finding in report.findings)
    has_nothing_to_miss = bool(report.tests) and not list_changed_sources(checked)
    is_sound = needs_change or has_nothing_to_miss or _has_run_changed_file(checked, report)
    if (is_sound and not ignores_failures) or not _passes_on_broken_code(checked):
        return ""
    if ignores_failures:
        return "the check exits with 0 although tests fail"
    return "the check passes although every source file is broken, and no test was seen to run the changed code"


def _ignores_failures(result: CheckResult) -> bool:
    if not (result.has_passed and result.report):
        return False
    return bool(result.report.unloaded) or any(case.outcome in ("failed", "error") for case in result.report.cases)


def _passes_on_broken_code(checked: CheckedChange) -> bool:
    """Break all sources at once, since no test need import the changed ones."""
    sources = _only_sources(Listings(checked.verifier.git).files(checked.change.commit), checked.verifier.recipe)
    if not sources:
        return bool(list_changed_sources(checked))  # it has deleted the last one
    results = checked.verification.results
    suites = [name for name, result in results.items() if result.report]
    others = [name for name, result in results.items() if not result.is_linter]
    broken = mutation.commit_broken(checked.verifier.git, checked.change.commit, sources, mutation.failing_line)
    for name in suites or others or results:
        only = dict.fromkeys(checked.verification.with_prerequisites([name], list(results)), ())
        result = checked.verifier.verify(broken, name=mutation.TREE, only=only).results[name]
        if not result.has_passed and (results[name].has_passed or not is_as_good(result, results[name])):
            return False
    return True


def _has_run_changed_file(checked: CheckedChange, report: ChangeReport) -> bool:
    measurements = [result.coverage for result in checked.verification.results.values() if result.coverage]
    is_loaded = any(lines for measurement in measurements for lines in measurement.run.values())
    return is_loaded or any(file.run for file in report.lines)


def _only_sources(paths: Iterable[str], recipe: Recipe) -> list[str]:
    sources = mutation.find_sources(sorted(paths))
    return [path for path in sources if is_checked(recipe, path) and not is_test(path, recipe)]
