"""Plans as clients send and read them."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Annotated, Any, Literal, Self

from pydantic import BeforeValidator, Field, model_validator

from postroom.core.fields import Input, Key, Line, QueueName, Time
from postroom.core.graph import find_reachable
from postroom.core.plans import PlanFeedback, PlanPull, PlanStart
from postroom.core.requirement_results import RequirementResult
from postroom.core.requirements import MAX_REQUIREMENTS, Requirement
from postroom.core.text import clean
from postroom.core.work import Work
from postroom.queue.plans.plan_file import MAX_STEPS, show_state
from postroom.queue.plans.result import PlanResult
from postroom.queue.todos.model import Blocked
from postroom.queue.todos.requests import MAX_PREDECESSORS, NewTodo, Requirements

UNFINISHED = ("waiting", "blocked", "held", "running", "failed")

PlanState = Literal["running", "stuck", "done", "failed"]
StepStatus = Literal["waiting", "blocked", "held", "running", "failed", "dead", "cancelled", "done"]
Ref = Annotated[
    Line, BeforeValidator(lambda ref: str(ref) if type(ref) is int else ref, json_schema_input_type=Line | int)
]
Task = Annotated[str, Field(min_length=1, max_length=65_536), BeforeValidator(clean)]
Folder = Annotated[str, Field(pattern=r"^/[^\x00]+$", max_length=4096)]


class NewStep(NewTodo):
    """A todo in a plan."""

    ref: Annotated[Ref, Field(description="Its name within the plan; its title by default.")] | None = None
    id: Annotated[Ref, Field(description="Another spelling of ref.")] | None = None
    queue: QueueName | None = None  # type: ignore[assignment]
    after: Annotated[
        tuple[Ref, ...], Field(max_length=MAX_PREDECESSORS, description="Refs of steps, or ids of existing todos.")
    ] = ()
    revises: Annotated[Ref, Field(description="A predecessor whose work it is meant to change.")] | None = None
    requirements: Requirements = ()

    @model_validator(mode="before")
    @classmethod
    def _accept_one_predecessor(cls, fields: Any) -> Any:
        if isinstance(fields, dict) and isinstance(fields.get("after"), str | int):
            return fields | {"after": [fields["after"]]}
        return fields


class NewPlan(Input):
    """Steps to create in one transaction."""

    title: Line
    steps: Annotated[list[NewStep], Field(min_length=1, max_length=MAX_STEPS, fail_fast=True)]
    queue: Annotated[QueueName, Field(description="For steps that name none.")] | None = None
    key: Annotated[Key, Field(description="Repeating a key adds only the new steps.")] | None = None
    reuse: Annotated[bool, Field(description="Without a key: continue the stored plan with this title.")] = False
    origin: Annotated[Line, Field(description="The file of a plan whose title is only that file's name.")] | None = None
    notify: Annotated[bool, Field(description="Send the creator a message when it ends or is stuck.")] = False
    dry_run: bool = False
    task: Annotated[Task, Field(description="What the whole plan is for.")] | None = None
    requirements: Annotated[Requirements, Field(description="Numbered from 1, before those of the steps.")] = ()
    start: Annotated[PlanStart, Field(description="Internal: set by `postroom team start`.")] | None = None


class FolderMoves(Input):
    """Checkouts that have moved."""

    folders: Annotated[dict[Folder, Folder], Field(max_length=1000, description="The new path for each old one.")]


class NewSteps(Input):
    """Steps to add to a plan in one transaction."""

    steps: Annotated[list[NewStep], Field(max_length=MAX_STEPS, fail_fast=True)]
    queue: Annotated[QueueName, Field(description="For steps that name none.")] | None = None
    requirements: Annotated[Requirements, Field(description="To add to the plan's, before those of the steps.")] = ()
    withdraws: Annotated[tuple[int, ...], Field(max_length=MAX_REQUIREMENTS, description="Their numbers.")] = ()
    start: Annotated[PlanStart, Field(description="Internal: set by `postroom plan revise`.")] | None = None
    feedback: Annotated[PlanFeedback, Field(description="Internal: set by `postroom plan revise`.")] | None = None

    @model_validator(mode="after")
    def _require_a_change(self) -> Self:
        if not (self.steps or self.requirements or self.withdraws):
            raise ValueError("give at least one step, or a change of the requirements")
        return self


class PlanFilter(Input):
    """Which plans to list."""

    cursor: Key | None = None
    limit: Annotated[int, Field(ge=1, le=100)] = 20


@dataclass(kw_only=True, slots=True)
class PlanStep:
    """A todo as a node of the graph."""

    id: str
    ref: str | None
    queue: str
    title: str
    status: StepStatus
    """A `held` step waits for a predecessor that did not succeed. `failed` will be retried."""
    blocked: Blocked | None = None
    owner: str | None = None
    assignee: str | None = None
    after: list[str] = field(default_factory=list)
    waits_for: dict[str, str] = field(default_factory=dict)
    """The standing of each predecessor that still blocks it."""
    work: Work | None = None
    is_merged: Annotated[bool, Field(exclude=True)] = False


def find_last_step(steps: Sequence[PlanStep]) -> PlanStep | None:
    """Return the step that comes after all others that are not cancelled, if there is one."""
    wanted = [step for step in steps if step.status != "cancelled"]
    earlier = find_reachable({step.id: step.after for step in steps}, [step.id for step in wanted])
    ends = [step for step in wanted if step.id not in earlier]
    return ends[0] if len(ends) == 1 else None


@dataclass(kw_only=True)
class Span:
    """A time in which an agent has held a step."""

    agent: str
    directory: str | None
    claimed_at: Time
    ended_at: Time


@dataclass(kw_only=True)
class Plan:
    """A plan and its progress."""

    id: str
    """For todos that are linked without a plan, the id of the oldest."""
    title: str
    created_by: str
    created_at: Time
    counts: dict[str, int]
    """The number of steps in each status."""
    state: PlanState = "running"
    added: int = 0
    """How many steps this request has created, or would create."""
    steps: list[PlanStep] = field(default_factory=list)
    """Empty in lists. Steps that retention has deleted are only in `counts`."""
    results: list[PlanResult] = field(default_factory=list)
    """One for each repository in which the steps have left commits. Empty in lists, and until the plan is done."""
    requirements: list[RequirementResult] = field(default_factory=list)
    """Each with its tests, as far as the steps have named them. Empty in lists."""
    directory: str | None = None
    """The checkout in which it was created, if a command or an agent program did that."""
    task: str | None = None
    """What the whole plan is for. Null in lists."""
    start: PlanStart | None = None
    """Set once a team works on it."""
    pull_request: PlanPull | None = None
    feedback: PlanFeedback | None = None
    spans: list[Span] = field(default_factory=list)
    """The attempts that have ended, if the plan has a `start`. Empty in lists."""

    @property
    def shown(self) -> str:
        """Its state as screens show it."""
        return show_state(self.state, self.counts)

    def __post_init__(self) -> None:
        if "held" in self.counts:
            self.state = "stuck"
        elif not any(status in self.counts for status in UNFINISHED):
            self.state = "failed" if self.counts.keys() - {"done"} else "done"


@dataclass
class PlanPage:
    """Plans, newest first."""

    plans: list[Plan]
    next_cursor: str | None


@dataclass(kw_only=True)
class StoredPlan:
    """A row of the table `plans`."""

    id: str
    title: str
    trusted: bool
    queues: list[str]
    created_by: str
    created_at: int
    directory: str | None
    task: str | None
    start: PlanStart | None
    pull_request: PlanPull | None
    feedback: PlanFeedback | None
    requirements: tuple[Requirement, ...]
