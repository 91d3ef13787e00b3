"""Let a few tests of the base stand for all: those that a change may have removed, edited or skipped. No I/O."""

from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import replace
from functools import cached_property
from typing import NamedTuple

from postroom.checking.coverage.languages import grammar_of, language_of
from postroom.checking.evidence.facts import Facts
from postroom.checking.evidence.imports import Imports
from postroom.checking.evidence.tally import Tally, Test
from postroom.checking.execution.runs import FinishedRun, Run, Tree, find_finished
from postroom.checking.model import CheckResult
from postroom.checking.recipes.recipe import covers
from postroom.checking.testing.model import Case, SuiteReport
from postroom.core.checks import Check

MIN_SPARED_CASES = 20
"""To spare fewer old cases, it does not pay to run the new tests without the rest of their files."""


class SampledBase(NamedTuple):
    """A check's result on the base. The tests that did not run there have their cases from the change."""

    result: CheckResult
    not_run: set[Test]


class Sampler:
    """Chooses the sample for a check that passes on the change, and reads its result."""

    def __init__(self, check: Check, facts: Facts) -> None:
        self._check = check
        self._facts = facts
        self._head = facts.head.results[check.name]
        self._cases = self._head.report.cases if self._head.report else []
        self._files = {case.file for case in self._cases}
        self._languages = set(map(language_of, self._files))
        self._can_list = self._head.listed is not None and len(self._languages) == 1

    @property
    def is_possible(self) -> bool:
        """Only a runner that lists its tests shows which of them a new setting has removed."""
        if not (self._head.has_passed and self._head.is_watched and self._files and all(map(grammar_of, self._files))):
            return False
        return self._can_list or not self._facts.is_reconfigured

    def list_runs(self, history: Sequence[FinishedRun]) -> Iterator[Run]:
        """Yield the sample, and then a larger one if it has listed other tests than the change has."""
        first = self._sample(self._affected_files)
        yield first
        result = find_finished(history, first).results.get(self._check.name)
        if result:
            yield self._sample(self._affected_files | self._find_differing_files(result))

    def join(self, without_fix: Run) -> Run:
        """Let a run without the fix be the sample too, if its tree is the base with nothing but further tests."""
        if not self._only_adds_tests:
            return without_fix
        changed = set(without_fix.only[self._check.name])
        spared = [case for case in self._cases if case.file in changed and not self._is_added(case)]
        is_narrowed = len(spared) >= MIN_SPARED_CASES
        whole = self._affected_files - changed if is_narrowed else self._affected_files | changed
        return _combine(without_fix, self._sample(whole, filter(self._is_added, self._cases)))

    def narrow(self, without_fix: Run, on_base: Tally) -> Run:
        """Limit a run without the fix to the tests that the base lacks, if that spares many old ones."""
        cases = [case for case in self._cases if case.file in without_fix.only[self._check.name]]
        on_head = self._facts.tallies[self._check.name]
        grown = {test for test, counts in on_head.tests.items() if counts.total > on_base[test].total}
        added = [case for case in cases if Test(case.file, case.function) in grown]
        is_worth_it = added and len(cases) - len(added) >= MIN_SPARED_CASES
        if not (is_worth_it and self._head.is_watched and self._only_adds_tests):
            return without_fix
        return _combine(without_fix, self._select(set(), added))

    @property
    def _only_adds_tests(self) -> bool:
        """Whether the change leaves the old tests as they are. Outside Python, an added `it.only` may hide them."""
        facts = self._facts
        has_edits = facts.old_paths or facts.changes.reformatted.intersection(facts.changes.tests)
        has_other_changes = has_edits or facts.test_tools or not facts.reported.issuperset(facts.changes.tests)
        return not (has_other_changes or self._check.only) and self._languages == {"python"}

    def find_base(self, history: Sequence[FinishedRun]) -> SampledBase | None:
        """Return None unless one of the runs can stand for the whole base, or none is needed."""
        name = self._check.name
        if self._head.listed is None and not self._sample(self._affected_files).only[name]:
            return self._complete([], ())
        for run, results, _ in history:
            result = results.get(name)
            if run.tree is Tree.CONTROL or name not in run.samples or not (result and result.report):
                continue
            cases = [*result.report.cases, *result.report.unloaded]
            has_ended = result.has_passed or self._files <= {case.file for case in cases}.union(result.listed or ())
            if run.tree is Tree.WITHOUT_FIX:
                cases = [case for case in cases if not self._is_added(case)]
            if result.report.is_partial or any(case.outcome in ("failed", "error") for case in cases):
                continue
            is_whole = result.is_watched and has_ended and not self._find_differing_files(result)
            if is_whole and (base := self._complete(cases, set(run.only[name]).difference(run.samples[name]))):
                return base
        return None

    def _sample(self, whole_files: set[str], more_cases: Iterable[Case] = ()) -> Run:
        """Return a run of some files, and of the tests elsewhere that did not pass on the change."""
        cases = list(more_cases)
        for case in self._cases:
            is_empty_file = case.function == case.file  # as Node reports one that exits before its tests
            if (case.outcome != "passed" or is_empty_file) and case.file in self._facts.changes.old_files:
                cases.append(case)
        return self._select(whole_files, cases)

    def _select(self, whole_files: set[str], cases: Sequence[Case]) -> Run:
        whole_files = whole_files | {case.file for case in cases if case.function == case.file}
        functions: dict[str, list[str]] = {}
        for file, function in sorted({(case.file, case.function) for case in cases if case.file not in whole_files}):
            functions.setdefault(file, []).append(function)
        name = self._check.name
        return Run(Tree.SAMPLE, {name: sorted(whole_files | functions.keys())}, {name: functions})

    def _complete(self, cases: list[Case], whole_files: Collection[str]) -> SampledBase | None:
        seen = {(case.file, case.function) for case in cases}
        others = [case for case in self._cases if case.file not in whole_files and not self._is_added(case)]
        others = [case for case in others if (case.file, case.function) not in seen]
        if any(case.outcome != "passed" for case in others):  # a skipped test may have another name there
            return None
        result = replace(self._head, report=SuiteReport([*cases, *others], [], is_partial=False))
        return SampledBase(result, {Test(case.file, case.function) for case in others})

    def _is_added(self, case: Case) -> bool:
        facts = self._facts
        if case.file not in facts.changes.old_files:
            return case.file in facts.changes.files
        test = Test(case.file, case.function)
        return bool(facts.new_declarations.bodies_of(test)) and not facts.old_declarations.bodies_of(test)

    @cached_property
    def _affected_files(self) -> set[str]:
        """The files of the base that the check has run in another version, or that no check has run.

        If the runner cannot list its tests, also those that may generate their tests from the changed code.
        """
        changes = self._facts.changes
        files = self._files.intersection(changes.all, changes.old_files)
        for path in self._facts.unreported_on_base:
            if covers(self._check, path) and language_of(path) in self._languages:
                files.add(path)
        scripts = [path for path in changes.code if language_of(path) == "javascript"]
        if scripts and not self._can_list:
            imports = Imports(scripts, tracked=changes.old_files, go_modules={})
            unchanged = self._files.intersection(changes.texts).difference(changes.all)
            files.update(path for path in unchanged if imports.of(path, changes.texts[path]))
        return files

    def _find_differing_files(self, sample: CheckResult) -> set[str]:
        """Return the listed files that have other tests on the change, as where tests are generated from the code."""
        listed = sample.listed or {}
        on_base = Counter((file, function) for file in listed for function in listed[file])
        on_base += _count(sample.report.cases if sample.report else [])
        now = _count(self._cases)
        return {file for file, _ in (on_base - now) + (now - on_base)} & listed.keys()


def _combine(without_fix: Run, sample: Run) -> Run:
    return Run(Tree.WITHOUT_FIX, {**without_fix.only, **sample.only}, {**without_fix.samples, **sample.samples})


def _count(cases: Iterable[Case]) -> Counter[tuple[str, str]]:
    return Counter((case.file, case.function) for case in cases if not case.is_subtest)
