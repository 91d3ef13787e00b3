"""One record of everything about an issue, and the named decisions about it."""

import math
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from enum import Enum, auto
from functools import cached_property
from typing import Any, Literal

from postroom.forges.accounts import has_name
from postroom.forges.model import Activity, Check, Issue, PullRequest
from postroom.queue.todos.model import Todo
from postroom.sources.settings import Source
from postroom.unattended.issues.origin import Origin, facts_of
from postroom.unattended.issues.pulls.model import OwnPull, PullState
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


@dataclass(frozen=True, kw_only=True)
class Checks:
    """The CI results of a pull request's head."""

    results: Sequence[Check] = ()
    refused: Sequence[str] = ()
    """The kinds of results that the token may not read."""
    red_on_base: Collection[str] = ()
    """The names of the failed checks that fail on the base branch too."""


@dataclass(frozen=True, kw_only=True)
class View:
    """What the forge says now."""

    issue: Issue | None = None
    """None if it is deleted or transferred, or the subject names none."""
    history: Sequence[Activity] = ()
    stored_pull: OwnPull | None = None
    """Our pull request as it was stored before the forge was asked."""
    pull: PullRequest | None = None
    """None if there is none, or it is deleted."""
    pull_history: Sequence[Activity] = ()
    checks: Checks = Checks()
    account: str = ""
    """The token's account."""
    is_complete: bool = True
    """False for what one event says. It may be late, so only its own changes count, and it names no `account`."""
    theirs: PullRequest | None = None
    """The pull request that `issue` is the conversation of, if it is one."""
    is_about_our_pull: bool = False
    """That pull request is Postroom's own after all, and so belongs to another subject."""
    reopening: str = ""
    """After a part, the id of the latest reopening of the tracker's issue, if a trusted person did that."""
    tracked: "Tracked | None" = None

    @property
    def pull_state(self) -> PullState | None:
        """The state of our pull request, if there is one. A deleted one counts as closed."""
        if not self.pull:
            return "closed" if self.stored_pull else None
        if self.pull.open:
            return "open"
        return "merged" if self.pull.merged else "closed"

    @property
    def head(self) -> str:
        """The latest known commit of our pull request, or an empty string."""
        if self.pull and self.pull.head_sha:
            return self.pull.head_sha
        return self.stored_pull.head if self.stored_pull else ""


@dataclass(frozen=True, kw_only=True)
class Tracked:
    """The issue of a subject, as read from a tracker that is not its code host."""

    source: Source
    origin: Origin
    view: View


class PushMode(Enum):
    """What follows the push of a subject's work."""

    OPEN = auto()
    """Open a pull request."""
    UPDATE = auto()
    """Bring the pull request's description and evidence up to date."""
    APPEND = auto()
    """Only comment. The pull request's earlier commits, title and description stay as they are."""


@dataclass(frozen=True, kw_only=True)
class Destination:
    """Where a subject's work is pushed, and where that push is reported."""

    mode: PushMode
    reply_to: Origin
    pull: PullRequest | None
    """The pull request of the branch. With `OPEN`, it is an earlier one that has ended, or None."""
    branch: str = ""
    """The existing branch that gets the commits. Empty for the run's own."""
    base: str = ""
    """The branch that the work is to be merged into. Empty for the runner's base."""
    has_foreign_code: bool = False
    """The work builds on code from a fork."""
    fallback_reason: str = ""
    """Why the work gets a second pull request, if it was asked for on one."""

    @property
    def pull_to_update(self) -> PullRequest | None:
        """The pull request that a push changes, or None if one has to be opened."""
        return None if self.mode is PushMode.OPEN else self.pull


@dataclass(frozen=True, kw_only=True)
class Record:
    """One subject at one source: what is stored about it, and what that source says."""

    source: Source
    origin: Origin
    forge: View = View()
    work: Sequence[Work] = ()
    """The subject's todos, newest first."""
    is_publishing: bool = False
    pull: OwnPull | None = None
    """The current row of `forge.stored_pull`."""
    handled: Collection[str] = ()
    """The pull request's former heads, and its defects that a repair was made for."""
    requests: Mapping[str, WorkRequest] = field(default_factory=dict)
    since: int = 0
    """Comments on the issue from before this time are context, not requests."""
    now: int = 0
    push_refusal: str | None = None
    """Why the work at hand may not go to the branch of `theirs`, or "" if it may. None unless the forge was asked."""
    tracked: "Record | None" = None
    """The same subject at its tracker, if that is not this code host. Each of the two has its own remarks and trust."""

    @property
    def at_issue(self) -> "Record":
        """The record that has the subject's issue, if there is one."""
        return self.tracked or self

    @property
    def theirs(self) -> PullRequest | None:
        """The subject, if it is a person's pull request and the settings allow pushes to such.

        Only `decide/` and `theirs/` ask this. Other code uses `destination`.
        """
        pull = self.forge.theirs
        if pull and (self.source.takes_pulls or has_name(self.source.repair_authors, pull.author)):
            return pull
        return None

    @property
    def destination(self) -> Destination:
        """Where the work at hand goes. A start and a publication first add the `push_refusal`."""
        ours = self.forge.pull
        theirs = self.forge.theirs
        if theirs and self.push_refusal == "":
            return Destination(
                mode=PushMode.APPEND, reply_to=self.origin, pull=theirs, branch=theirs.head, base=theirs.base
            )
        destination = Destination(mode=PushMode.OPEN, reply_to=self.origin, pull=ours)
        if theirs:  # propose the change to that pull request's branch, if this repository has it
            destination = replace(
                destination,
                base=theirs.base if theirs.fork else theirs.head,
                has_foreign_code=theirs.fork,
                fallback_reason=self.push_refusal or "",
            )
        if ours and ours.open:
            return replace(destination, mode=PushMode.UPDATE, reply_to=self.origin.at_pull(ours.number), base=ours.base)
        return destination

    @property
    def has_failing_merge(self) -> bool:
        """Whether our open pull request fails the checks once it is merged, although its base does not."""
        return bool(self.pull and self.forge.pull_state == "open" and self.pull.verdict == "fails")

    @property
    def live(self) -> list[Work]:
        """The unfinished todos, newest first."""
        return [work for work in self.work if work.is_live]

    def reviewed_by(self, work: Work) -> PullRequest | None:
        """Return the pull request of which a todo is to post a review, if it is such a todo."""
        # What was asked for as a review stays one, even if the setting is turned off before its run.
        if work.todo.kind != REVIEW or not (self.source.reviews_pulls or "reviewer" in work.facts):
            return None
        for pull in (self.forge.theirs, self.forge.pull):
            if pull and work.facts.get("number") in (f"#{pull.number}", f"!{pull.number}"):
                return pull
        return None

    def overtaken_by(self, todo: Todo) -> list[Work]:
        """Return the work that a catch-up brings to the forge, the last to finish first.

        That is the todo that it was made for, and all of its source that have added to the branch since.
        """
        first = self.work_of(todo)
        while first.todo.kind == CATCH_UP and (earlier := self.find_work(first.facts.get("follow_up_of"))):
            first = earlier
        if first.todo.id == todo.id:
            return []
        until = (todo.completed_at or todo.updated_at) if todo.is_finished else math.inf
        later = [
            work
            for work in self.work
            if first.completed_at < work.completed_at <= until
            and work.todo.id != todo.id
            and work.todo.source == todo.source
            and not self.reviewed_by(work)
        ]
        return [*sorted(later, key=lambda work: work.completed_at, reverse=True), first]

    def work_of(self, todo: Todo) -> Work:
        """Return a todo's entry. One without a subject has none stored."""
        return self.find_work(todo.id) or Work(todo=todo)

    def find_work(self, todo_id: str | None) -> Work | None:
        return next((work for work in self.work if work.todo.id == todo_id), None)

    def requests_of(self, todo_id: str | None) -> list[WorkRequest]:
        """Return the requests that have started, joined or answered a todo."""
        return [request for request in self.requests.values() if request.todo_id == todo_id]


@dataclass(frozen=True, kw_only=True)
class Remark:
    """A comment or review, without its hidden text."""

    key: str
    activity: Activity
    on_pull: bool = False
    """It is on our pull request, not on the issue."""
    is_trusted: bool = True
    is_bot: bool = False
    is_linkback: bool = False
    has_attachment: bool = False
    """It links an upload. Only a task comes with files, unlike a message."""


class Skip(Enum):
    """The name of each decision to do nothing. Search for one to find its rule."""

    # Comments and reviews
    MUTED_AUTHOR = auto()
    UNTRUSTED_AUTHOR = auto()
    LINKBACK = auto()
    BOT_OUTSIDE_OUR_PULL = auto()
    NO_TEXT = auto()
    ONLY_COMMANDS = auto()
    RESPOND_TO_UNSET = auto()
    NOT_MENTIONED = auto()
    AMBIGUOUS_MENTION = auto()
    ADDRESSED_TO_OTHER = auto()
    ISSUE_INACTIVE = auto()
    TODO_CANCELLED = auto()
    WORK_NOT_APPROVED = auto()
    FORK_CHANGED = auto()
    REVIEW_FOR_BOT = auto()
    REQUEST_DELETED = auto()
    # Repairs
    NO_DEFECTS = auto()
    FAILS_ON_BASE = auto()
    ALREADY_REPAIRED = auto()
    ALREADY_STOPPED = auto()
    AWAITS_TURN = auto()
    # Parts
    PART_LIMIT = auto()
    # Any work
    ISSUE_WITHDRAWN = auto()
    NO_OPEN_PULL = auto()


@dataclass(frozen=True)
class Decline:
    """Do nothing."""

    cause: Skip
    reason: str = ""
    """The cause in words for people, if it is worth showing."""
    tells_author: bool = False
    """The reason is posted as a reply."""


@dataclass(frozen=True)
class Answer:
    """Take the comment as the answer to this todo's question."""

    work: Work


@dataclass(frozen=True)
class Join:
    """Leave the remark to the next run of this todo, whose task will have it."""

    work: Work


@dataclass(frozen=True)
class Mail:
    """Send the remark to the agent that works on this todo."""

    work: Work


@dataclass(frozen=True, kw_only=True)
class FollowUp:
    """Create a follow-up, or add to the waiting one."""

    takes_round: bool = False
    takes_conflict_repair: bool = False
    needs_approval: bool = False


@dataclass(frozen=True)
class Review:
    """Create the todo for a review of a pull request's present head."""

    pull: PullRequest
    reviewer: str
    """The name by which Postroom was asked."""
    needs_approval: bool = False


@dataclass(frozen=True)
class Stop:
    """The automatic rounds, or the conflict repairs, are used up."""


@dataclass(frozen=True)
class Wait:
    """Decide again once other work on the subject has ended."""
