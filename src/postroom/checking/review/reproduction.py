"""Decide what a reviewer's test shows, by running it on the base and on the change."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import Literal

from postroom.checking.change.check import CheckedChange
from postroom.checking.coverage.escapes import COPY
from postroom.checking.coverage.languages import language_of
from postroom.checking.coverage.measuring import instrument_for
from postroom.checking.evidence import mutation
from postroom.checking.execution.hangs import hang_limit_s
from postroom.checking.execution.runs import Tree
from postroom.checking.execution.verifier import Verifier
from postroom.checking.inventory import parents
from postroom.checking.model import CheckResult, Instrument, Measurement
from postroom.checking.recipes.recipe import covers, is_test
from postroom.checking.review.execution import FileResult, Side, open_side
from postroom.checking.review.intake import ReviewTest
from postroom.core.checks import Check
from postroom.git.edits import commit_edited
from postroom.git.listings import Listings
from postroom.git.objects import read_texts

REPEATS = 2
"""On each side. A test that fails half of the time then gets through once in 64 reviews."""


@dataclass(frozen=True)
class Outcome:
    """What a test shows. One that `passes` does so on the change, and only that refutes its remark."""

    status: Literal["reproduced", "example", "passes", "unconfirmed"]
    reason: str
    """A clause."""
    output: str = ""
    base_output: str = ""
    """Its failure on the base, if it fails on both sides."""
    check: str = ""
    place: str = ""
    """The file in whose place it has run, if the check does not collect its own."""
    unobserved: str = ""
    """A sentence about a condition for `reproduced` that could not be tested."""


_NO_CHECK = Outcome("unconfirmed", "no check was seen to run tests in its folder")
_FLAKY = Outcome("unconfirmed", "it is flaky: a repetition had another result")
_RUNS_NO_CODE = Outcome("unconfirmed", "it was not seen to run any of the project's code")
_CODE_UNOBSERVED = "It was not observed whether the test runs the project's code"


def compare(on_base: FileResult, on_change: FileResult) -> Outcome:
    """Judge the first run on each side."""
    if on_base.hangs:
        return Outcome("unconfirmed", "it does not finish on the base", on_base.output)
    if on_change.passes:
        return Outcome("passes", "it passes on the change")
    if not on_change.fails:
        return Outcome("unconfirmed", "it was skipped on the change, or the check did not run it", on_change.output)
    reaches_assertion = bool(on_change.failing) and not on_change.lacks_code
    if on_base.lacks_code and reaches_assertion:
        return Outcome("example", "it fails on the change, and needs the new code", on_change.output)
    if on_base.fails and reaches_assertion:
        return Outcome("example", "it fails on the change, and on the base too", on_change.output, on_base.output)
    if on_base.fails:
        reason = "it reaches no assertion on the change, and fails on the base too"
        return Outcome("unconfirmed", reason, on_change.output, on_base.output)
    if not on_base.passes or (on_change.failing and on_change.failing.isdisjoint(on_base.passing)):
        return Outcome("unconfirmed", "what fails on the change was not seen to pass on the base", on_change.output)
    if on_base.result.coverage and on_base.result.coverage.reads_checkout:
        return Outcome("unconfirmed", "it reads the text of a changed file, or runs git in the checkout")
    return Outcome("reproduced", "it passes on the base, and fails on the change", on_change.output)


@dataclass(kw_only=True)
class Attempt:
    """A test with its first run on each side."""

    test: ReviewTest
    """With the path at which it runs."""
    check: str
    on_base: FileResult
    on_change: FileResult
    outcome: Outcome
    is_repeated: bool = False

    @property
    def limit_s(self) -> int:
        return _hang_limit_s(self.on_base.result)


@dataclass
class Reproducer:
    """Runs tests for one change. It remembers their results, so that a flaky one gets no second chance."""

    checked: CheckedChange
    verifier: Verifier
    """It must have a clean checkout."""
    attempts: dict[ReviewTest, Attempt] = field(default_factory=dict)

    @property
    def suites(self) -> list[Check]:
        """The checks that were seen to run tests, and can run a single file."""
        results = self.checked.verification.results
        reporting = [check for check in self.verifier.recipe.checks if results[check.name].report]
        return [check for check in reporting if check.only or results[check.name].is_watched]

    def try_once(self, tests: Sequence[ReviewTest]) -> list[Outcome]:
        """Return what one run on each side shows. Raise OSError if a side cannot be set up."""
        checks = {}
        for test in tests:
            if test not in self.attempts and (check := self._find_check(test.path)):
                checks[test] = check
        if checks:
            self._run_first(checks)
        return [self._outcome_of(test) for test in tests]

    def judge(self, tests: Sequence[ReviewTest]) -> list[Outcome]:
        """Like `try_once`, but a test is reproduced only if it is steady, and runs the project's code."""
        self.try_once(tests)
        change = self.checked.change
        attempts = [attempt for test, attempt in self.attempts.items() if test in tests and not attempt.is_repeated]
        self._test_further(_reproduced(attempts), change.commit, "the change", _repeat_on_change)
        self._test_further(_reproduced(attempts), change.base.commit, "the base", _repeat_on_base)
        if unseen := [attempt for attempt in _reproduced(attempts) if not _has_run_changed_file(attempt)]:
            self._require_project_code(unseen)
        for attempt in attempts:
            attempt.is_repeated = True
        return [self._outcome_of(test) for test in tests]

    def has_passed_in_check(self, test: ReviewTest) -> bool:
        """Return whether the change has a file at a test's path, and its checks have seen that pass."""
        return any(FileResult(test, result).passes for result in self.checked.verification.results.values())

    def is_in_change(self, test: ReviewTest) -> bool:
        """Return whether the change has a test as the reviewer wrote it."""
        entry = self._listings.entries(self.checked.change.commit).get(test.path)
        if not (entry and entry.is_file):
            return False
        [source] = read_texts(self.verifier.git, [entry.id])
        return source == test.source

    def _outcome_of(self, test: ReviewTest) -> Outcome:
        attempt = self.attempts.get(test)
        if not attempt:
            return _NO_CHECK
        place = "" if attempt.test == test else attempt.test.path
        return replace(attempt.outcome, check=attempt.check, place=place)

    def _run_first(self, checks: dict[ReviewTest, Check]) -> None:
        """Take all tests through one side after the other, since a change of sides may need a setup."""
        change = self.checked.change
        base_results = {}
        with open_side(self.verifier, change.base.commit, "the base") as side:
            for test, check in checks.items():
                base_results[test] = self._run_on_base(side, test, check)
        with open_side(self.verifier, change.commit, "the change") as side:
            for test, check in checks.items():
                placed, on_base = base_results[test]
                on_change = on_base
                if not on_base.hangs:  # or no result could confirm it
                    on_change = side.run(placed, check.name, limit_s=_hang_limit_s(on_base.result))
                outcome = compare(on_base, on_change)
                self.attempts[test] = Attempt(
                    test=placed, check=check.name, on_base=on_base, on_change=on_change, outcome=outcome
                )

    def _run_on_base(self, base: Side, test: ReviewTest, check: Check) -> tuple[ReviewTest, FileResult]:
        """Return a test at the path where it has run, and its result.

        A command such as `pytest test.py` collects no new file. The test then takes the place of one that it does.
        """
        limit_s = _hang_limit_s(self.checked.verification.results[check.name])
        instrument = self._instrument(check)
        result = base.run(test, check.name, limit_s=limit_s, instrument=instrument)
        places = [file for file in self._list_files(check, like=test.path) if is_test(file, self.verifier.recipe)]
        if result.is_collected or not places:
            return test, result
        placed = test._replace(path=max(places, key=lambda file: _count_shared_folders(file, test.path)))
        placed_result = base.run(placed, check.name, limit_s=limit_s, instrument=instrument)
        if placed_result.is_collected:
            return placed, placed_result
        return test, result

    def _test_further(
        self, attempts: list[Attempt], commit: str, name: str, step: Callable[[Side, Attempt], Outcome]
    ) -> None:
        if attempts:
            with open_side(self.verifier, commit, name) as side:
                for attempt in attempts:
                    attempt.outcome = step(side, attempt)

    def _require_project_code(self, attempts: list[Attempt]) -> None:
        """Break all sources, for tests that coverage cannot vouch for, as when only a template has changed."""
        base = self.checked.change.base.commit
        sources = mutation.find_sources(sorted(self._listings.files(base)))
        sources = [path for path in sources if not is_test(path, self.verifier.recipe)]
        scripts = [attempt for attempt in attempts if mutation.can_add_test(attempt.test.path)]
        if scripts:
            broken = commit_edited(self.verifier.git, base, sources, mutation.failing_line)
            self._test_further(scripts, broken, Tree.BROKEN, _run_on_broken_code)
        for attempt in attempts:  # broken code would not compile, whatever such a test does
            if attempt in scripts:
                continue
            if _coverage_of(attempt).run:
                attempt.outcome = _RUNS_NO_CODE
            else:
                attempt.outcome = replace(attempt.outcome, unobserved=_CODE_UNOBSERVED)

    def _find_check(self, path: str) -> Check | None:
        """Return the check whose test files are nearest to this one."""

        def likeness(check: Check) -> int:
            return max((_count_shared_folders(file, path) for file in self._list_files(check, like=path)), default=-1)

        return max((check for check in self.suites if covers(check, path)), key=likeness, default=None)

    def _list_files(self, check: Check, *, like: str) -> list[str]:
        """Return the files in the language of `like` whose tests a check has run."""
        report = self.checked.verification.results[check.name].report
        assert report
        return sorted({case.file for case in report.cases if language_of(case.file) == language_of(like)})

    def _instrument(self, check: Check) -> Instrument:
        base = self.checked.change.base.commit
        instrument = instrument_for(self.verifier, replace(check, coverage=""), base, self._line_counts)
        return instrument._replace(notes_reads=True)

    @cached_property
    def _line_counts(self) -> dict[str, int]:
        """For the files of the base that the change touches, without its tests."""
        change = self.checked.change
        entries = self._listings.entries(change.base.commit)
        changed = sorted(self._listings.changed(change.base.commit, change.commit) & entries.keys())
        paths = [path for path in changed if entries[path].is_file and not is_test(path, self.verifier.recipe)]
        texts = read_texts(self.verifier.git, [entries[path].id for path in paths])
        return {path: text.count("\n") + 1 for path, text in zip(paths, texts, strict=True)}

    @cached_property
    def _listings(self) -> Listings:
        return Listings(self.verifier.git)


def _count_shared_folders(path: str, other: str) -> int:
    return len(parents([path]) & parents([other]))


def _hang_limit_s(usual: CheckResult) -> int:
    return hang_limit_s(usual.command.duration_s)


def _repeat_on_change(change: Side, attempt: Attempt) -> Outcome:
    for _ in range(1 if attempt.on_change.hangs else REPEATS):
        again = change.run(attempt.test, attempt.check, limit_s=attempt.limit_s)
        if not again.agrees_with(attempt.on_change):
            return _FLAKY
    return attempt.outcome


def _repeat_on_base(base: Side, attempt: Attempt) -> Outcome:
    for _ in range(REPEATS):
        if not base.run(attempt.test, attempt.check, limit_s=attempt.limit_s).passes:
            return _FLAKY
    return attempt.outcome


def _run_on_broken_code(broken: Side, attempt: Attempt) -> Outcome:
    return _RUNS_NO_CODE if broken.run(attempt.test, attempt.check).passes else attempt.outcome


def _reproduced(attempts: Sequence[Attempt]) -> list[Attempt]:
    return [attempt for attempt in attempts if attempt.outcome.status == "reproduced"]


def _coverage_of(attempt: Attempt) -> Measurement:
    return attempt.on_base.result.coverage or Measurement()


def _has_run_changed_file(attempt: Attempt) -> bool:
    coverage = _coverage_of(attempt)
    return any(coverage.run.values()) or COPY in (coverage.escapes or {}).values()
