"""Tell people that their requests will not be carried out, and what they can do about it."""

from collections import defaultdict
from collections.abc import Iterable

from postroom.core.markup import code_span, prose
from postroom.unattended.issues import decide
from postroom.unattended.issues.decide.dropped import worth_a_notice
from postroom.unattended.issues.effects import Message, NewComment
from postroom.unattended.issues.model import WorkRequest
from postroom.unattended.issues.origin import Origin
from postroom.unattended.issues.record import Record


def write_notices(record: Record, requests: Iterable[WorkRequest], reason: str) -> tuple[NewComment, ...]:
    """Return one comment for each place where some of these requests were made."""
    lines: defaultdict[Origin, list[str]] = defaultdict(list)
    for request in worth_a_notice(record, requests):
        place = record.origin if request.source == record.source.name else record.at_issue.origin
        if request.on_pull and record.pull:
            place = record.origin.at_pull(record.pull.number)
        lines[place].append(f"- {request.actor} {request.action_phrase}: {request.url}".rstrip(": "))
    notices = []
    for place, listed in lines.items():
        what = "this request" if len(listed) == 1 else "these requests"
        parts = [f"Postroom has not carried out {what}, because {reason}:", prose("\n".join(listed)), advice(record)]
        notices.append(NewComment(origin=place, message=Message(text="\n\n".join(parts))))
    return tuple(notices)


def advice(record: Record) -> str:
    """Say how to get the work done after all."""
    view = record.at_issue.forge
    key = record.at_issue.origin.key
    label = record.at_issue.source.trust.label
    is_merged = view.pull_state == "merged" or (view.external_pull and view.external_pull.merged)
    if is_merged or (key and not view.issue):
        with_label = f" with the label {code_span(label)}" if label else ""
        return f"If the work is still wanted, open a new issue{with_label}."
    steps = []
    if view.issue and not view.issue.open:
        steps.append(f"reopen {key}")
    elif decide.issue_withdrawal(record):
        steps.append(f"give {key} the label {code_span(label)}")
    if view.pull_state == "closed" and view.pull:
        steps.append("reopen the pull request")
    preparation = f"{' and '.join(steps)}, then " if steps else ""
    return f"If the work is still wanted, {preparation}ask again."
