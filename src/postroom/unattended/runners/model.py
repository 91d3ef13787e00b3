"""Runs, runners, their costs, and what supervisors report."""

import json
from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import date
from pathlib import PurePath
from typing import Annotated, Literal, NamedTuple

from pydantic import ConfigDict, Field

from postroom.checking.findings import Finding, fails_check, lacks_verdict
from postroom.core.checklist import Checklist
from postroom.core.fields import Input, Note, Time, to_datetime
from postroom.core.work import Work
from postroom.forges.model import Attachment
from postroom.unattended.runners.configuration.gaps import Gap
from postroom.unattended.runners.job import section_key
from postroom.unattended.runners.progress import MAX_COUNT, Review

Phase = Literal["prepare", "setup", "agent", "verify", "person", "check", "save", "evidence", "review"]
RunnerStatus = Literal["idle", "running", "paused", "broken"]
PauseCause = Literal[
    "usage_limit", "login", "outage", "configuration", "disk_full", "failures", "rate_limit", "budget", "broken_base"
]  # fmt: skip
WorkState = Literal["local", "pushed", "abandoned"]
PlanRequest = Literal["own", "any"]
"""Whether a todo needs a plan of its own, or any approved plan of its subject will do."""
TAKE = "take"
"""The claim key of a todo that a person has taken over, and the kind of one that was made for that."""
Count = Annotated[int, Field(ge=0, le=MAX_COUNT)]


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


@dataclass(frozen=True, kw_only=True)
class Unroutable:
    """Waiting todos about a repository that none of their queue's runners has."""

    queue: str
    repository: str
    count: int
    since: int


class Section(NamedTuple):
    """A piece of a task. A conversation gets each one once."""

    text: str
    identity: str = ""
    """Stands for the text in that comparison, if the same thing can be worded differently."""

    @property
    def key(self) -> str:
        return section_key(self.identity or self.text)


@dataclass(frozen=True, kw_only=True)
class StartDecision:
    """The answer of `Runners.before_start`."""

    veto: str | None = None
    """Why the run must not start. The todo is cancelled, unless `retry_in_s` is set."""
    retry_in_s: float | None = None
    """Releases a vetoed todo for this long, without using an attempt."""
    merge: Sequence[str] = ()
    """Revisions to merge into the branch first. The agent resolves conflicts."""
    fetch_variables: dict[str, str] = field(default_factory=dict, repr=False)
    """Credentials for `git fetch`, which only the supervisor gets."""
    task: str = ""
    """The todo's request, as Markdown."""
    context: Sequence[Section] = ()
    """What follows it, such as the issue and its comments."""
    checklist: Checklist | None = None
    """That of its issue, as it is now."""
    guidance: str = ""
    """Postroom's own words about this todo, such as what the result will be used for."""
    images: Sequence[Attachment] = field(default=(), repr=False)
    may_decline: bool = False
    """Whether ending without a change or a report counts as done."""
    may_answer: bool = False
    """Whether a run that has nothing to publish is done even if the checks fail."""
    their_commit: str = ""
    """The head of the pull request that the run is about, if that is somebody else's work."""
    must_pass: bool = True
    """False if the failures of `their_commit` are the agent's to fix only where the request's text says so."""
    is_review: bool = False
    """Whether the run only reads `their_commit`."""
    published: Sequence[str] = ()
    """The commits that have been the head of the subject's branch on the forge."""
    is_merged: bool = False
    """Whether the subject's last pull request was merged."""
    publishes: bool = False
    """Whether the work will be pushed, and become a pull request."""
    pull_description: str = ""
    """That of our open pull request, without the evidence."""
    branch: str = ""
    """The subject's branch, if it has a name of its own."""
    counterpart: str = ""
    """A person's branch on the forge that the run continues. The run's own branch then stays private."""
    target: str = ""
    """The revision that the pull request is meant for, if that may be another than the runner's base."""
    target_name: str = ""
    """Its branch on the forge."""
    has_foreign_code: bool = False
    """Whether the branch has commits from a fork, which must get no secrets and leave nothing for other runs."""
    accepts_broken_base: bool = False
    """Whether a person wants the work done although the base is broken."""
    further_replies: Sequence[str] = ()
    """The comments that have followed the todo's last question, besides its answer."""
    plan_request: PlanRequest | None = None
    """What the issue's label asks for. The gates fill in the remaining fields."""
    is_planning: bool = False
    """Whether the run ends with a plan for a person to approve, and never finishes its todo."""
    approved_plan: Section | None = None
    budget_usd: float | None = None
    """What is left of its issue's budget, or its share of the day's if that is less."""


class Progress(Input):
    """What a supervisor has observed so far. The fields are those of a run."""

    phase: Phase | None = None
    session: Note | None = None
    summary: Note = ""
    branch: Note | None = None
    base_commit: Note | None = None
    commit: Note | None = None
    changed: bool = False
    other_branches: tuple[Note, ...] = ()
    check_command: Note | None = None
    check_exit_code: Annotated[int, Field(ge=-255, le=255)] | None = None
    check_output: Note | None = None
    rounds: Annotated[int, Field(ge=0, le=1000)] = 0
    warnings: tuple[Note, ...] = ()
    refusals: tuple[Note, ...] = ()
    rejections: tuple[Note, ...] = ()
    """Why the work was sent back, each time. These are stored with the todo."""
    evidence: tuple[Finding, ...] = ()
    review: Review | None = None
    input_tokens: Count = 0
    cached_tokens: Count = 0
    output_tokens: Count = 0
    cost_usd: Annotated[float, Field(ge=0, le=MAX_COUNT)] | None = None
    unreported_usd: Annotated[float, Field(ge=0, le=MAX_COUNT)] | None = None


class TakeRequest(Input):
    """Where `postroom take` waits for the supervisor."""

    socket: Annotated[str, Field(pattern=r"^take-[0-9a-f]{8}$", description="A socket in the daemon's data folder.")]


class PauseRequest(Input):
    """Trouble that would hit any todo. `resets_at` is in Unix seconds."""

    cause: PauseCause
    reason: Note
    resets_at: float | None = None
    holder: Annotated[str, Field(max_length=400)] = ""
    """What is paused, if not the whole runner."""


class Report(Progress):
    """How a run ended. `retry` is false if another attempt would end in the same way."""

    model_config = ConfigDict(extra="ignore")  # the report of another version still has a commit and a cost

    outcome: Literal["done", "failed", "released", "asked"]
    note: Note = ""
    retry: bool = True
    pause: PauseRequest | None = None
    step_id: str | None = None
    """The todo with predecessors or dependents whose work the run has made."""
    work: Work | None = None
    """What a done run hands over as that step. With `asked`, the work that has no verdict."""
