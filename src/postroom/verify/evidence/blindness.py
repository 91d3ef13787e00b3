"""Find out whether checks that pass depend on the checkout's code at all. No I/O."""

from collections.abc import Iterable, Iterator

from postroom.verify import mutation
from postroom.verify.coverage.measuring import is_as_good
from postroom.verify.evidence.accounts import account_old_tests
from postroom.verify.evidence.check_findings import CheckFindings
from postroom.verify.evidence.comparison import Comparison
from postroom.verify.evidence.facts import Facts
from postroom.verify.evidence.observations import Observations
from postroom.verify.execution.flaky import count_failures
from postroom.verify.recipes.recipe import is_checked, is_test
from postroom.verify.runs import Run, Tree
from postroom.verify.watching.records import LATER_RUN


def list_changed_sources(facts: Facts) -> list[str]:
    return _only_sources(facts.changes.code, facts) if facts.has_fix else []


def list_ignored_failures(comparison: Comparison) -> list[str]:
    """Return the tests that fail only on the change, although their check exits with 0."""
    result = comparison.head.result
    if not (result.has_passed and result.report and comparison.head.tally):
        return []
    old = account_old_tests(comparison)
    names = []
    for test in sorted(comparison.head.tally.failing):
        cases = [case for case in result.report.cases if (case.file, case.function) == test]
        retries = {case.outcome for case in cases if LATER_RUN in case.parameters}  # as in `pytest || pytest --lf`
        if old.get(test, "newly_fails") == "newly_fails" and retries != {"passed"}:
            names.append(test.function)
    return names


def list_runs(seen: Observations) -> Iterator[Run]:
    """Break all sources at once, since no test need import the changed ones, until one check notices."""
    if not (find(seen) and (sources := _only_sources(seen.facts.changes.files, seen.facts))):
        return
    for name in _list_suites(seen):
        only = seen.head.with_prerequisites([name], list(seen.head.results))
        yield Run(Tree.BROKEN, dict.fromkeys(only, ()), broken=sources)


def find(seen: Observations) -> str:
    """Return why nothing so far shows that the checks can fail, or else ""."""
    facts = seen.facts
    is_doubted = facts.doubt == "guessed" or (facts.doubt == "written" and list_changed_sources(facts))
    if seen.failed or not (is_doubted and _only_sources([*facts.changes.files, *facts.changes.code], facts)):
        return ""
    for name in _list_suites(seen):
        usual = seen.head.results[name]
        result = seen.latest.get((Tree.BROKEN, name))
        if result and not result.has_passed and (usual.has_passed or not is_as_good(result, usual)):
            return ""
    if any(result.has_passed and count_failures(result) for result in seen.head.results.values()):
        return "the check exits with 0 although tests fail"
    has_nothing_to_miss = any(tally.tests for tally in facts.tallies.values()) and not list_changed_sources(facts)
    if has_nothing_to_miss or _has_run_changed_file(seen) or any(map(_needs_change, seen.comparisons.values())):
        return ""
    return "the check passes although every source file is broken, and no test was seen to run the changed code"


def _list_suites(seen: Observations) -> list[str]:
    others = [name for name, result in seen.head.results.items() if not result.is_linter]
    return list(seen.facts.tallies or others or seen.head.results)


def _needs_change(comparison: Comparison) -> bool:
    findings = CheckFindings(comparison)
    kinds = {finding.kind for finding in [*findings.new_tests(()), *findings.previous_versions(())]}
    return not kinds.isdisjoint(["fails_without_fix", "unloaded_without_fix", "old_tests_fail"])


def _has_run_changed_file(seen: Observations) -> bool:
    measured = [result for (tree, _), result in seen.latest.items() if tree in (Tree.COVERAGE, Tree.COVERAGE_OF_FILES)]
    for result in [*seen.head.results.values(), *measured]:
        if result.coverage and any(result.coverage.run.get(path) for path in seen.facts.changes.code):
            return True
    return False


def _only_sources(paths: Iterable[str], facts: Facts) -> list[str]:
    sources = mutation.find_sources(sorted(paths))
    return [path for path in sources if is_checked(facts.recipe, path) and not is_test(path, facts.recipe)]
