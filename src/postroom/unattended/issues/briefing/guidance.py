"""Postroom's own words in a task: where the result will appear, and the ways to end."""

from postroom.checking.review.answer import ANSWER_FORM
from postroom.unattended.issues.model import FEEDBACK, REPAIR, Work
from postroom.unattended.issues.record import PushMode, Record

_NEW_COMMENTS = "New comments reach you automatically, as messages from postroom, and are part of the task."
_QUESTION = "- A question, or a proposal that needs agreement first: call `ask`. You continue once it is answered."
_TITLE = (
    "that names the change, in the style of the repository's commits, and the whole `commit_message` if it needs a body"
)
_PRIVATE = (
    "More people may read the pull request than the issue. Repeat no more of the issue and its comments in your "
    "result and commits than a reviewer needs."
)
_FAILING_MERGE = (
    "The checks fail on the merge of this branch into {base}. Your workspace has that merge, and `verify` shows the "
    "failure. If you change anything, make them pass."
)
_RULES = (
    'If a reviewer states a standing rule, such as one that begins with "from now on", also add it to the '
    "repository's AGENTS.md, or to its CLAUDE.md if it has only that file. Postroom keeps no memory of it."
)
FOR_REVIEW = f"""\
You are reviewing a pull request. Give your answer to `complete`, as a result of this form: {ANSWER_FORM}
Postroom posts the remarks on their lines, and its own report below your summary. If a check fails, explain why."""


def for_local_work(reason: str, record: Record | None = None) -> str:
    """Return the guidance for work that gets no pull request, for this `reason`."""
    lines = _about_new_comments(record) if record else []
    if record and record.source.replies:
        lines.append("The result may be shown to the people on the issue.")
    lines += [
        f"No pull request follows, since {reason}. The work stays on its branch. Finish in one of these ways:",
        "- A change: call `complete`, and say in the result what you changed and why.",
        "- An answer, if the task needs no change: change no file, and call `complete` with the answer as the result.",
        _QUESTION,
    ]
    return "\n".join(lines)


def for_subject(record: Record, work: Work, *, base: str) -> str:
    """Return the guidance for work that has a code host. `base` is the branch that the pull request is for."""
    if not record.source.publish:
        return for_local_work(f"the source {record.source.name} does not publish", record)
    lines = _about_new_comments(record) or _about_new_comments(record.at_issue)
    match record.destination.mode:
        case PushMode.OPEN:
            lines += _for_new_pull(record, base)
        case PushMode.UPDATE:
            if record.has_failing_merge:
                lines.append(_FAILING_MERGE.format(base=base))
            lines += _for_follow_up(record, work, base)
        case PushMode.APPEND:
            lines += _for_appending(record.destination.branch, work)
    if record.tracked:
        lines.append(_PRIVATE)
    return "\n".join(lines)


def _about_new_comments(record: Record) -> list[str]:
    if record.source.responds and (record.origin.item or record.pull):
        return [_NEW_COMMENTS]
    return []


def _for_new_pull(record: Record, base: str) -> list[str]:
    asked = record.at_issue
    place = "is posted on the issue" if asked.origin.item and asked.source.replies else "goes to whoever asked"
    return [
        f"Postroom pushes your work, and opens a pull request into {base} of {record.origin.repository}. "
        "Finish in one of these ways:",
        "- A change: call `complete`. The result is the description of the pull request: write it in Markdown for a "
        "reviewer, and say what you changed and why. Fill in the repository's template, if the task shows one. Also "
        f"give a `title` {_TITLE}. These texts must cover all the unmerged work on the branch, including that of "
        "earlier turns and runs. Do not add a link to the issue, the results of the checks, or any attribution such "
        "as a `Co-Authored-By` trailer. Postroom adds all three itself.",
        "- One part, if several pull requests are asked for, or the whole is too large for one review: finish a part "
        "that can be merged alone, and also give `complete` what is left, as `remaining`. After the merge you go on "
        "with that, from the new base. Create no todos for it. Only the last part, "
        "which has no `remaining`, ends the request.",
        "- An answer, if the task needs no change: change no file, and call `complete` with the answer as the "
        f"result. It {place}.",
        _QUESTION,
    ]


def _for_appending(branch: str, work: Work) -> list[str]:
    lines = [
        f"Postroom pushes your work to {branch}, the branch of somebody else's pull request. Do not rebase "
        "or amend its commits, and change only what you are asked to. Its title and description stay as they are. "
        "Finish in one of these ways:",
        "- A change: call `complete`. The result is posted there as a comment: write it in Markdown, and say what you "
        f"changed and why. Also give a `title` for your commit {_TITLE}.",
        "- A reply, such as an answer or a review: change no file, and call `complete` with the reply as the result.",
        _QUESTION,
    ]
    if work.todo.kind != REPAIR:
        lines.append(_RULES)
    return lines


def _for_follow_up(record: Record, work: Work, base: str) -> list[str]:
    use = "is posted there as a comment" if record.source.replies else "may be shown to the reviewers"
    if record.pull and record.pull.remaining:
        parts = (
            "  This pull request is one part. Give `remaining` only if what is left has changed. An empty "
            "`remaining` means that no work is left."
        )
    else:
        parts = "  If some of the work should wait for a further pull request, describe it in `remaining`."
    reply = "- A reply, if no change is needed: change no file, and call `complete` with the reply as the result."
    if work.todo.kind == FEEDBACK:
        reply += " If no reply is needed either, as with thanks, call `complete` without a result."
    return [
        f"Postroom pushes your work to your open pull request into {base}. Finish in one of these ways:",
        f"- A change: call `complete`. The result {use}: write it in Markdown, and say what you changed this time and "
        f"why. Also give a `title` for your commit {_TITLE}.",
        "  If the pull request's description is no longer true, give three texts instead of that `title`: the whole "
        "new `description`, the pull request's `title`, and your whole `commit_message`.",
        parts,
        reply,
        _QUESTION,
        _RULES,
    ]
