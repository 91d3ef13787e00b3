"""What has been read from a forge or a tracker about one subject."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass

from postroom.forges.model import Activity, Check, Issue, PullRequest
from postroom.sources.settings import Source
from postroom.unattended.issues.origin import Origin
from postroom.unattended.issues.pulls.model import OwnPull, PullState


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
    external_pull: PullRequest | None = None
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
