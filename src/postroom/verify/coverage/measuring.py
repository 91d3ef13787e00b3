"""Run a check's `coverage` command, and store what its report says."""

import posixpath
import re
import shlex
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from tempfile import TemporaryDirectory

from postroom.core.checks import COVERAGE, FILES, TESTS, Check
from postroom.core.untrusted import UntrustedFolder
from postroom.verify.check_command import Instrument
from postroom.verify.coverage import launchers
from postroom.verify.coverage.formats import CoverageReader
from postroom.verify.coverage.languages import language_of
from postroom.verify.model import CheckResult, Measurement, Verification
from postroom.verify.results import digest
from postroom.verify.testing.model import SuiteReport
from postroom.verify.testing.paths import Paths
from postroom.verify.verifier import Verifier

_OUTPUT = "output"
_GO_MODULE = re.compile(rb'(?m)^\s*module\s+"?([^\s"]+)')
_MAX_MANIFEST_BYTES = 64 * 1024


def measure_check(
    verifier: Verifier, check: Check, commit: str, *, wanted: Mapping[str, int], test_files: Sequence[str] = ()
) -> tuple[CheckResult, Measurement]:
    """Measure some test files, or else the whole suite. `wanted` has the number of lines of each source file."""
    key = digest(verifier.key(commit, {check.name: test_files}), check.coverage, wanted)
    verification = verifier.results.get(key)
    if not verification:
        verification = Verification({check.name: _run(verifier, check, commit, wanted, test_files)})
        verifier.results.put(key, verification)
    result = verification.results[check.name]
    assert result.coverage
    return result, result.coverage


def can_select_files(check: Check) -> bool:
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


def _run(
    verifier: Verifier, check: Check, commit: str, wanted: Mapping[str, int], test_files: Sequence[str]
) -> CheckResult:
    root = verifier.workspace.area.root
    with TemporaryDirectory(prefix="postroom-coverage-", ignore_cleanup_errors=True) as name:
        scratch = Path(name).resolve()
        script = launchers.provide(check.coverage, scratch, sources=[root / path for path in wanted])
        script = COVERAGE.sub(lambda _: shlex.quote(str(scratch / _OUTPUT)), script)
        if TESTS.search(script):
            verifier = replace(verifier, instrument=Instrument(scratch, lambda tests: _insert_tests(script, tests)))
        else:
            measuring = replace(check, command=FILES.sub("", script), only=script)
            recipe = verifier.recipe.with_check(measuring)
            verifier = replace(verifier, recipe=recipe, instrument=Instrument(scratch, lambda command: command))
        step = "some test files, with coverage" if test_files else "the change, with coverage"
        result = verifier.run(commit, name=step, only={check.name: test_files}).results[check.name]
        paths = Paths(root, check.directory, verifier.workspace.tracked)
        reader = CoverageReader(paths, wanted, _find_go_modules(verifier, commit))
        measurement = reader.read(UntrustedFolder(scratch), _OUTPUT)
    if measurement.problem and not result.has_passed:
        measurement = Measurement(problem=f"the coverage command failed ({result.command.failure})")
    return replace(result, coverage=measurement)


def _insert_tests(script: str, tests: str) -> str:
    """Replace `{tests}` with one simple command, which passes any options after it on to the end of `tests`."""
    tests = tests.replace(" --coverage.enabled=false", "")  # `only` may have it, and Vitest refuses a second value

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
