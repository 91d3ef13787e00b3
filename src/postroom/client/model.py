"""What the client takes and returns."""

from collections.abc import Iterable, Sequence
from dataclasses import KW_ONLY, dataclass
from datetime import datetime, timedelta
from enum import StrEnum
from typing import Any, Literal

from postroom.client.record import Record
from postroom.errors import PostroomError

Seconds = float | timedelta
OnFailure = Literal["hold", "cancel", "run"]
WaitFor = Literal["merge", "done"]
MessagePriority = Literal["urgent", "normal", "low"]


class TodoState(StrEnum):
    """The state of a todo. Each member equals its string."""

    PENDING = "pending"
    CLAIMED = "claimed"
    DONE = "done"
    FAILED = "failed"


@dataclass
class NewTodo:
    """A todo for `create_many`. The fields are the arguments of `create`."""

    queue: str
    title: str
    kind: str | None = None
    payload: Any = None
    priority: int | None = None
    assignee: str | None = None
    idempotency_key: str | None = None
    max_attempts: int | None = None
    _: KW_ONLY
    delay_s: Seconds | None = None
    available_at: datetime | str | None = None
    follows: str | None = None
    after: "Predecessors | None" = None
    on_failure: OnFailure | None = None
    wait_for: WaitFor | None = None
    plan: str | None = None
    revises: str | None = None
    requirements: Sequence[str | int] | None = None
    subject: str | None = None
    trusted: bool | None = None
    id: str | None = None


class Attempt(Record):
    """An attempt that did not finish its todo."""

    todo_id: str
    owner: str
    outcome: Literal["failed", "released", "asked", "expired"]
    note: str
    directory: str | None
    """The folder in which the owner worked, if it is an agent program."""
    claimed_time: datetime
    ended_time: datetime


class Rejection(Record):
    """A completion that a check has sent back."""

    agent: str
    reason: str
    rejected_time: datetime


class Question(Record):
    """A question that blocked a todo, with its answer once there is one."""

    todo_id: str
    question: str
    asked_by: str
    asked_time: datetime
    answer: str | None
    answered_by: str | None
    answered_time: datetime | None
    kind: str


class SuiteCounts(Record):
    """The test counts of a check that has shown no new failure."""

    passed: int
    """0 if only the command's exit code was seen."""
    new: int
    """How many of the passed tests are not in `base`."""
    base: str
    """The name of the commit with which the results were compared."""
    has_old_failures: bool
    failing: int
    """How many test functions fail as on `base`."""
    failing_names: list[str]
    """The first 50 of them."""
    has_many_failures: bool
    """More than three tests fail, and more than a tenth of the suite."""


class Work(Record):
    """Where an agent in a terminal has left a todo's work, and its [verdict](../terminal/done.md#verdicts)."""

    agent: str
    verdict: Literal["checking", "failed", "incomplete", "passed", "old_failures", "unchanged", "unchecked", "by_hand"]
    summary: str
    warnings: list[str]
    check: str | None
    """The agent's check command, if it has one."""
    is_sandboxed: bool | None
    """Whether the check runs in [the sandbox](../terminal/sandbox.md). None if that was not recorded."""
    directory: str | None
    clone: str | None
    """The main folder of the clone, if `directory` is one of its worktrees."""
    repository: str | None
    branch: str | None
    commit: str | None
    is_uncommitted: bool
    """Postroom has made `commit` from uncommitted files, so it is not on `branch`."""
    is_tested: bool
    """The check passes on `commit`, which has the work of all predecessors."""
    tests: SuiteCounts | None
    """Set if `is_tested` is true, or is false only because of old failures."""
    subfolder: str
    """Where the check has run, if not in the repository's root."""
    base: str | None
    """A commit of the files without this todo's own change."""
    is_whole_plan: bool
    """The report is about all changes since the plan's start."""
    lasting_warnings: list[str]
    """The warnings that the check of a later step cannot clear."""
    dropped: list[str]
    """The ids of the earlier steps whose work the agent has merged, and then removed entirely on purpose."""
    requirements: list[dict[str, Any]]
    """The todo's [requirements, with their tests](../terminal/requirements.md#in-json)."""
    run_id: str | None
    """The run that has done the work, if a runner has done it."""
    has_foreign_code: bool
    """Whether `commit` has code from a fork."""
    unapproved: list[str]
    """The ids of the todos that a person has to approve before a check in a terminal gets `commit`."""


class Predecessor(Record):
    """A todo that another one waits for, or has waited for."""

    id: str
    queue: str
    title: str
    standing: Literal["unfinished", "unmerged", "done", "failed"]
    on_failure: OnFailure
    wait_for: WaitFor
    trusted: bool
    note: str | None
    result: Any
    result_omitted: bool
    """`result` is left out: the results exceed 256 KiB, or the todo comes from a list or `create`. Call `get` for
    it."""
    work: Work | None


class Todo(Record):
    """A unit of work, as it was when the call returned."""

    id: str
    queue: str
    title: str
    kind: str
    payload: Any
    result: Any
    state: TodoState
    """A `failed` todo without a `reason` will be retried."""
    reason: Literal["exhausted", "refused", "cancelled"] | None
    """Why the todo failed for good."""
    note: str | None
    """The last attempt's error or note."""
    blocked: Literal["approval", "answer", "dependency", "subject"] | None
    """What a pending todo waits for."""
    priority: int
    assignee: str | None
    idempotency_key: str | None
    subject: str | None
    follows: str | None
    followed_by: str | None
    after: list[Predecessor]
    """Its predecessors, with their results."""
    work: Work | None
    requirements: list[dict[str, Any]]
    """Each has a `number` and a `text`. See [requirements](../terminal/requirements.md)."""
    merge_command: str | None
    """A shell command that merges the predecessors' commits in the caller's repository."""
    warnings: list[str]
    """Warnings about the agent's folder. Set only in a claim by an agent that has a check."""
    check: dict[str, Any] | None
    """[The check's command and known failures](../terminal/done.md#what-the-agent-gets). Set only in the same
    claims."""
    plan_title: str | None
    """The title of a step's plan. Only the command line and agent programs get it."""
    attempt: int
    """1 during the first attempt."""
    max_attempts: int
    attempts: list[Attempt]
    """The last 50 unfinished attempts, oldest first."""
    rejections: list[Rejection]
    """Each time that the work was sent back, oldest first."""
    questions: list[Question]
    owner: str | None
    """The agent that claimed the todo last."""
    lease_id: str | None
    """Proof of the claim, shown to the owner only."""
    lease_s: int | None
    claim_key: str | None
    renewed_by: Literal["heartbeat", "work", "reminder"] | None
    source: str | None
    """The webhook source, if an event created the todo."""
    event_id: str | None
    trusted: bool
    approved_by: str | None
    repository: str | None
    """The repository in which a command or an agent program created the todo."""
    created_by: str
    created_time: datetime
    updated_time: datetime
    available_time: datetime | None
    """The end of a delay or backoff."""
    next_retry_time: datetime | None
    claimed_time: datetime | None
    renewed_time: datetime | None
    lease_expires_time: datetime | None
    completed_time: datetime | None
    approved_time: datetime | None
    dismissed_time: datetime | None
    created: bool = False
    """True if the call created the todo, false if it found an existing one. Not a dictionary key."""

    @property
    def is_finished(self) -> bool:
        """Whether the todo is done, dead or cancelled."""
        return self["state"] == "done" or self["reason"] is not None


Predecessors = str | Todo | Iterable[str | Todo]


class TodoPage(Record):
    """A page of todos, newest first."""

    todos: list[Todo]
    """Without payload, result, attempts, questions and lease."""
    next_cursor: str | None
    """Pass it as `cursor` for the next page. None on the last page."""


class TodoFailed(PostroomError):
    """The todo whose result was awaited is dead or cancelled. The attribute `todo` holds it."""

    code = "todo_failed"
    todo: Todo


class Queue(Record):
    """A queue's settings."""

    name: str
    paused: bool
    max_running: int | None
    lease_s: int | None
    max_attempts: int
    backoff_s: float
    backoff_cap_s: float
    keep_done_s: int
    keep_dead_s: int


class Message(Record):
    """A message to an agent or a channel."""

    id: str
    seq: int
    sender: str
    recipient: str | None
    channel: str | None
    body: str
    kind: str
    priority: MessagePriority
    reply_to: str | None
    metadata: dict[str, Any] | None
    correlation_id: str | None
    idempotency_key: str | None
    created_by: str
    created_time: datetime


class Delivery(Record):
    """The progress of a message to one recipient."""

    agent: str
    state: Literal["pending", "sending", "awaiting_ack", "delivered", "acknowledged", "failed"]
    attempts: int
    reason: str | None
    """Why the delivery failed for good."""
    last_error: str | None
    in_doubt: bool
    """An attempt had an unknown outcome, so the message may have arrived despite a failure, or twice."""
    delivered_time: datetime | None
    acknowledged_time: datetime | None
    expires_time: datetime | None


class Receipt(Record):
    """A message with its deliveries and replies."""

    message: Message
    deliveries: list[Delivery]
    answers: list[Message]


class Sent(Receipt):
    """The `Receipt` that `send` returns."""

    deduplicated: bool
    """The message had been stored before."""
    warning: str | None
    """Why the message may not be read soon."""


class Inbox(Record):
    """Messages in the order of their arrival."""

    agent: str
    messages: list[Message]
    has_more: bool
    """The limit left messages out."""


class MessagePage(Record):
    """A page of messages, newest first."""

    messages: list[Receipt]
    next_cursor: int | None
