"""Run no more of the base than the comparison with a change needs."""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable
from dataclasses import replace
from functools import cached_property

from postroom.core.checks import Check
from postroom.git.listings import Listings
from postroom.verify.coverage.languages import grammar_of, language_of
from postroom.verify.evidence.changes import Changes
from postroom.verify.evidence.diff_findings import list_changed_configuration
from postroom.verify.evidence.files import find_test_files
from postroom.verify.evidence.imports import Imports
from postroom.verify.evidence.tally import Test
from postroom.verify.model import CheckResult, Verification
from postroom.verify.recipe import covers, is_test
from postroom.verify.setups import is_test_module
from postroom.verify.testing.model import Case
from postroom.verify.verifier import Verifier

SAMPLE = "some tests of the base"


class BaseResults:
    """Finds each check's result on the base: a stored one, a whole run, a sample of its tests, or none.

    A check that fails on the change runs whole. Alone, a test may fail for lack of the others, and that must not
    excuse it.
    """

    def __init__(self, verifier: Verifier, changes: Changes, head: Verification) -> None:
        self._verifier = verifier
        self._changes = changes
        self._head = head
        self.not_run: dict[str, set[Test]] = {}
        """For each check that was sampled, the tests that pass on the change, and did not run on the base."""

    def find(self, *, by_exit_code: Collection[str]) -> Verification:
        """`by_exit_code` are the checks without a report that are run on the code without the fix."""
        verifier = self._verifier
        base = self._changes.base
        stored = verifier.stored(base).results
        whole = {*self._head.failures, *by_exit_code}
        sampled = {}
        for check in verifier.recipe.checks:
            result = self._head.results[check.name]
            if check.name in whole or check.name in stored or result.is_linter:
                continue
            may_have_tests = result.report or any(covers(check, path) for path in self._unreported)
            if result.report_problem or (may_have_tests and self._is_reconfigured):
                whole.add(check.name)
            elif result.report and (sample := self._sample(check, result)):
                sampled[check.name] = sample
            elif result.report:
                whole.add(check.name)
        names = [*stored, *self._head.with_prerequisites(whole, list(self._head.results))]
        verification = verifier.verify_base(base, only=dict.fromkeys(names, ()))
        for name in sampled.keys() & verification.results.keys():
            del self.not_run[name]
        return replace(verification, results=sampled | verification.results)

    def _sample(self, check: Check, head: CheckResult) -> CheckResult | None:
        """Run the tests that the change may have removed, edited or skipped. Return None if that does not do.

        In the result, the other tests have their cases from the change, so that they show no difference.
        """
        assert head.report
        cases = head.report.cases
        if not (head.is_watched and cases and all(grammar_of(case.file) for case in cases)):
            return None
        files = self._find_affected_files(check, cases)
        if head.listed is None:
            files |= self._find_importers(cases)
        skipped = defaultdict(set)
        for case in cases:
            is_empty_file = case.function == case.file  # as Node reports one that exits before its tests
            if (case.outcome != "passed" or is_empty_file) and case.file in self._old_files:
                skipped[case.file].add(case.function)

        result = replace(head, report=head.report._replace(cases=[]))
        if files or skipped or head.listed is not None:
            result = self._run(check, files, skipped)
        if differing := _find_differing_files(result, cases):
            files |= differing
            result = self._run(check, files, skipped)
        report = result.report
        if not (result.has_passed and result.is_watched and report and not report.is_partial):
            return None

        seen = {(case.file, case.function) for case in report.cases}
        touched = files | self._changes.all.keys()
        others = [case for case in cases if case.file not in touched and (case.file, case.function) not in seen]
        if any(case.outcome != "passed" for case in others):  # a skipped test may have another name there
            return None
        self.not_run[check.name] = {Test(case.file, case.function) for case in others}
        return replace(result, report=report._replace(cases=[*report.cases, *others]))

    def _run(self, check: Check, files: set[str], skipped: dict[str, set[str]]) -> CheckResult:
        sample = {}
        for file, functions in skipped.items():
            if file not in files and file not in functions:  # a skipped module has its file's name
                sample[file] = sorted(functions)
        verifier = replace(self._verifier, samples={check.name: sample})
        only = {check.name: sorted(files | skipped.keys())}
        return verifier.verify(self._changes.base, name=SAMPLE, only=only).results[check.name]

    def _find_affected_files(self, check: Check, cases: Iterable[Case]) -> set[str]:
        """Return the files of the base that the check has run in another version, or that no check has run."""
        own = {case.file for case in cases}
        languages = set(map(language_of, own))
        files = own & self._changes.all.keys() & self._old_files
        return files | {path for path in self._unreported if covers(check, path) and language_of(path) in languages}

    def _find_importers(self, cases: Iterable[Case]) -> set[str]:
        """Return the test files that import changed code, and so may generate their tests from it."""
        changes = self._changes
        sources = [path for path in changes.code if language_of(path) == "javascript"]
        if not sources:
            return set()
        imports = Imports(sources, tracked=self._old_files, go_modules={})
        texts = find_test_files(changes.git, changes.base, {case.file for case in cases})
        return {path for path, text in texts.items() if imports.of(path, text)}

    @cached_property
    def _unreported(self) -> set[str]:
        """The base's test files that no report on the change has."""
        paths = {path for path in self._old_files if is_test(path, self._verifier.recipe)}
        for result in self._head.results.values():
            if result.report:
                paths -= {case.file for case in result.report.cases}
        modules = {path for path in paths if is_test_module(path, self._verifier.recipe)}
        return modules | find_test_files(self._changes.git, self._changes.base, paths - modules).keys()

    @cached_property
    def _old_files(self) -> set[str]:
        return set(Listings(self._changes.git).files(self._changes.base))

    @cached_property
    def _is_reconfigured(self) -> bool:
        """Whether the change may alter which tests there are, through a setting or a file that tests share."""
        changes = self._changes
        has_changed_support = any(path not in changes.old_texts for path in changes.tests_not("A"))
        return has_changed_support or bool(list_changed_configuration(changes, self._verifier.recipe))


def _find_differing_files(sample: CheckResult, on_change: Iterable[Case]) -> set[str]:
    """Return the listed files that have other tests on the change, as where tests are generated from the code."""
    listed = sample.listed or {}
    on_base = Counter((file, function) for file in listed for function in listed[file])
    on_base += _count(sample.report.cases if sample.report else [])
    now = _count(on_change)
    return {file for file, _ in (on_base - now) + (now - on_base)} & listed.keys()


def _count(cases: Iterable[Case]) -> Counter[tuple[str, str]]:
    return Counter((case.file, case.function) for case in cases if not case.is_subtest)
