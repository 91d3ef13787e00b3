"""A step's tests are its contract: each that it has added or changed, and that has passed, must still pass."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping
from dataclasses import replace
from typing import NamedTuple

from postroom.checking.change.check import CheckedChange
from postroom.checking.evidence.declarations import Body, find_tests, is_source, list_names
from postroom.checking.evidence.diff_findings import BLANK_OR_IMPORT
from postroom.checking.evidence.tally import Tally, Test
from postroom.checking.execution.hangs import hang_limit_s
from postroom.checking.execution.runs import Tree
from postroom.checking.model import Verification
from postroom.checking.recipes.recipe import covers, is_test
from postroom.checking.steps.lost_work.contents import Contents
from postroom.checking.steps.lost_work.steps import Step, Steps
from postroom.checking.testing.model import SuiteReport
from postroom.git.edits import commit_with
from postroom.git.listings import TreeEntry


class Declared(NamedTuple):
    """A test as the source text names it. A report may have it under longer names, in several classes or suites."""

    path: str
    name: str


class Breaches(NamedTuple):
    """The tests that do not hold any more."""

    missing: set[Declared]
    """They are gone, skipped or not run."""
    failing: set[Declared]
    """They fail in the version that was handed over."""


class Results:
    """The results of all checks on one tree, by declared test."""

    def __init__(self, verification: Verification) -> None:
        cases = [case for result in verification.results.values() if result.report for case in result.report.cases]
        tally = Tally(SuiteReport(cases, [], is_partial=False), {})
        self.has_passed = not verification.failures
        self.files = tally.files
        self.passing = _group(tally.passing)
        self.failing = _group(tally.failing)
        self._seen = _group(tally.tests)

    def passes(self, test: Declared) -> bool:
        return test in self.passing and self.passing[test] == self._seen[test]


class Contracts:
    """Runs tests only where the results of the change's own checks, and the texts of the tests, leave a doubt."""

    def __init__(self, checked: CheckedChange, contents: Contents, steps: Steps) -> None:
        self._verification = checked.judge().verification
        self._verifier = replace(checked.verifier, other_side=self._verification.results)
        self._recipe = checked.verifier.recipe
        self._head = checked.change.commit
        self._contents = contents
        self._steps = steps
        self._on_head = Results(self._verification)
        self._has_names = bool(self._on_head.files - {""})
        self._bodies: dict[tuple[str, str], dict[str, set[Body]]] = {}
        self._copies: dict[str, dict[frozenset[Body], list[Declared]]] = {}

        files = [(path, file) for step in steps.all for path, file in step.changes.items() if self._is_test_file(path)]
        contents.load(entry for _, file in files for entry in (file.old, file.new))
        contents.load_files([self._head, *(step.commit for step in steps.carriers)], {path for path, _ in files})
        self.tests = {step: self._list_tests(step) for step in steps.all}

    def find_breaches(self, steps: Collection[Step]) -> Breaches:
        """Look for the tests of these steps, as their carriers have them."""
        carried: dict[Step, list[Step]] = defaultdict(list)
        for step in steps:
            carried[self._steps.carriers_of(step)[0]].append(step)
        breaches = Breaches(set(), set())
        for carrier, earlier in carried.items():
            missing, failing = self._find_breaches(carrier.commit, earlier)
            breaches.missing.update(missing)
            breaches.failing.update(failing)
        return breaches

    def list_undeclared(self, tests: Iterable[Declared], commit: str) -> set[Declared]:
        """Return those of a commit's tests that the change has neither under their name, nor moved or renamed."""
        tests = {test for test in tests if not self._read(self._head, test)}
        return {test for test in tests if not self._find_copies(test, commit)}

    def run(self, commit: str, tests: Collection[Declared], *, name: str) -> Results:
        """Run the files of these tests on a commit."""
        only: dict[str, list[str]] = {}
        results = self._verification.results
        for check in self._recipe.checks:
            result = results[check.name]
            files = sorted({test.path for test in tests if covers(check, test.path)})
            if files and not result.is_linter:
                only[check.name] = files if check.only or result.is_watched else []
        if not only:
            return Results(Verification({}))
        usual_s = max(results[check].command.duration_s for check in only)
        verifier = replace(self._verifier, check_limit_s=hang_limit_s(usual_s, may_build_more=True))
        return Results(verifier.verify_twice(commit, name=name, only=only))

    def list_passing(self, step: Step) -> set[Declared]:
        """Return a step's tests that pass on the change."""
        return {test for test in self.tests[step] if self._on_head.passes(test)}

    def _find_breaches(self, commit: str, steps: list[Step]) -> Breaches:
        tests = {test for step in steps for test in self.tests[step]}
        edited = self._list_edited(tests, commit, steps)
        if not self._has_names:
            missing = self.list_undeclared(edited, commit)
            return Breaches(missing, self._find_failing_by_exit_code(edited - missing, commit, steps))

        doubtful = edited | {test for test in tests if not self._on_head.passes(test)}
        doubtful = {test for test in doubtful if not any(map(self._on_head.passes, self._find_copies(test, commit)))}
        if not doubtful:
            return Breaches(set(), set())
        before = self.run(commit, doubtful, name=Tree.EARLIER_STEP)
        doubtful &= before.passing.keys()
        now = self._on_head.passing
        broken = {test for test in doubtful if len(now.get(test, ())) < len(before.passing[test])}
        broken -= self._list_moved(broken, commit)
        failing = broken & self._on_head.failing.keys()
        if to_run := (doubtful & edited) - broken:
            mixed = self.run(self._with_tests_of(commit, steps), to_run, name=Tree.EARLIER_TESTS)
            failing |= {test for test in to_run if not before.passing[test] <= mixed.passing.get(test, set())}
        return Breaches(broken - failing, failing)

    def _find_failing_by_exit_code(self, tests: set[Declared], commit: str, steps: list[Step]) -> set[Declared]:
        if not tests:
            return set()
        mixed = self.run(self._with_tests_of(commit, steps), tests, name=Tree.EARLIER_TESTS)
        return set() if mixed.has_passed else tests

    def _list_tests(self, step: Step) -> set[Declared]:
        """Leave out those that a later step has edited, which is then their author, and those that no check covers."""
        tests = set()
        for path, file in step.changes.items():
            if not (self._is_test_file(path) and any(covers(check, path) for check in self._recipe.checks)):
                continue
            old = self._read_file(path, file.old)
            for name, bodies in self._read_file(path, file.new).items():
                test = Declared(path, name)
                own = bodies - old.get(name, set())
                if own and all(own <= self._read(carrier.commit, test) for carrier in self._steps.carriers_of(step)):
                    tests.add(test)
        return tests

    def _list_edited(self, tests: set[Declared], commit: str, steps: list[Step]) -> set[Declared]:
        """Return the tests whose text differs from that in `commit`, or that of a fixture, a helper or their data."""
        edited = {test for test in tests if self._read(self._head, test) != self._read(commit, test)}
        changed = self._list_test_paths(steps) & self._contents.list_changed(commit, self._head)
        self._contents.load_files([commit, self._head], changed)
        shortened = {path for path in changed if self._has_lost_lines(path, commit)}
        if shortened - {test.path for test in tests}:
            return tests
        return edited | {test for test in tests if test.path in shortened}

    def _has_lost_lines(self, path: str, commit: str) -> bool:
        """Imports do not count, and neither do the lines that some step has removed, with the report that this gave."""
        before = self._contents.find(commit, path)
        now = self._contents.find(self._head, path)
        lost = set(self._contents.lines_of(before) - self._contents.lines_of(now))
        for step in self._steps.all:
            if path in step.changes:
                lost -= step.changes[path].removed.keys()
        return not all(map(BLANK_OR_IMPORT.match, lost))

    def _with_tests_of(self, commit: str, steps: list[Step]) -> str:
        """Return a commit of the change, in which the test files of some steps are those of `commit`."""
        entries = {}
        for path in self._list_test_paths(steps):
            if entry := self._contents.find(commit, path):
                entries[path] = str(entry)
        return commit_with(self._verifier.git, self._head, entries, "Combine tests and code")

    def _find_copies(self, test: Declared, commit: str) -> list[Declared]:
        """Return where the change has moved or renamed a test of `commit`, without editing it."""
        if commit not in self._copies:
            paths = list(filter(self._is_test_file, self._contents.list_changed(commit, self._head)))
            self._contents.load_files([commit, self._head], paths)
            self._copies[commit] = defaultdict(list)
            for path in paths:
                for name, bodies in self._read_file(path, self._contents.find(self._head, path)).items():
                    if not self._read(commit, Declared(path, name)):
                        self._copies[commit][frozenset(bodies)].append(Declared(path, name))
        return self._copies[commit][frozenset(self._read(commit, test))]

    def _list_moved(self, tests: set[Declared], commit: str) -> set[Declared]:
        """Return the tests that are gone, but whose name passes in a file in which `commit` has no such test."""
        gone = {test for test in tests if not self._read(self._head, test)}
        names = {test.name for test in gone}
        namesakes = [other for other in self._on_head.passing if other.name in names]
        self._contents.load_files([commit], {other.path for other in namesakes})
        moved = {other.name for other in namesakes if not self._read(commit, other)}
        return {test for test in gone if test.name in moved}

    def _list_test_paths(self, steps: Iterable[Step]) -> set[str]:
        paths = {path for step in steps for path in step.changes}
        return {path for path in paths if is_test(path, self._recipe) or self._is_test_file(path)}

    def _is_test_file(self, path: str) -> bool:
        return is_source(path) and (path in self._on_head.files or is_test(path, self._recipe))

    def _read(self, commit: str, test: Declared) -> set[Body]:
        return self._read_file(test.path, self._contents.find(commit, test.path)).get(test.name, set())

    def _read_file(self, path: str, entry: TreeEntry | None) -> Mapping[str, set[Body]]:
        key = (path, entry.id if entry else "")
        if key not in self._bodies:
            self._bodies[key] = find_tests(self._contents.text_of(entry), path, with_decorators=True)
        return self._bodies[key]


def _group(tests: Iterable[Test]) -> dict[Declared, set[Test]]:
    groups: dict[Declared, set[Test]] = {}
    for test in tests:
        for name in list_names(test):
            groups.setdefault(Declared(test.file, name), set()).add(test)
    return groups
