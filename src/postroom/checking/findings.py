"""One observation about a change. It fills in a template of `wording.py`."""

from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass, field, replace
from typing import Any, NamedTuple, get_args
from urllib.parse import unquote

from postroom.checking.finding_kinds import (
    NOT_CHECKED,
    PLURAL,
    SHOWN_CHARACTERS,
    SHOWN_PATHS,
    SINGULAR,
    WORDS,
    WORDS_WITH_REPORT,
    describe_omissions,
    on_one_line,
)
from postroom.checking.finding_kinds import Kind as Kind
from postroom.checking.finding_kinds import Level as Level
from postroom.checking.finding_kinds import Omission as Omission
from postroom.core.preview.browser_steps import ANONYMOUS, SEPARATOR
from postroom.core.requirement_results import RequirementResult
from postroom.core.text import some_of

VERDICTS = ("check_passes", "check_fails", "check_excused")
"""Each check has one finding of these kinds."""
PAGES = (
    "page_changed", "page_same", "page_new", "page_unobserved", "page_base_unobserved", "preview_failed",
    "pages_pending",
)  # fmt: skip
"""Each path that an agent has named for screenshots is in one finding of these kinds."""
REVIEWS = tuple(kind for kind in get_args(Kind) if kind.startswith("review_"))
ABOUT_PLAN = ("lost_work", "unplanned_changes")
"""These compare a step with the others of its plan, so no later check repeats or clears them."""
LOST_TESTS = ("gone_tests", "skipped_tests", "old_tests_fail")
"""A test has passed on the base, and no longer does in that form. An agent has to say why."""
FAILING_REVIEW_TESTS = ("review_reproduced", "review_example")
MAX_PATHS = 50
MAX_NAME = 200


@dataclass(frozen=True)
class Finding:
    """One observation about a change."""

    kind: Kind
    paths: list[str] = field(default_factory=list)
    """The first 50 of the files concerned."""
    count: int = 0
    """How many `tests` or `names` are concerned or, without either, how many files or excused tests."""
    output: str = ""
    """The failed tests' messages, the end of a failed check's output, or the reviewer's remarks. Untrusted."""
    reason: str = ""
    """Why there is no result."""
    tests: list[str] = field(default_factory=list)
    """The first 50 of the tests concerned, from the test runner's report. Untrusted."""
    number: int = 0
    """How many tests pass, how many cases are gone, or how many lines have run or are removed."""
    skipped: int = 0
    """How many tests a check that passes has skipped."""
    check: str = ""
    """The name of the check concerned, or its command."""
    base: str = ""
    """The branch with which the change was compared."""
    commit: str = ""
    """For `merged`: the tip of that branch."""
    pictures: dict[str, str] = field(default_factory=dict)
    """A page's screenshots `before` and `after`, as far as there are any. Each is named `RUN/FILE`."""
    names: list[str] = field(default_factory=list)
    """The first 50 of other things concerned, such as packages or `cart.py:52-64`. Untrusted."""
    total: int = 0
    """How many changed lines count, or how many old findings a linter has."""
    is_minor: bool = False
    """Whether it is only a note, because other findings name whatever has come of it."""
    addresses: dict[str, str] = field(default_factory=dict)
    """Where the browser has ended `before` and `after`, following all steps and redirects. Untrusted."""
    left_out: list[Omission] = field(default_factory=list)
    """What the screenshots do not show of their page."""
    has_login: bool = False
    """Whether the preview's login came before the page."""
    remark: str = ""
    """What a reviewer says about the file in `paths`, or about the whole change. Untrusted."""
    line: int = 0
    test_file: str = ""
    """Where the reviewer's test belongs."""
    test_source: str = ""
    """That file's content, while its test fails. Untrusted."""
    reply: str = ""
    """What the author says about a remark, a lost test or lost work. Untrusted."""
    is_earlier: bool = False
    """Whether the remark was made about an earlier version of the change."""
    test_place: str = ""
    """The file in whose place the reviewer's test runs, if the check does not collect `test_file`."""
    closed_registries: list[str] = field(default_factory=list)
    """For `check_fails` on a fork's code: the private registries without which the check could not run."""
    requirement: RequirementResult | None = None
    """A run keeps each requirement of its todo among its findings."""

    def __post_init__(self) -> None:
        if isinstance(self.requirement, dict):  # as in `Finding(**json)`
            object.__setattr__(self, "requirement", RequirementResult.from_json(self.requirement))

    @classmethod
    def of_requirement(cls, result: RequirementResult) -> "Finding":
        return cls("requirement", reason=f"Requirement {result.number}: {result.text}", requirement=result)

    @classmethod
    def about(
        cls,
        kind: Kind,
        paths: Collection[str] = (),
        *,
        tests: Collection[str] = (),
        names: Sequence[str] = (),
        **fields: Any,
    ) -> "Finding":
        count = len(tests or names or paths)
        kept = list(paths) if kind in PAGES else _first(sorted(paths))  # later commits replay the pages
        return cls(kind, kept, count, tests=_first(sorted(tests)), names=_first(names), **fields)

    @property
    def topic(self) -> list[str]:
        """Equal for findings that would tell the agent the same."""
        return [self.kind, *self.paths, *self.tests]

    @property
    def level(self) -> Level:
        if self.requirement:
            return self.requirement.level
        return "note" if self.is_minor else self._words[0]

    @property
    def place(self) -> str:
        """The file and line of a remark."""
        path = "".join(self.paths)
        return f"{path}:{self.line}" if path and self.line else path

    def describe(self, literal: Callable[[str], str] = str, prose: Callable[[str], str] = str) -> str:
        """Return a sentence without its full stop. `literal` sets untrusted names apart, and `prose` gets remarks."""
        shown = (self.tests or self.names or self.paths)[:SHOWN_PATHS]
        while len(shown) > 1 and sum(map(len, shown)) > SHOWN_CHARACTERS:
            shown.pop()
        if self.kind == "ci_checks_not_run":  # no other place has the rest
            shown = self.names
        names = some_of([literal(name) for name in shown], limit=len(shown), total=self.count)
        _, template = self._words
        unnamed_check = "The check" if template.startswith("{") else "the check"
        fields = {
            "paths": names,
            "tests": names,
            "names": names,
            "count": f"{self.count:,}",
            "total": f"{self.total:,}",
            "reason": literal(self.reason) if self.reason else "",
            "why": prose(self.reason),
            "check": literal(self.check) if self.check else unnamed_check,
            "base": literal(self.base) if self.base else "the base",
            "update": literal("postroom init --update"),
            "registries": ", ".join(map(literal, self.closed_registries)),
            "commit": self.commit[:7],
            "number": f"{self.number:,}",
            "skipped": f" ({self.skipped:,} skipped)" if self.skipped else "",
            "tests_pass": "test passes" if self.number == 1 else "tests pass",
            "lines": "line" if (self.total or self.number) == 1 else "lines",
        }
        if self.kind in REVIEWS:
            fields |= self._review_fields(literal, prose)
        verbs = SINGULAR if self.count == 1 else PLURAL
        if self.addresses:
            return self._caption(template, fields, literal)
        if self.reply and self.kind in LOST_TESTS:
            return f"{template.format_map(fields | verbs)}. The reason given: {prose(on_one_line(self.reply))}"
        return template.format_map(fields | verbs)

    def describe_test(self, literal: Callable[[str], str] = str) -> str:
        """Say what Postroom has seen a reviewer's failing test do."""
        test = literal(self.test_file)
        if self.test_place:
            test += f", run in the place of {literal(self.test_place)},"
        if self.kind == "review_reproduced":
            return f"{test} passes on {literal(self.base)}, and fails on this change"
        if self.kind == "review_example":
            return f"{test} fails on this change, and does not pass on {literal(self.base)} either"
        return f"{test} has failed on an earlier version of this change"

    def _review_fields(self, literal: Callable[[str], str], prose: Callable[[str], str]) -> dict[str, str]:
        place = f", at {literal(self.place)}" if self.place else ""
        if self.is_earlier and not self.reply:
            place += " (still failing)" if self.test_file else " (about an earlier version)"
        remark = on_one_line(self.remark)
        if self.kind == "review_reproduced" and self.reason:
            remark += f". {self.reason}"
        if self.reply:
            remark += f". The author keeps this, and says: {on_one_line(self.reply)}"
        return {"place": place, "remark": prose(remark), "test_file": literal(self.test_file), "why": self.reason}

    def _caption(self, template: str, fields: dict[str, str], literal: Callable[[str], str]) -> str:
        """Describe a page by the address that was seen, which may not be the one that was asked for."""
        [page] = self.paths
        steps = page.split(SEPARATOR)
        start = steps[1] if steps[0] == ANONYMOUS else steps[0]
        subject = start
        if "after" in self.pictures and unquote(self.addresses.get("after", start)) != unquote(start):
            subject = self.addresses["after"]
        sentences = [template.format_map(fields | {"paths": literal(subject)})]
        if steps[-1] == start != subject:
            sentences.append(f"{literal(start)} redirects there")
        if self.has_login or len(steps) > 1:
            login = ["log in"] if self.has_login else []
            sentences.append(f"Steps: {' → '.join([*login, *map(literal, steps)])}")
        for side, tree in (("before", f"On {fields['base']}"), ("after", "With this change")):
            address = self.addresses.get(side, subject)
            if unquote(address) != unquote(subject):
                sentences.append(f"{tree}, the browser ended at {literal(address)}")
        if self.left_out:
            sentences.append(describe_omissions(self.left_out))
        return ". ".join(sentences)

    @property
    def _words(self) -> tuple[Level, str]:
        if self.closed_registries:
            return "warning", NOT_CHECKED
        if self.kind == "check_passes" and self.is_minor:
            return "note", "{check} exits with 0"
        if self.kind == "report_unread" and self.is_minor:
            return "note", "Only the exit code of {check} counts, and not its test report: {reason}"
        if self.kind == "no_verdict" and self.reason:
            return "failure", "{check} gives no verdict: {why}"
        if self.kind == "check_fails" and self.reason:
            return "failure", "{check} did not start: {reason}"
        if self.kind == "check_fails" and self.names:
            return "failure", "{check} has findings that {base} does not have: {names}"
        if self.kind == "check_excused" and self.reason:
            return "warning", "{check} fails here and on {base}, and may hide new findings: {reason}"
        if self.kind == "check_excused" and self.total:
            return "note", "{check} fails here and on {base}, with no new finding ({total} old)"
        if self.kind == "check_excused" and self.count:
            return "note", "{check}: {number} {tests_pass}{skipped}, and {count} {fails} as on {base}"
        if self.kind == "old_failures" and self.reason:
            return "note", f"{WORDS[self.kind][1]}. {{reason}}"
        if self.kind == "review_opinion" and self.reason:
            return "note", "An opinion{place}: {remark}. Its test shows nothing, since {why}"
        if self.kind == "gone_tests" and self.number:
            return "warning", "{tests} passed on {base} with more cases than now ({number} more)"
        if self.kind == "lines_not_run" and len(self.output.splitlines()) > self.count:  # stored by release 0.6
            return "warning", f"{WORDS[self.kind][1]}, and shorter stretches"
        has_report = self.tests or (self.kind == "check_passes" and self.number)
        if has_report and self.kind in WORDS_WITH_REPORT:
            return WORDS_WITH_REPORT[self.kind]
        return WORDS[self.kind]


def with_review(report: Sequence[Finding], review: Sequence[Finding]) -> list[Finding]:
    """Join both. The test of a fixed regression is meant to pass on the base, so only the review speaks of it."""
    fixed = {finding.test_file: finding.tests for finding in review if finding.kind == "review_fixed"}
    findings = []
    for finding in report:
        if finding.kind not in ("passes_without_fix", "passes_either_way") or fixed.keys().isdisjoint(finding.paths):
            findings.append(finding)
        elif paths := [path for path in finding.paths if path not in fixed]:
            titles = {title for path in finding.paths for title in fixed.get(path, ())}
            tests = [test for test in finding.tests if title_of(test) not in titles] or finding.tests
            count = finding.count - len(finding.tests or finding.paths) + len(tests or paths)
            findings.append(replace(finding, paths=paths, tests=tests, count=count))
    return [*findings, *review]


def list_requirements(findings: Sequence[Finding]) -> list[RequirementResult]:
    return [finding.requirement for finding in findings if finding.requirement]


def title_of(test: str) -> str:
    """Return a test's name without its file, class or suite."""
    return test.rpartition("::")[2].rpartition(" > ")[2]


def is_unchecked(evidence: Sequence[Finding]) -> bool:
    """Whether no check could run, for want of a private registry."""
    verdicts = [finding for finding in evidence if finding.kind in VERDICTS]
    return bool(verdicts) and all(finding.closed_registries for finding in verdicts)


def fails_check(exit_code: int | None, evidence: Sequence[Finding]) -> bool:
    """Whether the stored outcome of a run is a failure or no verdict. Early releases have stored only the exit code."""
    if exit_code is None:
        return False
    kinds = {finding.kind for finding in evidence}
    return not kinds.isdisjoint(["check_fails", "no_verdict"]) or (exit_code != 0 and "check_excused" not in kinds)


def lacks_verdict(evidence: Sequence[Finding]) -> bool:
    """Whether the findings say that there is no verdict. Where the base simply fails too, they say that instead."""
    return any(finding.kind == "no_verdict" for finding in evidence)


def describe_outcome(exit_code: int | None, evidence: Sequence[Finding]) -> str:
    """Return the stored outcome of a run in a few words."""
    if exit_code is None:
        return "unchecked"
    if lacks_verdict(evidence):
        return "check gave no verdict"
    if fails_check(exit_code, evidence):
        return "check failed"
    return "check failed only in tests that fail on the base" if exit_code else "check passed"


def _first(names: Sequence[str]) -> list[str]:
    names = [name.encode(errors="replace").decode() for name in names[:MAX_PATHS]]
    return [name if len(name) <= MAX_NAME else f"{name[:MAX_NAME]}…" for name in names]


class Base(NamedTuple):
    """The commit that a change is compared with: where it forks from a branch, or the tip that it is merged into."""

    commit: str
    name: str
