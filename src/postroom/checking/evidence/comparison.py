"""One check's results on the change, the base and the mixed trees, and how its tests differ between them. No I/O."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from typing import Literal

from postroom.checking.evidence.declarations import Body, Declarations
from postroom.checking.evidence.failures import is_missing_api
from postroom.checking.evidence.linter_findings import LinterComparison, compare_linter
from postroom.checking.evidence.tally import Tally, Test
from postroom.checking.execution.history import Passes
from postroom.checking.model import CheckResult
from postroom.checking.testing.reports import has_conventional
from postroom.checking.testing.signatures import is_assertion
from postroom.sandbox.causes import end_with_cause

SHOWN_LINES = 30
FEW_FAILURES = 3
FEW_FAILURES_SHARE = 0.1
"""More old failures than both of these suggest a broken environment."""
Gap = Literal["report_unread", "ended_early", "no_test_ran"]


@dataclass(frozen=True)
class TreeResult:
    """A check's result on one tree."""

    result: CheckResult
    tally: Tally | None

    @property
    def obstacle(self) -> str:
        """Why the result says nothing about the tree."""
        command = self.result.command
        if self.result.step == "setup":
            return f"setup failed ({command.failure})"
        return str(command.failure) if command.was_cut_off or self.result.is_unmet else ""

    @property
    def gap(self) -> Gap | None:
        """Why the exit code 0 does not show that the tests pass."""
        result = self.result
        if not result.has_passed:
            return None
        if result.report_problem and not has_conventional(result.script):  # Maven may have no tests to run
            return "report_unread"
        if self.tally and not self.tally.is_whole:
            return "ended_early"
        if self.tally and not (self.tally.passed or self.tally.failing):
            return "no_test_ran"
        return None

    @property
    def gives_verdict(self) -> bool:
        """Whether the check works on this tree: it passes, or it runs all its tests and only a few of them fail."""
        if self.result.has_passed:
            return not self.gap
        tally = self.tally
        if not (tally and tally.is_whole and tally.passed):
            return False
        return self.result.is_runner_alone and _fails_in_few(tally)

    @property
    def output(self) -> str:
        """The messages of the failed tests or, without any, the end of the output."""
        messages = self.tally and self.tally.messages(self.tally.failing, with_unloaded=True)
        return "\n".join(filter(None, [messages or end_of(self.result.command.tail), self.result.command.refusal]))


@dataclass(frozen=True, kw_only=True)
class Comparison:
    """One check's results. A tree that was not checked has None."""

    check: str
    head: TreeResult
    base: TreeResult | None = None
    not_on_base: Collection[Test] | None = None
    """If only a sample of the base has run, the tests for which `base` repeats their result on the change."""
    without_fix: TreeResult | None = None
    """On the base with the changed test files."""
    alone: TreeResult | None = None
    """On the change, for just the files that fail without the fix."""
    with_old_tests: TreeResult | None = None
    """On the change with the test files of the base."""
    repeats: Sequence[Tally] = ()
    """Of later runs on the change."""
    base_name: str = ""
    changed: Collection[str] = ()
    """The test files that the change adds, edits or deletes."""
    reformatted: Collection[str] = ()
    """The files of which it changes only the layout."""
    moved: Mapping[str, str] = field(default_factory=dict)
    """The new paths of the files that the change renames, by their old ones."""
    edited: Collection[str] = ()
    """The files whose content the change edits."""
    has_other_tests: bool = True
    """Whether another check may run the tests of this one's folder."""
    old_declarations: Declarations = field(default_factory=lambda: Declarations({}))
    new_declarations: Declarations = field(default_factory=lambda: Declarations({}))
    excuses_many: bool = True
    """Whether old failures are excused even if they are much of the suite."""
    passed_before: Passes = field(default_factory=Passes)
    """What earlier checks on this machine have seen on the base."""

    @property
    def base_tally(self) -> Tally | None:
        return self.base.tally if self.base else None

    @cached_property
    def old_failures(self) -> set[Test]:
        """The tests that fail on both sides, with the same messages. `is_excused` decides about the whole check.

        If some cases of a parametrized test pass on the base, only those that fail there may fail here.
        """
        on_base = self.base_tally
        on_head = self.head.tally
        if not (on_base and on_head):
            return set()
        tests = set()
        for test in on_head.failing:
            before = on_base[test]
            now = on_head[test]
            has_same_cases = now.failing <= before.failing
            if now.is_ambiguous:  # as with `it.each` and a fixed title
                has_same_rows = now.total == before.total and not self.is_edited(test)
                has_same_cases &= has_same_rows and now.positions <= before.positions
            is_alike = now.signatures <= before.signatures or test in self.unstable
            if is_alike and (has_same_cases or not before.passed):
                tests.add(test)
        return tests

    @cached_property
    def with_other_values(self) -> set[Test]:
        """The tests that fail an assertion on both trees, but not with the same message."""
        on_base = self.base_tally
        on_head = self.head.tally
        if not (on_base and on_head):
            return set()
        tests = set()
        for test in on_head.failing & on_base.failing:
            before = on_base[test]
            now = on_head[test]
            has_other_values = now.bad <= before.bad and not now.signatures <= before.signatures
            if has_other_values and all(map(is_assertion, now.signatures + before.signatures)):
                tests.add(test)
        return tests

    @cached_property
    def unstable(self) -> set[Test]:
        """Those of them whose values also differ between two runs on the change, as with rows in a random order."""
        tests = set()
        for repeat in self.repeats:
            for test in self.with_other_values & repeat.failing:
                if self.head.tally and repeat[test].signatures != self.head.tally[test].signatures:
                    tests.add(test)
        return tests

    @cached_property
    def linter(self) -> LinterComparison | None:
        """The findings of a linter that fails on both trees, if they can be compared."""
        if not self.base:
            return None
        return compare_linter(self.head.result, self.base.result, renamed=self.moved, edited=self.edited)

    @property
    def may_hide_tests(self) -> bool:
        """Whether a linter that fails may have kept the folder's only tests from running, as in `make lint test`."""
        return not (self.has_other_tests or self.head.result.is_runner_alone)

    @property
    def has_only_old_failures(self) -> bool:
        on_head = self.head.tally
        return bool(on_head and on_head.failing and on_head.failing == self.old_failures and not on_head.unloaded)

    @property
    def is_excused(self) -> bool:
        """Whether the failed check is accepted: it has only old failures, and no other can hide behind them."""
        if self.has_machine_changed:
            return False
        if self.linter:
            return not (self.linter.new or self.linter.unclear_files or self.may_hide_tests)
        on_base = self.base_tally
        on_head = self.head.tally
        if not (self.base and on_base and on_head):
            return False
        for result in (self.base.result, self.head.result):
            if result.has_passed or result.command.was_killed or not result.is_runner_alone:
                return False
        for tally in (on_base, on_head):
            if not tally.is_whole or tally.with_errors:
                return False
        fails_at_random = on_head.flaky and on_head.flaky <= on_base.failing | on_base.flaky
        if not (on_base.passed and (on_head.failing or fails_at_random)):
            return False
        if self.has_too_many_failures:
            return False
        return on_head.failing == self.old_failures

    @property
    def has_too_many_failures(self) -> bool:
        """Whether so many tests fail on the change that they are not excused, even if all are old failures."""
        on_head = self.head.tally
        return bool(on_head and has_many_failures(on_head) and not self.excuses_many)

    @property
    def has_machine_changed(self) -> bool:
        """Whether something fails on both sides that once passed on the base. The check is then never excused."""
        if not self.base or self.base.result.has_passed or self.head.result.has_passed:
            return False
        if self.base_tally and self.head.tally and self.base_tally.failing & self.head.tally.failing:
            return not (self.base_tally.failing & self.head.tally.failing).isdisjoint(self.passed_before.tests)
        return self.passed_before.has_passed

    @property
    def fail_like_old_tests(self) -> set[Test]:
        """The new tests that fail, if each does so with the cause of an old test that fails on both sides.

        Unrelated tests often share a failed assertion, or lack the same module, so that alone shows nothing.
        """
        on_base = self.base_tally
        on_head = self.head.tally
        if not (on_base and on_head) or on_head.unloaded:
            return set()
        on_both = on_head.failing & on_base.failing
        others = on_head.failing - on_both
        if not others.isdisjoint(on_base.tests):
            return set()
        old_causes = on_head.causes_of(on_both) & on_base.causes_of(on_both)
        new_causes = on_head.causes_of(others)
        is_telling = all(cause and not (is_assertion(cause) or is_missing_api(cause)) for cause in new_causes)
        return others if on_head.causes <= old_causes and (is_telling or self.has_machine_changed) else set()

    @property
    def starts_only_on_base(self) -> bool:
        """Whether `prepare` fails here and passes on the base, so that the base's failures cannot explain it."""
        return self.head.result.step == "prepare" and self.base is not None and self.base.result.step == "check"

    @property
    def has_own_failure(self) -> bool:
        """Whether a check that fails does so for a reason that the base's result does not explain."""
        base = self.base
        command = self.head.result.command
        if not base or base.result.has_passed or self.starts_only_on_base:
            return True
        has_ended_on_base = not (base.obstacle or base.result.command.was_killed)
        if has_ended_on_base and (command.was_cut_off or command.was_killed):
            return True
        if self.linter:
            return bool(self.linter.new or self.linter.unclear_files)
        if self.is_inconclusive or self.fail_like_old_tests:
            return False
        if base.obstacle or self._has_new_failing_test:
            return True
        has_only_failed_tests = self.has_only_old_failures and self.head.result.is_runner_alone
        return base.gives_verdict and not has_only_failed_tests

    @property
    def _has_new_failing_test(self) -> bool:
        """A test that the base has not reached, as after an early failure, counts only if its file has changed."""
        on_base = self.base_tally
        on_head = self.head.tally
        if not on_head:
            return False
        failing = (on_head.failing - self.old_failures) | on_head.unloaded_files
        if not on_base:
            return any(test.file in self.changed for test in failing)
        failing -= on_base.unloaded_files
        return any(on_base.is_whole or test.file in self.changed or test.file in on_base.files for test in failing)

    @property
    def is_inconclusive(self) -> bool:
        """Whether the check fails on the base too, and its tests show nothing that the change has made worse."""
        result = self.head.result
        if not self.base or self.base.result.has_passed or self.linter:
            return False
        if result.command.is_over_limit and not self.base.obstacle:
            return False
        on_base = self.base_tally
        on_head = self.head.tally
        if not any(tally and tally.tests for tally in (on_base, on_head)):
            return True
        if not (on_base and on_head and on_head.causes and on_head.causes <= on_base.causes):
            return False
        if self.lost or on_base.passing & on_head.failing or on_base.files & {case.file for case in on_head.unloaded}:
            return False
        is_base_broken = on_base.unloaded or not on_base.passed or has_many_failures(on_base)
        return bool(is_base_broken) or (self.has_only_old_failures and result.is_runner_alone)

    @cached_property
    def renamed(self) -> dict[Test, Test]:
        """The new names of the tests that still pass with the same body, by their old names."""
        on_base = self.base_tally
        on_head = self.head.tally
        if not (on_base and on_head):
            return {}
        candidates: dict[frozenset[Body], list[Test]] = {}
        for test in sorted(on_head.passing - on_base.tests.keys()):
            if bodies := frozenset(self.new_declarations.bodies_of(test)):
                candidates.setdefault(bodies, []).append(test)
        renamed = {}
        for test in sorted(on_base.passing - on_head.tests.keys()):
            equals = candidates.get(frozenset(self.old_declarations.bodies_of(test)))
            if equals and on_head[equals[0]].passed >= on_base[test].passed:
                renamed[test] = equals.pop(0)
        return renamed

    @cached_property
    def lost(self) -> set[Test]:
        """The tests that passed on the base, and are now gone or skipped in at least one case.

        A test may have moved to another file. In a file that has not changed, only its name may be unstable.
        """
        on_base = self.base_tally
        on_head = self.head.tally
        if not (on_base and on_head):
            return set()
        fewer = on_base.count("passed", "function") - on_head.count("passed", "function")
        fewer -= on_head.count("bad", "function") - on_base.count("bad", "function")
        shrunk = on_base.count("passed", "file") - on_head.count("passed", "file") - on_head.count("bad", "file")
        lost = set()
        for test, before in on_base.tests.items():
            now = on_head[test]
            runs_less = test.function in fewer and before.passed > now.passed + max(now.bad - before.bad, 0)
            if runs_less and (now.skipped > before.skipped or test.file in self.changed or test.file in shrunk):
                lost.add(test)
        return {test for test in lost - self.renamed.keys() if self.would_have_run(test)}

    def would_have_run(self, test: Test) -> bool:
        """Return whether the command got as far as an old test on the change. A failure may have stopped it."""
        result = self.head.result
        on_head = self.head.tally
        if result.has_passed:
            return True
        if not (on_head and on_head.is_whole):
            return False
        return result.is_runner_alone or test.file in on_head.files or test.file in self.changed

    @cached_property
    def changed_expectations(self) -> set[Test]:
        """The tests of which only the previous version fails on the change."""
        on_mixed = self.with_old_tests.tally if self.with_old_tests else None
        if not on_mixed:
            return set()
        on_head = self.head.tally
        if not on_head:
            return on_mixed.failing
        return {test for test in on_mixed.failing - on_head.flaky if on_mixed[test].bad > on_head[test].bad}

    def was_skipped(self, test: Test) -> bool:
        """Return whether the base has skipped as many of a test's cases as the change does."""
        on_base = self.base_tally
        on_head = self.head.tally
        return bool(on_base and on_head and on_base[test].skipped >= on_head[test].skipped)

    def is_edited(self, test: Test) -> bool:
        """Return whether the text of an old test has changed."""
        return bool(self.old_declarations.bodies_of(test) - self.new_declarations.bodies_of(test))

    def is_extended(self, test: Test) -> bool:
        """Return whether a test is new, or has gained cases or lines."""
        on_base = self.base_tally
        on_head = self.head.tally
        if not (on_base and on_head):
            return test.file in self.changed and test.file not in self.reformatted
        if test not in on_base.tests:
            return on_base.is_whole or test.file in self.changed
        if on_head[test].total > on_base[test].total:
            return True
        old_lines = sum(map(len, self.old_declarations.bodies_of(test)))
        new_lines = sum(map(len, self.new_declarations.bodies_of(test)))
        return self.is_edited(test) and new_lines > old_lines and test.file not in self.reformatted


def has_many_failures(tally: Tally) -> bool:
    return len(tally.failing) > max(FEW_FAILURES, FEW_FAILURES_SHARE * len(tally.tests))


def _fails_in_few(tally: Tally) -> bool:
    """Return whether a few tests fail, and none of them in a fixture."""
    return not (has_many_failures(tally) or tally.with_errors)


def end_of(output: str) -> str:
    return end_with_cause(output, SHOWN_LINES)
