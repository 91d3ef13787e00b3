"""Give each test file exactly one status."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Literal

from postroom.checking.evidence.changes import Changes
from postroom.checking.evidence.declarations import declares_tests, find_tests
from postroom.checking.evidence.tally import Tally
from postroom.checking.recipes.recipe import Recipe, covers, is_checked, reason_to_leave_out
from postroom.checking.workspaces.setups import is_test_module


@dataclass(frozen=True)
class FileEntry:
    """A file that has tests, or a changed one that supports them."""

    path: str
    status: Literal["reported", "left_out", "not_run", "unknown", "support"]
    reason: str = ""


def account_test_files(changes: Changes, recipe: Recipe, tallies: Mapping[str, Tally]) -> list[FileEntry]:
    """`tallies` has the reports on the change, by the name of the check."""
    reported = set()
    for tally in tallies.values():
        reported |= tally.files | {test.file for test in tally.unloaded_files}
    reported.discard("")
    entries = {path: FileEntry(path, "reported") for path in reported}

    for path, text in changes.texts.items():
        if path not in reported and declares_tests(path, text) and not is_mixin(path, text, recipe, tallies):
            entries[path] = _unreported(path, recipe, tallies, is_changed=path in changes.tests)
    for path in changes.tests_not("D"):
        entries.setdefault(path, FileEntry(path, "support"))
    return [entries[path] for path in sorted(entries)]


def is_mixin(path: str, text: str, recipe: Recipe, tallies: Mapping[str, Tally]) -> bool:
    """Return whether a file's tests are reported under the classes of other files, which inherit them."""
    if is_test_module(path, recipe):
        return False
    names = find_tests(text)
    return bool(names) and all(any(name in tally.methods for tally in tallies.values()) for name in names)


def _unreported(path: str, recipe: Recipe, tallies: Mapping[str, Tally], *, is_changed: bool) -> FileEntry:
    checks = [check for check in recipe.checks if covers(check, path)]
    if reason := reason_to_leave_out(recipe, path):
        return FileEntry(path, "left_out", reason)
    if not is_checked(recipe, path):
        return FileEntry(path, "left_out", "it is listed in `unchecked`" if checks else "no check has its directory")
    reports = [tallies[check.name] for check in checks if check.name in tallies]
    if not reports:
        return FileEntry(path, "unknown", "there is no test report")
    if not is_changed and any("" in tally.files for tally in reports):  # a changed file is found by its titles
        return FileEntry(path, "unknown", "the test report does not name its files")
    return FileEntry(path, "not_run")
