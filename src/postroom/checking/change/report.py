"""The report on a change. The terminal, JSON and Markdown are renderings of it."""

from dataclasses import asdict, dataclass, field
from typing import Any

from postroom.checking.coverage.model import FileLines
from postroom.checking.evidence.accounts import NewStatus, OldStatus
from postroom.checking.evidence.files import FileEntry
from postroom.checking.findings import Base, Finding
from postroom.checking.outcome import Cause, Outcome
from postroom.checking.reporting.markdown import render_markdown
from postroom.checking.reporting.text import render_text
from postroom.core.text import printable


@dataclass(frozen=True, kw_only=True)
class TestEntry:
    """A test function in a check's report on the change, or on the base."""

    check: str
    file: str
    name: str
    new: NewStatus | None
    """None unless the change adds or edits it."""
    old: OldStatus | None
    """None unless the base has it."""


@dataclass(frozen=True, kw_only=True)
class RunEntry:
    """One check on one tree. Its result may be a stored one."""

    check: str
    tree: str
    reason: str
    files: list[str]
    """The test files to which it was narrowed, if any."""
    outcome: str
    is_repeated: bool

    def describe(self) -> str:
        line = f"{' '.join(self.check.split())} on {self.tree}, {self.reason}: {self.outcome}"
        return f"{line} (repeated after a failure)" if self.is_repeated else line


@dataclass(frozen=True, kw_only=True)
class ChangeReport:
    """What was observed about a change, and what was not."""

    commit: str
    base: Base
    has_passed: bool
    """Whether the outcome is a pass, or only old failures."""
    lines: list[FileLines]
    tests: list[TestEntry]
    test_files: list[FileEntry]
    findings: list[Finding]
    """The verdicts, a summary of the three lists above, and what the diff shows. A run stores only these."""
    explanation: str
    """Why the checks fail or give no verdict, for the author of the change. Empty if they pass."""
    outcome: Outcome = Outcome.PASSED
    obstacle: str = ""
    """Why there is no verdict. Empty with any other outcome."""
    cause: Cause | None = None
    """The kind of that obstacle."""
    runs: list[RunEntry] = field(default_factory=list)

    @property
    def has_warnings(self) -> bool:
        return any(finding.level == "warning" for finding in self.findings)

    def to_json(self) -> dict[str, Any]:
        findings = [asdict(finding) | {"level": finding.level, "text": finding.describe()} for finding in self.findings]
        return asdict(self) | {"base": self.base._asdict(), "findings": findings, "has_warnings": self.has_warnings}

    def to_markdown(self) -> str:
        return render_markdown(self.findings, commit=self.commit)

    def to_text(self, verbose: bool = False) -> str:
        report = render_text(self.findings, commit=self.commit[:7], verbose=verbose)
        if not verbose:
            return report
        return printable(
            "\n    ".join([f"{report}\n\nThe runs, stored or new:", *(run.describe() for run in self.runs)])
        )
