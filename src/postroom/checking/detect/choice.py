"""Decide which of a part's proposals is tried next. Nothing is executed."""

import re
import time
from dataclasses import replace
from typing import NamedTuple

from postroom.checking.detect import remedies
from postroom.checking.detect.model import PartResult
from postroom.checking.detect.proof.prover import is_about
from postroom.checking.detect.proposals import Options
from postroom.checking.recipes.recipe import setup_of
from postroom.core.checks import Check

MAX_CANDIDATES = 8
MAX_SETUPS = 2
"""For one part, once MAX_GUESSING_S has passed and the agent can go on from there."""
MAX_FAILED_DOWNLOADS = 2
"""A second installer may do without the host. If it cannot download either, the network is to blame."""
MAX_GUESSING_S = 120
"""After that long, a check that fails is left to the agent. Further guesses would repeat a slow suite."""
_NO_SERVER = re.compile(r"Connection refused|ECONNREFUSED")


class Attempt(NamedTuple):
    """A check that was tried."""

    check: Check
    result: PartResult
    has_run_tests: bool
    """Whether some have passed and others have failed. Another installation would not change that."""

    @property
    def rank(self) -> tuple[bool, tuple[int, int], bool, bool, bool]:
        """A sort key that puts better results first and, among failures, the guess that got furthest."""
        result = self.result
        missing = remedies.find_missing_program(result)
        has_not_started = result.step == "tool" or missing in f"{self.check.setup} {self.check.command}".split()
        has_no_results = bool(result.step) and not self.has_run_tests
        script_lacks_program = result.step == "check" and bool(missing)
        return has_not_started, result.rank, result.step == "prepare", has_no_results, script_lacks_program


class Choice:
    """The search for the check of one part."""

    def __init__(self, options: Options, *, has_agent: bool) -> None:
        self.options = options
        self.part = options.part
        self.attempts: list[Attempt] = []
        self._has_agent = has_agent
        self._deadline = time.monotonic() + MAX_GUESSING_S
        self._waiting = [test for test in options.tests if not self.part.sources or is_about(test.check, self.part)]

    @property
    def is_open(self) -> bool:
        return bool(self._waiting)

    @property
    def check(self) -> Check | None:
        """The proposal to try now or, at the end, the check that has passed."""
        if self._waiting:
            return self._waiting[0].check
        return self.best.check if self.attempts and self.best.result.has_passed else None

    @property
    def best(self) -> Attempt:
        return min(self.attempts, key=lambda attempt: attempt.rank)

    @property
    def red_linter(self) -> Check | None:
        """The first proposal, if a linter has kept its tests from running. Beside `check`, new findings still count."""
        if not (self.attempts and self.check):
            return None
        first, result, _ = self.attempts[0]
        return replace(first, setup="") if result.has_findings and first.command != self.check.command else None

    def record(self, check: Check, result: PartResult, *, has_run_tests: bool = False) -> None:
        """Take the result of the present proposal. One clean pass ends the search, as do two with failing tests."""
        proposed, origin = self._waiting[0]
        self.attempts.append(Attempt(replace(check, name=""), replace(result, origin=origin), has_run_tests))
        self._waiting = [test for test in self._waiting if test.check != proposed and self._is_promising(test.check)]
        passed = [attempt.result for attempt in self.attempts if attempt.result.has_passed]
        if len(passed) > 1 or (passed and not passed[0].old_failures) or len(self.attempts) == MAX_CANDIDATES:
            self._waiting = []

    def record_failed_setup(self, result: PartResult) -> None:
        """Take the failure of the setup of `check`, which may have passed beside other setups."""
        assert self.check
        if self.is_open:
            self.record(self.check, result)
        else:
            self.attempts = [Attempt(self.check, result, has_run_tests=False)]

    def _is_promising(self, check: Check) -> bool:
        """Return whether a proposal differs from the last attempt in what has failed."""
        last, result, has_run_tests = self.attempts[-1]
        setups = {repr(setup_of(attempt.check)) for attempt in self.attempts}
        is_late = self._has_agent and time.monotonic() > self._deadline
        if is_late and (result.step == "check" or len(setups | {repr(setup_of(check))}) > MAX_SETUPS):
            return False
        failed_downloads = [attempt for attempt in self.attempts if remedies.find_failed_download(attempt.result)]
        if len(failed_downloads) >= MAX_FAILED_DOWNLOADS:
            return False
        is_same_setup = (last.setup, last.tools) == (check.setup, check.tools)
        if result.step == "service":
            return last.services != check.services
        if result.step in ("setup", "tool"):
            return not is_same_setup
        has_other_conditions = (last.prepare, last.services) != (check.prepare, check.services)
        if result.step == "prepare":
            is_first = sum(attempt.result.step == "prepare" for attempt in self.attempts) == 1
            return has_other_conditions or (is_first and setup_of(last) != setup_of(check))
        if result.has_passed:
            return has_other_conditions and bool(check.prepare or check.services)
        if _NO_SERVER.search(result.messages):  # no installer starts one
            return is_same_setup or has_other_conditions or last.environment != check.environment
        return is_same_setup or has_other_conditions or not (has_run_tests and result.verdict == "red")

    @property
    def result(self) -> PartResult:
        options = self.options
        if not self.attempts:
            return _explain_missing_check(options)
        result = self.best.result
        return replace(result, remedy=remedies.find_remedy(result, missing=options.missing, packages=options.packages))

    @property
    def notes(self) -> list[str]:
        return _explain_change(self.attempts[0], self.best, self.options) if self.attempts else []


def _explain_missing_check(options: Options) -> PartResult:
    name = options.part.name
    if options.needs_sandbox:
        reason = f"its tests need {' and '.join(options.needs_sandbox)}, and services need the sandbox"
        return PartResult(name=name, verdict="no_check", reason=reason, remedy="Run: postroom init --update --sandbox")
    reason = "no tests were found" if name else "no check was found"
    if options.has_browser_tests:
        reason += ", except end-to-end tests, which are not tried"
    return PartResult(name=name, verdict="no_check", reason=reason)


def _explain_change(first: Attempt, chosen: Attempt, options: Options) -> list[str]:
    """Say why the project's own way is not used."""
    result = first.result
    error = f": {remedies.as_sentence(remedies.find_error(result.output))}" if result.step else "."
    cause = remedies.as_sentence(result.reason)[:-1] + error
    if result.verdict == "no_setup" and chosen.check.setup != first.check.setup:
        instead = f"Instead, `{chosen.check.setup}` is used, which may install other versions."
        return [f"{cause} {instead} {remedies.describe_missing(result, options.packages)}".strip()]
    is_replaced = result.origin and not result.has_passed and chosen.check.command != first.check.command
    if is_replaced and result.has_findings:
        return [f"{cause} So the tests get a check of their own."]
    return [f"{cause} So the command of {result.origin} is not used."] if is_replaced else []
