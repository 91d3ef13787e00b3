"""Read the facts of a change, and perform the runs that the plan asks for."""

from collections.abc import Collection, Mapping
from dataclasses import replace

from postroom.checking.coverage.confirmation import insert_crashes
from postroom.checking.coverage.diff import read_diff
from postroom.checking.coverage.lines import list_instruments, list_measurable
from postroom.checking.coverage.measuring import measure_check
from postroom.checking.coverage.sources import Source, read_sources
from postroom.checking.evidence.changes import Changes
from postroom.checking.evidence.comparison import TreeResult
from postroom.checking.evidence.diff_findings import DiffReading
from postroom.checking.evidence.facts import ChangeToCheck, Facts
from postroom.checking.evidence.mutation import failing_line, failing_migration, harmless_line
from postroom.checking.evidence.observations import Observations
from postroom.checking.evidence.roles import is_plainly_test
from postroom.checking.evidence.submodule_findings import about_mismatch, about_submodules
from postroom.checking.evidence.tally import Test
from postroom.checking.execution.hangs import hang_limit_s
from postroom.checking.execution.hidden_failures import reveal
from postroom.checking.execution.history import Passes
from postroom.checking.execution.runs import FinishedRun, Run, Tree
from postroom.checking.execution.verifier import Verifier
from postroom.checking.findings import Finding
from postroom.checking.model import CheckResult, Verification
from postroom.checking.recipes.ci_record import CiProofs
from postroom.core.files import FULL_DISK
from postroom.git.edits import commit_edited


def read_facts(verifier: Verifier, change: ChangeToCheck, head: Verification) -> Facts:
    """`head` is what `verifier` has found for the change."""
    base = change.base.commit
    changes = Changes.read(verifier.git, base, change.commit, verifier.recipe, head.results.values())
    has_red_linter = any(result.diagnostics for result in head.results.values())
    return Facts(
        change=change,
        recipe=verifier.recipe,
        head=replace(head, results=reveal(head.results)),
        is_kept_apart=verifier.shell.isolation.keeps_apart,
        changes=changes,
        diff=DiffReading(changes, verifier.recipe),
        has_fix=changes.has_fix(),
        sources=read_changed_sources(verifier, change, changes),
        renames=read_diff(verifier.git, base, change.commit) if has_red_linter else [],
        stored_on_base=_list_stored(verifier, base),
        passed_on_base=_recall(verifier, base),
        notes=[*_about_recipe(verifier, head), *map(about_mismatch, verifier.mismatches), *about_submodules(changes)],
    )


def read_changed_sources(verifier: Verifier, change: ChangeToCheck, changes: Changes) -> list[Source]:
    """Return the changed files, except for those that plainly belong to the tests."""
    tests = [path for path in changes.tests if is_plainly_test(path, changes.new_texts.get(path, ""), verifier.recipe)]
    return read_sources(
        verifier.git, base=change.base.commit, commit=change.commit, numbered_as=change.merge_of, tests=tests
    )


def perform(run: Run, verifier: Verifier, facts: Facts) -> FinishedRun:
    """Evidence never blocks, so a tree that cannot be checked out is only noted."""
    verifier = replace(
        verifier, samples=run.samples, keeps_exit_code=run.keeps_exit_code, other_side=facts.head.results
    )
    try:
        return FinishedRun(run, reveal(_run(run, verifier, facts)))
    except OSError as error:
        if any(message in str(error) for message in FULL_DISK):
            raise
        return FinishedRun(run, {}, verifier.sanitize(str(error))[:200])


def remember(seen: Observations, verifier: Verifier) -> None:
    """Add to the history what has passed on the change and on its base."""
    if not verifier.history:
        return
    change = seen.facts.change
    for name, comparison in seen.comparisons.items():
        on_head = _passes_of(comparison.head, comparison.old_failures)
        verifier.history.add(name, verifier.git.tree_of(change.commit), on_head)
        if not comparison.base:
            continue
        passes = _passes_of(comparison.base, comparison.base_tally.failing if comparison.base_tally else ())
        if comparison.not_on_base is not None:  # only a sample has run
            passes = passes._replace(has_passed=False, tests=set(passes.tests).difference(comparison.not_on_base))
        verifier.history.add(name, verifier.git.tree_of(change.base.commit), passes)


def _passes_of(tree: TreeResult, old_failures: Collection[Test]) -> Passes:
    return Passes(
        has_verdict=tree.gives_verdict,
        has_passed=tree.result.has_passed and not tree.gap,
        tests=tree.tally.passing if tree.tally else (),
        duration_s=tree.result.command.duration_s,
        old_failures=sorted(tree.tally.names(old_failures)) if tree.tally else (),
    )


def _list_stored(verifier: Verifier, commit: str) -> list[str]:
    """An expired pass needs no run, unless the change does worse."""
    passes = [name for name, result in verifier.find_earlier(commit).items() if result.has_passed]
    return list(dict.fromkeys([*verifier.stored(commit).results, *passes]))


def _recall(verifier: Verifier, commit: str) -> dict[str, Passes]:
    if not verifier.history:
        return {}
    tree = verifier.git.tree_of(commit)
    return {check.name: verifier.history.read(check.name, tree) for check in verifier.recipe.checks}


def _run(run: Run, verifier: Verifier, facts: Facts) -> Mapping[str, CheckResult]:
    commit = _commit_for(run, facts)
    if run.tree is Tree.BASE:
        return verifier.verify_base(commit, only=run.only).results
    if run.tree is Tree.CONTROL:
        return verifier.verify_twice(commit, name=run.tree, only=run.only).results

    if run.tree is Tree.BROKEN:
        return verifier.verify(commit, name=run.tree, only=run.only).results

    results = facts.head.results
    if run.tree is Tree.PAST_OLD_FAILURES:  # it replaces the first run, also as the base of a later change
        going_on = verifier.past_old_failures(run.only, verifier.find_earlier(facts.changes.base))
        measuring = replace(going_on, instruments=list_instruments(verifier, commit, facts.sources))
        verification = measuring.verify(commit, name=run.tree, only=run.only)
        verifier.store(commit, verification, run.only)
        return verification.results
    if not run.keeps_exit_code:
        # A selection of tests usually lets the command go on, but nothing should follow code that was made to crash.
        whole = [name for name, files in run.only.items() if not files and results[name].has_failed_tests]
        checks = run.only if run.tree is Tree.CRASHES else whole
        verifier = verifier.past_old_failures(checks, verifier.find_earlier(facts.changes.base) if checks else {})
    if run.tree is Tree.AGAIN:
        return verifier.verify_again(commit, name=run.tree, only=run.only, number=run.number).results
    if run.tree in (Tree.COVERAGE, Tree.COVERAGE_OF_FILES):
        [check] = [check for check in facts.recipe.checks if check.name in run.only]
        wanted = list_measurable(facts.sources)
        result, _ = measure_check(verifier, check, commit, wanted=wanted, test_files=run.only[check.name])
        return {check.name: result}
    if run.tree is Tree.COMMENTED:
        verifier = replace(verifier, instruments=list_instruments(verifier, commit, facts.sources))
    if run.tree in (Tree.WITHOUT_FIX, Tree.OLD_TESTS, Tree.MIGRATION):
        usual_s = max(results[name].command.duration_s for name in run.only)
        limit_s = hang_limit_s(usual_s, may_build_more=not facts.head.is_clean)
        verifier = replace(verifier, check_limit_s=limit_s)
    if run.tree is Tree.OLD_TESTS:  # the author is asked about a failure here, so it must not be an accident
        return verifier.verify_twice(commit, name=run.tree, only=run.only).results
    return verifier.verify(commit, name=run.tree, only=run.only).results


def _commit_for(run: Run, facts: Facts) -> str:
    changes = facts.changes

    def plant(path: str, content: bytes) -> bytes:
        return insert_crashes(content, run.crashes[path])

    def break_code(path: str, content: bytes) -> bytes:
        return failing_line(path, content) if content else b""  # filling an empty file would repeat setup

    match run.tree:
        case Tree.BASE | Tree.SAMPLE:
            return changes.base
        case Tree.WITHOUT_FIX:
            return changes.without_fix(facts.test_tools)
        case Tree.OLD_TESTS:
            return changes.with_old_tests()
        case Tree.CRASHES:
            return commit_edited(changes.git, changes.head, list(run.crashes), plant)
        case Tree.BROKEN:
            return commit_edited(changes.git, changes.head, run.broken, break_code)
        case Tree.MIGRATION:
            return commit_edited(changes.git, changes.head, run.broken, failing_migration)
        case Tree.COMMENTED:
            return commit_edited(changes.git, changes.head, run.commented, harmless_line)
    return changes.head


def _about_recipe(verifier: Verifier, head: Verification) -> list[Finding]:
    recipe = verifier.recipe
    config = verifier.shell.isolation.config
    findings = []
    change = CiProofs(config.data, config.repository, config.name).find_change(recipe)
    if change and change.problems:
        findings.append(Finding.about("recipe_outdated", change.paths, output="\n".join(change.problems)))
    elif change:
        findings.append(Finding.about("recipe_unproved", change.paths))
    reported = {case.file for result in head.results.values() if result.report for case in result.report.cases}
    if names := [name for name in recipe.omissions if name not in reported]:
        findings.append(Finding.about("ci_checks_not_run", names=names))
    return findings
