"""A test runner's report, in the same terms for every runner."""

from typing import Literal, NamedTuple

CaseOutcome = Literal["passed", "failed", "error", "skipped"]
"""An `error` happened in a fixture or hook, not in the test itself. An expected failure is `skipped`."""


class Case(NamedTuple):
    """The result of one test, with one set of parameters."""

    file: str
    """Relative to the repository's root. Empty if the report does not tell."""
    function: str
    """Stable between runs and trees: `test_total`, `TestCart::test_total`, `cart > adds up`."""
    parameters: str
    """Such as pytest's `[1-2]`."""
    outcome: CaseOutcome
    message: str = ""
    """For `failed` and `error`: the reason, then the useful part of the traceback, as plain text."""
    is_flaky: bool = False
    """Whether it has passed, and has also failed on the same files. `message` is then that of the failure."""
    is_subtest: bool = False
    """Whether it is a part of a test, which a runner's summary does not count among the tests."""


class SuiteReport(NamedTuple):
    """The results of one run of a test runner."""

    cases: list[Case]
    unloaded: list[Case]
    """Files or suites that failed in collection, import or compilation. They are not among `cases`."""
    is_partial: bool
    """Whether the runner stopped early, or may have."""


class BadReport(ValueError):
    """A report cannot be used. The message is a short clause for a pull request, such as "it is cut off"."""
