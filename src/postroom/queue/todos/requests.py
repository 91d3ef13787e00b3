"""What clients say to the work queue. Durations are seconds."""

from collections.abc import Sequence
from dataclasses import MISSING, dataclass, field, fields
from typing import Annotated, Any, Literal, Self

from pydantic import AfterValidator, BeforeValidator, Field, StringConstraints, ValidationInfo
from pydantic_core import to_json

from postroom.core.fields import (
    AGENT_NAME,
    MAX_NOTE,
    AgentName,
    CleanJson,
    GivenTime,
    Id,
    Input,
    Json,
    Key,
    Line,
    Note,
    QueueName,
    Reason,
)
from postroom.core.ids import new_id
from postroom.core.preview.browser_steps import parse_visit
from postroom.core.redaction import redact_message
from postroom.core.requirement_results import PREFIX
from postroom.core.requirements import MAX_REQUIREMENTS, Requirement, RequirementList, dump_requirements
from postroom.core.text import clean, printable
from postroom.core.work import Work
from postroom.queue.queues.model import MaxAttempts
from postroom.queue.todos.model import SHOWN, OnFailure, Shown, State, Todo, WaitFor

_NO_VALUES: tuple[Any, ...] = tuple(None for column in fields(Todo) if column.default is MISSING)
MAX_PREDECESSORS = 1000
TESTS = "Test names by requirement number. Or 'none: REASON', or 'unchanged: NAME' for behavior to keep."
Subject = Annotated[Key, Field(description="What the work is about. Todos of one subject run one at a time, in order.")]
QuestionNumber = Annotated[int, Field(ge=1, le=1_000_000, description="Its place in `questions`, from 1.")]
Text = Annotated[
    str, StringConstraints(strip_whitespace=True, min_length=1, max_length=MAX_NOTE), BeforeValidator(clean)
]
TodoId = Annotated[str, Field(pattern=r"^td_[A-Za-z0-9._:-]{1,125}$")]
LeaseId = Annotated[str, Field(pattern=r"^[A-Za-z0-9._:-]{0,128}$")]
Delay = Annotated[float, Field(ge=0, le=31_536_000)]
LeaseSeconds = Annotated[int, Field(ge=1, le=86_400, description="Lease duration; the queue's by default.")]
Priority = Annotated[int, Field(ge=-100, le=100, description="Higher is claimed first; 0 by default.")]


def _check_page(page: str) -> str:
    parse_visit(page)
    return page


Pages = Annotated[list[Annotated[str, Field(max_length=1000), AfterValidator(_check_page)]], Field(max_length=4)]
Screenshots = Annotated[Pages | None, Field(description="URL paths, if the task offers screenshots.")]


def _read_requirement(item: object) -> object:
    if type(item) is int:
        return item
    if not (isinstance(item, str) and item.strip()):
        raise ValueError("a requirement is a sentence, or the number of one that its plan has")
    return printable(" ".join(clean(item).split()))


def _require_plan_for_numbers(items: tuple[str | int, ...], info: ValidationInfo) -> tuple[str | int, ...]:
    if not info.data.get("plan") and any(isinstance(item, int) for item in items):
        raise ValueError("a number stands for a requirement of a plan, so give the plan, or a sentence")
    return items


def _read_answer(given: object) -> object:
    entries = [given] if isinstance(given, str) else given
    if not isinstance(entries, list):
        return entries
    return [" ".join(redact_message(clean(entry)).split()) if isinstance(entry, str) else entry for entry in entries]


def _check_entry(entry: str) -> str:
    match = PREFIX.match(entry)
    if not (match and match["rest"]):
        raise ValueError('give the name of a test, "unchanged: NAME", or "none: REASON"')
    return entry


Requirements = Annotated[
    tuple[Annotated[str | int, BeforeValidator(_read_requirement)], ...],
    Field(max_length=MAX_REQUIREMENTS, description="Short sentences. In a plan, a number stands for one that it has."),
]
Answer = Annotated[
    list[Annotated[str, Field(max_length=1000), AfterValidator(_check_entry)]],
    Field(min_length=1, max_length=20),
    BeforeValidator(_read_answer, json_schema_input_type=list[str] | str),
]
Tests = Annotated[
    dict[Annotated[str, Field(max_length=8)], Answer], Field(max_length=10 * MAX_REQUIREMENTS, description=TESTS)
]


class Content(Input):
    """What a new todo may say, and what can be updated while it is pending."""

    payload: Json = None
    priority: Priority | None = None


class NewTodo(Content):
    """A todo to create."""

    id: Annotated[TodoId, Field(description="Makes the request idempotent. Lower ids are claimed first.")] | None = None
    queue: QueueName
    title: Line
    kind: Annotated[str, Field(max_length=128, pattern=r"^[\w.:/-]*$")] = ""
    assignee: Annotated[AgentName, Field(description="The only agent that may claim it.")] | None = None
    idempotency_key: Key | None = None
    max_attempts: MaxAttempts | None = None
    follows: Annotated[TodoId, Field(description="The todo that has to end first.")] | None = None
    after: Annotated[
        tuple[Id, ...], Field(max_length=MAX_PREDECESSORS, description="Todos that must be done first.")
    ] = ()
    on_failure: Annotated[OnFailure, Field(description="What happens to it if one of those fails for good.")] = "hold"
    wait_for: Annotated[WaitFor, Field(description="Whether their pull requests must be merged too.")] = "merge"
    plan: Annotated[Id, Field(description="The plan that it joins. Its last step then waits for it.")] | None = None
    revises: Annotated[Id, Field(description="A predecessor whose work it is meant to change.")] | None = None
    requirements: Annotated[Requirements, AfterValidator(_require_plan_for_numbers)] = ()
    subject: Subject | None = None
    trusted: Annotated[bool, Field(description="False makes runners wait for approval.")] = True
    delay_s: Delay = 0
    available_at: Annotated[GivenTime, Field(description="The earliest time to claim it.")] | None = None

    def including_revised(self) -> Self:
        """Return the todo with the one that it revises among its predecessors."""
        if self.revises is None or self.revises in self.after:
            return self
        return self.model_copy(update={"after": (*self.after, self.revises)})


@dataclass(kw_only=True, slots=True)
class Draft:
    """A todo to create, with its origin."""

    todo: NewTodo
    created_by: str
    source: str | None = None
    event_id: str | None = None
    repository: str | None = None
    id: str = field(init=False)
    """The client's, or a new one. It makes a repeated insert idempotent."""

    requirements: Sequence[Requirement] = ()
    """A plan replaces these by the step's share of its own."""

    def __post_init__(self) -> None:
        self.id = self.todo.id or new_id("td")
        if self.todo.requirements:
            sentences = [item for item in self.todo.requirements if isinstance(item, str)]
            self.requirements = RequirementList((), author=self.created_by).include(sentences)

    def row(self) -> dict[str, Any]:
        """Return the values to insert."""
        origin = {"created_by": self.created_by, "source": self.source, "event_id": self.event_id}
        row = {**vars(self.todo), "id": self.id, "repository": self.repository, **origin}
        del row["on_failure"], row["wait_for"]
        row["requirements"] = dump_requirements(self.requirements)
        if row.pop("after"):
            row["linked"] = True
        return row

    def as_plain_todo(self) -> Todo:
        """Return a todo without key, subject or predecessor as it will be stored, less what the database decides."""
        new = self.todo
        todo = Todo(*_NO_VALUES)  # a call with all the keywords would take twice as long
        todo.id = self.id
        todo.queue = new.queue
        todo.title = new.title
        todo.kind = new.kind
        todo.source = self.source
        todo.event_id = self.event_id
        todo.payload = None if new.payload is None else to_json(new.payload).decode()
        todo.priority = new.priority or 0
        todo.assignee = new.assignee
        todo.state = "pending"
        todo.attempt = 0
        todo.created_by = self.created_by
        todo.trusted = new.trusted
        todo.repository = self.repository
        return todo


class Changes(Content):
    """What to update in a pending todo. Fields that are left out stay as they are."""

    title: Line | None = None
    assignee: Annotated[str, Field(pattern=f"^$|{AGENT_NAME}", description='"" for any agent.')] | None = None


class TodoFilter(Input):
    """Which todos to list. `dead` are those that failed for good."""

    queue: QueueName | None = None
    state: Annotated[Literal[State, "dead", "blocked"] | None, BeforeValidator(lambda word: SHOWN.get(word, word))] = (
        None
    )
    assignee: AgentName | None = None
    subject: Key | None = None
    cursor: Id | None = None
    limit: Annotated[int, Field(ge=1, le=200)] = 50


class Search(Input):
    """Which todos a person wants to see. States are those of screens."""

    state: Shown | None = None
    queue: Note | None = None
    agent: Note | None = None
    """Who works on it, did so last, or is to do it."""
    q: Note | None = None
    """A part of the title, note or id."""
    cursor: Id | None = None


class Claim(Input):
    """Which todos to claim."""

    queues: Annotated[tuple[QueueName, ...], Field(description="All that you may use by default.")] = ()
    limit: Annotated[int, Field(ge=1, le=500, description="How many todos at most.")] = 1
    wait_s: Annotated[float, Field(ge=0, le=50, description="How long to wait for the first one.")] = 0
    lease_s: LeaseSeconds | None = None
    claim_key: Annotated[Key, Field(description="Makes the claim idempotent.")] | None = None
    trusted_only: Annotated[bool, Field(description="Skip untrusted todos that are not approved.")] = False
    prefetch: Annotated[
        bool, Field(description="An expired lease costs no attempt, until a heartbeat has `started`.")
    ] = False


class Lease(Input):
    """A todo that the caller still works on."""

    id: Id
    lease_id: LeaseId
    lease_s: LeaseSeconds | None = None
    started: Annotated[bool, Field(description="The work on a prefetched todo begins.")] = False


class Ending(Input):
    """How it went, from the agent that holds the todo."""

    lease_id: LeaseId
    result: CleanJson = None
    note: Annotated[Reason, Field(description="The error, or a note for the next attempt.")] = ""
    retry: Annotated[bool, Field(description="False for a permanent failure.")] = True
    delay_s: Annotated[Delay, Field(description="Delay before the next attempt.")] | None = None
    screenshots: Screenshots = None
    tests: Tests | None = None


class Outcome(Ending):
    """How an attempt on one of several todos ended."""

    id: Id
    outcome: Literal["done", "failed", "released", "asked"] = "done"
    """`asked` blocks the todo until a person answers the question in `note`."""


class Completion(Outcome):
    """The outcome `done`, with what Postroom knows of the work."""

    work: Work

    @classmethod
    def of(cls, outcome: Outcome, work: Work) -> Self:
        return cls.model_construct(**vars(outcome) | {"work": work})


class Abandoned(Outcome):
    """A release for an owner that has gone."""

    cause: Literal["exit"] = "exit"


class TakenBack(Outcome):
    """A release in the place of the owner."""

    cause: Literal["taken_back"] = "taken_back"


class Postponed(Outcome):
    """A release of a step that has got further predecessors, from its owner or from somebody else."""

    cause: Literal["own_steps", "others_steps"]
