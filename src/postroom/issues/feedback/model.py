"""What the forge says about one of our pull requests."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from postroom.forges.model import Activity, Check, CheckState
from postroom.issues.publishing.model import OwnPull, PullState

MAX_ROUNDS = 3
FEEDBACK = "feedback"
"""The kind of the todo for reviews and comments."""


@dataclass(frozen=True, kw_only=True)
class Condition:
    """The current state of a pull request and its head commit."""

    state: PullState
    head: str
    base: str
    conflict: bool | None = False
    """None while the forge does not know."""
    checks: Sequence[Check] = ()

    @property
    def failures(self) -> list[Check]:
        return [check for check in self.checks if check.state == CheckState.FAILED]

    @property
    def defects(self) -> set[str]:
        """A key for each thing to repair. A rerun that fails again has a new key."""
        names = [f"check:{check.id}" for check in self.failures] + (["conflict"] if self.conflict else [])
        return {f"{name}@{self.head}" for name in names}

    @property
    def is_healthy(self) -> bool:
        """Nothing needs repair, and no result is outstanding."""
        is_pending = self.conflict is None or any(check.state == CheckState.PENDING for check in self.checks)
        return not (self.defects or is_pending)


@dataclass(frozen=True, kw_only=True)
class Findings:
    """The result of one inspection."""

    pull: OwnPull
    """The stored row from before the forge was asked."""
    condition: Condition
    remarks: Sequence[Activity] = ()
    """New reviews and comments by trusted accounts, without hidden text."""
    ignored: Sequence[str] = ()
    """The ids of the other new reviews and comments."""
    needs_repair: bool = False
    logs: Mapping[str, str] = field(default_factory=dict)
    """The ends of the failed checks' logs, by check id."""


@dataclass(frozen=True, kw_only=True)
class LiveTodo:
    """An unfinished todo or outbox effect of a pull request's subject."""

    id: str
    kind: str
    is_effect: bool
    is_waiting_repair: bool
    created_at: int
    asked_at: int | None
    """When it asked the question that blocks it."""
