"""Read the records of a watched command. Untrusted code wrote them, so every step has a limit."""

import json
import os
from collections import Counter
from collections.abc import Sequence
from pathlib import Path
from typing import Any, Literal, NamedTuple, get_args

from postroom.checking.testing import reports
from postroom.checking.testing.dialects import Builder
from postroom.checking.testing.junit import MAX_TESTS
from postroom.checking.testing.model import BadReport, Case, CaseOutcome, SuiteReport
from postroom.checking.testing.paths import Paths
from postroom.checking.watching.watch import RECORDS
from postroom.core.files import warn_on_error
from postroom.core.text import TooManyValues, count_values
from postroom.core.untrusted import UntrustedFolder
from postroom.sandbox import output_text

MAX_RECORDS = 5000
MAX_MB = 64
"""Of all records together."""
LATER_RUN = " (run "
"""In the parameters of a test that an earlier runner of the same command has run too."""
_MAX_EVENT_BYTES = 1024 * 1024
_MAX_EVENT_VALUES = 100
_MAX_LIST_BYTES = 16 * 1024 * 1024
_OUTCOMES = (*get_args(CaseOutcome), "unloaded")
_INNERMOST_FRAME_LAST = ("pytest", "unittest", "django")
_CAN_LIST = ("pytest", "unittest", "django", "mocha")
_PRINTED_ENDINGS = {"postroom: end": False, "postroom: end, hides failure": True}


class Recording(NamedTuple):
    """What the test runners of one command have done."""

    report: SuiteReport
    hides_failure: bool
    """Whether one has exited with 0 in spite of failed tests, because it was asked to."""
    listed: dict[str, list[str]] | None = None
    """By file, the function of each case that was only collected. None if no runner can list its tests."""
    unfinished: Sequence[str] = ()


def read_records(watch: Path, paths: Paths) -> Recording | None:
    """Return None if no runner was seen. Raise BadReport if any record is unusable, since it may hold a failure."""
    folder = UntrustedFolder(watch)
    if not folder.is_dir(RECORDS):
        raise BadReport("the command has deleted the records")
    entries = {name: status for name, status in folder.entries(RECORDS).items() if name.endswith((".jsonl", ".log"))}
    if len(entries) > MAX_RECORDS:
        raise BadReport(f"there are more than {MAX_RECORDS:,} records")
    if sum(status.st_size for status in entries.values()) > MAX_MB * 1024 * 1024:
        raise BadReport(f"the records are larger than {MAX_MB} MB")
    recordings = []
    entry_count = 0
    for name in sorted(entries):
        read = _read_printed if name.endswith(".log") else _read_events
        try:
            recording = read(folder, f"{RECORDS}/{name}", paths)
        except OSError:
            raise BadReport("a record cannot be read") from None
        if recording:
            recordings.append(recording)
            entry_count += len(recording.report.cases) + len(recording.report.unloaded) + len(recording.unfinished)
        if entry_count > MAX_TESTS:
            raise BadReport(f"the records have more than {MAX_TESTS:,} tests")
    return _merge(recordings) if recordings else None


def read_used_files(watch: Path, kind: Literal["snapshots", "migrations"], paths: Paths) -> set[str]:
    """Return the tracked files that the command has used as such."""
    with warn_on_error(__name__, f"cannot read which {kind} the tests have used, so none is reported"):
        notes = UntrustedFolder(watch).read(kind, _MAX_LIST_BYTES)
        return {paths.of_path(path) for path in set(os.fsdecode(notes).split("\n"))} & paths.tracked
    return set()


def read_failures(watch: Path) -> list[str]:
    """Return the failed tests, under the names by which the hooks know them again."""
    with warn_on_error(__name__, "cannot read which tests have failed, so none lets a later command go on"):
        notes = UntrustedFolder(watch).read("failures", _MAX_LIST_BYTES)
        return sorted(set(notes.decode(errors="replace").split("\n")) - {""})
    return []


def _read_printed(folder: UntrustedFolder, path: str, paths: Paths) -> Recording | None:
    """Read the output of Go or Cargo. Return None if it has ended before any test was built."""
    content = folder.read(path, MAX_MB * 1024 * 1024).decode(errors="replace")
    output, _, ending = content.rstrip("\n").rpartition("\n")
    if ending not in _PRINTED_ENDINGS:
        raise BadReport("a record is cut off")
    report = reports.interpret_output(output, paths)
    return Recording(report, _PRINTED_ENDINGS[ending]) if report else None


def _read_events(folder: UntrustedFolder, path: str, paths: Paths) -> Recording:
    builder = Builder(paths, "")
    listed = Builder(paths, "")
    unfinished = []
    runner = ""
    with folder.open(path) as file:
        while line := file.readline(_MAX_EVENT_BYTES):
            event = _parse(line)
            match event.get("event"):
                case "start":
                    runner = _text(event, "runner")
                case "test" if event.get("outcome") == "listed":
                    listed.add(_locate(_text(event, "file"), paths), _text(event, "name"), "skipped")
                case "test" if event.get("outcome") == "unfinished":
                    unfinished.append(output_text.name(paths.relative(_text(event, "name"))))
                case "test":
                    _add_test(event, builder, innermost_last=runner in _INNERMOST_FRAME_LAST)
                case "end":
                    report = builder.report(is_partial=event.get("is_whole") is not True)
                    by_file = _group_by_file(listed.cases) if runner in _CAN_LIST else None
                    return Recording(report, event.get("hides_failure") is True, by_file, unfinished)
    raise BadReport("a record is cut off")


def _group_by_file(cases: list[Case]) -> dict[str, list[str]]:
    functions: dict[str, list[str]] = {}
    for case in cases:
        functions.setdefault(case.file, []).append(case.function)
    return functions


def _parse(line: bytes) -> dict[str, Any]:
    if not line.endswith(b"\n"):
        raise BadReport("a record is cut off")
    try:
        count_values(line, _MAX_EVENT_VALUES)
        event = json.loads(line.decode(errors="replace"))
    except (TooManyValues, ValueError):
        event = None
    if not isinstance(event, dict):
        raise BadReport("a record is malformed")
    return event


def _add_test(event: dict[str, Any], builder: Builder, *, innermost_last: bool) -> None:
    outcome: Any = _text(event, "outcome")
    if outcome not in _OUTCOMES:
        raise BadReport("a record is malformed")
    file = _locate(_text(event, "file"), builder.paths)
    message = ""
    if outcome not in ("passed", "skipped"):
        message = output_text.message(_text(event, "reason"), _text(event, "trace"), innermost_last=innermost_last)
    failed_attempt = _text(event, "failed_attempt")
    builder.add(
        file,
        _text(event, "name") or file or "the tests",
        outcome,
        message,
        _text(event, "parameters"),
        failed_attempt=output_text.message("", failed_attempt) if failed_attempt else "",
        is_subtest=event.get("is_subtest") is True,
    )


def _locate(path: str, paths: Paths) -> str:
    """Return a test's file in the repository. An installed copy of it, as tox makes one, stands for the original."""
    _, is_installed, ending = path.rpartition("/site-packages/")
    if is_installed:
        return paths.find_by_ending(ending)
    file = paths.of_path(path)
    if path and not (file and path.startswith("/")):
        raise BadReport("a record names a file outside the checkout")
    return file


def _text(event: dict[str, Any], key: str) -> str:
    value = event.get(key, "")
    if not isinstance(value, str):
        raise BadReport("a record is malformed")
    return value if value.isascii() else value.encode(errors="replace").decode()


def _merge(recordings: list[Recording]) -> Recording:
    """Join the records. A test that several have run, as for two versions of Python, has a case in each."""
    cases: list[Case] = []
    unloaded: list[Case] = []
    runs = Counter[tuple[str, str]]()
    listed: dict[str, list[str]] = {}
    for report, _, functions, _ in recordings:
        for file, names in (functions or {}).items():
            listed.setdefault(file, []).extend(names)
        runs.update({(case.file, case.function) for case in report.cases})
        for case in report.cases:
            run = runs[case.file, case.function]
            cases.append(case if run == 1 else case._replace(parameters=f"{case.parameters}{LATER_RUN}{run})"))
        unloaded += report.unloaded
    is_partial = any(recording.report.is_partial for recording in recordings)
    hides_failure = any(recording.hides_failure for recording in recordings)
    can_list = any(recording.listed is not None for recording in recordings)
    unfinished = [name for recording in recordings for name in recording.unfinished]
    return Recording(SuiteReport(cases, unloaded, is_partial), hides_failure, listed if can_list else None, unfinished)
