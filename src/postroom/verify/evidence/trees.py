"""Gather the evidence for a commit: its checks' results beside those on the base and on two mixtures of both."""

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import replace
from functools import cached_property

from postroom.verify.coverage.diff import read_diff
from postroom.verify.evidence.base_results import BaseResults
from postroom.verify.evidence.changes import Changes
from postroom.verify.evidence.comparison import Comparison, TreeResult
from postroom.verify.evidence.declarations import Declarations, is_source
from postroom.verify.evidence.files import is_mixin
from postroom.verify.evidence.model import Base, Finding, Kind
from postroom.verify.evidence.tally import Tally
from postroom.verify.executor import FULL_DISK, Selection
from postroom.verify.flaky import after, with_flaky_tests
from postroom.verify.hangs import hang_limit_s
from postroom.verify.model import CheckResult, Verification
from postroom.verify.recipe import covers
from postroom.verify.verifier import Verifier

WITHOUT_FIX = "the code without the fix (new tests should fail)"
WITH_OLD_TESTS = "the change with the old tests"
PAST_OLD_FAILURES = "the change, going on after the old failures"
ALONE = "the change, with only the changed test files"

TreeResults = dict[str, TreeResult]


class Trees:
    """Checks the trees that one commit is compared with, on demand. Without a `base`, there are none."""

    def __init__(self, verifier: Verifier, changes: Changes, head: Verification, *, base: Base | None) -> None:
        """`verifier` must be the one that found `head`, since results from two places cannot be compared."""
        self._verifier = verifier
        self._recipe = verifier.recipe
        self._changes = changes
        self.head = head
        self.head_tallies = self._list_tallies(head)
        self._base = base
        self.unobserved: list[Finding] = []
        """About the trees that could not be checked out."""
        self.has_setup_error = False
        """Whether setup has failed on one of the other trees."""

    @cached_property
    def comparisons(self) -> dict[str, Comparison]:
        """The results on the change and on the base, by the name of the check."""
        base = self._base
        on_base = Verification({})
        finder = BaseResults(self._verifier, self._changes, self.head)
        if base and self._recipe.checks:
            tallies = self.head_tallies
            by_exit_code = self._select(self._changes.tests, tallies).keys() - tallies.keys()
            on_base = self._observe("base_unobserved", (), lambda: finder.find(by_exit_code=by_exit_code))
        base_results = self._tally_all(on_base, is_old=True)
        old_declarations = Declarations(self._changes.old_texts if base else {})
        new_declarations = Declarations(self._changes.new_texts if base else {})
        has_red_linter = any(result.diagnostics for result in on_base.results.values())
        diffs = read_diff(self._changes.git, self._changes.base, self._changes.head) if has_red_linter else []
        moved = {file.old_path: file.path for file in diffs}
        edited = {file.path for file in diffs if file.blob != file.old_blob}
        comparisons = {}
        for name, result in self._tally_all(self.head).items():
            comparison = Comparison(
                check=name,
                head=result,
                base=base_results.get(name),
                not_on_base=finder.not_run.get(name),
                base_name=base.name if base else "",
                changed=self._changes.tests.keys(),
                moved=moved,
                edited=edited,
                has_other_tests=self._has_other_tests(name),
                old_declarations=old_declarations,
                new_declarations=new_declarations,
                excuses_many=not self._recipe.ci,
            )
            comparisons[name] = comparison if self.head.is_clean else self._past_old_failures(comparison)
        return comparisons

    def _past_old_failures(self, comparison: Comparison) -> Comparison:
        """Run a check again, to its end, if it may have stopped at tests that fail on the base too."""
        first = comparison.head.result
        if not (first.is_watched and first.has_failed_tests and comparison.has_only_old_failures):
            return comparison
        name = comparison.check
        verifier = self._verifier.past_failed_tests({name: first})
        second = verifier.verify(self._changes.head, name=PAST_OLD_FAILURES, only={name: ()}).results[name]
        if second.has_passed or not second.is_watched:
            return comparison
        result = after(first, second)
        self.head = replace(self.head, results=self.head.results | {name: result})
        self.head_tallies = self._list_tallies(self.head)
        return replace(comparison, head=self._tally(result))

    def _has_other_tests(self, name: str) -> bool:
        """Return whether another check was seen to run tests in, above or below the folder of this one."""
        checks = {check.name: check for check in self._recipe.checks}
        check = checks.pop(name)
        for other in checks.values():
            overlaps = covers(other, f"{check.directory}/") or covers(check, f"{other.directory}/")
            if overlaps and self.head.results[other.name].report:
                return True
        return False

    @cached_property
    def full_comparisons(self) -> dict[str, Comparison]:
        """The same, with the results on the mixed trees. These say nothing about a change that fails."""
        if not (self._base and self._changes.tests):
            return self.comparisons
        only = self._select(self.new_paths, self.head_tallies)
        # The trees with the change's code go first, since its setup is gone once the base's is back.
        has_own_setup = bool(self._recipe.setups) and not self.head.reuses_setup
        if has_own_setup and self._changes.code:
            self._alone({name: files for name, files in only.items() if files})
        with_old_tests = self._with_old_tests()
        with_base = self.comparisons
        if self._edited_support:
            only = {name: _with_generated_tests(files, with_base[name]) for name, files in only.items()}
        without_fix = self._without_fix(only)
        failing = [name for name, result in without_fix.items() if result.tally and result.tally.failing]
        alone = self._alone({name: only[name] for name in failing if only[name]})
        comparisons = {}
        for name, comparison in with_base.items():
            head = comparison.head
            if name in alone:
                head = self._tally(with_flaky_tests(head.result, seen_in=alone[name].result))
            comparisons[name] = replace(
                comparison,
                head=head,
                without_fix=without_fix.get(name),
                alone=alone.get(name),
                with_old_tests=with_old_tests.get(name),
            )
        return comparisons

    @cached_property
    def new_paths(self) -> list[str]:
        """The added and modified test files, except for those whose tests did not run."""
        run_files: set[str] = set()
        for tally in self.head_tallies.values():
            run_files.update(test.file for test, counts in tally.tests.items() if counts.passed or counts.bad)
        reporting = [check for check in self._recipe.checks if check.name in self.head_tallies]
        texts = self._changes.new_texts
        unreported = [
            path
            for path in texts.keys() - run_files
            if not is_mixin(path, texts[path], self._recipe, self.head_tallies)
        ]
        not_run = {path for path in unreported if any(covers(check, path) for check in reporting)}
        return [path for path in self._changes.tests_not("D") if path not in not_run]

    @cached_property
    def _edited_support(self) -> list[str]:
        """The changed files of the base that other test files may use: data, helpers and shared tests."""
        reported = {file for tally in self.head_tallies.values() for file in tally.files}
        texts = self._changes.old_texts
        support = []
        for path in self._changes.tests_not("A"):
            if is_source(path) and path in reported:
                continue
            if path not in texts or is_mixin(path, texts[path], self._recipe, self.head_tallies):
                support.append(path)
        return [*support, *self._changes.find_imported_tests(by=reported)]

    def _without_fix(self, only: Selection) -> TreeResults:
        """Check the base with the new tests, to see whether they need the fix."""
        if not (self._changes.code and only):
            return {}
        mixed = self._mixed("new_tests_unobserved", self.new_paths, self._changes.without_fix, WITHOUT_FIX, only)
        return self._tally_all(mixed)

    def _alone(self, only: Selection) -> TreeResults:
        """Run just the changed test files on the change. Their tests may be flaky, or need the other files."""
        return self._tally_all(self._verifier.verify_twice(self._changes.head, name=ALONE, only=only))

    def _with_old_tests(self) -> TreeResults:
        """Check the change with the base's tests, to see whether it has changed an expectation."""
        paths = self._changes.tests_not("A")
        reported = {file for tally in self.head_tallies.values() for file in tally.files}
        is_known = not self.head_tallies or reported.issuperset(self._changes.old_texts)
        only = dict(self._select(paths, self.head_tallies if is_known else self._base_tallies))
        if not only:
            return {}
        for check in self._recipe.checks:
            if check.name in only and any(covers(check, path) for path in self._edited_support):
                only[check.name] = []  # any test may take its expectations from them
        mixed = self._mixed("old_tests_unobserved", paths, self._changes.with_old_tests, WITH_OLD_TESTS, only)
        return self._tally_all(mixed, is_old=True)

    def _select(self, paths: Collection[str], tallies: Mapping[str, Tally]) -> Selection:
        """Choose the checks for these test files. Where one has a report, those without are taken for linters."""
        selection = {}
        unclaimed = set(paths)
        reported = {file for tally in tallies.values() for file in tally.files}
        for check in self._recipe.checks:
            if check.name in tallies:
                covered = {path for path in paths if covers(check, path)}
                unclaimed -= covered
                files = sorted(tallies[check.name].files & covered)
                if files or covered - reported:  # without files, what supports the tests has changed
                    can_select = check.only or self.head.results[check.name].is_watched
                    selection[check.name] = files if can_select else []
        linters = [name for name, result in self.head.results.items() if result.is_linter]
        if len(linters) == len(self.head.results):  # one such as `make lint test` may have the tests
            linters = [name for name in linters if self.head.results[name].is_runner_alone]
        for check in self._recipe.checks:
            if (
                check.name not in tallies
                and check.name not in linters
                and any(covers(check, path) for path in unclaimed)
            ):
                selection[check.name] = []  # only a report tells which files the runner takes
        return selection

    def _list_tallies(self, verification: Verification) -> dict[str, Tally]:
        return {name: result.tally for name, result in self._tally_all(verification).items() if result.tally}

    @property
    def _base_tallies(self) -> dict[str, Tally]:
        return {name: comparison.base_tally for name, comparison in self.comparisons.items() if comparison.base_tally}

    def _mixed(
        self, unknown: Kind, paths: Collection[str], combine: Callable[[], str], name: str, only: Selection
    ) -> Verification:
        whole = {check: result for check, result in self.head.results.items() if check in only and not only[check]}
        usual_s = max(result.command.duration_s for result in self.head.results.values())
        limit_s = hang_limit_s(usual_s)
        verifier = replace(self._verifier.past_failed_tests(whole), check_limit_s=limit_s)
        return self._observe(unknown, paths, lambda: verifier.verify(combine(), name=name, only=only))

    def _observe(self, unknown: Kind, paths: Collection[str], verify: Callable[[], Verification]) -> Verification:
        """Check a tree. Evidence never blocks, so a tree that cannot be checked out is only noted."""
        try:
            verification = verify()
        except OSError as error:
            if any(message in str(error) for message in FULL_DISK):
                raise
            base = self._base.name if self._base else ""
            self.unobserved.append(Finding.about(unknown, paths, reason=str(error)[:200], base=base))
            return Verification({})
        self.has_setup_error |= verification.has_setup_error
        return verification

    def _tally_all(self, verification: Verification, *, is_old: bool = False) -> TreeResults:
        return {name: self._tally(result, is_old=is_old) for name, result in verification.results.items()}

    def _tally(self, result: CheckResult, *, is_old: bool = False) -> TreeResult:
        """Count a result's tests. `is_old` says whether the tree has the test files of the base."""
        report = result.report
        if not report:
            return TreeResult(result, None)
        texts: Mapping[str, str] = {}
        if not all(case.file for case in report.cases):
            texts = self._changes.old_texts if is_old else self._changes.new_texts
        return TreeResult(result, Tally(report, texts))


def _with_generated_tests(files: Sequence[str], comparison: Comparison) -> Sequence[str]:
    """Add to some test files those that have more tests than on the base, as from a shared table of cases."""
    on_base = comparison.base_tally
    on_head = comparison.head.tally
    if not (files and on_base and on_head):
        return files
    grown = {test.file for test, counts in on_head.tests.items() if counts.total > on_base[test].total}
    return sorted({*files, *(grown & on_base.files)} - {""})
