"""The entry point: account for each changed line as run, not run, not measured or no code."""

from collections.abc import Collection, Sequence
from dataclasses import replace

from postroom.core.checks import REPORT, Check
from postroom.verify.coverage.confirmation import confirm
from postroom.verify.coverage.languages import is_auxiliary, language_of
from postroom.verify.coverage.launchers import COVERAGE_PY
from postroom.verify.coverage.measuring import (
    can_select_files,
    instrument_for,
    is_as_good,
    measure_check,
    measurement_of,
    runnable_files,
)
from postroom.verify.coverage.model import FileLines
from postroom.verify.coverage.sources import Source, read_sources
from postroom.verify.model import CheckResult, Instrument, Measurement, Verification
from postroom.verify.recipe import Recipe, covers, is_test
from postroom.verify.verifier import Verifier


def account_lines(
    verifier: Verifier,
    *,
    base: str,
    commit: str,
    head: Verification,
    numbered_as: str = "",
    measure: bool = True,
    misnamed: Collection[str] = (),
) -> list[FileLines]:
    """Return an entry for each changed file that is no test, and is binary or has added lines.

    `head` is what the checks have said about `commit`. If that is a merge into `base`, then `numbered_as` is the
    author's commit, whose paths and line numbers are used. Whatever goes wrong in measuring becomes a file's reason.
    `misnamed` are source files that are named like tests.
    """
    sources = read_sources(
        verifier.git, verifier.recipe, base=base, commit=commit, numbered_as=numbered_as, misnamed=misnamed
    )
    verifier = verifier.past_failed_tests(head.results)
    checks = [check for check in verifier.recipe.checks if _can_measure(check, verifier.recipe, head)]
    for source in sources:
        source.reason = source.reason or _find_obstacle(source, checks, measure=measure)
    if measurable := _unsettled(sources):
        try:
            changed = verifier.git.changes("diff-tree", "-r", "--diff-filter=d", base, commit)
            tests = [path for path in changed if is_test(path, verifier.recipe) and path not in misnamed]
            survey = _Survey(verifier, measurable, commit=commit, head=head)
            survey.measure(checks, tests)
            confirm(verifier, _unsettled(sources), commit=commit, head=head, measurements=survey.whole)
        except OSError as error:
            for source in measurable:
                source.reason = verifier.sanitize(f"the measurement failed: {error}")
    return [source.account() for source in sources]


def list_instruments(
    verifier: Verifier, *, base: str, commit: str, numbered_as: str, misnamed: Collection[str]
) -> dict[str, Instrument]:
    """Return what lets the checks of a change measure its lines, so that `account_lines` needs no run of its own."""
    recipe = verifier.recipe
    sources = read_sources(verifier.git, recipe, base=base, commit=commit, numbered_as=numbered_as, misnamed=misnamed)
    wanted = {source.path: source.line_count for source in _unsettled(sources) if source.language}
    instruments = {}
    for check in recipe.checks:
        if _uses_hooks(check, recipe) and any(covers(check, path) for path in wanted):
            instruments[check.name] = instrument_for(verifier, replace(check, coverage=""), commit, wanted)
    return instruments


def _can_measure(check: Check, recipe: Recipe, head: Verification) -> bool:
    return bool(check.coverage) or (_uses_hooks(check, recipe) and head.results[check.name].is_watched)


def _uses_hooks(check: Check, recipe: Recipe) -> bool:
    """A command with `{report}` has chosen its own reporting, and is measured only by its `coverage`."""
    if check.coverage == f"{COVERAGE_PY} {{coverage}} {{tests}}":  # as release 0.6 wrote it; that program is the hook
        return True
    return recipe.measures_lines and not (check.coverage or REPORT.search(check.command))


def _find_obstacle(source: Source, checks: Sequence[Check], *, measure: bool) -> str:
    if not any(covers(check, source.path) for check in checks):
        return "no check measures it"
    if not source.language:
        return "coverage is not measured for this kind of file"
    return "" if measure else "the checks fail"


def _unsettled(sources: Sequence[Source]) -> list[Source]:
    return [source for source in sources if not source.reason and source.remaining]


class _Survey:
    """Measures as few tests as are needed, and records the results in the sources."""

    def __init__(self, verifier: Verifier, sources: Sequence[Source], *, commit: str, head: Verification) -> None:
        self._verifier = verifier
        self._sources = sources
        self._commit = commit
        self._head = head
        self._languages: set[str] = set()
        """Those that the reports have."""
        self.whole: dict[str, Measurement] = {}
        """The measurements of whole suites, by the name of their check."""

    def measure(self, checks: Sequence[Check], changed_tests: Sequence[str]) -> None:
        """Use what the checks have measured. For what remains, measure the changed test files, and then all."""
        unmeasured = [check for check in checks if not self._use_verdict(check)]
        unfinished = [check for check in unmeasured if not self._measure_changed_tests(check, changed_tests)]
        for check in unfinished:
            if self._remaining(check):
                self._measure_suite(check)
        may_have_old_build = not self._verifier.workspace.is_clean  # a planted crash would not get into that
        for source in _unsettled(self._sources):
            can_confirm = source.language in self._languages and source.crashes
            if not (source.hits or can_confirm):
                source.reason = "it is not in the coverage report"
            elif not source.is_loaded and (is_auxiliary(source.path) or may_have_old_build):
                source.reason = "no test was seen to load it"

    def _use_verdict(self, check: Check) -> bool:
        """Return whether the run that gave the verdict has measured the check's files."""
        result = self._head.results[check.name]
        paths = {source.path for source in self._sources if covers(check, source.path)}
        if not (result.is_watched and _uses_hooks(check, self._verifier.recipe)):
            return False
        if not result.coverage or result.coverage.problem or not paths.issubset(result.measured):
            return False
        self.whole[check.name] = measurement_of(result, check)
        self._add(self.whole[check.name])
        return True

    def _measure_changed_tests(self, check: Check, changed_tests: Sequence[str]) -> bool:
        """Return whether that was enough: the whole suite would not measure the other languages either."""
        files = runnable_files([path for path in changed_tests if covers(check, path)], self._head.results[check.name])
        if not (files and can_select_files(check) and self._remaining(check)):
            return False
        _, measurement = self._measure(check, files)
        languages = {*measurement.languages, *map(language_of, files)}
        return not (measurement.problem or any(source.language in languages for source in self._remaining(check)))

    def _measure_suite(self, check: Check) -> None:
        result, measurement = self._measure(check, [])
        self.whole[check.name] = measurement
        problem = measurement.problem
        if not (problem or is_as_good(result, self._head.results[check.name])):
            problem = "some tests did not pass during the measurement"
        for source in self._remaining(check):
            source.reason = source.reason or problem

    def _measure(self, check: Check, test_files: Sequence[str]) -> tuple[CheckResult, Measurement]:
        wanted = {source.path: source.line_count for source in self._sources}
        result, measurement = measure_check(self._verifier, check, self._commit, wanted=wanted, test_files=test_files)
        self._add(measurement)
        return result, measurement

    def _add(self, measurement: Measurement) -> None:
        self._languages.update(measurement.languages)
        for source in self._sources:
            if source.path in measurement.run:
                source.add_hits(measurement)

    def _remaining(self, check: Check) -> list[Source]:
        return [source for source in self._sources if covers(check, source.path) and source.remaining]
