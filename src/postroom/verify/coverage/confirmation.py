"""Confirm that no test runs some lines, by planting crashes on them.

Coverage tools miss code in subprocesses, in servers that are killed, and in built or installed copies.
"""

from collections.abc import Sequence
from pathlib import Path
from tempfile import TemporaryDirectory

from postroom.core.checks import Check
from postroom.git.edits import commit_with
from postroom.git.listings import Listings
from postroom.git.objects import read_blobs
from postroom.git.repository import Git
from postroom.verify.coverage.measuring import is_as_good, runnable_files
from postroom.verify.coverage.sources import MAX_SOURCE_BYTES, Source
from postroom.verify.coverage.syntax import Crash
from postroom.verify.model import CheckResult, Verification
from postroom.verify.recipe import covers, is_test
from postroom.verify.testing.scripts import runs_tests
from postroom.verify.verifier import Verifier

UNCONFIRMED = "tests may run it where coverage is not recorded, such as in a subprocess or from a built copy"
_TREE = "the change, with crashes on the lines that did not run"
_STARTS_PROCESS = (
    r"Command::|cargo_bin|ProcessBuilder|Process[.(]|Open3|System\.cmd|subprocess|child_process|os/exec"
    r"|(popen|proc_open|system|spawn|exec[lv]?p?) ?\("
)


def confirm(verifier: Verifier, sources: Sequence[Source], *, commit: str, head: Verification) -> None:
    """Give a reason to each source whose remaining statements the tests may reach."""
    unparsed = [source for source in sources if source.outline and not source.outline.is_parsed]
    if unparsed and _tests_start_processes(verifier, commit):
        for source in unparsed:
            source.reason = UNCONFIRMED

    suspects = [source for source in sources if source.crashes]
    while suspects and not _survives_crashes(verifier, suspects, commit, head):
        _drop_likeliest_cause(suspects)
        suspects = [source for source in suspects if source.crashes and not source.reason]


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
    for check in verifier.recipe.checks:
        usual = head.results[check.name]
        has_tests = check.coverage or usual.report or runs_tests(check.command)
        if has_tests and not _passes(verifier, check, planted, usual):
            return False
    return True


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


def _tests_start_processes(verifier: Verifier, commit: str) -> bool:
    matches = verifier.git.records("grep", "-lIE", "--no-color", _STARTS_PROCESS, commit, "--")
    return any(is_test(match.partition(":")[2], verifier.recipe) for match in matches)
