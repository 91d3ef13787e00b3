"""The one rule for repeating a check: a failure counts once it was seen again, without the hooks' interference.

The same failure on the other side of a comparison is such a second sighting.
"""

import re
from collections.abc import Collection
from enum import Enum, auto

from postroom.checking.execution.flaky import count_failures
from postroom.checking.model import CheckResult
from postroom.checking.testing.signatures import signature
from postroom.checking.watching.watch import PREFIX, REPORT_FILE

MAX_REPEATED_FILES = 10
"""More failing files than these are no accident, so the others are not run again."""
REPEATS_UNDER_LOAD = 3
_ABOUT_TIME = re.compile(
    r"(?i)timed? ?out|deadline|elapsed|toBeLessThan|\d\.\d+\)? (?:not )?(?:[<>]|(?:to be )?(?:less|greater))"
)


class Repeat(Enum):
    """How much of a check has to run again."""

    NOTHING = auto()
    FAILING_FILES = auto()
    """If they do not fail in the same way, the result becomes doubtful."""
    WHOLE_CHECK = auto()


def choose_repeat(result: CheckResult, *, is_reference: bool = False, other_side: CheckResult | None = None) -> Repeat:
    """Without test names, only a result that `is_reference` for others is worth a whole run, as that of the base is."""
    if result.has_passed or result.is_repeated:
        return Repeat.NOTHING
    files = {file for file, _, _ in count_failures(result)}
    may_be_coverage = result.coverage and (result.report_problem or (result.coverage.problem and not files))
    if result.is_doubtful or may_be_coverage or mentions_hooks(result):
        return Repeat.WHOLE_CHECK
    if files and other_side and count_failures(result) <= count_failures(other_side):
        return Repeat.NOTHING
    if files and (result.is_watched or result.is_runner_alone):
        return Repeat.FAILING_FILES if any(files) else Repeat.WHOLE_CHECK
    may_be_flaky = files or not (result.report or result.diagnostics or result.command.was_cut_off)
    return Repeat.WHOLE_CHECK if is_reference and may_be_flaky else Repeat.NOTHING


def has_failed_again(first: CheckResult, again: CheckResult, files: Collection[str]) -> bool:
    """Return whether a repeat of some test files has failed in each of the cases that failed there at first."""
    expected = {case for case in _list_failed_cases(first) if case[0] in files}
    return not again.has_passed and expected <= _list_failed_cases(again)


def may_depend_on_load(result: CheckResult) -> bool:
    """Return whether a test has failed with a timeout, or with a bound on a fraction, as on a duration."""
    cases = result.report.cases if result.report else []
    return any(_ABOUT_TIME.search(signature(case.message)) for case in cases if case.outcome in ("failed", "error"))


def _list_failed_cases(result: CheckResult) -> set[tuple[str, str, str]]:
    if not result.report:
        return set()
    failed = [case for case in result.report.cases if case.outcome in ("failed", "error")]
    return {(case.file, case.function, case.parameters) for case in [*failed, *result.report.unloaded]}


def mentions_hooks(result: CheckResult) -> bool:
    """Return whether a check has failed, and mentions the hooks, as a test does that compares its environment.

    Node's stack traces do not count, since the hooks are part of every `require`.
    """
    if result.has_passed or result.step != "check" or result.command.was_cut_off:
        return False
    cases = [*result.report.cases, *result.report.unloaded] if result.report else []
    texts = [result.command.tail, *(case.message for case in cases)]
    lines = [line for text in texts for line in text.splitlines() if PREFIX in line]
    return any(not line.lstrip().startswith("at ") and REPORT_FILE not in line for line in lines)
