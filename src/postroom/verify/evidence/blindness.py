"""Find out whether checks that pass depend on the checkout's code at all. No I/O."""

from collections.abc import Iterable, Iterator

from postroom.git.limits import some_of
from postroom.verify import mutation
from postroom.verify.coverage.escapes import COPY
from postroom.verify.coverage.measuring import is_as_good
from postroom.verify.evidence.accounts import account_old_tests
from postroom.verify.evidence.check_findings import CheckFindings
from postroom.verify.evidence.comparison import Comparison
from postroom.verify.evidence.facts import Facts
from postroom.verify.evidence.observations import Observations
from postroom.verify.execution.flaky import count_failures
from postroom.verify.model import Measurement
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
    """Break the sources at once, until one check notices."""
    if not (find(seen) and (sources := _choose_sources(seen))):
        return
    for name in _list_suites(seen):
        only = seen.head.with_prerequisites([name], list(seen.head.results))
        yield Run(Tree.BROKEN, dict.fromkeys(only, ()), broken=sources)


def find(seen: Observations) -> str:
    """Return why nothing so far shows that the checks can fail, or else ""."""
    facts = seen.facts
    is_doubted = facts.doubt == "guessed" or (facts.doubt and list_changed_sources(facts))
    if seen.failed or not (is_doubted and _only_sources([*facts.changes.files, *facts.changes.code], facts)):
        return ""
    for name in _list_suites(seen):
        usual = seen.head.results[name]
        result = seen.latest.get((Tree.BROKEN, name))
        if result and not result.has_passed and (usual.has_passed or not is_as_good(result, usual)):
            return ""
    if any(result.has_passed and count_failures(result) for result in seen.head.results.values()):
        return "the check exits with 0 although tests fail"
    if suspects := _list_possible_copies(seen):
        return f"the check passes although {some_of(suspects)} is broken, and the tests may run another copy of it"
    has_nothing_to_miss = any(tally.tests for tally in facts.tallies.values()) and not list_changed_sources(facts)
    if has_nothing_to_miss or _list_run_files(seen) or _needs_change(seen):
        return ""
    return "the check passes although every source file is broken, and no test was seen to run the changed code"


def _choose_sources(seen: Observations) -> list[str]:
    """Without a suspect, choose all, since no test need import the changed ones."""
    return _list_possible_copies(seen) or _only_sources(seen.facts.changes.files, seen.facts)


def _list_possible_copies(seen: Observations) -> list[str]:
    """Return the changed sources in whose place the user's tests may run a build or an installed copy.

    The lines of such a copy can count as those of its source, so only a result that differs rules it out.
    """
    if seen.facts.doubt != "installed":
        return []
    changed = [path for path in list_changed_sources(seen.facts) if path in seen.facts.changes.files]
    run_files = _list_run_files(seen)
    copied: set[str] = set()
    for measurement in _list_measurements(seen):
        copied.update(path for path, reason in (measurement.escapes or {}).items() if reason == COPY)
    if only_copied := [path for path in changed if path in copied - run_files]:
        return only_copied
    return [] if _needs_change(seen) else [path for path in changed if path in run_files]


def _list_suites(seen: Observations) -> list[str]:
    others = [name for name, result in seen.head.results.items() if not result.is_linter]
    return list(seen.facts.tallies or others or seen.head.results)


def _needs_change(seen: Observations) -> bool:
    """Return whether some test has had another result without the changed code."""
    kinds: set[str] = set()
    for comparison in seen.comparisons.values():
        findings = CheckFindings(comparison)
        kinds.update(finding.kind for finding in [*findings.new_tests(()), *findings.previous_versions(())])
    return not kinds.isdisjoint(["fails_without_fix", "unloaded_without_fix", "old_tests_fail"])


def _list_measurements(seen: Observations) -> list[Measurement]:
    measured = [result for (tree, _), result in seen.latest.items() if tree in (Tree.COVERAGE, Tree.COVERAGE_OF_FILES)]
    return [result.coverage for result in [*seen.head.results.values(), *measured] if result.coverage]


def _list_run_files(seen: Observations) -> set[str]:
    measurements = _list_measurements(seen)
    return {path for path in seen.facts.changes.code if any(measurement.run.get(path) for measurement in measurements)}


def _only_sources(paths: Iterable[str], facts: Facts) -> list[str]:
    sources = mutation.find_sources(sorted(paths))
    return [path for path in sources if is_checked(facts.recipe, path) and not is_test(path, facts.recipe)]
