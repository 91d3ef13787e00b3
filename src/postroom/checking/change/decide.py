"""The plan: a pure function from a change and the results so far to the next run.

The generators yield the runs that are wanted, in order. They are read only up to the first run that is not finished,
so the code after a `yield` can use that run's results. docs/checking/report.md has the plan as a table.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace

from postroom.checking.evidence import migrations, sensitivity
from postroom.checking.evidence.comparison import Comparison
from postroom.checking.evidence.judgement import judge_check
from postroom.checking.evidence.observations import Observations
from postroom.checking.evidence.samples import Sampler
from postroom.checking.evidence.tally import Tally
from postroom.checking.execution.repeats import (
    MAX_REPEATED_FILES,
    REPEATS_UNDER_LOAD,
    Repeat,
    choose_repeat,
    has_failed_again,
    may_depend_on_load,
)
from postroom.checking.execution.runs import Run, Selection, Tree, find_finished
from postroom.checking.outcome import Outcome
from postroom.checking.recipes.recipe import covers


def next_run(seen: Observations, *, wants_evidence: bool) -> Run | None:
    """Return None if there is enough for the verdict and, if that is wanted, for the evidence of a pass."""
    finished = [finished.run for finished in seen.history]
    for run in _list_runs(seen, wants_evidence=wants_evidence):
        if run.only and run not in finished:
            return run
    return None


def _list_runs(seen: Observations, *, wants_evidence: bool) -> Iterator[Run]:
    facts = seen.facts
    if not facts.head.results:
        return
    yield from _explain_failures(seen)
    for name, result in facts.head.failures.items():
        is_unconfirmed = choose_repeat(result) is Repeat.FAILING_FILES or seen.comparisons[name].with_other_values
        if is_unconfirmed or may_depend_on_load(result) or not facts.is_kept_apart:
            yield from _confirm_failure(seen, name)
    if seen.failed:
        yield from _compare_with_base(seen)
        return
    if not (wants_evidence and facts.changes.all):
        return

    # The trees with the change's code come first, since they can keep its setup.
    yield from seen.survey_lines().list_runs()
    yield from migrations.list_runs(seen)
    yield from _try_old_tests(seen)
    if facts.edited_support:  # only the base shows which tests are generated from that
        yield from _compare_with_base(seen)
    yield from _try_without_fix(seen)
    yield from _compare_with_base(seen)
    yield from sensitivity.list_runs(seen)


def _explain_failures(seen: Observations) -> Iterator[Run]:
    """Run the checks that do not pass on the base.

    They run whole, since a test that fails only for lack of the others excuses nothing.
    """
    head = seen.facts.head
    yield _on_whole_base(seen, [*head.failures, *_list_gaps(seen)])
    for name, result in head.failures.items():
        if result.was_stopped and not result.is_runner_alone and seen.comparisons[name].has_only_old_failures:
            yield Run(Tree.PAST_OLD_FAILURES, {name: ()})


def _list_gaps(seen: Observations) -> list[str]:
    """Return the checks that exit with 0, but whose tests were not seen to pass."""
    return [name for name, comparison in seen.comparisons.items() if comparison.head.gap]


def _confirm_failure(seen: Observations, name: str) -> Iterator[Run]:
    """Before the change is blamed, see its failure again after the base. Another process may have held a port.

    The failing files are enough if the same cases fail again. Otherwise the whole check decides. A failure that is
    about time gets more repeats of both kinds, since the machine may have been busy.
    """
    comparison = seen.comparisons[name]
    result = comparison.head.result
    repeats = REPEATS_UNDER_LOAD if may_depend_on_load(result) else 1
    whole_repeats = sum(run.is_whole_repeat and name in run.only for run, _, _ in seen.history)
    is_confirmed = whole_repeats >= repeats
    may_be_accident = result.step in ("check", "prepare") and not (result.diagnostics or result.command.was_cut_off)
    if is_confirmed or not may_be_accident or judge_check(comparison).outcome is not Outcome.FAILED:
        return
    order = list(seen.head.results)
    tally = comparison.head.tally
    failing = (tally.failing - comparison.old_failures) | tally.unloaded_files if tally else set()
    files = sorted({test.file for test in failing} - {""})[:MAX_REPEATED_FILES]
    if files and result.is_watched:
        needed: Selection = dict.fromkeys(seen.head.with_prerequisites([name], order), ())
        for number in range(repeats):
            narrowed = Run(Tree.AGAIN, {**needed, name: files}, keeps_exit_code=True, number=number)
            yield narrowed
            again = find_finished(seen.history, narrowed).results.get(name)
            if not (again and has_failed_again(result, again, files)):
                break
        else:
            return
    checks = order[: order.index(name) + 1]  # an earlier one may be the cause
    keeps_exit_code = not (comparison.base and comparison.base.result.failure_names)
    yield Run(Tree.AGAIN, dict.fromkeys(checks, ()), keeps_exit_code=keeps_exit_code, number=whole_repeats)


def _compare_with_base(seen: Observations) -> Iterator[Run]:
    """Run no more of the base than it takes to find the tests that the change has removed or skipped."""
    facts = seen.facts
    with_changed_tests = _select(seen, facts.changes.tests, facts.tallies)
    whole = []
    for check in facts.recipe.checks:
        result = facts.head.results[check.name]
        if seen.comparisons[check.name].base or not result.has_passed:
            continue
        if sampler := seen.samplers.get(check.name):
            yield from sampler.list_runs(seen.history)
        has_other_tests = not result.is_linter and any(covers(check, path) for path in facts.unreported_on_base)
        has_tests = result.report or result.report_problem or check.name in with_changed_tests
        if has_tests or (has_other_tests and facts.is_reconfigured):
            whole.append(check.name)
    if whole:
        yield _on_whole_base(seen, whole)


def _on_whole_base(seen: Observations, names: Collection[str]) -> Run:
    """The checks with a stored result come along, since they cost nothing."""
    head = seen.facts.head
    needed = head.with_prerequisites(names, list(head.results))
    return Run(Tree.BASE, dict.fromkeys([*seen.facts.stored_on_base, *needed], ()))


def _try_old_tests(seen: Observations) -> Iterator[Run]:
    """Run the base's version of the edited and deleted test files on the change."""
    facts = seen.facts
    tallies = facts.tallies
    if tallies and not facts.reported.issuperset(facts.changes.old_texts):  # only the base shows which check ran them
        yield from _compare_with_base(seen)
        tallies = seen.base_tallies
    only = _select(seen, facts.old_paths, tallies)
    for check in facts.recipe.checks:
        if check.name in only and any(covers(check, path) for path in facts.edited_support):
            only[check.name] = []  # any test may take its expectations from there
    yield Run(Tree.OLD_TESTS, only)


def _try_without_fix(seen: Observations) -> Iterator[Run]:
    """Run the changed tests on the base's code. Where the change only adds tests, that also samples the base."""
    facts = seen.facts
    only = _select(seen, facts.new_paths, facts.tallies)
    if not (only and facts.changes.code.keys() - facts.test_tools):
        return
    if facts.edited_support:
        only = {name: _with_dependent_tests(files, seen.comparisons[name]) for name, files in only.items()}
    run = Run(Tree.WITHOUT_FIX, only)
    for check in facts.recipe.checks:
        if check.name in only and check.name in seen.samplers:
            run = seen.samplers[check.name].join(run)
        elif check.name in only.keys() & facts.tallies.keys() & seen.base_tallies.keys():
            run = Sampler(check, facts).narrow(run, seen.base_tallies[check.name])
    yield run
    yield _control_for(run, seen)

    # Single functions may behave differently without the rest of their files.
    narrowed = [name for name, sample in run.samples.items() if sample.keys() & only[name]]
    wider = Run(Tree.WITHOUT_FIX, {name: only[name] for name in narrowed if not _is_settled(name, run, seen)})
    if wider.only:
        yield wider
        yield _control_for(wider, seen)


def _control_for(run: Run, seen: Observations) -> Run:
    """Return the same run with the fix, for the checks in which some tests would otherwise count as proof."""
    only = {}
    for name, result in find_finished(seen.history, run).results.items():
        if run.only[name] and result.report:
            tally = seen.facts.count(result.report)
            repaired = tally.failing & seen.facts.tallies[name].passing
            if any(tally[test].lacking_api < tally[test].bad for test in repaired):
                only[name] = run.only[name]
    return replace(run, tree=Tree.CONTROL, only=only)


def _is_settled(name: str, run: Run, seen: Observations) -> bool:
    """Return whether a check has failed without the fix, and not in its control."""
    result = find_finished(seen.history, run).results.get(name)
    if result and result.has_passed:
        return False
    control = _control_for(run, seen)
    result = find_finished(seen.history, control).results.get(name) if control.only else None
    return not (result and result.has_failed_tests)


def _select(seen: Observations, paths: Collection[str], tallies: Mapping[str, Tally]) -> dict[str, Sequence[str]]:
    """Choose the checks for these test files. Where one has a report, those without are taken for linters."""
    checks = seen.facts.recipe.checks
    results = seen.facts.head.results
    selection: dict[str, Sequence[str]] = {}
    unclaimed = set(paths)
    reported = {file for tally in tallies.values() for file in tally.files}
    for check in checks:
        if check.name in tallies:
            covered = {path for path in paths if covers(check, path)}
            unclaimed -= covered
            files = sorted(tallies[check.name].files & covered)
            if files or covered - reported:  # without files, what supports the tests has changed
                can_select = check.only or results[check.name].is_watched
                selection[check.name] = files if can_select else []
    linters = [name for name, result in results.items() if result.is_linter]
    if len(linters) == len(results):  # one such as `make lint test` may have the tests
        linters = [name for name in linters if results[name].is_runner_alone]
    for check in checks:
        if check.name not in [*tallies, *linters] and any(covers(check, path) for path in unclaimed):
            selection[check.name] = []  # only a report tells which files the runner takes
    return selection


def _with_dependent_tests(files: Sequence[str], comparison: Comparison) -> Sequence[str]:
    """Add to some test files those that have more tests or other expectations, as from a shared table of cases."""
    on_base = comparison.base_tally
    on_head = comparison.head.tally
    if not (files and on_base and on_head):
        return files
    grown = {test.file for test, counts in on_head.tests.items() if counts.total > on_base[test].total}
    altered = {test.file for test in comparison.changed_expectations}
    dependent = (grown | altered) & on_base.files & on_head.files
    return sorted({*files, *dependent} - {""})
