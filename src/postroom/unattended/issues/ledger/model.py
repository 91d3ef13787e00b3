"""The rows of the ledger, and what the API makes of them."""

from collections.abc import Sequence
from dataclasses import dataclass
from enum import StrEnum, auto

from postroom.checking.findings import Finding
from postroom.core.fields import Time
from postroom.unattended.issues.pulls.model import OwnPull
from postroom.unattended.runners.model import read_findings

CONFIDENTIAL = "confidential"
"""The key of the hold on a private request."""
SECRET = "secret:"
"""Followed by the id of the todo whose commits have one."""
AUTO_MERGE = "auto-merge:"
"""Followed by the id of the todo whose push would be merged unread."""


def kind_of_hold(key: str) -> str:
    """Return a hold's key without its todo."""
    return key.partition(":")[0]


class WaitCause(StrEnum):
    """Why the work on an issue has not started."""

    BACKLOG = auto()
    OPEN_PULL_REQUESTS = auto()
    BLOCKERS = auto()
    COMPETING_PULL_REQUEST = auto()
    WRITE_ACCESS = auto()
    TURN = auto()
    BUDGET = auto()
    HOURLY_LIMIT = auto()
    USAGE_LIMIT = auto()
    DISK_FULL = auto()
    BROKEN_BASE = auto()
    RUNNER_PAUSED = auto()
    QUEUE_PAUSED = auto()
    MACHINE = auto()
    SLOT = auto()


@dataclass(frozen=True)
class LedgerEntry:
    """One row of the table `ledger_issues`."""

    subject: str
    source: str
    repository: str
    name: str
    title: str
    url: str
    updated_at: int
    branch: str | None
    """None until the first start. Empty for the runner's own name."""
    waiting_id: str | None
    waits_for: str
    """Why that todo has not started."""
    yielded_at: int | None
    """When it first waited for somebody else's pull request."""
    hold: str
    held_for: str
    """The key of the hold on its publication, and the reason."""
    released: str
    """The keys of the holds that a person has released."""
    tracker: str = ""
    """The source whose thread has asked for the work, if that is not the code host."""
    wait_cause: str | None = None
    """The `WaitCause` that `waits_for` describes."""


@dataclass
class Round:
    """One todo of an issue: the first request, a review, or a repair."""

    todo_id: str
    subject: str
    title: str
    state: str
    program: str
    runs: int
    tokens: int
    cost_usd: float | None
    check_command: str | None
    check_exit_code: int | None
    evidence: Sequence[Finding]
    created_at: Time
    unreported_usd: float | None = None

    def __post_init__(self) -> None:
        self.evidence = read_findings(self.evidence)


@dataclass(frozen=True, kw_only=True)
class IssueView:
    """An issue that has had work. Its title is untrusted."""

    name: str
    """As in `acme/shop#7`."""
    subject: str
    repository: str
    title: str
    url: str
    state: str
    """The words of the status comment."""
    waits_for: str
    is_held: bool
    """Whether its publication waits for a person to release it."""
    todo_id: str | None
    """The todo that the state is about, unless that is past its retention."""
    pull: OwnPull | None
    evidence: Sequence[Finding]
    """Of the last round that had any."""
    rounds: list[Round]
    cost_usd: float | None
    tokens: int
    updated_at: Time
    is_publishing: bool = False
    publication_failure: str = ""
    """Why its last publication was given up."""
    wait_cause: WaitCause | None = None
    """Why its next run has not started."""
    is_ready_for_review: bool = False
    """Whether its state says so, and it waits for nothing else."""
    unreported_usd: float | None = None
    """An estimate of what it has cost besides `cost_usd`."""
    budget_usd: float | None = None
    """The setting `issue_budget_usd`. A list of issues leaves this and `left_usd` out."""
    left_usd: float | None = None
    """What it may still spend before a person is asked."""


@dataclass(frozen=True, kw_only=True)
class Total:
    """What one program has achieved in one repository."""

    repository: str
    program: str
    merged: int
    closed: int
    """Pull requests that were closed without a merge."""
    time_to_merge_s: float | None
    """The mean time from opening a pull request to its merge."""
    cost_usd: float
    """Of all work, merged or not."""
    cost_per_merge_usd: float | None
    """Includes the estimate."""
    unreported_usd: float = 0
    """An estimate of what the work has cost besides `cost_usd`."""


@dataclass(frozen=True, kw_only=True)
class IssuePage:
    """One page of the list of issues, and the totals of all."""

    issues: list[IssueView]
    next_cursor: str | None
    totals: list[Total]
