"""One observation about a change. Its words are in `wording.py`."""

from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass, field, replace
from typing import Any, Literal, NamedTuple, get_args

from postroom.verify.evidence import wording

Kind = Literal[
    "merged", "clean_checkout", "check_passes", "check_fails", "check_excused", "base_passes", "base_fails", "flaky",
    "new_failures", "old_failures", "ignored_failures", "mended_tests", "gone_tests", "skipped_tests",
    "fails_without_fix", "unloaded_without_fix", "passes_without_fix",
    "old_tests_pass", "old_tests_fail", "old_tests_still_fail",
    "no_test_ran", "not_run", "uncovered", "no_tests", "only_tests", "ignored_files", "clean_checkout_fails",
    "report_unread", "base_unobserved", "new_tests_unobserved", "old_tests_unobserved",
    "deleted_tests", "removed_lines", "ci", "check_configuration", "dependencies", "new_files",
    "different_failures", "dropped_failures", "passes_either_way", "new_tests_pass", "new_tests_skipped",
    "lines_run", "single_lines_not_run", "lines_not_run", "lines_not_measured", "other_files_not_run",
    "inline_tests_changed", "suppressions", "new_dependencies", "setup_reused", "not_examined",
    "review_clean", "review_remarks", "review_unobserved",
    "review_reproduced", "review_example", "review_opinion", "review_unconfirmed", "review_fixed", "review_lapsed",
    "lines_partly_measured", "lines_on_import", "submodule_unpushed",
    "page_changed", "page_same", "page_new", "page_unobserved", "page_base_unobserved", "page_cut",
    "preview_failed", "preview_refused", "pages_pending", "merge_conflict", "merge_unobserved",
    "recipe_unproved", "recipe_outdated", "check_killed", "ci_checks_not_run",
    "no_test_seen", "rest_unobserved", "later_linters_unobserved", "linter_unclear", "linter_cut",
    "old_tests_not_compared",
]  # fmt: skip
Level = Literal["good", "failure", "warning", "note"]
VERDICTS = ("check_passes", "check_fails", "check_excused")
"""Each check has one finding of these kinds."""
PAGES = (
    "page_changed", "page_same", "page_new", "page_unobserved", "page_base_unobserved", "preview_failed",
    "pages_pending",
)  # fmt: skip
"""Each path that an agent has named for screenshots is in one finding of these kinds."""
REVIEWS = tuple(kind for kind in get_args(Kind) if kind.startswith("review_"))
FAILING_REVIEW_TESTS = ("review_reproduced", "review_example")
Omission = Literal["bottom", "side", "overflow", "frame", "loading"]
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
    """What the author says about a remark. Untrusted."""
    is_earlier: bool = False
    """Whether the remark was made about an earlier version of the change."""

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
        return "note" if self.is_minor else wording.level_and_template(self)[0]

    @property
    def place(self) -> str:
        """The file and line of a remark."""
        path = "".join(self.paths)
        return f"{path}:{self.line}" if path and self.line else path

    def describe(self, literal: Callable[[str], str] = str, prose: Callable[[str], str] = str) -> str:
        """Return a sentence without its full stop. `literal` sets untrusted names apart, and `prose` gets remarks."""
        return wording.describe(self, literal, prose)

    def describe_test(self, literal: Callable[[str], str] = str) -> str:
        """Say what Postroom has seen a reviewer's failing test do."""
        return wording.describe_test(self, literal)


def with_review(report: Sequence[Finding], review: Sequence[Finding]) -> list[Finding]:
    """Join both. The test of a fixed regression is meant to pass on the base, so that is no warning."""
    fixed = {finding.test_file for finding in review if finding.kind == "review_fixed"}
    findings = []
    for finding in report:
        is_expected = finding.kind == "passes_without_fix" and finding.paths and fixed.issuperset(finding.paths)
        findings.append(replace(finding, kind="passes_either_way") if is_expected else finding)
    return [*findings, *review]


def fails_check(exit_code: int | None, evidence: Sequence[Finding]) -> bool:
    """Whether a check has failed, other than in tests that are excused since they fail on the base too."""
    kinds = {finding.kind for finding in evidence}
    return bool(exit_code) and ("check_fails" in kinds or "check_excused" not in kinds)


def _first(names: Sequence[str]) -> list[str]:
    names = [name.encode(errors="replace").decode() for name in names[:MAX_PATHS]]
    return [name if len(name) <= MAX_NAME else f"{name[:MAX_NAME]}…" for name in names]


class Base(NamedTuple):
    """The commit that a change is compared with: where it forks from a branch, or the tip that it is merged into."""

    commit: str
    name: str
