"""Each test that has run on a change, with what the change does to it. No I/O."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field

from postroom.checking.evidence.accounts import account_new_tests, account_old_tests
from postroom.checking.evidence.comparison import Comparison
from postroom.checking.evidence.tally import Counts, Test, full_name
from postroom.core.fingerprint import digest
from postroom.core.requirement_results import NEEDS_CHANGE, TestStatus

_STATUSES: dict[str, TestStatus] = {
    "fails_without_fix": "fails_without_change",
    "repaired": "fails_without_change",
    "lacks_api": "lacks_api",
    "passes_either_way": "passes_without_change",
    "as_on_base": "passes_without_change",
    "renamed": "passes_without_change",
}
"""For the tests that pass, by their status in `accounts.py`."""


@dataclass(frozen=True, kw_only=True)
class CatalogEntry:
    """A test function."""

    file: str
    function: str
    status: TestStatus
    is_changed: bool = False
    """The change adds or edits it."""
    cases: dict[str, TestStatus] = field(default_factory=dict)
    """The status of each of its cases, by their parameters."""
    digest: str = ""
    """Of its body, if its file has changed."""
    old_name: str = ""
    """Its name on the base, if the change has renamed it."""

    @property
    def name(self) -> str:
        return full_name(Test(self.file, self.function))


@dataclass(frozen=True, kw_only=True)
class Catalog:
    """The tests of all checks."""

    entries: list[CatalogEntry] = field(default_factory=list)
    is_complete: bool = False
    """No check may have run further tests unseen."""


def list_entries(comparisons: Sequence[Comparison], sanitize: Callable[[str], str]) -> list[CatalogEntry]:
    entries = []
    for comparison in comparisons:
        tally = comparison.head.tally
        if not tally:
            continue
        new = account_new_tests(comparison)
        accounts: Mapping[Test, str] = {**account_old_tests(comparison), **new}
        old_names = {test: full_name(old) for old, test in comparison.renamed.items()}
        for test, counts in tally.tests.items():
            status = _choose_status(counts, accounts.get(test, ""))
            bodies = comparison.new_declarations.bodies_of(test)
            cases = _judge_cases(comparison, test, status, is_changed=test in new)
            entry = CatalogEntry(
                file=test.file,
                function=sanitize(test.function),
                status=status,
                is_changed=test in new,
                cases={sanitize(parameters): status for parameters, status in cases.items()},
                digest=digest(sorted(bodies))[:16] if bodies else "",
                old_name=old_names.get(test, ""),
            )
            entries.append(entry)
    return entries


def _choose_status(counts: Counts, account: str) -> TestStatus:
    if counts.bad:
        return "fails"
    if counts.is_flaky:
        return "flaky"
    if not counts.passed:
        return "skipped"
    return _STATUSES.get(account, "not_compared")


def _judge_cases(comparison: Comparison, test: Test, status: TestStatus, *, is_changed: bool) -> dict[str, TestStatus]:
    """A function needs the change if any of its cases does. A requirement may name just one of the others."""
    assert comparison.head.tally
    unchanged = comparison.without_fix if is_changed else comparison.base
    before = unchanged.tally[test].outcomes if unchanged and unchanged.tally else {}
    cases: dict[str, TestStatus] = {}
    for parameters, outcome in comparison.head.tally[test].outcomes.items():
        if outcome == "skipped":
            cases[parameters] = "skipped"
        elif outcome == "passed" and status == "fails":
            cases[parameters] = "not_compared"
        elif status in NEEDS_CHANGE and before.get(parameters) == "passed":
            cases[parameters] = "passes_without_change"
        elif status in NEEDS_CHANGE and before and before.get(parameters, "skipped") == "skipped":
            cases[parameters] = "not_compared"
        else:
            cases[parameters] = status
    return cases
