"""The entry point: account for each changed line as run, not run, not measured or no code."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

from postroom.checking.coverage.confirmation import Confirmation
from postroom.checking.coverage.languages import is_auxiliary, is_migration, language_of
from postroom.checking.coverage.launchers import COVERAGE_PY
from postroom.checking.coverage.measuring import (
    can_select_files,
    instrument_for,
    is_as_good,
    measurement_of,
    runnable_files,
)
from postroom.checking.coverage.model import FileLines
from postroom.checking.coverage.sources import Source
from postroom.checking.execution.runs import FinishedRun, Run, Tree, find_finished
from postroom.checking.execution.verifier import Verifier
from postroom.checking.model import Instrument, Measurement, Verification
from postroom.checking.recipes.recipe import Recipe, covers
from postroom.core.checks import REPORT, Check


def list_measurable(sources: Sequence[Source]) -> dict[str, int]:
    """Return the files in which code has changed, each with its number of lines."""
    return {source.path: source.line_count for source in _unsettled(sources) if source.language}


def list_instruments(verifier: Verifier, commit: str, sources: Sequence[Source]) -> dict[str, Instrument]:
    """Return what lets the checks of a change measure its lines, so that those need no run of their own."""
    recipe = verifier.recipe
    wanted = list_measurable(sources)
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


class LineSurvey:
    """The plan's part for coverage. It asks for as few runs as it can, and reads their results. No I/O."""

    def __init__(
        self,
        sources: Sequence[Source],
        *,
        recipe: Recipe,
        head: Verification,
        has_passed: bool,
        may_have_old_build: bool,
        history: Sequence[FinishedRun],
        test_texts: Mapping[str, str],
        changed_tests: Sequence[str],
    ) -> None:
        self._recipe = recipe
        self._head = head
        self._may_have_old_build = may_have_old_build
        self._history = history
        self._test_texts = test_texts
        self._changed_tests = changed_tests
        self._checks = [check for check in recipe.checks if _can_measure(check, recipe, head)]
        self._files = [replace(source, hits={}, branches={}, skipped={}, has_run={}) for source in sources]
        for source in self._files:
            source.reason = source.reason or _find_obstacle(source, self._checks, measure=has_passed)
        self._sources = _unsettled(self._files)
        self._languages: set[str] = set()
        """Those that the reports have."""
        self._whole: dict[str, Measurement] = {}
        """The measurements of whole suites, by the name of their check."""

    def account(self) -> list[FileLines]:
        """Return an entry for each changed file that is no test, or in which a function has never run."""
        list(self.list_runs())
        accounts = []
        for source in self._files:
            account = source.account()
            has_idle_function = account.gaps and any(landmark.kind == "function" for landmark in account.landmarks)
            if source.path not in self._changed_tests or has_idle_function:
                accounts.append(account)
        return accounts

    def list_runs(self) -> Iterator[Run]:
        """Use what the checks have measured. For what remains, measure the changed test files, and then all."""
        unfinished = []
        for check in [check for check in self._checks if not self._use_verdict(check)]:
            tests = [path for path in self._changed_tests if covers(check, path)]
            files = runnable_files(tests, self._head.results[check.name])
            if files and can_select_files(check) and self._remaining(check):
                run = Run(Tree.COVERAGE_OF_FILES, {check.name: files})
                yield run
                measurement = self._read(run, check)
                languages = {*measurement.languages, *map(language_of, files)}
                if not (measurement.problem or any(source.language in languages for source in self._remaining(check))):
                    continue  # the whole suite would not measure the other languages either
            unfinished.append(check)
        for check in unfinished:
            if self._remaining(check):
                yield from self._measure_suite(check)

        for source in _unsettled(self._sources):
            can_confirm = source.language in self._languages and source.crashes
            if not (source.hits or can_confirm):
                source.reason = "it is not in the coverage report"
            elif is_migration(source.path):
                source.reason = "tests are not expected to run all of a migration, such as its way back"
            elif not source.is_loaded and (is_auxiliary(source.path) or self._may_have_old_build):
                source.reason = "no test was seen to load it"
        confirmation = Confirmation(self._recipe, self._head, self._whole, self._test_texts)
        yield from confirmation.list_runs(_unsettled(self._sources), self._history)

    def _use_verdict(self, check: Check) -> bool:
        """Return whether the run that gave the verdict has measured the check's files."""
        result = self._head.results[check.name]
        paths = {source.path for source in self._sources if covers(check, source.path)}
        if not (result.is_watched and _uses_hooks(check, self._recipe)):
            return False
        if not result.coverage or result.coverage.problem or not paths.issubset(result.measured):
            return False
        self._whole[check.name] = measurement_of(result, check)
        self._add(self._whole[check.name])
        return True

    def _measure_suite(self, check: Check) -> Iterator[Run]:
        run = Run(Tree.COVERAGE, {check.name: []})
        yield run
        self._whole[check.name] = self._read(run, check)
        problem = self._whole[check.name].problem
        results = find_finished(self._history, run).results
        if not (problem or is_as_good(results[check.name], self._head.results[check.name])):
            problem = "some tests did not pass during the measurement"
        for source in self._remaining(check):
            source.reason = source.reason or problem

    def _read(self, run: Run, check: Check) -> Measurement:
        finished = find_finished(self._history, run)
        if finished.error:
            return Measurement(problem=f"the measurement failed: {finished.error}")
        measurement = measurement_of(finished.results[check.name], check)
        self._add(measurement)
        return measurement

    def _add(self, measurement: Measurement) -> None:
        self._languages.update(measurement.languages)
        for source in self._sources:
            if source.path in measurement.run:
                source.add_hits(measurement)

    def _remaining(self, check: Check) -> list[Source]:
        return [source for source in self._sources if covers(check, source.path) and source.remaining]
