"""Run a check on broken files, to see that it can fail, runs the checkout's code, and reports real tests."""

import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager, nullcontext
from dataclasses import replace
from random import Random
from typing import NamedTuple

from postroom.checking.detect.model import TrialVerdict
from postroom.checking.detect.proof.account import list_names
from postroom.checking.detect.proof.base import has_failed, tally_of
from postroom.checking.detect.steps import TrialSteps
from postroom.checking.evidence import mutation
from postroom.checking.evidence.imports import Imports
from postroom.checking.execution.executor import Enclosure
from postroom.checking.model import CheckResult
from postroom.checking.recipes.recipe import Recipe, covers, essence_of
from postroom.checking.testing.commands import without_report
from postroom.core.checks import Check
from postroom.core.fingerprint import digest
from postroom.git.edits import commit_edited
from postroom.sandbox.model import Interrupted

BROKEN_TESTS = 3
MAX_SURVIVORS = 2
"""A file may be imported only for its types, or in a test that is skipped."""
_MOCK = re.compile(r"""[mM]ock\w*\(\s*(['"][^'"\n]+['"])""")
_TYPE_IMPORT = re.compile(r"""(?m)^import type\b[^'"]*.*""")


class Judgement(NamedTuple):
    """What the runs on broken files say about a check."""

    verdict: TrialVerdict = "proved"
    reason: str = ""
    output: str = ""
    broken: Sequence[str] = ()
    """The source files that have made it fail, each by itself."""


class _BrokenRun(NamedTuple):
    result: CheckResult
    has_failed: bool
    has_marker: bool
    """Whether the output or the report shows that a broken line was run."""
    had_own_setup: bool = False


class Probes:
    """The runs on broken files of one check, which has the result `base` on the base."""

    def __init__(self, steps: TrialSteps, recipe: Recipe, check: Check, base: CheckResult) -> None:
        self._steps = steps
        self._check = check
        self._base = base
        self._label = f"check `{without_report(check.command)}`"
        self._passes = "passes" if base.has_passed else "has no new failure"
        self._random = Random(digest(steps.commit, essence_of(check)))
        if check.prepare:  # its failure, such as that of a migration, would say nothing about the tests
            recipe = recipe.with_check(replace(check, prepare=f"({check.prepare}\n) >/dev/null 2>&1 || true"))
        self._verifier = steps.verifier(recipe).past_old_failures(
            [check.name] if base.has_failed_tests else [], {check.name: base}
        )
        self._tests_installed_copy = False
        """Whether broken sources have been seen to reach the check only through a new setup."""
        self.has_recorded_failure = False
        """Whether a watched runner has recorded a broken source, so that the report is known to come from tests."""

    def break_sources(self, sources: Sequence[str], importers: Mapping[str, str]) -> Judgement:
        """Break a file that the tests import, and others only if that goes unnoticed. Without any, break all at once.

        A watched runner gets just the test file with the import, and the command's own exit code has to fail.
        """
        if not sources:
            return Judgement("unproved", "no source file was found, so it is not known whether the check can fail")
        noticed: list[str] = []
        survivors: list[str] = []
        for path in self._random.sample(sorted(importers), len(importers)):
            test_files = [importers[path]] if self._base.is_watched else []
            run = self._run_on_sources([path], test_files)
            if run.has_failed and run.has_marker:
                noticed.append(path)
                self.has_recorded_failure = bool(test_files and run.result.is_watched and _failed_files(run))
            else:
                survivors.append(path)
            if len(noticed) >= len(survivors) or len(survivors) > MAX_SURVIVORS:
                break
        if noticed and len(noticed) >= len(survivors):
            return Judgement(broken=noticed)
        judgement = Judgement() if noticed else self._break_all(sources)
        if judgement.verdict == "proved" and len(survivors) > 1:
            reason = f"{self._label} was not seen to run {list_names(survivors)}, although its tests import them"
            return Judgement("unproved", reason)
        return judgement

    def _break_all(self, sources: Sequence[str]) -> Judgement:
        run = self._run_on_sources(sources)
        output = run.result.command.tail
        if not run.has_failed:
            return Judgement("blind", f"{self._label} {self._passes} although every source file is broken", output)
        if run.has_marker or not mutation.can_print_marker(sources):
            return Judgement()
        reason = f"{self._label} fails on broken code, but was not seen to run it, so it may only be a linter"
        return Judgement("unproved", reason, output)

    def break_tests(self, test_files: Sequence[str]) -> Judgement:
        """See that the report comes from the test files that it names.

        All are kept from loading, which is quick. A runner may then stop at the first, or write no report, so
        one of the files that it has not named gets a failing test instead.
        """
        files = [path for path in test_files if mutation.can_add_test(path)]
        if not files:
            return Judgement()
        run = self._run(mutation.failing_line, files)
        unconfirmed = sorted(set(files) - _failed_files(run))
        if not unconfirmed:
            return Judgement()
        chosen = self._random.sample(unconfirmed, min(len(unconfirmed), BROKEN_TESTS))
        run = self._run(mutation.failing_test, chosen)
        if _failed_files(run) and run.has_marker:
            return Judgement()
        fault = f"the report of {self._label} does not show" if run.has_failed else f"{self._label} passes in spite of"
        return Judgement("unsound", f"{fault} a failing test in {list_names(chosen)}", run.result.command.tail)

    def break_all_tests(self, test_files: Sequence[str]) -> Judgement:
        """See that a report which names no file comes from any of these. No single one need be in it."""
        if not (test_files and all(map(mutation.can_add_test, test_files))):
            return Judgement()
        for edit in (mutation.failing_test, mutation.failing_line):
            run = self._run(edit, test_files)
            if _failed_files(run) and run.has_marker:
                return Judgement()
        reason = f"the report of {self._label} shows no failure, although every test file is broken"
        return Judgement("unsound", reason, run.result.command.tail)

    def break_syntax(self) -> Judgement:
        """See that a linter, or any other check without tests, can fail."""
        covered = [path for path in self._steps.workspace.tracked if covers(self._check, path)]
        for paths in (mutation.find_lintable(covered), mutation.find_other_lintable(covered)):
            if paths and self._run_in_place(mutation.nonsense, paths).has_failed:
                return Judgement()
        return Judgement(
            "blind", f"{self._label} {self._passes} with errors in all code, documents and data, so it cannot be used"
        )

    def _run_on_sources(self, paths: Sequence[str], test_files: Sequence[str] = ()) -> _BrokenRun:
        if self._tests_installed_copy:
            return self._run_after_setup(mutation.failing_line, paths, test_files)
        run = self._run(mutation.failing_line, paths, test_files)
        self._tests_installed_copy = run.has_failed and run.had_own_setup
        return run

    def _run(self, edit: mutation.Edit, paths: Sequence[str], test_files: Sequence[str] = ()) -> _BrokenRun:
        """Run the check as it would run for a change that breaks these files.

        Such a change gets a new setup if that has read them. This is slow, and needless if the check fails anyway.
        """
        run = self._run_in_place(edit, paths, test_files)
        if run.has_failed or not self._steps.workspace.has_setup_read(paths):
            return run
        return self._run_after_setup(edit, paths, test_files)

    def _run_in_place(self, edit: mutation.Edit, paths: Sequence[str], test_files: Sequence[str] = ()) -> _BrokenRun:
        root = self._steps.workspace.area.root
        return self._observe(self._steps.commit, paths, test_files, lambda: mutation.broken(root, paths, edit))

    def _run_after_setup(self, edit: mutation.Edit, paths: Sequence[str], test_files: Sequence[str]) -> _BrokenRun:
        commit = commit_edited(self._steps.git, self._steps.commit, paths, edit)
        return self._observe(commit, paths, test_files, nullcontext)._replace(had_own_setup=True)

    def _observe(self, commit: str, paths: Sequence[str], test_files: Sequence[str], around: Enclosure) -> _BrokenRun:
        steps = self._steps

        @contextmanager
        def after_setup() -> Iterator[None]:
            steps.progress.has_seen_marker = False
            with around():
                yield

        only = {self._check.name: test_files}
        name = f"deliberately broken {paths[0]}" if len(paths) == 1 else f"{len(paths):,} deliberately broken files"
        verifier = replace(self._verifier, keeps_exit_code=bool(test_files))
        verification = verifier.run(commit, name=name, only=only, around=after_setup)
        if reason := steps.shell.interruption():  # that may be what has made the command fail
            raise Interrupted(reason)
        result = verification.results[self._check.name]
        cases = [*result.report.cases, *result.report.unloaded] if result.report else []
        has_marker = steps.progress.has_seen_marker or any(mutation.MARKER in case.message for case in cases)
        is_new = result.step == "check" and has_failed(result, base=self._base)
        if test_files and not has_marker:  # a part of the suite may fail for an old test, or for its low coverage
            is_new = False
        return _BrokenRun(result, is_new, has_marker)


def find_importers(tests: Mapping[str, str], sources: set[str]) -> dict[str, str]:
    """Map each source file that a test loads to the shortest such test file. `tests` has the files' texts."""
    imports = Imports([path for path in sources if mutation.can_add_test(path)], tracked=sources, go_modules={})
    importers: dict[str, str] = {}
    for path in sorted(tests, key=lambda path: len(tests[path])):
        text = _TYPE_IMPORT.sub("", tests[path])
        for mocked in _MOCK.findall(text):
            text = text.replace(mocked, "''")
        for source in imports.of(path, text):
            importers.setdefault(source, path)
    return importers


def _failed_files(run: _BrokenRun) -> set[str]:
    tally = tally_of(run.result)
    if not (tally and run.has_failed):
        return set()
    return {test.file for test in tally.failing} | {case.file for case in tally.unloaded}
