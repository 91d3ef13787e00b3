"""Confirm that no test runs some lines.

Coverage misses code in some subprocesses, and in built or installed copies. The hooks notice when that may have
happened. Crashes that are planted on the lines settle it, at the price of another run of the tests.
"""

from collections.abc import Mapping, Sequence
from functools import cached_property
from pathlib import Path
from tempfile import TemporaryDirectory

from postroom.core.checks import Check
from postroom.git.edits import commit_with
from postroom.git.listings import Listings
from postroom.git.objects import read_blobs
from postroom.git.repository import Git
from postroom.verify.coverage.escapes import IN_PROCESS
from postroom.verify.coverage.languages import language_of
from postroom.verify.coverage.measuring import is_as_good, runnable_files
from postroom.verify.coverage.sources import MAX_SOURCE_BYTES, Source
from postroom.verify.coverage.syntax import Crash
from postroom.verify.model import CheckResult, Measurement, Verification
from postroom.verify.recipe import covers, is_test
from postroom.verify.testing.scripts import runs_tests
from postroom.verify.verifier import Verifier

UNCONFIRMED = "tests may run it where coverage is not recorded, such as in a subprocess or from a built copy"
_TREE = "the change, with crashes on the lines that did not run"
_STARTS_PROCESS = (
    r"Command::|cargo_bin|ProcessBuilder|Process[.(]|Open3|System\.cmd|subprocess|child_process|os/exec"
    r"|(popen|proc_open|system|spawn|exec[lv]?p?) ?\("
)


def confirm(
    verifier: Verifier,
    sources: Sequence[Source],
    *,
    commit: str,
    head: Verification,
    measurements: Mapping[str, Measurement],
) -> None:
    """Give a reason to each source whose remaining statements the tests may reach.

    `measurements` are those of whole suites, by the name of their check.
    """
    doubts = _Doubts(verifier, commit, head, measurements)
    suspects = []
    for source in sources:
        if source.outline and not source.outline.is_parsed:
            if doubts.tests_with_processes:
                source.reason = UNCONFIRMED
            elif not doubts.is_unobserved(source):
                source.reason = doubts.find_escape(source)
        elif not (doubts.is_unobserved(source) or doubts.find_escape(source)):
            source.has_run |= dict.fromkeys(source.inferred)
        elif source.crashes:
            suspects.append(source)

    while any(doubts.is_unobserved(source) or source.account().gaps for source in suspects):
        if _survives_crashes(verifier, suspects, commit, head):
            return
        _drop_likeliest_cause(suspects)
        suspects = [source for source in suspects if source.crashes and not source.reason]
    for source in suspects:
        source.reason = doubts.find_escape(source)


class _Doubts:
    """Tells whether the tests may have run more of a file than was measured."""

    def __init__(
        self, verifier: Verifier, commit: str, head: Verification, measurements: Mapping[str, Measurement]
    ) -> None:
        self._verifier = verifier
        self._commit = commit
        self._head = head
        self._measurements = measurements
        self._checks = _list_checks_with_tests(verifier, head)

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
        matches = self._verifier.git.records("grep", "-lIE", "--no-color", _STARTS_PROCESS, self._commit, "--")
        paths = [match.partition(":")[2] for match in matches]
        return [path for path in paths if is_test(path, self._verifier.recipe)]


def _may_have_stopped_early(result: CheckResult) -> bool:
    """Whether a failed check has left out tests, or has some that passed only in another run."""
    if result.has_passed or not result.report:
        return False
    return result.report.is_partial or any(case.is_flaky for case in result.report.cases)


def _list_checks_with_tests(verifier: Verifier, head: Verification) -> list[Check]:
    checks = []
    for check in verifier.recipe.checks:
        result = head.results[check.name]
        if check.coverage or result.report or (runs_tests(check.command) and not result.is_linter):
            checks.append(check)
    return checks


def _drop_likeliest_cause(suspects: Sequence[Source]) -> None:
    """Count the code that has most likely crashed as not measured, so that the rest gets another try."""
    if any(source.doubtful for source in suspects):
        for source in suspects:
            source.has_run |= dict.fromkeys(source.doubtful)
    else:
        for source in [source for source in suspects if not source.is_loaded] or suspects:
            source.reason = UNCONFIRMED


def insert_crashes(content: bytes, crashes: Sequence[Crash]) -> bytes:
    parts = []
    position = 0
    for offset, code in crashes:
        parts += [content[position:offset], code]
        position = offset
    return b"".join([*parts, content[position:]])


def _survives_crashes(verifier: Verifier, sources: Sequence[Source], commit: str, head: Verification) -> bool:
    """Whether the tests of all checks pass, also of those that are not measured."""
    planted = _commit_crashes(verifier.git, commit, sources)
    checks = _list_checks_with_tests(verifier, head)
    return all(_passes(verifier, check, planted, head.results[check.name]) for check in checks)


def _passes(verifier: Verifier, check: Check, commit: str, usual: CheckResult) -> bool:
    result = verifier.verify(commit, name=_TREE, only={check.name: ()}).results[check.name]
    has_begun = result.has_passed or (result.report and result.report.cases)
    if check.only and usual.report and not has_begun:
        # A linter may have objected before the tests began, and `only` has none.
        tracked = sorted(Listings(verifier.git).files(commit))
        tests = [path for path in tracked if covers(check, path) and is_test(path, verifier.recipe)]
        result = verifier.verify(commit, name=_TREE, only={check.name: runnable_files(tests, usual)}).results[
            check.name
        ]
    # A crash in a callback may fail the runner, but none of its tests.
    has_crashed = result.is_runner_alone and usual.has_passed and not result.has_passed
    return is_as_good(result, usual) and not has_crashed


def _commit_crashes(git: Git, commit: str, sources: Sequence[Source]) -> str:
    contents = read_blobs(git, [source.checked.blob for source in sources], limit=MAX_SOURCE_BYTES)
    with TemporaryDirectory() as scratch:
        files = [Path(scratch, str(number)) for number in range(len(sources))]
        for file, source, content in zip(files, sources, contents, strict=True):
            file.write_bytes(insert_crashes(content, source.crashes))
        blobs = git("hash-object", "-w", "--no-filters", "--stdin-paths", stdin="\n".join(map(str, files))).split()
    entries = {source.path: f"{source.checked.mode} {blob}" for source, blob in zip(sources, blobs, strict=True)}
    return commit_with(git, commit, entries, "Plant crashes")
