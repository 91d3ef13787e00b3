"""One record of everything about a subject, and where its work is pushed."""

import math
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from enum import Enum, auto

from postroom.forges.accounts import has_name
from postroom.forges.model import PullRequest
from postroom.queue.todos.model import Todo
from postroom.sources.settings import Source
from postroom.unattended.issues.forge_view import View
from postroom.unattended.issues.model import CATCH_UP, REVIEW, Work, WorkRequest
from postroom.unattended.issues.origin import Origin
from postroom.unattended.issues.pulls.model import OwnPull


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
    forge: View = field(default_factory=View)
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
    """Why the work may not go to the branch of `external_pull`, or "" if it may. None unless the forge was asked."""
    tracked: "Record | None" = None
    """The same subject at its tracker, if that is not this code host. Each of the two has its own remarks and trust."""

    @property
    def at_issue(self) -> "Record":
        """The record that has the subject's issue, if there is one."""
        return self.tracked or self

    @property
    def external_pull(self) -> PullRequest | None:
        """The subject, if it is a person's pull request and the settings allow pushes to such.

        Only `decide/` and `external_pulls/` ask this. Other code uses `destination`.
        """
        pull = self.forge.external_pull
        if pull and (self.source.takes_pulls or has_name(self.source.repair_authors, pull.author)):
            return pull
        return None

    @property
    def destination(self) -> Destination:
        """Where the work at hand goes. A start and a publication first add the `push_refusal`."""
        ours = self.forge.pull
        external_pull = self.forge.external_pull
        if external_pull and self.push_refusal == "":
            return Destination(
                mode=PushMode.APPEND,
                reply_to=self.origin,
                pull=external_pull,
                branch=external_pull.head,
                base=external_pull.base,
            )
        destination = Destination(mode=PushMode.OPEN, reply_to=self.origin, pull=ours)
        if external_pull:  # propose the change to that pull request's branch, if this repository has it
            destination = replace(
                destination,
                base=external_pull.base if external_pull.fork else external_pull.head,
                has_foreign_code=external_pull.fork,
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
        for pull in (self.forge.external_pull, self.forge.pull):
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
