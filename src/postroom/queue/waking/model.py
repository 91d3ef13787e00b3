"""The state from which Postroom decides whom to wake. Times are milliseconds by the database's clock."""

from dataclasses import dataclass, field
from typing import Literal

from postroom.core.auth.model import matches_queue

CLIENT_ID = "wakes"
"""The `client_id` of the messages that tell an agent to claim a todo."""

WakeState = Literal["open", "overdue", "ignored", "closed"]
"""An `open` notice keeps other agents from being told of its todo. An `overdue` one no longer does, but may still
arrive. An `ignored` one did not lead to a claim in time, and a `closed` one has stopped being true."""


@dataclass(slots=True)
class Misses:
    """Notices that led to no work, or releases."""

    count: int
    last_at: int


@dataclass(slots=True)
class Listener:
    """An attached agent."""

    name: str
    launch: str
    """Differs each time the agent is started."""
    repository: str | None = None
    has_tools: bool | None = None
    attached_at: int = 0
    is_idle: bool = True
    """It is not in a turn, as far as anybody has seen."""
    holds_todo: bool = False
    awaits_steps: bool = False
    has_checker: bool = False
    """Its code is run without a prompt, so a stranger's todo does not wake it."""
    allowed_queues: list[str] | None = None
    """The names and globs of its token. None allows all."""
    queues: set[str] = field(default_factory=set)
    """Those that it listens to."""
    misses: dict[bool, Misses] = field(default_factory=dict)
    """If it misses one todo after another: the notices of assigned todos (True), and those of others (False).

    They count separately, so that a lead that leaves the queue to its workers is still woken for its own step.
    """

    @property
    def is_available(self) -> bool:
        """Whether it can take a todo. One that waits for its steps can, or it might wait for itself."""
        return not self.holds_todo or self.awaits_steps

    def may_use(self, queue: str) -> bool:
        return self.allowed_queues is None or matches_queue(self.allowed_queues, queue)


@dataclass(slots=True)
class Candidate:
    """A todo that can be claimed, if its queue has room."""

    id: str
    queue: str
    assignee: str | None = None
    repository: str | None = None
    created_by: str = ""
    claimed_at: int | None = None
    last_owner: str | None = None
    """Who worked on it last, or else on the todo that it continues."""
    is_trusted: bool = True
    misses: dict[str, Misses] = field(default_factory=dict)
    """By agent."""


@dataclass(slots=True)
class Wake:
    """An agent's current notice."""

    message_id: str
    agent: str
    launch: str
    todo_id: str
    todo_claimed_at: int | None = None
    """The todo's last claim before the notice."""
    sent_at: int = 0
    state: WakeState = "open"
    delivery: str = "pending"
    """The state of its message."""
    delivered_at: int | None = None
    is_spent: bool = False
    """Its agent has worked on a todo since, though perhaps on another one."""


@dataclass
class Snapshot:
    """Everything that one decision reads."""

    now: int
    agents: dict[str, Listener]
    wakes: list[Wake]
    room: dict[str, int | None]
    """The queues that give out work, and how many more todos each may run. None is no limit."""
    todos: dict[str, Candidate] = field(default_factory=dict)
    """The next todos for the agents, and those of current notices, in the order of claims."""


@dataclass
class Decision:
    """The notices that change their state, and the new ones."""

    changes: list[tuple[Wake, WakeState]] = field(default_factory=list)
    new: list[tuple[Listener, Candidate]] = field(default_factory=list)
