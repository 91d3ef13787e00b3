"""The texts of follow-ups and notices."""

from postroom.forges.model import Activity, LineComment, Verdict
from postroom.issues.feedback.model import MAX_ROUNDS, Condition, Findings

MAX_TEXT = 60_000
HUNK_LINES = 4
STOPPED = (
    f"Postroom has stopped after {MAX_ROUNDS} automatic follow-ups, and this pull request still needs work. "
    "Comment or review here to let it continue."
)
_VERBS: dict[Verdict | None, str] = {Verdict.APPROVED: "approved", Verdict.CHANGES_REQUESTED: "requested changes"}


def remark(activity: Activity) -> str:
    """Return a comment, or a review with all its line comments."""
    heading = f"{activity.actor} {_VERBS.get(activity.verdict, 'commented')}:"
    return _join([heading, activity.text, *map(_line_comment, activity.line_comments)])


def repair_title(condition: Condition, name: str) -> str:
    if condition.conflict:
        return f"Resolve the conflicts{' and fix the failed checks' if condition.failures else ''} of {name}"
    return f"Fix the failed checks of {name}"


def repair(findings: Findings) -> str:
    """List all defects first, so that a cut can only affect the logs."""
    condition = findings.condition
    parts = [f"The branch conflicts with {condition.base}. Merge it; do not rebase."] if condition.conflict else []
    parts += [
        f"The check {each.name} failed. {each.description[:500]} {each.url}".strip() for each in condition.failures
    ]
    parts += [
        f"End of the log of {each.name}:\n{log}" for each in condition.failures if (log := findings.logs.get(each.id))
    ]
    return _join(parts)


def _line_comment(comment: LineComment) -> str:
    """A hunk ends at the commented line, whose number may since have changed."""
    code = [f"> {line[:200]}" for line in comment.diff_hunk.splitlines()[-HUNK_LINES:]]
    return "\n".join([f"{comment.path}:{comment.line}" if comment.line else comment.path, *code, comment.body])


def _join(parts: list[str]) -> str:
    text = "\n\n".join(filter(None, parts))
    return text if len(text) <= MAX_TEXT else f"{text[:MAX_TEXT]}\n[cut: the pull request has the rest]"
