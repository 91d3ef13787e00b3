"""Account for every run: one that has failed or ended early is explained by a finding, or gets a warning. No I/O."""

from collections.abc import Sequence

from postroom.checking.coverage.measuring import is_as_good
from postroom.checking.evidence.comparison import TreeResult
from postroom.checking.evidence.observations import Observations
from postroom.checking.execution.runs import Tree
from postroom.checking.findings import Finding, Kind
from postroom.checking.model import CheckResult

_EXPLANATIONS: dict[Tree, set[Kind]] = {
    Tree.BASE: {"base_fails", "base_unobserved", "check_excused", "check_fails"},
    Tree.PAST_OLD_FAILURES: {"check_excused", "check_fails"},
    Tree.COVERAGE_OF_FILES: {"lines_not_measured"},
    Tree.COVERAGE: {"lines_not_measured"},
    Tree.CRASHES: {"lines_not_measured"},
    Tree.OLD_TESTS: {"old_tests_fail", "old_tests_still_fail", "old_tests_unobserved"},
    Tree.WITHOUT_FIX: {"fails_without_fix", "unloaded_without_fix", "new_tests_unobserved", "flaky"},
    Tree.CONTROL: {"new_tests_unobserved"},
}
"""A sample needs none: if it has failed, the whole base has run. Broken code is meant to fail."""
_UNOBSERVED: dict[Tree, Kind] = {
    Tree.BASE: "base_unobserved",
    Tree.OLD_TESTS: "old_tests_unobserved",
    Tree.WITHOUT_FIX: "new_tests_unobserved",
    Tree.CONTROL: "run_unexplained",
}


def about_leftovers(seen: Observations, findings: Sequence[Finding]) -> list[Finding]:
    """Return what the other `findings` do not say about the runs."""
    facts = seen.facts
    leftovers = []
    errors = {run.tree: error for run, _, error in seen.history if error and run.tree in _UNOBSERVED}
    for tree, error in errors.items():
        paths = {Tree.OLD_TESTS: facts.old_paths, Tree.WITHOUT_FIX: facts.new_paths}.get(tree, [])
        leftovers.append(Finding.about(_UNOBSERVED[tree], paths, reason=error, base=facts.change.base.name))

    for (tree, name), result in seen.latest.items():
        kinds = {finding.kind for finding in findings if finding.check in (name, "")}
        if tree not in _EXPLANATIONS or kinds & _EXPLANATIONS[tree] or not _is_unusual(result, tree, name, seen):
            continue
        tally = facts.count(result.report) if result.report else None
        finding = Finding(
            "run_unexplained",
            check=name,
            reason=f"{result.command.failure or 'it ended early'} on {tree}",
            output=TreeResult(result, tally).output,
            is_minor=tree is Tree.COVERAGE_OF_FILES,  # a few files miss any coverage threshold
        )
        leftovers.append(finding)
    return leftovers


def _is_unusual(result: CheckResult, tree: Tree, name: str, seen: Observations) -> bool:
    """Return whether a run has ended early, or has failed in another way than its code is known to."""
    comparison = seen.comparisons[name]
    usual = comparison.head.result
    if not result.report:
        return not result.has_passed or (tree is Tree.BASE and bool(usual.report and result.report_problem))
    if result.report.is_partial:
        return not (usual.report and usual.report.is_partial)
    if result.has_passed or is_as_good(result, usual):
        return False
    known = set(comparison.head.tally.failing) if comparison.head.tally else set()
    if tree is Tree.WITHOUT_FIX and comparison.base_tally:
        known |= comparison.base_tally.failing
    tally = seen.facts.count(result.report)
    return bool(tally.unloaded or tally.failing - known)
