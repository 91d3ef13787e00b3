"""What traces and the status consist of."""

from dataclasses import dataclass, field

from postroom.core.fields import Time
from postroom.core.problem import Problem
from postroom.sources.polling.model import PollState
from postroom.unattended.runners.machines.model import Machine


@dataclass
class Step:
    """Something that happened, that is so now, or that will happen."""

    at: Time
    what: str
    """received, created, notified, claimed, ran, failed, released, expired, done, dead, cancelled, dismissed, retried,
    waiting, asked, answered, approved, running, checking, rejected, due, earlier; for labels, comments and reviews
    started, joined, answered, declined; for messages sent, queued, delivered, acknowledged, answered, failed."""
    id: str
    """The event, todo or message to which it happened."""
    who: str | None
    """The agent, person or source that did it."""
    text: str = ""
    url: str | None = None
    """The issue, review, check or pull request on its forge."""
    is_plan: bool = False
    """What was asked or answered is a plan."""


@dataclass
class Trace:
    """The whole story of an event, todo or message, in the order of time."""

    id: str
    title: str
    steps: list[Step]
    subject: str | None = None
    story: list[Step] = field(default_factory=list)
    """The milestones of the subject, if it has further todos, requests or a pull request (opened, merged, closed)."""


@dataclass
class QueueStatus:
    """How many todos of a queue are in each state."""

    queue: str
    paused: bool = False
    waiting: int = 0
    """They can be claimed now."""
    delayed: int = 0
    blocked: int = 0
    """They wait for approval, an answer or another todo."""
    running: int = 0
    failed: int = 0
    """They wait for their next attempt."""
    dead: int = 0
    oldest_at: Time | None = None
    """When the oldest waiting one was created."""


@dataclass
class MailStatus:
    """Messages to an agent that wait, or that have failed in the last day, all for the same reason."""

    agent: str
    state: str
    """queued or failed."""
    count: int
    oldest_at: Time
    reason: str | None


@dataclass
class Status:
    """The state of everything that the caller may see."""

    version: str
    now: Time
    fault: str | None
    """Why the daemon is not ready."""
    queues: list[QueueStatus]
    mail: list[MailStatus]
    problems: list[Problem]
    waits: list[Problem] = field(default_factory=list)
    """What waits for a person although nothing is wrong, such as a review. Only admins see these."""
    polls: list[PollState] = field(default_factory=list)
    """The polled repositories. Only admins see them."""
    machines: list[Machine] = field(default_factory=list)
    """The daemons on this database. Agents do not see them."""
