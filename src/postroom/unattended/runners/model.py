"""The stored records of runners: runs, pauses and daily costs."""

import json
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from pathlib import PurePath
from typing import Annotated, Literal

from pydantic import Field

from postroom.checking.findings import Finding, fails_check, lacks_verdict
from postroom.core.fields import Time, to_datetime
from postroom.unattended.runners.progress import Review

Phase = Literal["prepare", "setup", "agent", "verify", "person", "check", "save", "evidence", "review"]
RunnerStatus = Literal["idle", "running", "paused", "broken"]
PauseCause = Literal[
    "usage_limit", "login", "outage", "configuration", "disk_full", "failures", "rate_limit", "budget", "broken_base"
]  # fmt: skip
WorkState = Literal["local", "pushed", "abandoned"]
TAKE = "take"
"""The claim key of a todo that a person has taken over, and the kind of one that was made for that."""


def read_findings(stored: str | Sequence[Finding]) -> Sequence[Finding]:
    return [Finding(**values) for values in json.loads(stored)] if isinstance(stored, str) else stored


def _read_review(stored: str | Review | None) -> Review | None:
    return Review.of(json.loads(stored)) if isinstance(stored, str) else stored


def _read_texts(stored: str | Sequence[str]) -> Sequence[str]:
    return json.loads(stored) if isinstance(stored, str) else stored


@dataclass
class Run:
    """One start of a runner for a todo. `summary` and `note` may quote the agent; Postroom observed the rest."""

    id: str
    runner: str
    agent: str
    todo_id: str
    lease_id: Annotated[str, Field(exclude=True)]
    started_at: Time
    ended_at: Time | None
    outcome: str | None
    """done, failed, released, asked, stopped or expired."""
    note: str
    """The summary if the run is done, otherwise the reason or the question."""
    branch: str | None
    """The branch that has `commit`. None if the subject has no work beyond the base."""
    session: str | None
    """The program's conversation, which `postroom take` opens."""
    subject: str | None = None
    """Runs with the same subject share a branch and a conversation."""
    program: str | None = None
    repository: str | None = None
    """The repository's path on the machine of the run."""
    workspace: str | None = None
    """The folder that the run works in. It is removed when the run ends, unless the runner reuses it."""
    base: str | None = None
    phase: Phase | None = None
    """The current step, until the run ends."""
    summary: str = ""
    """What the agent said about its work."""
    base_commit: str | None = None
    commit: str | None = None
    changed: bool = False
    """Whether the agent added to the branch in this run."""
    other_branches: Sequence[str] = ()
    """Further branches with work of this run."""
    check_command: str | None = None
    check_exit_code: int | None = None
    """None if no check has finished on `commit`."""
    check_output: str | None = None
    """The end of the last check's output."""
    rounds: int = 0
    """How many turns the agent has had."""
    warnings: Sequence[str] = ()
    input_tokens: int = 0
    """Includes the cached tokens."""
    cached_tokens: int = 0
    output_tokens: int = 0
    cost_usd: float | None = None
    """What the program has reported, or None."""
    stopped_by: str | None = None
    refusals: Sequence[str] = ()
    """The tool calls that the agent was denied, and the hosts that the sandbox refused."""
    evidence: Sequence[Finding] = ()
    """What the checks show about `commit`, in comparison with the base."""
    protocol: str | None = None
    """`acp` or `stdin`, unless the program has an adapter of its own."""
    taken_by: str | None = None
    """The person who has worked in the agent's place, with `postroom take`."""
    has_foreign_code: bool = False
    """Whether the branch has code from a fork."""
    is_review: bool = False
    """Whether the run reviews `commit`. It saves no work, and shares no conversation with its subject's other runs."""
    daemon: str | None = None
    """The id of the daemon that has started it. None before release 0.6."""
    machine: str | None = None
    """The name of that daemon's machine."""
    work_state: WorkState = "local"
    """`abandoned` if another machine has taken the subject over before this run's commits were pushed."""
    budget_usd: float | None = None
    """What it may spend of its issue's budget and the day's. No other run gets that meanwhile."""
    unreported_usd: float | None = None
    """An estimate of what it has spent besides `cost_usd`, in turns that are running or were cut off."""
    review: Annotated[Review | None, Field(exclude=True)] = None
    """Lets a later run go on from this one's review, even if this one was interrupted."""
    title: str = ""
    """Not a column: the title of its todo."""

    def __post_init__(self) -> None:
        self.changed = bool(self.changed)  # SQLite returns a number
        self.has_foreign_code = bool(self.has_foreign_code)
        self.is_review = bool(self.is_review)
        self.other_branches = _read_texts(self.other_branches)
        self.warnings = _read_texts(self.warnings)
        self.refusals = _read_texts(self.refusals)
        self.evidence = read_findings(self.evidence)
        self.review = _read_review(self.review)

    @property
    def fails_check(self) -> bool:
        return fails_check(self.check_exit_code, self.evidence)

    @property
    def lacks_verdict(self) -> bool:
        return lacks_verdict(self.evidence)

    @property
    def place(self) -> str:
        """Its machine, in words for another machine's messages."""
        return f"the machine {self.machine}" if self.machine else "another machine"

    def is_available_to(self, daemon: str) -> bool:
        """Return whether a daemon has this run's commits and conversation, and may go on with them."""
        return self.daemon in (None, daemon) and self.work_state != "abandoned"

    def is_missing_at(self, daemon: str) -> bool:
        """Return whether a daemon's next run would start without this run's work, for all that is known."""
        return self.work_state != "pushed" and not self.is_available_to(daemon)


def list_authors(runs: Sequence[Run]) -> list[str]:
    """Name the programs that have changed or finished something, oldest first. `runs` are newest first."""
    worked = [
        run for run in reversed(runs) if run is runs[0] or run.changed or (run.outcome == "done" and not run.is_review)
    ]
    return list(dict.fromkeys(PurePath(run.program or "").name for run in worked if not run.taken_by))


@dataclass(frozen=True, kw_only=True)
class Pause:
    """Why a runner starts nothing, and until when."""

    cause: PauseCause
    reason: str
    started_at: Time | None
    ends_at: Time

    @property
    def until(self) -> str:
        if self.cause == "broken_base":
            return "its base is repaired"
        return f"{to_datetime(self.ends_at):%Y-%m-%d %H:%M} UTC"


@dataclass(frozen=True, kw_only=True)
class ProgramCost:
    """A program's share of a day. The runs that are neither done nor failed were released, stopped or asked."""

    program: str
    """Empty for the days before release 0.4."""
    runs: int
    done: int
    failed: int
    input_tokens: int
    cached_tokens: int
    output_tokens: int
    cost_usd: float | None
    unreported_usd: float | None = None


@dataclass(frozen=True, kw_only=True)
class DailyCost:
    """What one runner used on one UTC day."""

    runner: str
    day: date
    runs: int
    input_tokens: int
    cached_tokens: int
    output_tokens: int
    cost_usd: float | None
    programs: Sequence[ProgramCost] = ()
    unreported_usd: float | None = None
    """An estimate of what it has spent besides `cost_usd`. Budgets count both."""
    shared_budget_usd: float | None = None
    """The top-level `daily_budget_usd`. This and the following fields are only set for today."""
    left_usd: float | None = None
    """What is left of that budget, or of the runner's own if that is less."""
    budget_tokens: int | None = None
    """The runner's `daily_budget_tokens`, or its default if a program has reported no cost."""
    left_tokens: int | None = None
