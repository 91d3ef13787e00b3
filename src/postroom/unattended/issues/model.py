"""What is stored about a subject: its todos with their kinds, and the requests that people have made."""

from dataclasses import dataclass
from datetime import datetime
from functools import cached_property
from typing import Any, Literal

from postroom.queue.todos.model import Todo
from postroom.unattended.issues.origin import facts_of
from postroom.unattended.runners.model import TAKE

SECOND_MS = 1000
"""Forges give times in whole seconds."""
ISSUE = "issue"
"""The kind of the presets' todo for an issue."""
MENTION = "mention"
"""The kind of the presets' todo for a text that mentions us."""
FEEDBACK = "feedback"
"""The kind of the todo for reviews and comments."""
REPAIR = "repair"
"""The kind of the todo for failed checks and conflicts."""
CATCH_UP = "catch-up"
"""The kind of the todo that takes in what a person pushed during a run."""
PART = "part"
"""The kind of the todo for what a merged pull request has left."""
REVIEW = "review"
"""The kind of the todo for a requested review."""
FOLLOW_UPS = (FEEDBACK, REPAIR, CATCH_UP, PART, TAKE)


Disposition = Literal["started", "joined", "answered", "declined"]
_ACTION_PHRASES = {
    "opened": "opened the issue",
    "reopened": "reopened the issue",
    "assigned": "assigned the issue",
    "approved": "approved",
    "review_requested": "requested a review",
}
_KIND_PHRASES = {"label": "added the label", "comment": "commented", "review": "reviewed"}


def milliseconds(at: datetime) -> int:
    return int(1000 * at.timestamp())


@dataclass(frozen=True, kw_only=True)
class Work:
    """A todo about an issue."""

    todo: Todo
    was_assigned: bool = False
    """An assignment asked for it."""
    counts_today: bool = False
    """An event made it in the last 24 hours, and a runner may start it."""
    asked_at: int | None = None
    """When it asked the question that blocks it."""
    requested_at: int | None = None
    """The time of the latest request on the issue that it carries, by the forge's clock."""
    in_run: bool = False
    """A runner holds its lease."""

    @cached_property
    def facts(self) -> dict[str, Any]:
        return facts_of(self.todo)

    @property
    def is_live(self) -> bool:
        return not self.todo.is_finished

    @property
    def is_started(self) -> bool:
        """Whether somebody works on it, or may still finish it late."""
        return self.todo.lease_id is not None

    @property
    def completed_at(self) -> int:
        """When it was done, or 0."""
        return self.todo.completed_at or 0

    def is_waiting(self, kind: str) -> bool:
        """Return whether it is of this kind, and its payload can still change."""
        return self.is_live and not self.is_started and self.todo.kind == kind

    def is_about(self, subject: str) -> bool:
        """Return whether the todo has this subject, or a variant of it for a queue or assignee."""
        return f"{self.todo.subject}@".startswith(f"{subject}@")


@dataclass(frozen=True, kw_only=True)
class WorkRequest:
    """One row of the table `requests`: a label, comment or review, and what became of it."""

    source: str
    key: str
    subject: str
    kind: Literal["label", "comment", "review"]
    """`review` asks for changes or has line comments. Any other review counts as a comment."""
    on_pull: bool = False
    actor: str
    made_at: int | None
    """By the forge's clock. None stands for now."""
    url: str
    disposition: Disposition
    reason: str = ""
    todo_id: str | None = None
    is_pending: bool = False
    """It has joined a todo whose agent has not been seen to get it."""
    message_id: str | None = None
    """The message that takes it to the todo's current attempt."""
    decided_at: int = 0
    action: str = ""
    """What the person did, if known: an `Action`, or `approved` for such a review."""
    digest: str = ""
    """The hash of a remark's text when it was read."""
    is_drop_handled: bool = False
    """Its todo was cancelled, and its author was told so if that was called for."""

    @property
    def action_phrase(self) -> str:
        """What the actor did, in words."""
        return _ACTION_PHRASES.get(self.action) or _KIND_PHRASES[self.kind]

    @property
    def asks_nothing(self) -> bool:
        """Whether it is an approval that started no work, which is not shown as declined."""
        return (self.action, self.disposition) == ("approved", "declined")
