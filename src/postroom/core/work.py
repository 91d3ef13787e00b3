"""Where an agent in a terminal has left a todo's work, and what its check has shown."""

import json
import re
from collections.abc import Mapping
from dataclasses import asdict, dataclass, field, fields
from typing import Any, Literal, Self

from postroom.core.text import printable

Verdict = Literal["checking", "failed", "incomplete", "passed", "old_failures", "unchanged", "unchecked", "by_hand"]
LABELS: dict[Verdict, str] = {
    "checking": "checking",
    "failed": "sent back",
    "incomplete": "lacks earlier work",
    "passed": "checked",
    "old_failures": "tests still fail",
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
        if self.commit is not None and not _COMMIT.fullmatch(self.commit):  # it becomes part of commands
            raise ValueError("commit must be the whole id of a commit")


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
    clone: str | None = None
    """The main folder of the clone, which outlasts a worktree."""
    is_uncommitted: bool = False
    """Postroom has made `commit` of the folder's files, so `branch` lacks it."""
    is_tested: bool = False
    """The check passes on `commit`, which has the work of all predecessors."""

    @classmethod
    def load(cls, stored: str | None) -> Self | None:
        return cls(**json.loads(stored)) if stored else None

    @classmethod
    def from_json(cls, values: Mapping[str, Any]) -> Self:
        """Read a response. A later daemon may send further fields."""
        return cls(**{each.name: values[each.name] for each in fields(cls) if each.name in values})

    def dump(self) -> str:
        return json.dumps(asdict(self))

    @property
    def _verdict_label(self) -> str:
        """A check that has not worked must not look like an agent without one."""
        if self.verdict == "unchecked" and self.check:
            return "could not be checked"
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

    def describe(self) -> str:
        """Return the verdict, each warning and the place, for a message."""
        lines = [f"Verdict: {self.headline}", *(f"⚠️ {warning}" for warning in self.warnings)]
        if self.commit:
            lines.append(f"Work of {self.agent}: {self.revision}, in {self.directory}")
        return printable("\n".join(lines))


def command_to_merge(commits: list[str]) -> str:
    """One merge of several commits would give up at a conflict. `--ff` overrides a user's `merge.ff = only`."""
    return " && ".join(f"git merge --ff --no-edit {commit[:12]}" for commit in dict.fromkeys(commits))
