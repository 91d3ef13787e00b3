"""What the daemon asks of a checker, the process that `postroom run --check` leaves. None of it is a command."""

import time
from dataclasses import dataclass, field
from typing import Literal

from postroom.core.plans import PlanStart
from postroom.core.requirements import Requirement
from postroom.core.work import Checkout, Work, command_to_approve

Kind = Literal["start", "completion", "verify"]
"""Record the files at a claim, judge a proposed completion, or report on the files for the `verify` tool."""
MARKER = "POSTROOM_CHECKER"
"""The variable in which the processes of a check have their checker's id."""
Activity = Literal[
    "running", "behind_own", "behind_agent", "behind_local", "behind_other", "behind_limit", "behind_question", "paused"
]
_ACTIVITIES: dict[Activity, str] = {
    "running": "runs ({estimate})",
    "behind_own": "waits for an earlier run, such as that on the starting commit ({estimate})",
    "behind_agent": "waits for {holder}'s check ({estimate})",
    "behind_local": "waits for a `postroom verify --local` ({estimate})",
    "behind_other": "waits for another check of this repository ({estimate})",
    "behind_limit": "waits, since the machine runs as many checks as it may ({estimate})",
    "behind_question": "has no verdict, and is repeated once you have answered the todo {cause}",
    "paused": "has no verdict, and is repeated after pauses ({estimate}): {cause}",
}


@dataclass(frozen=True, kw_only=True)
class Leftover:
    """The changes from `base` to `commit`, which a todo has left in a folder without being done."""

    todo_id: str
    base: str
    commit: str


@dataclass(frozen=True, kw_only=True)
class KnownCheck:
    """An agent's check, and what it has shown on the files of a claim or on their newest ancestor."""

    command: str
    usual_s: float | None = None
    """How long one run of the command takes. None before its first verdict."""
    failing: int = 0
    """How many tests are known to fail."""
    known_failures: list[str] = field(default_factory=list)
    """The first 50 of them."""


@dataclass(frozen=True, kw_only=True)
class Start(Checkout):
    """A folder as it was when its agent claimed a todo. `commit` has the uncommitted files too."""

    commit: str
    head: str
    time: int
    """In seconds since 1970, by the clock of git's commits."""
    stash: str | None = None
    """The newest one."""
    newer_base: str | None = None
    """The commit of the default branch that the claim has asked to merge."""
    leftovers: list[Leftover] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)
    """What the claim tells the agent."""
    check: KnownCheck | None = None
    refusal: str = ""
    """Why the agent cannot have the todo now."""


@dataclass(frozen=True, kw_only=True)
class Handover:
    """The work of a todo that another one comes after, directly or not."""

    todo_id: str
    is_trusted: bool
    work: Work
    name: str = ""
    """Its ref in its plan."""
    plan_id: str | None = None
    is_merged: bool = False
    """Its pull request is merged."""
    is_revised: bool = False
    """The later todo is meant to change this work."""

    def describe(self) -> str:
        approval = "" if self.is_trusted else ", which is not approved"
        if self.work.unapproved:
            approval += f" until a person runs `{command_to_approve(self.work.unapproved)}`"
        return f"{self.name or self.todo_id} by {self.work.agent} ({self.work.commit:.12}{approval})"


@dataclass(frozen=True, kw_only=True)
class Lineage:
    """A todo's place in its plan, and the work that comes before it."""

    name: str = ""
    """Its ref in its plan."""
    predecessors: list[Handover] = field(default_factory=list)
    follow_ups: list[Handover] = field(default_factory=list)
    """The todos that were created later, to improve on a predecessor's work. They count only if they were merged."""
    after: dict[str, list[str]] = field(default_factory=dict)
    """For each earlier todo, with or without work, the ids of its direct predecessors."""
    origin: Checkout | None = None
    """The plan's start, or else the folder of its creator when it was made."""
    plan_id: str | None = None
    plan_title: str = ""
    """Empty if it is not trusted."""
    plan_start: PlanStart | None = None
    awaits_start: bool = False
    """The first member of a team that claims one of the plan's steps has to fix its start."""
    is_last_step: bool = False
    """It comes after all other steps of its plan."""


@dataclass(frozen=True, kw_only=True)
class CheckRequest(Lineage):
    """A question that a checker has not answered yet."""

    id: str
    kind: Kind
    agent: str
    todo_id: str | None
    title: str | None
    directory: str | None
    """Where the agent has called from, if it has said so."""
    repository: str | None = None
    """The one in which the todo was created."""
    starts: list[Start] = field(default_factory=list)
    """Those of all attempts, oldest first."""
    plan_starts: list[Start] = field(default_factory=list)
    """If the todo is a step, the first start of its plan in each repository."""
    held: dict[str, str | None] = field(default_factory=dict)
    """The other todos that the agent holds, each with its plan."""
    told: list[str] = field(default_factory=list)
    """The topics of the earlier refusals. None of them is a reason to send the todo back again."""
    result: str = ""
    """The beginning of what the agent has said with its completion."""
    requirements: list[Requirement] = field(default_factory=list)
    """Empty unless this is a completion."""
    tests: dict[str, list[str]] = field(default_factory=dict)
    """What the completion has named for them."""
    plan_has_requirements: bool = False


@dataclass(frozen=True, kw_only=True)
class Duties:
    """The state that a checker follows. A request that is no longer listed has been withdrawn."""

    version: str
    """Differs whenever the rest does."""
    requests: list[CheckRequest]
    turn: int
    """How many turns the agent has begun, if they are checked."""
    is_in_turn: bool
    holds_todo: bool
    has_problem: bool = False
    """Its report that the command gives no verdict still stands."""


@dataclass(frozen=True, kw_only=True)
class CheckProgress:
    """Whether a check runs or waits, as its checker has last observed. The estimate counts down by itself."""

    state: Activity
    ends_at: float | None = None
    """When the check, the wait or the pauses are expected to end, in seconds since 1970."""
    holder: str = ""
    cause: str = ""

    def describe(self) -> str:
        """Return the rest of a sentence that begins with "The check"."""
        if self.ends_at is None:
            estimate = "no estimate"
        elif (left_s := self.ends_at - time.time()) < 0:
            estimate = "taking longer than expected"
        else:
            estimate = f"about {max(left_s, 1):.0f} s left" if left_s < 120 else f"about {left_s / 60:.0f} min left"
        return _ACTIVITIES[self.state].format(holder=self.holder, cause=self.cause, estimate=estimate)
