"""Give each test of a check exactly one status. No I/O.

The old tests are those in the base's report. The new ones are those that the change adds or edits, so an edited test
is in both accounts, once for each version.
"""

from typing import Literal

from postroom.checking.evidence.comparison import Comparison
from postroom.checking.evidence.tally import Tally, Test

NewStatus = Literal[
    "fails_without_fix", "lacks_api", "passes_either_way", "renamed", "skipped", "flaky", "fails", "not_compared"
]
OldStatus = Literal[
    "as_on_base", "still_fails", "repaired", "newly_fails", "fails_differently", "flaky", "skipped", "gone",
    "renamed", "expectation_changed", "not_compared",
]  # fmt: skip


def account_new_tests(comparison: Comparison) -> dict[Test, NewStatus]:
    on_head = comparison.head.tally
    if not on_head:
        return {}
    on_base = comparison.base_tally
    on_mixed = comparison.without_fix.tally if comparison.without_fix else None
    renamed = set(comparison.renamed.values())
    account: dict[Test, NewStatus] = {}
    for test in on_head.tests:
        is_new = not on_base or test not in on_base.tests
        is_changed = comparison.is_extended(test) or comparison.is_edited(test)
        if on_base and on_mixed and test in on_mixed.failing and test in on_head.passing:
            is_changed |= test.file in comparison.changed or test not in on_base.failing  # through its fixtures
        if is_new or is_changed:
            status = _new_status(test, comparison, on_head, on_mixed)
            account[test] = "renamed" if test in renamed and status != "flaky" else status
    return account


def account_old_tests(comparison: Comparison) -> dict[Test, OldStatus]:
    on_base = comparison.base_tally
    if not on_base:
        return {}
    return {test: _old_status(test, comparison, on_base) for test in on_base.tests}


def _new_status(test: Test, comparison: Comparison, on_head: Tally, on_mixed: Tally | None) -> NewStatus:
    now = on_head[test]
    if now.bad:
        return "fails"
    if now.is_flaky:
        return "flaky"
    if not now.passed:
        return "skipped"
    if not on_mixed:
        return "not_compared"

    unfixed = on_mixed[test]
    if unfixed.bad:
        alone = comparison.alone
        needs_other_tests = alone and not (alone.tally and test in alone.tally.passing)
        if needs_other_tests or unfixed.bad <= now.skipped - unfixed.skipped:  # those cases may now be skipped
            return "not_compared"
        return "lacks_api" if unfixed.lacking_api == unfixed.bad else "fails_without_fix"
    before = comparison.base_tally[test] if comparison.base_tally else None
    if before and now.skipped > before.skipped and now.passed <= before.passed:
        return "skipped"  # in all of its new cases
    if unfixed.passed >= now.passed:
        return "passes_either_way"
    return "lacks_api" if Test(test.file, test.file) in on_mixed.unloaded_files else "not_compared"


def _old_status(test: Test, comparison: Comparison, on_base: Tally) -> OldStatus:
    on_head = comparison.head.tally
    if not on_head:
        return "not_compared"
    before = on_base[test]
    now = on_head[test]
    if test in comparison.old_failures:
        return "still_fails"
    if now.is_ambiguous and 0 < now.bad <= before.bad:
        return "not_compared"
    if now.bad:
        return "fails_differently" if before.bad else "newly_fails"
    if test in comparison.lost:
        return "skipped" if now.skipped > before.skipped else "gone"
    if now.is_flaky:
        return "flaky"
    if test in comparison.changed_expectations:
        return "expectation_changed"
    if not now.total:
        if not comparison.would_have_run(test):
            return "not_compared"
        return "renamed" if before.passed else "gone"
    if before.bad:
        return "repaired" if now.passed and now.skipped <= before.skipped else "skipped"
    return "not_compared" if test in (comparison.not_on_base or ()) else "as_on_base"
