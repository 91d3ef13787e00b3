"""The runs that may follow the checks of a change. `change/decide.py` chooses them."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from enum import StrEnum
from typing import NamedTuple

from postroom.checking.model import CheckResult
from postroom.checking.watching.watch import Sample

Selection = Mapping[str, Sequence[str]]
"""The checks to run by name, each with the test files to run, or none for all its tests."""


class Tree(StrEnum):
    """What a run checks. The value is its name in logs and reports."""

    CHANGE = "the change"
    FAILING_FILES = "the failing test files"
    BASE = "the base"
    RENEWAL = "the tests of the base that fail on either side"
    MERGED_STEPS = "the failing tests on the merged steps"
    PAST_OLD_FAILURES = "the change, going on after the old failures"
    AGAIN = "the change, again after the base"
    COVERAGE_OF_FILES = "some test files, with coverage"
    COVERAGE = "the change, with coverage"
    CRASHES = "the change, with crashes on the lines that did not run"
    OLD_TESTS = "the change with the old tests"
    SAMPLE = "some tests of the base"
    WITHOUT_FIX = "the code without the fix (new tests should fail)"
    CONTROL = "the change, with only the changed test files"
    BROKEN = "deliberately broken code"
    MIGRATION = "the change, with a broken migration"
    COMMENTED = "the change, with a comment added"
    EARLIER_STEP = "an earlier step"
    EARLIER_TESTS = "the change with an earlier step's tests"
    WITHOUT_LINES = "an earlier step without some of its lines"


REASONS = {
    Tree.CHANGE: "to get the verdict, and the lines that run",
    Tree.FAILING_FILES: "to rule out that they are flaky",
    Tree.BASE: "to tell old failures from new ones, and to find lost tests",
    Tree.RENEWAL: "to see whether its stored result still holds",
    Tree.MERGED_STEPS: "to see whether those steps had repaired them together",
    Tree.PAST_OLD_FAILURES: "to see whether an old failure hides a new one",
    Tree.AGAIN: "to rule out that another process has caused the failure",
    Tree.COVERAGE_OF_FILES: "to measure the lines, which the first run could not",
    Tree.COVERAGE: "to measure the lines that the changed tests do not run",
    Tree.CRASHES: "to rule out that those lines have run unseen",
    Tree.OLD_TESTS: "to see whether an expectation has changed",
    Tree.SAMPLE: "to find lost and skipped tests",
    Tree.WITHOUT_FIX: "to see whether the new tests need the fix",
    Tree.CONTROL: "to rule out that they have failed only for lack of the other tests",
    Tree.BROKEN: "to see whether the checks can fail at all",
    Tree.MIGRATION: "to see whether anything runs that migration",
    Tree.COMMENTED: "to see whether the command renews the builds and copies that the tests load",
    Tree.EARLIER_STEP: "to see which of its tests have passed there",
    Tree.EARLIER_TESTS: "to see whether they still pass as they were handed over",
    Tree.WITHOUT_LINES: "to see whether its tests need the lines that are lost",
}


@dataclass(frozen=True)
class Run:
    """Some checks on one tree."""

    tree: Tree
    only: Selection
    samples: Mapping[str, Sample] = field(default_factory=dict)
    """For the checks that run single test functions, and list the others."""
    crashes: Mapping[str, Sequence[tuple[int, bytes]]] = field(default_factory=dict)
    """By file, the offsets at which code is inserted, and that code."""
    broken: Sequence[str] = ()
    """The files that fail as soon as they are loaded or, for a migration, applied."""
    commented: Sequence[str] = ()
    """The files that end with a new comment."""
    keeps_exit_code: bool = False
    """Whether failed tests make their runner fail, so that the command may try them again."""
    number: int = 0
    """Tells the repeats of one run apart."""

    @property
    def is_whole_repeat(self) -> bool:
        return self.tree is Tree.AGAIN and not any(self.only.values())


class FinishedRun(NamedTuple):
    """A run, and the result of each of its checks."""

    run: Run
    results: Mapping[str, CheckResult]
    error: str = ""
    """Why its tree could not be checked out. It then has no results."""


def find_finished(history: Sequence[FinishedRun], run: Run) -> FinishedRun:
    return next(finished for finished in history if finished.run == run)
