"""Confirm that no test runs some lines.

Coverage misses code in some subprocesses, and in built or installed copies. The hooks notice when that may have
happened. Crashes that are planted on the lines settle it, at the price of another run of the tests.
"""

import re
from collections.abc import Generator, Iterator, Mapping, Sequence
from functools import cached_property

from postroom.checking.coverage.escapes import IN_PROCESS
from postroom.checking.coverage.languages import language_of
from postroom.checking.coverage.measuring import is_as_good, runnable_files
from postroom.checking.coverage.sources import Source
from postroom.checking.execution.runs import FinishedRun, Run, Tree, find_finished
from postroom.checking.model import CheckResult, Measurement, Verification
from postroom.checking.recipes.recipe import Recipe, covers
from postroom.checking.testing.scripts import runs_tests
from postroom.core.checks import Check

UNCONFIRMED = "tests may run it where coverage is not recorded, such as in a subprocess or from a built copy"
_STARTS_PROCESS = re.compile(
    r"Command::|cargo_bin|ProcessBuilder|Process[.(]|Open3|System\.cmd|subprocess|child_process|os/exec"
    r"|(popen|proc_open|system|spawn|exec[lv]?p?) ?\("
)


class Confirmation:
    """Tells whether the tests may have run more of a file than was measured. No I/O."""

    def __init__(
        self, recipe: Recipe, head: Verification, measurements: Mapping[str, Measurement], test_texts: Mapping[str, str]
    ) -> None:
        """`measurements` are those of whole suites, by the name of their check."""
        self._head = head
        self._measurements = measurements
        self._test_texts = test_texts
        self._checks = [check for check in recipe.checks if _has_tests(check, head.results[check.name])]

    def list_runs(self, sources: Sequence[Source], history: Sequence[FinishedRun]) -> Iterator[Run]:
        """Yield the runs with crashes, and give a reason to each source whose remaining code the tests may reach."""
        suspects = []
        for source in sources:
            if source.outline and not source.outline.is_parsed:
                if self.tests_with_processes:
                    source.reason = UNCONFIRMED
                elif not self.is_unobserved(source):
                    source.reason = self.find_escape(source)
            elif not (self.is_unobserved(source) or self.find_escape(source)):
                source.has_run |= dict.fromkeys(source.inferred)
            elif source.crashes:
                suspects.append(source)
        while any(self.is_unobserved(source) or source.account().gaps for source in suspects):
            has_survived = yield from self._plant_crashes(suspects, history)
            if has_survived:
                return
            _drop_likeliest_cause(suspects)
            suspects = [source for source in suspects if source.crashes and not source.reason]
        for source in suspects:
            source.reason = self.find_escape(source)

    def _plant_crashes(self, sources: Sequence[Source], history: Sequence[FinishedRun]) -> Generator[Run, None, bool]:
        """Return whether the tests of all checks still pass, also of those that are not measured."""
        crashes = {source.path: source.crashes for source in sources}
        for check in self._checks:
            usual = self._head.results[check.name]
            run = Run(Tree.CRASHES, {check.name: ()}, crashes=crashes)
            yield run
            result = find_finished(history, run).results.get(check.name)
            has_begun = result and (result.has_passed or (result.report and result.report.cases))
            if check.only and usual.report and not has_begun:  # a linter may have objected, and `only` has none
                tests = sorted(path for path in self._test_texts if covers(check, path))
                run = Run(Tree.CRASHES, {check.name: runnable_files(tests, usual)}, crashes=crashes)
                yield run
                result = find_finished(history, run).results.get(check.name)
            if not (result and is_as_good(result, usual)):
                return False
            if result.is_runner_alone and usual.has_passed and not result.has_passed:
                return False  # a crash in a callback may fail the runner, but none of its tests
        return True

    def is_unobserved(self, source: Source) -> bool:
        """Whether a `coverage` command measures the file, which does not say what it has missed."""
        by_hooks = [name for name, measurement in self._measurements.items() if measurement.escapes is not None]
        others = [check for check in self._checks if check.name not in by_hooks]
        return any(check.coverage and covers(check, source.path) for check in others)

    def find_escape(self, source: Source) -> str:
        """Return why the hooks may have missed some of the file's lines, or else ""."""
        for check in self._checks:
            if reason := self._find_escape_in(check, source):
                return reason
        return "" if source.is_loaded else "no test was seen to load it"

    def _find_escape_in(self, check: Check, source: Source) -> str:
        result = self._head.results[check.name]
        measurement = self._measurements.get(check.name)
        if measurement and measurement.escapes is not None and covers(check, source.path):
            if "go" in measurement.languages and self._starts_processes(check):
                return IN_PROCESS
            if _may_have_stopped_early(result):
                return "some tests did not pass during the measurement"
            return measurement.escapes.get(source.path, "")
        if result.is_watched and result.report:
            languages = set(map(language_of, {case.file for case in result.report.cases}))
            if not (source.language in languages or self._starts_processes(check)):
                return ""
        return "a check that does not measure it may run it"

    def _starts_processes(self, check: Check) -> bool:
        return any(covers(check, path) for path in self.tests_with_processes)

    @cached_property
    def tests_with_processes(self) -> list[str]:
        """The test files that seem to start processes. It is for the tests in which no hook observes that."""
        return [path for path, text in self._test_texts.items() if _STARTS_PROCESS.search(text)]


def _may_have_stopped_early(result: CheckResult) -> bool:
    """Whether a failed check has left out tests, or has some that passed only in another run."""
    if result.has_passed or not result.report:
        return False
    return result.report.is_partial or any(case.is_flaky for case in result.report.cases)


def _has_tests(check: Check, result: CheckResult) -> bool:
    return bool(check.coverage or result.report) or (runs_tests(check.command) and not result.is_linter)


def _drop_likeliest_cause(suspects: Sequence[Source]) -> None:
    """Count the code that has most likely crashed as not measured, so that the rest gets another try."""
    if any(source.doubtful for source in suspects):
        for source in suspects:
            source.has_run |= dict.fromkeys(source.doubtful)
    else:
        for source in [source for source in suspects if not source.is_loaded] or suspects:
            source.reason = UNCONFIRMED


def insert_crashes(content: bytes, crashes: Sequence[tuple[int, bytes]]) -> bytes:
    parts = []
    position = 0
    for offset, code in crashes:
        parts += [content[position:offset], code]
        position = offset
    return b"".join([*parts, content[position:]])
