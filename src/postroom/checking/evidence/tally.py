"""A test report by test function. Parameters hold random ids and paths, so reports are compared by counts."""

import re
from collections import Counter
from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from typing import NamedTuple

from postroom.checking.evidence import failures
from postroom.checking.testing.model import CaseOutcome, SuiteReport
from postroom.checking.testing.signatures import signature

MAX_MESSAGES = 6000


class Test(NamedTuple):
    """A test function."""

    file: str
    function: str


@dataclass
class Counts:
    """The outcomes of one test function's cases."""

    passed: int = 0
    failed: int = 0
    error: int = 0
    skipped: int = 0
    failing: set[str] = field(default_factory=set)
    """The parameters with which it does not pass."""
    outcomes: dict[str, CaseOutcome] = field(default_factory=dict)
    """Those of the cases that have parameters."""
    positions: set[int] = field(default_factory=set)
    """Where those cases stand among all of its cases."""
    first: str = ""
    message: str = ""
    """Those of its first failure."""
    signatures: Counter[str] = field(default_factory=Counter)
    """How its cases fail."""
    lacking_api: int = 0
    """How many cases have failed in a fixture, or for lack of a name, and so have not reached an assertion."""
    is_flaky: bool = False
    is_ambiguous: bool = False
    """Whether several tests have this name."""

    @property
    def bad(self) -> int:
        return self.failed + self.error

    @property
    def cases(self) -> str:
        """Name the parameters that `message` is about, and count the other failures."""
        if self.bad > 1:
            return f"{self.first} and {self.bad - 1} more of its cases"
        return self.first

    @property
    def total(self) -> int:
        return self.passed + self.bad + self.skipped


class Tally:
    """The counts of each test function in a report."""

    def __init__(self, report: SuiteReport, texts: Mapping[str, str]) -> None:
        """A test without a file belongs to the one among `texts` that has its name."""
        self.tests: dict[Test, Counts] = {}
        self.unloaded = report.unloaded
        self.unloaded_files = {Test(case.file, case.file) for case in report.unloaded if case.file}
        self.is_whole = not (report.is_partial or report.unloaded)
        seen = set()
        for case in report.cases:
            test = Test(case.file or _find_file(case.function, texts), case.function)
            counts = self.tests.setdefault(test, Counts())
            setattr(counts, case.outcome, getattr(counts, case.outcome) + 1)
            counts.is_ambiguous |= (test, case.parameters) in seen
            seen.add((test, case.parameters))
            if case.parameters:
                counts.outcomes[case.parameters] = case.outcome
            if case.outcome in ("failed", "error"):
                if not counts.failing:
                    counts.first = case.parameters
                    counts.message = case.message
                counts.failing.add(case.parameters)
                counts.positions.add(counts.total)
                counts.signatures[signature(case.message)] += 1
                if case.outcome == "error" or failures.is_missing_api(case.message, test_file=test.file):
                    counts.lacking_api += 1
            elif case.is_flaky:
                counts.is_flaky = True
                counts.message = counts.message or case.message
        self.files = {test.file for test in self.tests}
        self.methods = {test.function.rpartition("::")[2] for test in self.tests if "::" in test.function}
        outcomes = Counter(case.outcome for case in report.cases if not case.is_subtest)
        self.passed = outcomes["passed"]
        self.skipped = outcomes["skipped"]
        self.failing = {test for test, counts in self.tests.items() if counts.bad}
        self.with_errors = {test for test, counts in self.tests.items() if counts.error}
        """The failing tests that have failed outside their own code, as in a fixture."""
        self.flaky = {test for test, counts in self.tests.items() if counts.is_flaky and not counts.bad}
        self.passing = {test for test, counts in self.tests.items() if counts.passed and not counts.bad}
        self.causes = self.causes_of(self.failing)
        """The first lines of its failures."""
        self.causes.update(signature(case.message.replace(case.file, "")).partition("\n")[0] for case in self.unloaded)

    def __getitem__(self, test: Test) -> Counts:
        return self.tests.get(test) or Counts()

    def causes_of(self, tests: Collection[Test]) -> set[str]:
        """Return the first lines of these tests' failures."""
        return {cause.partition("\n")[0] for test in tests for cause in self[test].signatures}

    def count(self, outcome: str, by: str) -> Counter[str]:
        """Sum up an outcome by `file` or by `function`."""
        sums = Counter[str]()
        for test, counts in self.tests.items():
            sums[getattr(test, by)] += getattr(counts, outcome)
        return sums

    def names(self, tests: Collection[Test]) -> list[str]:
        """Name the file only where the function's name is not enough."""
        uses = Counter(test.function for test in {*self.tests, *tests})
        return [full_name(test) if uses[test.function] > 1 else test.function for test in tests]

    def messages(self, tests: Collection[Test], *, with_unloaded: bool = False) -> str:
        """Return why tests fail, as text for an agent or a reviewer."""
        parts = []
        if with_unloaded:
            parts += [f"{case.file or case.function} cannot be loaded\n{case.message}" for case in self.unloaded]
        parts += [f"{full_name(test)}{self[test].cases}\n{self[test].message}" for test in sorted(tests)]
        shown: list[str] = []
        room = MAX_MESSAGES
        for part in parts:
            part = part.strip()[: max(MAX_MESSAGES // len(parts), 600)]
            room -= len(part)
            if room < 0:
                return "\n\n".join([*shown, f"and {len(parts) - len(shown):,} more"])
            shown.append(part)
        return "\n\n".join(shown)


def full_name(test: Test) -> str:
    """Return a test's name with its file, in the form by which its runner selects it."""
    return ("::" if test.file.endswith(".py") else " > ").join(filter(None, test))


def _find_file(function: str, texts: Mapping[str, str]) -> str:
    """Return the only file that has a test's title in quotes, or ""."""
    title = re.escape(function.rpartition(" > ")[2])
    paths = [path for path, text in texts.items() if re.search(f"[\"'`]{title}[\"'`]", text)]
    return paths[0] if len(paths) == 1 else ""
