"""What the work queue stores and answers. What clients say is in `requests.py`.

Times are milliseconds since 1970 by the database's clock, and durations are seconds.
"""

import hashlib
from dataclasses import KW_ONLY, dataclass, fields, replace
from typing import Annotated, Any, Literal

from pydantic import Field
from pydantic_core import from_json

from postroom.core.check_requests import KnownCheck
from postroom.core.fields import StoredJson, Time, show_time
from postroom.core.operations import render
from postroom.core.requirements import Requirement, load_requirements
from postroom.core.work import Work, command_to_approve, command_to_merge

State = Literal["pending", "claimed", "done", "failed"]
Blocked = Literal["approval", "answer", "dependency", "subject"]
OnFailure = Literal["hold", "cancel", "run"]
WaitFor = Literal["merge", "done"]
MergeState = Literal["open", "merged", "closed"]
_WITHHELD_WORK = (
    "The commit of {id} is withheld, since it may have code of a fork or a stranger, which a check would run with your "
    "user's rights. Do not merge it. Ask your user to read it, and to run: {command}"
)
WITHHELD = "(withheld until approved)"
NEVER = 253_370_764_800_000
"""The stored `available_at` of a blocked todo."""
Shown = Literal["waiting", "running", "failed", "dead", "cancelled", "done"]
SHOWN = {"waiting": "pending", "running": "claimed"}
"""What screens say for a state."""


@dataclass
class Attempt:
    """An attempt that did not finish its todo, and what the next one should know about it."""

    todo_id: str
    owner: str
    claimed_at: Time
    ended_at: Time
    outcome: Literal["failed", "released", "asked", "expired"]
    note: str
    directory: str | None = None
    """The folder in which its owner worked, and may have left files."""


@dataclass
class Rejection:
    """A completion that a check has sent back."""

    agent: str
    rejected_at: Time
    reason: str


@dataclass
class Retry:
    """A time that somebody gave a failed todo new attempts. From `owner` on, the fields are the todo's until then."""

    todo_id: str
    retried_by: str
    retried_at: int
    owner: str | None
    claimed_at: int | None
    reason: str | None
    note: str | None
    dismissed_at: int | None
    updated_at: int


@dataclass
class Question:
    """A question that blocked its todo, and the answer once there is one."""

    todo_id: str
    question: str
    asked_by: str
    asked_at: Time
    answer: str | None
    answered_by: str | None
    answered_at: Time | None
    kind: Literal["question", "plan", "budget"] = "question"
    """`plan` and `budget` ask a person to approve the agent's plan, or more spending."""


@dataclass(slots=True)
class Predecessor:
    """A todo that another one waits for, or has waited for."""

    id: str
    queue: str
    title: str
    standing: Literal["unfinished", "unmerged", "done", "failed"]
    """`failed` means dead or cancelled, or that its pull request was closed without a merge."""
    on_failure: OnFailure
    wait_for: WaitFor
    trusted: bool
    note: str | None
    result: StoredJson
    result_omitted: bool
    """The result did not fit, or this is a list. Get the predecessor to read it."""
    work: Work | None = None

    @property
    def blocks(self) -> bool:
        """Whether the dependent still has to wait for it."""
        return self.standing != "done" and (self.standing, self.on_failure) != ("failed", "run")

    def __post_init__(self) -> None:
        self.trusted, self.result_omitted = bool(self.trusted), bool(self.result_omitted)
        self.work = _read_work(self.work)


@dataclass(slots=True)
class Todo:
    """One row of the table `todos`, column by column."""

    id: str
    queue: str
    title: str
    kind: str
    source: str | None
    event_id: str | None
    payload: StoredJson
    priority: int
    assignee: str | None
    idempotency_key: str | None
    state: State
    available_at: Time | None
    """It waits until then, for its first attempt or for the next."""
    attempt: int
    max_attempts: int
    owner: str | None
    """Who claimed it last."""
    lease_id: str | None
    lease_s: int | None
    renewed_at: Time | None
    renewed_by: Literal["heartbeat", "work", "reminder"] | None
    """A lease whose length was named is renewed by heartbeats, any other by all that its owner does.

    An idle owner is reminded, once.
    """
    lease_expires_at: Time | None
    claim_key: str | None
    follows: str | None
    """The todo that has to end first, while it has not."""
    result: StoredJson
    reason: Literal["exhausted", "refused", "cancelled"] | None
    """Why it failed for good: it is a dead letter after its last attempt, or because somebody said so."""
    note: str | None
    """What the last attempt left behind: why it failed, or what the next one should know."""
    created_by: str
    created_at: Time
    updated_at: Time
    claimed_at: Time | None
    completed_at: Time | None
    claim_confirmed: Annotated[bool, Field(exclude=True)] = False
    """The owner has repeated or renewed its claim, so the claim stands even if its first response was lost."""
    dismissed_at: Time | None = None
    """When a person dismissed it as a dead letter. Its reason is `cancelled` from then on."""
    subject: str | None = None
    blocked: Blocked | None = None
    """What a pending todo waits for. `subject` means an earlier todo with the same subject."""
    trusted: bool = True
    """False if its text is from an untrusted author and not approved. Runners do not start such a todo."""
    approved_by: str | None = None
    approved_at: Time | None = None
    linked: Annotated[bool, Field(exclude=True)] = False
    """It has predecessors or dependents, or is a step of a plan."""
    merge_state: Annotated[MergeState | None, Field(exclude=True)] = None
    repository: str | None = None
    """The repository in which it was created, if a command or an agent program did that."""
    work: Work | None = None
    """Where the last completion has left its files, and its verdict, if a command or an agent program made it."""
    requirements: tuple[Requirement, ...] = ()
    """What `complete` has to name tests for. A plan's last step has those of the whole plan."""
    _: KW_ONLY
    followed_by: str | None = None
    """Not a column: the todo that waits for the end of this one. It has the news that came meanwhile."""
    attempts: tuple[Attempt, ...] = ()
    """Not a column: the last 50 attempts that did not finish it, oldest first."""
    rejections: tuple[Rejection, ...] = ()
    """Not a column: each time that its work was sent back, oldest first. A claim leaves them out."""
    next_retry_at: Time | None = None
    """Not a column: when it is tried again, if it has failed."""
    questions: tuple[Question, ...] = ()
    """Not a column: what its owners have asked, oldest first."""
    after: tuple[Predecessor, ...] = ()
    """Not a column: its predecessors, with their results."""
    merge_command: str | None = None
    """Not a column: merges the commits of its predecessors in the caller's repository."""
    warnings: tuple[str, ...] = ()
    """Not a column: which commits are withheld, and what the claiming agent's checker says about its folder."""
    check: KnownCheck | None = None
    """Not a column: the check of the agent that has just claimed it."""
    plan_title: str | None = None
    """Not a column: what its plan is for, if it comes after other steps."""

    @property
    def is_finished(self) -> bool:
        """Whether it is done, dead or cancelled."""
        return self.state == "done" or self.reason is not None

    @property
    def is_checking(self) -> bool:
        """Whether its owner has proposed to complete it, and waits for the verdict."""
        return self.work is not None and self.work.verdict == "checking"

    @property
    def thread(self) -> str:
        """The subject that its follow-ups share with it, also if it has none of its own."""
        return self.subject or f"todo:{self.id}"

    @property
    def text_digest(self) -> str:
        """Differs whenever the title or the payload does."""
        return hashlib.sha256(repr((self.title, self.payload)).encode()).hexdigest()[:32]

    @property
    def waits_for(self) -> str:
        """What blocks it, in words; empty if nothing does."""
        if self.blocked == "answer" and self.questions and self.questions[-1].kind == "plan":
            return "approval of its plan"
        return {
            None: "",
            "approval": "approval, since its author is not trusted",
            "answer": "an answer",
            "dependency": f"the end of {self.follows}" if self.follows else _describe_blockers(self.after),
            "subject": f"an earlier todo about {self.subject}",
        }[self.blocked]

    @property
    def shown(self) -> Shown:
        """Its state as screens show it. `failed` waits for its next attempt, `dead` does not."""
        if self.reason:
            return "cancelled" if self.reason == "cancelled" else "dead"
        return "waiting" if self.state == "pending" else "running" if self.state == "claimed" else self.state

    def without_untrusted_text(self) -> "Todo":
        """Return the todo as an unattended agent may see it."""
        after = tuple(
            each if each.trusted else replace(each, title=WITHHELD, note=None, result=None, work=None)
            for each in self.after
        )
        todo = replace(self, after=after) if after else self
        if todo.trusted:
            return todo
        return replace(todo, title=WITHHELD, payload=None, idempotency_key=None, work=None, requirements=())

    def offer_merge(self, repository: str | None) -> list[str]:
        """Set `merge_command` for this repository, and return its commits. None is unapproved, since checks run it."""
        commits = []
        warnings = []
        for predecessor in self.after:
            work = predecessor.work
            if not (predecessor.standing == "done" and work and work.commit and work.repository == repository):
                continue
            is_in_own_folder = work.is_uncommitted and work.agent == self.owner  # git would refuse to overwrite it
            if work.unapproved:
                warnings.append(_WITHHELD_WORK.format(id=predecessor.id, command=command_to_approve(work.unapproved)))
            elif predecessor.trusted and not is_in_own_folder:
                commits.append(work.commit)
        self.merge_command = command_to_merge(commits) or None
        self.warnings = tuple(dict.fromkeys([*self.warnings, *warnings]))
        return commits

    def as_json(self) -> dict[str, Any]:
        """Return what pydantic would, only faster. To fill a copy is also faster than a literal of this size."""
        shown = _SHOWN_FIELDS.copy()
        shown["id"] = self.id
        shown["queue"] = self.queue
        shown["title"] = self.title
        shown["kind"] = self.kind
        shown["source"] = self.source
        shown["event_id"] = self.event_id
        shown["payload"] = from_json(self.payload) if self.payload else None
        shown["priority"] = self.priority
        shown["assignee"] = self.assignee
        shown["idempotency_key"] = self.idempotency_key
        shown["state"] = self.state
        shown["available_at"] = None if self.available_at is None else show_time(self.available_at)
        shown["attempt"] = self.attempt
        shown["max_attempts"] = self.max_attempts
        shown["owner"] = self.owner
        shown["lease_id"] = self.lease_id
        shown["lease_s"] = self.lease_s
        shown["renewed_at"] = None if self.renewed_at is None else show_time(self.renewed_at)
        shown["renewed_by"] = self.renewed_by
        shown["lease_expires_at"] = None if self.lease_expires_at is None else show_time(self.lease_expires_at)
        shown["claim_key"] = self.claim_key
        shown["follows"] = self.follows
        shown["result"] = from_json(self.result) if self.result else None
        shown["reason"] = self.reason
        shown["note"] = self.note
        shown["created_by"] = self.created_by
        shown["created_at"] = show_time(self.created_at)
        shown["updated_at"] = show_time(self.updated_at)
        shown["claimed_at"] = None if self.claimed_at is None else show_time(self.claimed_at)
        shown["completed_at"] = None if self.completed_at is None else show_time(self.completed_at)
        shown["dismissed_at"] = None if self.dismissed_at is None else show_time(self.dismissed_at)
        shown["subject"] = self.subject
        shown["blocked"] = self.blocked
        shown["trusted"] = self.trusted
        shown["approved_by"] = self.approved_by
        shown["approved_at"] = None if self.approved_at is None else show_time(self.approved_at)
        shown["repository"] = self.repository
        shown["work"] = render(self.work) if self.work else None
        shown["requirements"] = render(list(self.requirements)) if self.requirements else []
        shown["followed_by"] = self.followed_by
        shown["attempts"] = render(list(self.attempts)) if self.attempts else []
        shown["rejections"] = render(list(self.rejections)) if self.rejections else []
        shown["next_retry_at"] = None if self.next_retry_at is None else show_time(self.next_retry_at)
        shown["questions"] = render(list(self.questions)) if self.questions else []
        shown["after"] = render(list(self.after)) if self.after else []
        shown["merge_command"] = self.merge_command
        shown["warnings"] = list(self.warnings)
        shown["check"] = render(self.check) if self.check else None
        shown["plan_title"] = self.plan_title
        return shown

    def __post_init__(self) -> None:
        self.next_retry_at = self.available_at if self.state == "failed" else None
        self.trusted = bool(self.trusted)  # SQLite returns a number
        if not self.requirements:
            self.requirements = ()
        elif isinstance(self.requirements, str):  # the column arrives as its JSON
            self.requirements = load_requirements(self.requirements)
        if self.work:
            self.work = _read_work(self.work)
            if self.is_checking and self.state != "claimed":  # the next tick withdraws that check
                self.work = None
        if self.blocked and self.available_at and not self.follows:  # clients know a follower's far date
            if self.available_at == NEVER:
                self.available_at = None
            elif self.blocked == "subject":  # still delayed, so its subject does not matter yet
                self.blocked = None


_HIDDEN_FIELDS = {"claim_confirmed", "linked", "merge_state"}
_SHOWN_FIELDS: dict[str, Any] = {field.name: None for field in fields(Todo) if field.name not in _HIDDEN_FIELDS}


def _read_work(work: Work | str | None) -> Work | None:
    """The column arrives as its JSON."""
    return Work.load(work) if isinstance(work, str) else work


def _describe_blockers(after: tuple[Predecessor, ...]) -> str:
    blockers = sorted((each for each in after if each.blocks), key=lambda each: each.standing != "failed")
    if not blockers:
        return "its predecessors"
    wording = {"unfinished": "{}", "unmerged": "the merge of {}", "failed": "{}, which did not succeed"}
    first = wording[blockers[0].standing].format(blockers[0].id)
    return f"{first}, and {len(blockers) - 1} more" if blockers[1:] else first


@dataclass
class Created:
    """The answer to a new todo: itself, or the live one that has the same idempotency key.

    A repeated request gets the same answer again if its client chose the id.
    """

    todo: Todo
    created: bool
    is_inserted: Annotated[bool, Field(exclude=True)] = False
    """Unlike `created`, false for a repeated request."""
    is_abridged: Annotated[bool, Field(exclude=True)] = False
    """The todo existed and is large, so its payload and result have not been loaded yet."""

    def as_json(self) -> dict[str, Any]:
        """Return it as the API shows it."""
        return {"todo": self.todo.as_json(), "created": self.created}


@dataclass
class Held:
    """A todo that the caller had claimed before."""

    id: str
    title: str
    lease_id: str
    lease_expires_at: Time


@dataclass
class Claimed:
    """The answer to a claim. It is empty if no todo came in time."""

    todos: list[Todo]
    held: list[Held]
    """What the caller has still to finish or to release, at most 20."""


@dataclass
class Page:
    """Todos without payload and result, newest first, and where the next page begins."""

    todos: list[Todo]
    next_cursor: str | None


@dataclass
class Found:
    """What a search has found."""

    todos: list[Todo]
    """Without payload and result: first what is not finished, the newest first."""
    counts: dict[str, int]
    """How many there are in each state. Without a filter only `done` and `cancelled` are counted."""
    next_cursor: str | None
