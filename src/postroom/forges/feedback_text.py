"""Comments, reviews and failed checks as a text for an agent."""

from collections.abc import Mapping, Sequence

from postroom.core.markdown import fenced, quoted
from postroom.forges.model import Activity, Check, LineComment, Verdict

MAX_TEXT = 60_000
HUNK_LINES = 4
MAX_HUNK_LINES = 60
_VERBS: dict[Verdict | None, str] = {Verdict.APPROVED: "approved", Verdict.CHANGES_REQUESTED: "requested changes"}


def verb(activity: Activity) -> str:
    return _VERBS.get(activity.verdict, "commented")


def body(activity: Activity) -> str:
    """Return the text of a comment, or of a review with all its line comments."""
    parts = [activity.text, *map(_line_comment, activity.line_comments)]
    if passage := activity.passage:
        parts.append(f"That is about this passage of the description by {passage.author}:")
        parts.append(quoted(passage.body or "[not shown]"))
    return join_parts(parts)


def remark(activity: Activity) -> str:
    return f"{activity.actor} {verb(activity)}:\n\n{body(activity)}"


def failed_checks(failures: Sequence[Check], reports: Mapping[str, str]) -> str:
    """List failed checks, and then the logs that `reports` has for their ids."""
    parts = []
    for check in failures:
        parts.append(f"The check {check.name} failed. {check.description[:500]} {check.url}".strip())
    for check in failures:
        if log := reports.get(check.id):
            parts.append(f"From the log of {check.name}:\n\n{fenced(log)}")
    return join_parts(parts)


def _line_comment(comment: LineComment) -> str:
    """Return a line comment with its place, its code, and the comments that it replies to."""
    first = comment.start_line or comment.line
    last = comment.line
    place = comment.path
    if first != last:
        place += f":{first}-{last}"
    elif last:
        place += f":{last}"
    parts = [f"On `{place}`:"]
    line_count = abs((last or 0) - (first or 0)) + 1
    if code := _end_of_hunk(comment.diff_hunk, line_count):
        parts.append(fenced(code, "diff"))
    for parent in comment.parents:
        parts.append(f"In reply to {parent.author}:\n\n{quoted(parent.body or '[not shown]')}")
    return join_parts([*parts, comment.body])


def _end_of_hunk(hunk: str, line_count: int) -> str:
    """Return the commented lines. A hunk ends at the last of them, whose number may since have changed."""
    lines = hunk.splitlines()
    start = len(lines)
    wanted = max(HUNK_LINES, min(line_count, MAX_HUNK_LINES))
    while start and wanted:
        start -= 1
        if not lines[start].startswith("-"):  # a removed line has no number
            wanted -= 1
    return "\n".join(line[:200] for line in lines[start:][-2 * MAX_HUNK_LINES :])


def join_parts(parts: list[str]) -> str:
    text = "\n\n".join(filter(None, parts))
    return text if len(text) <= MAX_TEXT else f"{text[:MAX_TEXT]}\n[cut: the forge has the rest]"
