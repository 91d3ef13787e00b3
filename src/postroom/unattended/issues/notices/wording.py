"""The texts of follow-ups, messages and notices."""

from collections.abc import Mapping, Sequence

from postroom.core.markdown import quoted
from postroom.forges.feedback import MAX_AUTOMATIC_REPAIRS
from postroom.forges.feedback_text import failed_checks, join_parts, remark
from postroom.forges.model import Check, Ref
from postroom.queue.todos.model import Todo
from postroom.unattended.issues import decide
from postroom.unattended.issues.effects import Message
from postroom.unattended.issues.forge_view import Remark
from postroom.unattended.issues.pulls.model import OwnPull
from postroom.unattended.issues.record import Record
from postroom.unattended.issues.state import item_of

IGNORE_CHECKS = "If no change to the code can fix a check, add its name to `ignore_checks` in Postroom's settings."


def used_up(pull: OwnPull) -> str:
    """Name the limit at which a pull request has stopped."""
    if pull.rounds >= MAX_AUTOMATIC_REPAIRS:
        return f"{pull.rounds} automatic follow-ups"
    return f"{pull.conflict_repairs} conflict repairs"


def stopped(pull: OwnPull) -> str:
    text = (
        f"Postroom has stopped after {used_up(pull)}, and this pull request still needs work. "
        "Comment or review here to let it continue."
    )
    return f"{text} {IGNORE_CHECKS}" if pull.rounds >= MAX_AUTOMATIC_REPAIRS else text


def number_of(record: Record) -> str:
    """Return the number of our pull request, with its mark."""
    assert record.pull
    return item_of(record.source, Ref(number=record.pull.number, pull=True))


def name_of(record: Record, *, on_pull: bool = True) -> str:
    """Return `acme/shop#8` for our pull request, or the same for the issue."""
    return record.pull.repository + number_of(record) if record.pull and on_pull else record.origin.thread


def mail(new: Remark, todo: Todo) -> str:
    place = "the pull request" if new.on_pull else "the issue"
    return (
        f"News on {place} that you work on (todo {todo.id}). Take it into account before you finish; "
        f"if it asks for nothing, carry on. It needs no reply by message.\n\n{remark(new.activity)}"
    )


def next_part(merged: OwnPull) -> str:
    return (
        f"Your last part is merged: {merged.url}\n\nYou are on a new branch, which starts from {merged.base} as it is "
        f"now. Continue with the work that you listed as remaining:\n\n{quoted(merged.remaining)}"
    )


def repair_title(record: Record, failures: Sequence[Check]) -> str:
    if record.forge.pull and record.forge.pull.conflict:
        return f"Resolve the conflicts{' and fix the failed checks' if failures else ''} of {name_of(record)}"
    return f"Fix the failed checks of {name_of(record)}"


def repair(record: Record, failures: Sequence[Check], reports: Mapping[str, str]) -> str:
    """Return the task of a repair. It lists all defects first, so that a cut can only affect the logs."""
    pull = record.forge.pull
    parts = []
    if pull and pull.conflict:
        parts.append(f"The branch conflicts with {pull.base}. Merge it; do not rebase.")
    return join_parts([*parts, failed_checks(failures, reports)])


def awaits_approval(record: Record, todo_id: str) -> str:
    command = f"run `postroom todo approve {todo_id}`"
    if decide.is_over_daily_limit(record.source, record.work):
        limit = record.source.todos_per_issue
        return (
            f"This waits for approval, since the issue has reached its limit of {limit} todos a day. To continue, "
            f"{command}."
        )
    way = f"Set the label again, or {command}" if record.source.is_forge else f"To approve it, {command}"
    return f"Postroom does not start until a maintainer has approved the issue's current text. {way}."


def label_awaits_approval(record: Record, todo_id: str) -> str:
    notice = awaits_approval(record, todo_id)
    if decide.is_over_daily_limit(record.source, record.work):
        return notice
    cause = "The issue's text is from an integration, an automation rule or a person who is not a member"
    if record.source.provider == "linear":
        rule = "after the issue's first three minutes, and after the last edit"
    else:
        rule = "after the last edit, so you can also remove the label and set it again"
    return f"{notice}\n\n{cause}. The label counts as approval only if a member sets it {rule}."


def unfinished(reason: str, remaining: str, *, can_reopen: bool = False) -> Message:
    text = f"Postroom will not continue, since {reason}."
    if can_reopen:
        text += " If merging one part has closed the issue too early, reopen the issue to start the next part."
    return Message(text=f"{text} The agent has left this undone:", quote=remaining)
