"""Write an issue and its conversation as Markdown for the agent."""

import json
from collections.abc import Iterator, Mapping, Sequence
from datetime import UTC
from itertools import takewhile

from postroom.core.markdown import describe_payload, fenced, quoted
from postroom.core.markup import clip
from postroom.forges import feedback_text
from postroom.forges.feedback import UNTRUSTED
from postroom.forges.model import Issue
from postroom.sources.providers.provider import prose
from postroom.unattended.issues import state
from postroom.unattended.issues.briefing.thread import ShownRemark, VisibleThread
from postroom.unattended.issues.model import CATCH_UP, FEEDBACK, FOLLOW_UPS, ISSUE, Work
from postroom.unattended.issues.record import PushMode, Record
from postroom.unattended.issues.results import read_review, summary_of
from postroom.unattended.runners.start_decision import Section

MAX_BODY = 60_000
MAX_LINKED_BODY = 4_000
MAX_TEMPLATES = 3
_TEMPLATE = "The repository's template for pull requests"
_SHOWN_ELSEWHERE = ("title", "repository", "number", "kind", "action", "item", "changed", "labels")


def write_request(record: Record, work: Work) -> str:
    """Return what a todo asks for. That is empty for an issue's own todo, since the issue is its request."""
    if work.todo.kind == CATCH_UP:
        return "\n\n".join([prose(work.facts, "text"), *_later_results(record, work)])
    if work.todo.source not in (record.source.name, record.at_issue.source.name):
        return describe_payload(json.loads(work.todo.payload or "null"))
    if work.todo.kind in FOLLOW_UPS:
        return prose(work.facts, "text")
    shown = {name: value for name, value in work.facts.items() if name not in _SHOWN_ELSEWHERE}
    return "" if work.todo.kind == ISSUE else describe_payload(shown)


def _later_results(record: Record, work: Work) -> list[str]:
    """Quote the results that a catch-up has to report besides the one in its own text, oldest first."""
    quoted_id = work.facts.get("follow_up_of")
    later = takewhile(lambda other: other.todo.id != quoted_id, record.overtaken_by(work.todo))
    lead = "Nobody has seen this later result either, so include it too:"
    return [f"{lead}\n\n{quoted(clip(summary_of(other.todo)))}" for other in reversed(list(later))]


def write_context(
    record: Record, work: Work, thread: VisibleThread, *, templates: Mapping[str, str], subjects: Sequence[str] = ()
) -> list[Section]:
    """Return the sections that follow the request. The repository's `templates` and commit `subjects` come last."""
    last_review = _last_review(record)
    is_review = bool(record.reviewed_by(work))
    record = record.at_issue
    sections = [
        *_first_request(record, work),
        *map(Section, _issue(record, thread)),
        *map(Section, _attached_files(thread)),
        *map(Section, () if is_review else _destination(record)),
        *_conversation(record, work, thread),
        Section(last_review),
        *map(Section, _linked_issues(thread)),
        *map(Section, _templates(templates)),
    ]
    if subjects:
        heading = "## Examples of the repository's commit subjects"
        examples = fenced("\n".join(subjects))
        sections.append(Section(f"{heading}\n\n{examples}", heading))
    return sections


def _last_review(record: Record) -> str:
    """Quote our last review, which the conversation leaves out. The run adds the findings that have tests."""
    for work in record.work:
        if work.todo.state == "done" and record.reviewed_by(work):
            review = read_review(work.todo)
            text = "\n\n".join([review.summary, *(f"{remark.place} {remark.text}" for remark in review.opinions)])
            return f"## Postroom's last review\n\n{quoted(_cut(text, MAX_BODY))}"
    return ""


def _attached_files(thread: VisibleThread) -> Iterator[str]:
    if thread.files:
        listing = "\n".join(f"- {file.name} ({file.link}), from {file.author}" for file in thread.files)
        yield f"## Files attached without a link\n\n{quoted(listing)}"
    if thread.files_withheld:
        yield f"Attachments that are untrusted, unreadable or beyond the limit, not shown: {thread.files_withheld:,}."


def _linked_issues(thread: VisibleThread) -> Iterator[str]:
    for issue in thread.linked:
        byline = f"By {issue.author}; {'open' if issue.open else 'closed'}."
        yield f"## Linked: {issue.title} ({issue.url})\n\n{byline}\n\n{quoted(_cut(issue.body, MAX_LINKED_BODY))}"
    if thread.linked_cut:
        yield f"[cut: {thread.linked_cut:,} more of the linked issues]"


def _templates(templates: Mapping[str, str]) -> Iterator[str]:
    for path, text in list(templates.items())[:MAX_TEMPLATES]:
        heading = f"One of the repository's templates, {path}; choose one" if len(templates) > 1 else _TEMPLATE
        yield f"## {heading}\n\n{fenced(_cut(text, MAX_LINKED_BODY), 'markdown')}"
    if rest := list(templates)[MAX_TEMPLATES:]:
        yield f"Further templates: {', '.join(rest)}"


def _first_request(record: Record, work: Work) -> Iterator[Section]:
    """Repeat a subject's first request in a follow-up.

    Without an issue, a new conversation would not know what a follow-up's work is for.
    """
    asking = (other for other in reversed(record.work) if other.todo.trusted and other.todo.kind not in FOLLOW_UPS)
    first = next(asking, work)
    if not record.origin.item and first.todo.id != work.todo.id:
        text = write_request(record, first)
        yield Section(f"## The first request: {first.todo.title}\n\n{text}", f"{first.todo.id} {text}")


def _issue(record: Record, thread: VisibleThread) -> Iterator[str]:
    if issue := record.forge.issue:
        noun = "pull request" if issue.ref.pull else "issue"
        heading = f"## The {noun} {record.origin.thread}"
        if thread.title:
            heading += f": {thread.title}"
        if thread.body is None:
            body = "Its text is not shown, because nobody with write access has approved it."
        else:
            body = quoted(_cut(thread.body, MAX_BODY)) or "It has no description."
        yield f"{heading}\n\n{_byline(issue, thread)}\n\n{body}"


def _destination(record: Record) -> Iterator[str]:
    destination = record.destination
    if branch := destination.branch:
        yield f"You work on a private copy of this pull request's branch, `{branch}`. Your commits go there."
    elif destination.fallback_reason and destination.mode is PushMode.OPEN:
        reason = destination.fallback_reason
        yield f"Your work goes to a second pull request and not to this one's branch, since {reason}."
    if record.pull and record.forge.pull_state == "open":
        yield f"Your work so far is in the pull request {record.pull.url}"
    elif record.pull and record.forge.pull_state == "closed":
        yield f"Your earlier pull request was closed without a merge: {record.pull.url} The branch still has its work."


def _byline(issue: Issue, thread: VisibleThread) -> str:
    author = issue.author or "a deleted account"
    byline = f"Opened by {author}"
    if not thread.is_reporter_trusted:
        byline += f", {UNTRUSTED}"
    labels = f" Labels: {', '.join(issue.labels)}." if issue.labels else ""
    return f"{byline}, on {issue.created_at:%Y-%m-%d}.{labels} {issue.url}"


def _conversation(record: Record, work: Work, thread: VisibleThread) -> Iterator[Section]:
    if thread.entries or thread.withheld or thread.cut:
        yield Section("## The conversation, oldest first")
    if thread.cut:
        yield Section(f"[cut: {thread.cut:,} older comments are left out]")
    for entry in thread.entries:
        heading = _heading(record, entry)
        text = feedback_text.body(entry.activity)
        shown = _point_to(record, work, entry) or quoted(text)
        yield Section(f"{heading}\n\n{shown}", f"{entry.activity.id} {text}")
    if thread.withheld:
        yield Section(f"Comments by people without write access, not shown: {thread.withheld:,}.")


def _point_to(record: Record, work: Work, entry: ShownRemark) -> str:
    """Say where the task has a comment's text already, if it does."""
    request = record.requests.get(entry.key)
    todo = work.todo
    if not (request and request.todo_id == todo.id):
        return ""
    for question in todo.questions:
        if question.answer == feedback_text.body(entry.activity):
            noun = "plan" if question.kind == "plan" else "question"
            return f"[This comment answers your {noun}. Its text is further below, after the {noun}.]"
    is_above = todo.kind == FEEDBACK and feedback_text.body(entry.activity) in prose(work.facts, "text")
    return "[The text of this comment is at the top of the task.]" if is_above else ""


def _heading(record: Record, entry: ShownRemark) -> str:
    activity = entry.activity
    who = activity.actor if entry.is_trusted else f"{activity.actor}, the reporter, {UNTRUSTED},"
    place = " on the pull request" if state.is_on_pull(record, activity) else ""
    heading = f"### {who} {feedback_text.verb(activity)}{place} ({activity.at.astimezone(UTC):%Y-%m-%d %H:%M %Z})"
    return heading + "".join(f"\n\nThe quotation is from {name}, {UNTRUSTED}." for name in entry.quotes)


def _cut(text: str, limit: int) -> str:
    return text if len(text) <= limit else f"{text[:limit]}\n\n[cut: {len(text) - limit:,} more characters]"
