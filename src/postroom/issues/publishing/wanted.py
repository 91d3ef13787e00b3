"""Ask the forge whether work is still wanted. Events can be late or lost, so this reads the current state."""

from dataclasses import dataclass
from datetime import UTC, datetime

from postroom.core.db.engine import LIMIT_S
from postroom.forges.errors import Missing, Moved
from postroom.forges.forge import Forge
from postroom.forges.model import Action, Issue, PullRequest
from postroom.issues.publishing.model import OwnPull
from postroom.issues.publishing.origin import Origin, facts_of
from postroom.queue.todos.model import Todo


class Withdrawn(Exception):
    """The work is no longer wanted; the message says why."""


@dataclass(frozen=True, kw_only=True)
class Wanted:
    issue: Issue | None
    pull: PullRequest | None
    """Our open pull request for the subject."""


async def confirm(forge: Forge, origin: Origin, todo: Todo, *, label: str, pulls: list[OwnPull]) -> Wanted:
    """Return what the todo is about, or raise Withdrawn. `pulls` are the subject's, oldest first."""
    pull = await _open_pull(forge, todo, pulls[-1]) if pulls else None
    return Wanted(issue=await _open_issue(forge, origin, todo, label) if origin.item else None, pull=pull)


def starts_over(todo: Todo, own: OwnPull) -> bool:
    """Return whether the todo is a new request after the pull request ended, and so gets a new one.

    A poll that sees both the end and a new label stores the todo first, in the same transaction.
    """
    slack_ms = 1000 * LIMIT_S if todo.kind == "issue" else 0
    return own.closed_at is not None and todo.created_at >= max(own.created_at, own.closed_at - slack_ms)


async def _open_pull(forge: Forge, todo: Todo, own: OwnPull) -> PullRequest | None:
    try:
        pull = await forge.pull_request(own.number)
    except Missing:
        ending = "deleted"
    else:
        if pull.open:
            return pull
        ending = "merged" if pull.merged else "closed"
    if starts_over(todo, own):
        return None
    raise Withdrawn(f"the pull request was {ending}")


async def _open_issue(forge: Forge, origin: Origin, todo: Todo, label: str) -> Issue:
    try:
        issue = await forge.issue(origin.ref)
    except (Missing, Moved):
        raise Withdrawn(f"{origin.item} was deleted or transferred") from None
    if not issue.open:
        raise Withdrawn(f"{origin.item} was closed")
    if label and not _includes(issue.labels, label):
        since = datetime.fromtimestamp(todo.created_at // 1000, UTC)
        history = await forge.activities(issue.ref, since=since)
        removed = [each.target for each in history if each.action == Action.UNLABELLED]
        if _includes(removed, label) or _includes(facts_of(todo).get("labels"), label):
            raise Withdrawn(f"the label {label} was removed")
    return issue


def _includes(labels: object, label: str) -> bool:
    return isinstance(labels, list | tuple) and label.casefold() in (str(each).casefold() for each in labels)
