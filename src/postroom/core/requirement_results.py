"""The tests that agents have named for requirements, and what a check has observed of them. No I/O.

Nothing here calls a requirement "met", since a test can assert too little.
"""

import re
from collections import defaultdict
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, fields, replace
from typing import Any, Literal, Self

from postroom.core.graph import find_reachable
from postroom.core.requirements import Requirement

Answers = Mapping[str, Sequence[str]]
"""By a requirement's number, what `complete` has said: names of tests, `unchanged: NAME`, or `none: REASON`."""
Level = Literal["good", "warning", "note"]
TestStatus = Literal[
    "fails_without_change", "lacks_api", "passes_without_change", "not_compared", "flaky", "fails", "skipped",
    "missing", "ambiguous", "unobserved",
]  # fmt: skip
NEEDS_CHANGE = ("fails_without_change", "lacks_api")
PASSES_ANYWAY = ("passes_without_change", "not_compared")
UNUSABLE = ("fails", "skipped", "missing", "ambiguous")
OBSERVATIONS: dict[TestStatus, str] = {
    "fails_without_change": "passes, and fails without the change",
    "lacks_api": "passes; without the change, it only fails to import or find a new name",
    "passes_without_change": "passes without the change too",
    "not_compared": "passes, and was not run without the change",
    "flaky": "both failed and passed on the same files",
    "fails": "fails",
    "skipped": "is skipped, or expected to fail",
    "missing": "is not the name of a single test that ran",
    "ambiguous": "is the name of many tests",
    "unobserved": "is not confirmed, since Postroom has no test report for these files",
}
MARKS: dict[Level, str] = {"good": "✅", "warning": "⚠️", "note": "▫️"}
MAX_SHOWN_TESTS = 10
PREFIX = re.compile(r"(?:(?P<prefix>none|unchanged):\s*)?(?P<rest>.*)", re.IGNORECASE | re.DOTALL)
"""Splits an entry of an answer."""


@dataclass(frozen=True, kw_only=True)
class NamedTest:
    """A test that stands behind a requirement."""

    name: str
    """With its file, if the check has found it. Otherwise it is as the agent has written it."""
    status: TestStatus = "unobserved"
    parameters: str = ""
    """The end of its name, if that is one case of a test function."""
    digest: str = ""
    """Of its source, by which it is found after a later step has renamed it."""
    also_for: list[int] = field(default_factory=list)
    """The other requirements for which it is named."""

    @property
    def function(self) -> str:
        return self.name.removesuffix(self.parameters)


@dataclass(frozen=True, kw_only=True)
class RequirementResult(Requirement):
    """A requirement with its tests."""

    agent: str = ""
    """Who has answered for it, or should have."""
    is_answered: bool = False
    is_pending: bool = False
    """No step with this requirement is done yet."""
    tests: list[NamedTest] = field(default_factory=list)
    reason: str = ""
    """The agent's reason for the lack of a test."""
    is_unchanged: bool = False
    """The agent says that it asks for something to stay as it is."""
    level: Level = "warning"
    """Follows from the other fields."""

    def __post_init__(self) -> None:
        object.__setattr__(self, "level", self._choose_level())

    @classmethod
    def of(cls, requirement: Requirement, **values: Any) -> Self:
        return cls(**{member.name: getattr(requirement, member.name) for member in fields(Requirement)}, **values)

    @classmethod
    def from_json(cls, values: Mapping[str, Any]) -> Self:
        return cls(**{**values, "tests": [NamedTest(**test) for test in values["tests"]]})

    def list_details(self, literal: Callable[[str], str] = str, prose: Callable[[str], str] = str) -> list[str]:
        """Return a sentence for each test and each remark. `literal` gets names of tests, and `prose` other words."""
        lines = [f"Added later by {prose(self.author)}."] if self.is_later else []
        if self.withdrawn_by:
            return [*lines, f"Withdrawn by {prose(self.withdrawn_by)}."]
        tests = sorted(self.tests, key=lambda test: test.status not in UNUSABLE)
        for test in tests[:MAX_SHOWN_TESTS]:
            line = f"{literal(test.name)} {OBSERVATIONS[test.status]}."
            if test.also_for:
                line += f" It is also named for {_list_numbers(test.also_for)}."
            lines.append(line)
        if len(tests) > MAX_SHOWN_TESTS:
            lines.append(f"And {len(tests) - MAX_SHOWN_TESTS:,} more.")
        if not (tests or self.is_pending):
            lines.append("No test is named.")
        if self.is_unchanged:
            lines.append(f"{prose(self.agent)} says that this asks for something to stay as it is.")
        if self.reason:
            verb = "says" if self.is_answered else "was asked for one, and gave only this result"
            lines.append(f"{prose(self.agent)} {verb}: {prose(self.reason)}")
        return lines

    def without_observations(self) -> Self:
        """Return the same answer, for files on which no check has looked for its tests."""
        return replace(self, tests=[replace(test, status="unobserved") for test in self.tests])

    def _choose_level(self) -> Level:
        if self.withdrawn_by:
            return "note" if self.withdrawn_by == self.author else "warning"
        if self.is_pending:
            return "note"
        statuses = {test.status for test in self.tests}
        if statuses.intersection(UNUSABLE):
            return "warning"
        if self.is_unchanged:
            return "note" if statuses.intersection(NEEDS_CHANGE + PASSES_ANYWAY) else "warning"
        # A borrowed test is how a requirement that was left out looks tested.
        own_statuses = {test.status for test in self.tests if not test.also_for}
        if "fails_without_change" in own_statuses:
            return "good"
        return "note" if "lacks_api" in own_statuses else "warning"


def read_answer(requirement: Requirement, entries: Sequence[str], *, agent: str) -> RequirementResult:
    """Return what an agent has said about a requirement, before any check."""
    names = []
    reasons = []
    is_unchanged = False
    for match in filter(None, map(PREFIX.match, entries)):
        prefix = (match["prefix"] or "").lower()
        if prefix == "none":
            reasons.append(match["rest"])
        else:
            names.append(match["rest"])
        is_unchanged |= prefix == "unchanged"
    return RequirementResult.of(
        requirement,
        agent=agent,
        is_answered=bool(entries),
        tests=[NamedTest(name=name) for name in dict.fromkeys(names)],
        reason=" ".join(reasons),
        is_unchanged=is_unchanged,
    )


def find_latest(
    number: int, results: Mapping[str, Sequence[RequirementResult]], after: Mapping[str, Sequence[str]]
) -> dict[str, RequirementResult]:
    """Return a requirement's results by step, without those of a step that another of them comes after."""
    by_step = {id: result for id, of_step in results.items() for result in of_step if result.number == number}
    superseded = find_reachable(after, by_step)
    return {id: result for id, result in by_step.items() if id not in superseded}


def combine(requirement: Requirement, results: Sequence[RequirementResult]) -> RequirementResult:
    """Join the results of steps that have shared a requirement. One step's tests make up for another's wrong names."""
    results = [result for result in results if result.is_answered] or results
    usable = [result for result in results if result.level != "warning"] or results
    tests = {test.name: test for result in usable for test in result.tests}
    return RequirementResult.of(
        requirement,
        agent=", ".join(dict.fromkeys(result.agent for result in results)),
        is_answered=any(result.is_answered for result in results),
        tests=list(tests.values()),
        reason=" ".join(dict.fromkeys(result.reason for result in results if result.reason)),
        is_unchanged=any(result.is_unchanged for result in usable),
    )


def mark_shared_tests(results: Sequence[RequirementResult]) -> list[RequirementResult]:
    """Say of each test for which other requirements it is named."""
    by_function = defaultdict(list)
    for result in results:
        for test in result.tests:
            if not result.withdrawn_by:
                by_function[test.function].append((result.number, test.parameters))
    marked = []
    for result in results:
        tests = []
        for test in result.tests:
            numbers = set()
            for number, parameters in by_function[test.function]:
                if parameters == test.parameters or not (parameters and test.parameters):  # a function has all cases
                    numbers.add(number)
            tests.append(replace(test, also_for=sorted(numbers - {result.number})))
        marked.append(replace(result, tests=tests))
    return marked


def list_warnings(results: Sequence[RequirementResult]) -> list[str]:
    """Return a line for all requirements with a ⚠️ of each kind."""
    numbers_by_warning = defaultdict(list)
    for result in results:
        if result.level != "warning":
            continue
        if any(test.also_for and test.status in NEEDS_CHANGE for test in result.tests):
            numbers_by_warning["Only shared tests stand behind"].append(result.number)
        else:
            numbers_by_warning["No test stands behind"].append(result.number)
    return [f"{warning} {_list_numbers(numbers)}" for warning, numbers in numbers_by_warning.items()]


def describe_requirements(results: Sequence[RequirementResult]) -> list[str]:
    """Return the list as lines of plain text."""
    lines = [f"Requirements, from {results[0].author}:"] if results else []
    for result in results:
        lines.append(f"{MARKS[result.level]} {result.number}. {result.text}")
        lines += [f"      {detail}" for detail in result.list_details()]
    return lines


def _list_numbers(numbers: Sequence[int]) -> str:
    *others, last = map(str, numbers)
    return f"requirements {', '.join(others)} and {last}" if others else f"requirement {last}"
