"""The named results of the rules in `decide/`."""

from dataclasses import dataclass
from enum import Enum, auto

from postroom.forges.model import PullRequest
from postroom.unattended.issues.model import Work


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
