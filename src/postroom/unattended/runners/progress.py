"""What a supervisor and the daemon tell each other during a run. Like `job.py`, it loads no large library."""

from dataclasses import dataclass, field
from typing import Any, Literal

from postroom.checking.findings import Finding

Ending = Literal["done", "failed", "released", "asked"]
ClaimState = Literal["claimed", "done", "lost"]
MAX_COUNT = 10**12
"""The daemon refuses a report with more tokens or dollars."""


@dataclass(frozen=True, kw_only=True)
class Review:
    """How far the runner's `reviewer` has read a subject's work, and what has come of its remarks."""

    commit: str = ""
    """The last one that it has reviewed to the end."""
    findings: list[Finding] = field(default_factory=list)
    tested_tree: str = ""
    """The tree on which the tests of the findings have last run."""

    @classmethod
    def of(cls, values: dict[str, Any]) -> "Review":
        findings = [Finding(**finding) for finding in values.get("findings", ())]
        return cls(**values | {"findings": findings})


@dataclass(kw_only=True)
class Observations:
    """What a supervisor has seen so far. The daemon validates this as `Progress`."""

    phase: str | None = "prepare"
    session: str | None = None
    summary: str = ""
    branch: str | None = None
    base_commit: str | None = None
    commit: str | None = None
    changed: bool = False
    other_branches: list[str] = field(default_factory=list)
    check_command: str | None = None
    check_exit_code: int | None = None
    check_output: str | None = None
    rounds: int = 0
    warnings: list[str] = field(default_factory=list)
    refusals: list[str] = field(default_factory=list)
    rejections: list[str] = field(default_factory=list)
    evidence: list[Finding] = field(default_factory=list)
    review: Review | None = None
    input_tokens: int = 0
    cached_tokens: int = 0
    output_tokens: int = 0
    cost_usd: float | None = None
    unreported_usd: float | None = None


@dataclass(frozen=True, kw_only=True)
class Directive:
    """The daemon's answer to a supervisor's heartbeat."""

    claim: ClaimState
    proposals: int = 0
    """How many outcomes the agent has proposed. The other fields describe the last one."""
    outcome: Ending | None = None
    note: str = ""
    retry: bool = True
    screenshots: list[str] | None = None
    tests: dict[str, list[str]] | None = None
    remarks: list[dict[str, Any]] | None = None
    """The fields of those remarks of a review that have a test."""


def base_holder_of(runner: str) -> str:
    """Name the pause for a runner's broken base, which lasts beside its other pauses."""
    return f"{runner} base"
