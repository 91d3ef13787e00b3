"""Write an issue and its conversation as Markdown for the agent."""

import json
from collections.abc import Iterator, Mapping, Sequence

from postroom.forges.model import Issue
from postroom.issues import state, wording
from postroom.issues.model import FEEDBACK, FOLLOW_UPS, ISSUE, Record, Work
from postroom.issues.state import UNTRUSTED
from postroom.issues.thread import Entry, Thread
from postroom.runners.markdown import describe_payload, fenced, quoted
from postroom.sources.providers.provider import prose

MAX_BODY = 60_000
MAX_LINKED_BODY = 4_000
MAX_TEMPLATES = 3
_TEMPLATE = "The repository's template for pull requests"
_SHOWN_ELSEWHERE = ("title", "repository", "number", "kind", "action", "item", "changed", "labels")


def write_task(
    record: Record, work: Work, thread: Thread, *, templates: Mapping[str, str], subjects: Sequence[str] = ()
) -> str:
    """The todo's own request comes first. The repository's `templates` and commit `subjects` come last."""
    parts = [*_request(record, work), *_issue(record, thread), *_conversation(record, work, thread)]
    for each in thread.linked:
        parts += [f"## Linked: {each.title} ({each.url})", f"By {each.author}; {'open' if each.open else 'closed'}."]
        parts.append(quoted(_cut(each.body, MAX_LINKED_BODY)))
    if thread.linked_cut:
        parts.append(f"[cut: {thread.linked_cut:,} more of the linked issues]")
    for path, text in list(templates.items())[:MAX_TEMPLATES]:
        which = f"One of the repository's templates, {path}; choose one" if len(templates) > 1 else ""
        parts.append(f"## {which or _TEMPLATE}")
        parts.append(fenced(_cut(text, MAX_LINKED_BODY), "markdown"))
    if rest := list(templates)[MAX_TEMPLATES:]:
        parts.append(f"Further templates: {', '.join(rest)}")
    if subjects:
        parts += ["## The repository's latest commit subjects", fenced("\n".join(subjects))]
    return "\n\n".join(filter(None, parts))


def guidance(record: Record, work: Work) -> str:
    """Say how later comments arrive, and what becomes of the result that the agent reports."""
    news = "New comments reach you as messages from postroom, and are part of the task."
    return "\n".join(filter(None, [news if record.source.respond_to else "", _purpose(record, work)]))


def _purpose(record: Record, work: Work) -> str:
    source, is_open = record.source, record.forge.pull_state == "open"
    if not (source.replies or source.publish):
        return ""
    if not source.publish or (is_open and not source.replies):
        return "The result may be shown to the people on the issue."
    use = "is posted on the pull request" if is_open else "is the description of the pull request"
    text = f"The result {use}: write it in Markdown for a reviewer, and say what you changed and why."
    if not is_open:
        text += " Fill in the repository's template, if one is below. Postroom links the issue and reports the check."
        text += " Title and result cover all the work on the branch, also that of earlier turns and runs."
    text += (
        f" Give `complete` a `title` for {'your commit' if is_open else 'the pull request and the commit'} that names"
        " the change, in the style of the repository's commit subjects, and a `commit_message` if that needs a body."
    )
    if work.todo.kind == FEEDBACK:
        text += (
            " If the comments need no change, the result is posted as your reply."
            " If they need no reply either, as with thanks, call `complete` without a result."
        )
    return text


def _request(record: Record, work: Work) -> Iterator[str]:
    if work.todo.source != record.source.name:
        yield describe_payload(json.loads(work.todo.payload or "null"))
    elif work.todo.kind in FOLLOW_UPS:
        yield prose(work.facts, "text")
    elif work.todo.kind != ISSUE:
        yield describe_payload({name: value for name, value in work.facts.items() if name not in _SHOWN_ELSEWHERE})


def _issue(record: Record, thread: Thread) -> Iterator[str]:
    if issue := record.forge.issue:
        noun = "pull request" if issue.ref.pull else "issue"
        yield f"## The {noun} {record.origin.thread}" + (f": {thread.title}" if thread.title else "")
        yield _byline(issue, thread)
        if thread.body is None:
            yield "Its text is not shown, because nobody with write access has approved it."
        else:
            yield quoted(_cut(thread.body, MAX_BODY)) or "It has no description."
    if record.pull and record.forge.pull_state == "open":
        yield f"Your work so far is in the pull request {record.pull.url}"
    elif record.pull and record.forge.pull_state == "closed":
        yield f"Your earlier pull request was closed without a merge: {record.pull.url} The branch still has its work."


def _byline(issue: Issue, thread: Thread) -> str:
    author = issue.author or "a deleted account"
    byline = f"Opened by {author}" + ("" if thread.is_reporter_trusted else f", {UNTRUSTED}")
    labels = f" Labels: {', '.join(issue.labels)}." if issue.labels else ""
    return f"{byline}, on {issue.created_at:%Y-%m-%d}.{labels} {issue.url}"


def _conversation(record: Record, work: Work, thread: Thread) -> Iterator[str]:
    own_text = prose(work.facts, "text") if work.todo.kind == FEEDBACK else ""
    carried = {key for key, each in record.requests.items() if each.todo_id == work.todo.id}
    if thread.entries or thread.withheld or thread.cut:
        yield "## The conversation, oldest first"
    if thread.cut:
        yield f"[cut: {thread.cut:,} older comments are left out]"
    for entry in thread.entries:
        yield _heading(record, entry)
        text = wording.body(entry.activity)
        is_above = state.request_key(record, entry.activity) in carried and text in own_text
        yield "This is the request at the top." if is_above else quoted(text)
    if thread.withheld:
        yield f"Comments by people without write access, not shown: {thread.withheld:,}."


def _heading(record: Record, entry: Entry) -> str:
    activity = entry.activity
    who = activity.actor if entry.is_trusted else f"{activity.actor}, the reporter, {UNTRUSTED},"
    place = " on the pull request" if state.is_on_pull(record, activity) else ""
    heading = f"### {who} {wording.verb(activity)}{place} ({activity.at:%Y-%m-%d %H:%M %Z})"
    return heading + "".join(f"\n\nThe quotation is from {name}, {UNTRUSTED}." for name in entry.quotes)


def _cut(text: str, limit: int) -> str:
    return text if len(text) <= limit else f"{text[:limit]}\n\n[cut: {len(text) - limit:,} more characters]"
