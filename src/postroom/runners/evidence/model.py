"""One observation about a change, and its words."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from typing import Literal

Kind = Literal[
    "base_passes", "base_fails", "flaky",
    "fails_without_fix", "passes_without_fix", "old_tests_pass", "old_tests_fail", "no_tests", "only_tests",
    "base_unobserved", "new_tests_unobserved", "old_tests_unobserved",
    "deleted_tests", "ci", "check_configuration", "dependencies", "new_files",
    "review_clean", "review_remarks", "review_unobserved",
]  # fmt: skip
Level = Literal["good", "warning", "note"]
MAX_PATHS = 50
SHOWN_PATHS = 5
_WORDS: dict[Kind, tuple[Level, str]] = {
    "base_passes": ("good", "The check passes on the base"),
    "base_fails": ("note", "The check fails on the base"),
    "flaky": ("warning", "The check failed and then passed on the same files"),
    "fails_without_fix": ("good", "The new tests fail without the fix ({paths})"),
    "passes_without_fix": ("warning", "The new tests also pass without the fix ({paths})"),
    "old_tests_pass": ("good", "The previous version of {paths} still passes"),
    "old_tests_fail": ("warning", "The previous version of {paths} fails on this change"),
    "no_tests": ("note", "No test file has changed; tests inside source files cannot be told apart"),
    "only_tests": ("warning", "Only tests have changed ({paths})"),
    "base_unobserved": ("note", "The check has no result on the base: {reason}"),
    "new_tests_unobserved": ("note", "It is not known whether the new tests fail without the fix: {reason}"),
    "old_tests_unobserved": ("note", "It is not known whether the previous version of {paths} passes: {reason}"),
    "deleted_tests": ("warning", "Deletes {paths}"),
    "ci": ("warning", "Changes CI ({paths})"),
    "check_configuration": ("warning", "Changes what may configure the check ({paths})"),
    "dependencies": ("warning", "Changes what may declare dependencies ({paths})"),
    "new_files": ("note", "Adds {paths}"),
    "review_clean": ("good", "A second agent has reviewed the change, and has no remarks"),
    "review_remarks": ("warning", "A second agent has reviewed the change, and has remarks"),
    "review_unobserved": ("note", "The review by a second agent has no result: {reason}"),
}


@dataclass(frozen=True)
class Finding:
    kind: Kind
    paths: list[str] = field(default_factory=list)
    """The first 50 of the files concerned."""
    count: int = 0
    """How many files are concerned."""
    output: str = ""
    """The end of a failed check's output, or the reviewer's remarks. Untrusted."""
    reason: str = ""
    """Why there is no result."""

    @classmethod
    def about(cls, kind: Kind, paths: Sequence[str], *, output: str = "", reason: str = "") -> "Finding":
        names = [path.encode(errors="replace").decode() for path in sorted(paths)[:MAX_PATHS]]
        return cls(kind, names, len(paths), output, reason)

    @property
    def level(self) -> Level:
        return _WORDS[self.kind][0]

    def describe(self, literal: Callable[[str], str] = str) -> str:
        """Return a sentence without its full stop. `literal` sets untrusted text apart."""
        shown = self.paths[:SHOWN_PATHS]
        rest = f" and {self.count - len(shown):,} more" if self.count > len(shown) else ""
        paths = ", ".join(map(literal, shown)) + rest
        return _WORDS[self.kind][1].format(paths=paths, reason=self.reason and literal(self.reason))
