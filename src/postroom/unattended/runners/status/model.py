"""What the status shows of runners and their programs."""

from collections.abc import Sequence
from dataclasses import dataclass

from postroom.unattended.runners.configuration.gaps import Gap
from postroom.unattended.runners.model import Pause, RunnerStatus


@dataclass(frozen=True, kw_only=True)
class ProgramView:
    """A runner's program, or one of its fallbacks."""

    program: str
    label: str
    """Its name, and its number if it is a fallback."""
    account: str
    """Who pays, in words."""
    permissions: str
    pause: Pause | None
    fault: str | None
    unasked_key: str | None
    """An exported variable that the settings do not name, and whose API key replaces a subscription."""


@dataclass
class RunnerView:
    """One agent of a runner."""

    name: str
    program: str
    queues: list[str]
    state: str
    """`status` and its reason, as a phrase that follows the name."""
    permissions: str
    runner: str = ""
    status: RunnerStatus = "idle"
    run_id: str | None = None
    pause: Pause | None = None
    fault: str | None = None
    """What a broken runner lacks, such as its program."""
    failed_trial: str | None = None
    """Why the last trial of its setup and check failed."""
    gaps: Sequence[Gap] = ()
    daily_budget_usd: float | None = None
    daily_budget_tokens: int | None = None
    idle_workspaces: int = 0
    disk_bytes: int = 0
    """The size of the runner's idle workspaces and package caches, as measured after its last run."""
    disk_limit_bytes: int = 0
    programs: Sequence[ProgramView] = ()
    repository: str = ""
    """Its clone's path on the daemon's machine."""
    publish_to: str = ""
    waits_for_slot: bool = False
    """Whether it is idle while other work takes up the machine's `at_once`, or the rest of the day's budget."""


@dataclass(frozen=True, kw_only=True)
class Unroutable:
    """Waiting todos about a repository that none of their queue's runners has."""

    queue: str
    repository: str
    count: int
    since: int
