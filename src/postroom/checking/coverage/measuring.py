"""Measure a check's tests, through the hooks or with its `coverage` command, and store the result."""

import posixpath
import re
import shlex
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import Path

from postroom.checking.coverage import launchers
from postroom.checking.coverage.escapes import UNMEASURED, has_read_checkout, list_noted, read_escapes
from postroom.checking.coverage.formats import CoverageReader
from postroom.checking.coverage.languages import language_of
from postroom.checking.execution.runs import Tree
from postroom.checking.execution.verifier import Verifier
from postroom.checking.model import CheckResult, Instrument, Measurement, Verification
from postroom.checking.recipes.recipe import covers
from postroom.checking.testing.model import SuiteReport
from postroom.checking.testing.paths import Paths
from postroom.checking.watching import watch as watching
from postroom.core.checks import COVERAGE, FILES, TESTS, Check
from postroom.core.fingerprint import digest
from postroom.core.untrusted import UntrustedFolder
from postroom.sandbox import output_text

_OUTPUT = "output"
_GO_MODULE = re.compile(rb'(?m)^\s*module\s+"?([^\s"]+)')
_MAX_PROBLEM_BYTES = 1000
_MAX_MANIFEST_BYTES = 64 * 1024


def measure_check(
    verifier: Verifier, check: Check, commit: str, *, wanted: Mapping[str, int], test_files: Sequence[str] = ()
) -> tuple[CheckResult, Measurement]:
    """Measure some test files, or else the whole suite. `wanted` has the number of lines of each source file."""
    key = digest(verifier.key(commit, check.name, test_files), check.coverage, wanted)
    verification = verifier.results.get(key)
    if not verification:
        verification = Verification({check.name: _run(verifier, check, commit, wanted, test_files)})
        verifier.results.put(key, verification)
    result = verification.results[check.name]
    assert result.coverage
    return result, result.coverage


def can_select_files(check: Check) -> bool:
    if not check.coverage:
        return True
    return bool(check.only if TESTS.search(check.coverage) else FILES.search(check.coverage))


def runnable_files(tests: Sequence[str], whole: CheckResult) -> list[str]:
    """Return those test files that a check's runner takes, judging by its report of the whole suite."""
    reported = {case.file for case in whole.report.cases} if whole.report else {""}
    if "" in reported:
        return [path for path in tests if language_of(path)]
    return [path for path in tests if path in reported]


def is_as_good(result: CheckResult, usual: CheckResult) -> bool:
    """Whether the tests did as well as in the usual run. A linter or a coverage threshold may fail beside them."""
    if not (result.report and usual.report):
        return result.has_passed
    if result.report.is_partial and not result.has_passed:
        return False
    return _count_passed(result.report) >= _count_passed(usual.report) and (
        _list_failed(result.report) <= _list_failed(usual.report)
    )


def _count_passed(report: SuiteReport) -> Counter[str]:
    """Count by file, since a test's name may differ between runs."""
    return Counter(case.file for case in report.cases if case.outcome == "passed")


def _list_failed(report: SuiteReport) -> set[tuple[str, str]]:
    failed = [case for case in report.cases if case.outcome in ("failed", "error")]
    return {(case.file, case.function) for case in failed + report.unloaded}


def instrument_for(verifier: Verifier, check: Check, commit: str, wanted: Mapping[str, int]) -> Instrument:
    def wrap(tests: str, watch: Path) -> str:
        if not check.coverage:
            return tests
        script = launchers.provide(check.coverage if TESTS.search(check.coverage) else tests, watch)
        script = COVERAGE.sub(lambda _: shlex.quote(str(watch / _OUTPUT)), script)
        return _insert_tests(script, tests)

    def read(watch: Path) -> Measurement:
        paths = Paths(verifier.workspace.area.root, check.directory, verifier.workspace.tracked)
        reader = CoverageReader(paths, wanted, _find_go_modules(verifier, commit))
        if check.coverage:
            return reader.read(UntrustedFolder(watch), _OUTPUT)
        files = UntrustedFolder(watch)
        return replace(read_watched(reader, files), reads_checkout=has_read_checkout(files))

    sources = []
    if not check.coverage:
        sources = [path for path in wanted if covers(check, path)]
    elif launchers.COVERAGE_PY in check.coverage:
        sources = [path for path in wanted if path.endswith(".py")]
    return Instrument(sources, wrap, read)


def _run(
    verifier: Verifier, check: Check, commit: str, wanted: Mapping[str, int], test_files: Sequence[str]
) -> CheckResult:
    if check.coverage and not TESTS.search(check.coverage):
        measuring = replace(check, command=FILES.sub("", check.coverage), only=check.coverage)
        verifier = replace(verifier, recipe=verifier.recipe.with_check(measuring))
    instrument = instrument_for(verifier, check, commit, wanted)._replace(only_measures=True)
    verifier = replace(verifier, instruments={check.name: instrument})
    step = Tree.COVERAGE_OF_FILES if test_files else Tree.COVERAGE
    result = verifier.run(commit, name=step, only={check.name: test_files}).results[check.name]
    return replace(result, coverage=measurement_of(result, check))


def measurement_of(result: CheckResult, check: Check) -> Measurement:
    """Return what a run with an instrument has measured."""
    measurement = result.coverage
    if not measurement or (measurement.problem and check.coverage and not result.has_passed):
        measurement = Measurement(problem=f"the coverage command failed ({result.command.failure})")
    elif result.report and not (check.coverage or measurement.problem):  # the hooks list only the wanted files
        languages = {language_of(case.file) for case in result.report.cases}
        measurement = replace(measurement, languages=sorted(languages.union(measurement.languages) - {""}))
    return measurement


def read_watched(reader: CoverageReader, watch: UntrustedFolder) -> Measurement:
    """Join what the hooks have measured in each process."""
    paths = [f"{watching.COVERAGE}/{name}" for name in watch.entries(watching.COVERAGE)]
    for path in paths:
        if path.endswith(".problem") and watch.is_file(path):
            return Measurement(
                problem=output_text.name(watch.read(path, _MAX_PROBLEM_BYTES).decode(errors="replace").strip())
            )
    measurement = reader.read_all(watch, [path for path in paths if path.endswith((".lcov", ".out"))])
    escapes = dict.fromkeys(reader.unprofiled, UNMEASURED) | read_escapes(watch, reader.paths, reader.wanted)
    return replace(
        measurement,
        escapes=escapes,
        old_copies=list_noted(watch, reader.paths, "old"),
        possible_old_copies=list_noted(watch, reader.paths, "maybe-old"),
    )


def _insert_tests(script: str, tests: str) -> str:
    """Replace `{tests}` with one simple command, which passes any options after it on to the end of `tests`."""
    tests = tests.replace(" --coverage.enabled=false", "")  # `only` may have it, and Vitest refuses a second value
    tests = f'eval "$POSTROOM_DYLD"; {tests}'

    def expand(placeholder: re.Match[str]) -> str:
        if script[placeholder.end() :].lstrip(" ").startswith("-"):
            return shlex.join(["sh", "-c", f'{tests.rstrip()} "$@"', "sh"])
        return shlex.join(["sh", "-c", tests])

    return TESTS.sub(expand, script)


def _find_go_modules(verifier: Verifier, commit: str) -> dict[str, str]:
    """Return the absolute folder of each Go module, since profiles name files by their import paths."""
    modules = {}
    for path in verifier.workspace.tracked:
        folder, name = posixpath.split(path)
        if name == "go.mod":
            manifest = verifier.git.read("cat-file", "blob", f"{commit}:{path}", limit=_MAX_MANIFEST_BYTES)
            if module := _GO_MODULE.search(manifest):
                modules[module[1].decode(errors="replace")] = str(verifier.workspace.area.root / folder)
    return modules
