"""What the daemon asks of a checker, the process that `postroom run --check` leaves. None of it is a command."""

from dataclasses import dataclass, field
from typing import Literal

from postroom.core.work import Checkout, Work

Kind = Literal["start", "completion", "verify"]
"""Record the files at a claim, judge a proposed completion, or report on the files for the `verify` tool."""
MARKER = "POSTROOM_CHECKER"
"""The variable in which the processes of a check have their checker's id."""


@dataclass(frozen=True, kw_only=True)
class Start(Checkout):
    """A folder as it was when its agent claimed a todo. `commit` has the uncommitted files too."""

    commit: str
    head: str
    time: int
    """In seconds since 1970, by the clock of git's commits."""


@dataclass(frozen=True, kw_only=True)
class Handover:
    """The work of a todo that another one comes after, directly or not."""

    todo_id: str
    is_trusted: bool
    work: Work


@dataclass(frozen=True, kw_only=True)
class CheckRequest:
    """A question that a checker has not answered yet."""

    id: str
    kind: Kind
    agent: str
    todo_id: str | None
    title: str | None
    directory: str | None
    """Where the agent has called from, if it has said so."""
    is_repeated: bool = False
    """The todo has been sent back before for lack of a predecessor's work."""
    starts: list[Start] = field(default_factory=list)
    """Those of all attempts, oldest first."""
    plan_starts: list[Start] = field(default_factory=list)
    """If the todo is a step, the first start of its plan in each repository."""
    predecessors: list[Handover] = field(default_factory=list)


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
