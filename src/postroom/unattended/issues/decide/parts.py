"""The rules about work that takes several pull requests."""

import re
from collections.abc import Sequence

from postroom.queue.todos.model import Todo
from postroom.unattended.issues import decide, results
from postroom.unattended.issues.decisions import Decline, FollowUp, Skip
from postroom.unattended.issues.pulls.model import OwnPull
from postroom.unattended.issues.record import Record

MAX_PARTS = 10
DECIDED = "next part"
"""Among a merged pull request's handled keys, once it is decided what follows it."""


def remainder(record: Record, todo: Todo) -> str:
    """Return what is left after the pull request that gets a todo's work. The agent's last word on that holds."""
    pull = record.pull
    if record.forge.pull_state == "open":
        unpublished = record.overtaken_by(todo)
    else:
        since = (pull.closed_at or record.now) if pull else 0
        unpublished = [work for work in record.work if work.todo.created_at >= since]
    for candidate in [todo, *(work.todo for work in unpublished)]:
        remaining = results.optional_field(candidate, "remaining")
        if remaining is not None:
            return remaining
    return pull.remaining if pull and record.forge.pull_state != "merged" else ""


def next_part(record: Record, pulls: Sequence[OwnPull]) -> Decline | FollowUp | None:
    """Decide what follows the merge of a part.

    Return None unless a part is merged, and nothing is decided yet. `pulls` are the subject's.
    """
    pull = record.pull
    if not (pull and pull.state == "merged" and pull.remaining) or decision_keys(record).issubset(record.handled):
        return None
    later = [work.todo for work in record.work if work.todo.trusted and work.todo.created_at >= (pull.closed_at or 0)]
    if DECIDED in record.handled and any(todo.reason != "cancelled" for todo in later):
        return None
    if reason := decide.issue_withdrawal(record):
        return Decline(Skip.ISSUE_WITHDRAWN, reason)
    if number_after(pulls) > MAX_PARTS:
        return Decline(Skip.PART_LIMIT, f"it splits the work on one issue into at most {MAX_PARTS} parts")
    return FollowUp()


def decision_keys(record: Record) -> set[str]:
    """Return the keys that say that `next_part` has decided about the issue as it is now.

    Jira finds its key in a part's branch, so a rule may close the issue just before or after the decision. The closing
    of a tracker's issue, and each trusted reopening, therefore bring another one.
    """
    key = DECIDED + record.forge.reopening
    keys = {DECIDED, key}
    if awaits_reopening(record):
        keys.add(f"{key}, closed")
    return keys


def awaits_reopening(record: Record) -> bool:
    """Return whether the issue is closed in a tracker that is not its code host."""
    issue = record.tracked.forge.issue if record.tracked else None
    return issue is not None and not issue.open


def number_after(pulls: Sequence[OwnPull]) -> int:
    """Return the number of the next part."""
    return 1 + sum(pull.state == "merged" for pull in list_parts(pulls))


def list_parts(pulls: Sequence[OwnPull]) -> Sequence[OwnPull]:
    """Return the pull requests from the first part on, or none if the work was never divided."""
    return next((pulls[index:] for index, pull in enumerate(pulls) if pull.remaining), [])


def name_branch(earlier: str, number: int) -> str:
    return re.sub(r"(-part-\d+)?$", f"-part-{number}", earlier, count=1)
