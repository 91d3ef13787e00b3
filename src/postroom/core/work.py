"""Where an agent has left a todo's work, and what its check has shown."""

import json
import re
from collections.abc import Mapping
from dataclasses import asdict, dataclass, field, fields
from typing import Any, Literal, NamedTuple, Self

from postroom.core.requirement_results import RequirementResult
from postroom.core.text import printable, some_of

Verdict = Literal["checking", "failed", "incomplete", "passed", "old_failures", "unchanged", "unchecked", "by_hand"]
LABELS: dict[Verdict, str] = {
    "checking": "checking",
    "failed": "sent back",
    "incomplete": "lacks earlier work",
    "passed": "checked",
    "old_failures": "no new failures",
    "unchanged": "changed nothing",
    "unchecked": "not checked",
    "by_hand": "completed by hand",
}
"""What screens say for a verdict. Only `passed` is green."""
_COMMIT = re.compile(r"[0-9a-f]{40}|[0-9a-f]{64}")


@dataclass(frozen=True, kw_only=True)
class Checkout:
    """A folder in git, and its HEAD."""

    directory: str | None = None
    repository: str | None = None
    branch: str | None = None
    commit: str | None = None

    def __post_init__(self) -> None:
        require_whole_id("commit", self.commit)


@dataclass(frozen=True, kw_only=True)
class SuiteCounts:
    """The test counts of a check that has shown no new failure."""

    passed: int = 0
    """0 if only the command's exit code was seen."""
    new: int = 0
    """How many of the passed tests are not in `base`."""
    base: str = ""
    """The name of the commit with which the results were compared."""
    has_old_failures: bool = False
    failing: int = 0
    """How many test functions fail as on `base`. A linter's old findings are not counted."""
    failing_names: list[str] = field(default_factory=list)
    """The first 50 of them."""
    has_many_failures: bool = False
    """More than three tests fail, and more than a tenth of the suite."""

    def describe(self) -> str:
        """Return one or two sentences."""
        sentences = []
        if self.passed:
            passed = "1 test passes" if self.passed == 1 else f"{self.passed:,} tests pass"
            sentences.append(f"{passed}, {self.new:,} of them new." if self.new and self.passed > 1 else f"{passed}.")
        if self.has_old_failures:
            sentences.append(f"{self.describe_failures()}.")
        return " ".join(sentences) or "The check passes."

    def describe_failures(self) -> str:
        if not self.failing:
            return f"The check fails as on {self.base}, with nothing new"
        tests = "1 test fails" if self.failing == 1 else f"{self.failing:,} tests fail"
        return f"{tests} as on {self.base}: {some_of(self.failing_names, total=self.failing)}"


@dataclass(frozen=True, kw_only=True)
class Work(Checkout):
    """What a todo hands over."""

    agent: str
    verdict: Verdict
    summary: str = ""
    """What the check has shown, or why there was none."""
    warnings: list[str] = field(default_factory=list)
    check: str | None = None
    """The agent's check command, if it has one."""
    is_sandboxed: bool | None = None
    """Whether the check runs in Postroom's sandbox. None if that was not recorded."""
    clone: str | None = None
    """The main folder of the clone, which outlasts a worktree."""
    is_uncommitted: bool = False
    """Postroom has made `commit` from uncommitted files, so it is not on `branch`."""
    is_tested: bool = False
    """The check passes on `commit`, which has the work of all predecessors."""
    tests: SuiteCounts | None = None
    """Set if `is_tested` is true, or is false only because of old failures."""
    subfolder: str = ""
    """Where the check has run, if not in the repository's root."""
    base: str | None = None
    """A commit of the files without this todo's own change."""
    is_whole_plan: bool = False
    """The report is about all changes since the plan's start, and not only about those of this last step."""
    lasting_warnings: list[str] = field(default_factory=list)
    """The warnings that the check of a later step cannot clear, such as that earlier work was dropped."""
    dropped: list[str] = field(default_factory=list)
    """The ids of the earlier steps whose work the agent has merged, and then removed entirely on purpose."""
    test_reasons: dict[str, str] = field(default_factory=dict)
    """Why tests were removed, skipped or changed, so that later steps are not asked about them again."""
    requirements: list[RequirementResult] = field(default_factory=list)
    """The todo's requirements, with their tests."""
    run_id: str | None = None
    """The run that has done the work, if a runner has done it."""
    has_foreign_code: bool = False
    """Whether `commit` has code from a fork."""
    unapproved: list[str] = field(default_factory=list)
    """The ids of the todos that a person has to approve before a check in a terminal gets `commit`."""

    def __post_init__(self) -> None:
        super().__post_init__()
        require_whole_id("base", self.base)

    @classmethod
    def load(cls, stored: str | None) -> Self | None:
        return cls.from_json(json.loads(stored)) if stored else None

    @classmethod
    def from_json(cls, values: Mapping[str, Any]) -> Self:
        """Read a response. A later daemon may send further fields."""
        known = select_fields(cls, values)
        if known.get("tests"):
            known["tests"] = SuiteCounts(**select_fields(SuiteCounts, known["tests"]))
        known["requirements"] = list(map(RequirementResult.from_json, known.get("requirements", ())))
        return cls(**known)

    def dump(self) -> str:
        return json.dumps(asdict(self))

    @property
    def has_seen_predecessors(self) -> bool:
        """Whether its check has looked for the work of all earlier steps, and whatever it lacks of that is settled."""
        return self.base is not None and self.verdict not in ("incomplete", "by_hand")

    @property
    def _verdict_label(self) -> str:
        """A check that has not worked must not look like an agent without one."""
        if self.verdict == "unchecked" and self.check:
            return "could not be checked"
        if self.verdict == "failed" and self.run_id:  # the run has ended with a draft pull request
            return "fails its check"
        return LABELS[self.verdict]

    @property
    def short_label(self) -> str:
        """The verdict, and the number of its warnings."""
        label = self._verdict_label
        if self.warnings:
            label += f", {len(self.warnings)} warning{'s' if len(self.warnings) > 1 else ''}"
        return label

    @property
    def label(self) -> str:
        return f"{self.short_label}, uncommitted" if self.is_uncommitted else self.short_label

    @property
    def is_green(self) -> bool:
        return self.verdict == "passed" and not self.warnings

    @property
    def headline(self) -> str:
        """The verdict with its reason."""
        label = self._verdict_label
        return f"{label}: {self.summary}" if self.summary else label

    @property
    def revision(self) -> str:
        """The commit and its branch, or "" if they are not known."""
        if not self.commit:
            return ""
        if self.is_uncommitted:
            return f"uncommitted files of {self.branch or 'a detached HEAD'}, kept as {self.commit[:12]}"
        return f"{self.branch} at {self.commit[:12]}" if self.branch else self.commit[:12]

    @property
    def confinement(self) -> str:
        """Where the check has run, or "" if none has."""
        if not self.check or self.is_sandboxed is None or self.verdict not in ("passed", "old_failures", "failed"):
            return ""
        return "in the sandbox" if self.is_sandboxed else "without the sandbox"

    def list_warnings_beside(self, last: "Work") -> list[str]:
        """Return the warnings that still hold, given the work of the plan's last step."""
        has_reason_for_lack = last.verdict == "incomplete" and self.dropped
        is_superseded = last.is_whole_plan and self is not last and not has_reason_for_lack
        return self.lasting_warnings if is_superseded else self.warnings

    def describe(self) -> str:
        """Return the verdict, each warning and the place, for a message."""
        lines = [f"Verdict: {self.headline}", *(f"⚠️ {warning}" for warning in self.warnings)]
        if self.confinement:
            lines.append(f"The check ran {self.confinement}.")
        if self.commit:
            lines.append(f"Work of {self.agent}: {self.revision}, in {self.directory}")
        return printable("\n".join(lines))


def command_to_merge(commits: list[str]) -> str:
    """One merge of several commits would give up at a conflict. `--ff` overrides a user's `merge.ff = only`."""
    return " && ".join(f"git merge --ff --no-edit {commit[:12]}" for commit in dict.fromkeys(commits))


def command_to_approve(todo_ids: list[str]) -> str:
    return " && ".join(f"postroom todo approve {id}" for id in todo_ids)


def require_whole_id(name: str, commit: str | None) -> None:
    """An id becomes part of commands."""
    if commit is not None and not _COMMIT.fullmatch(commit):
        raise ValueError(f"{name} must be the whole id of a commit")


def select_fields(kind: type, values: Mapping[str, Any]) -> dict[str, Any]:
    """Return the values for which a dataclass has fields."""
    return {member.name: values[member.name] for member in fields(kind) if member.name in values}


class Tip(NamedTuple):
    """Where the branch of some work is now."""

    commit: str
    has_checked_files: bool
