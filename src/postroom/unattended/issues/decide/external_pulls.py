"""The rules about a person's pull request, as pure functions. Those that take a record expect its `external_pull`."""

from collections.abc import Collection

from postroom.forges.accounts import handle, has_name
from postroom.forges.feedback import MAX_AUTOMATIC_REPAIRS
from postroom.forges.model import Action, PullRequest, Repository
from postroom.forges.tokens import is_gh
from postroom.sources.mentions import find_mentions
from postroom.sources.rehearsals import REHEARSAL
from postroom.sources.settings import Source
from postroom.unattended.issues.decisions import Decline, FollowUp, Skip, Stop, Wait
from postroom.unattended.issues.forge_view import Remark
from postroom.unattended.issues.model import FOLLOW_UPS, ISSUE, MENTION, Work, milliseconds
from postroom.unattended.issues.record import Record
from postroom.unattended.runners.model import TAKE

ASKS_FOR_PUSH = (ISSUE, MENTION, TAKE, "follow-up", *FOLLOW_UPS)
"""The kinds of todo whose work goes to the branch. A request for a review, for one, gives no right to change it."""
REPAIRED = "repaired@"
"""Followed by a head that has had its automatic repair."""
STOPPED = "stopped"


def mentioned(source: Source, text: str, account: str) -> list[str]:
    """Return those of our names that a text calls. `account` is the token's."""
    names = find_mentions(text) if "@" in text else []
    return [name for name in names if has_name([handle(account)], name) or source.issues.is_agent(name)]


def screen_request(record: Record, remark: Remark) -> Decline | None:
    """Decline a comment or review, unless it mentions Postroom and is about a commit that its author could see."""
    source = record.source
    issue = record.forge.issue
    pull = record.forge.external_pull
    activity = remark.activity
    assert issue
    assert pull
    names = mentioned(source, activity.full_text, record.forge.account)
    if not names:
        return Decline(Skip.NOT_MENTIONED, "it does not mention Postroom")
    if remark.is_bot:
        return Decline(Skip.BOT_OUTSIDE_OUR_PULL, "comments by bots count only on Postroom's own pull requests")
    people = [pull.author, record.forge.account if is_gh(source.token) else ""]
    is_for_person = all(has_name(people, name) and not has_name([activity.actor], name) for name in names)
    if is_for_person and not has_name(issue.labels, source.trust.label):
        return Decline(
            Skip.AMBIGUOUS_MENTION,
            f"the mention may be meant for the person {names[0]}, and the label {source.trust.label} is not set",
        )
    return screen_commit(record, remark)


def screen_commit(record: Record, remark: Remark) -> Decline | None:
    """Decline a request about a fork's pull request that has changed since."""
    issue = record.forge.issue
    pull = record.forge.external_pull
    assert issue
    assert pull
    is_approved = any(work.todo.trusted and work.facts.get("ref") == pull.head_sha for work in record.work)
    if pull.fork and not is_approved and issue.updated_at > remark.activity.at:
        reason = (
            "the pull request has changed since your request, and may have commits that you have not seen. Read "
            "them, and ask again"
        )
        return Decline(Skip.FORK_CHANGED, reason, tells_author=True)
    return None


def withdrawal(record: Record, work: Work) -> str:
    """Return why a todo is no longer wanted, or an empty string.

    Taking the label away ends what was asked for until then. A later mention needs no label.
    """
    issue = record.forge.issue
    label = record.source.trust.label
    if not issue or has_name(issue.labels, label):
        return ""
    asked_at = work.requested_at or work.todo.created_at
    removals = (activity for activity in record.forge.history if activity.action == Action.UNLABELLED)
    is_removed = any(
        has_name([activity.target], label) and milliseconds(activity.at) > asked_at for activity in removals
    )
    return f"the label {label} was removed" if is_removed or work.todo.kind == ISSUE else ""


def refusal(record: Record, work: Work, repository: Repository, *, is_protected: bool) -> str:
    """Return why a todo's work must not be pushed to the pull request's branch, or an empty string."""
    pull = record.external_pull
    assert pull
    if pull.fork:
        return "its branch is in a fork"
    if pull.head == repository.default_branch:
        return "its branch is the default branch"
    if is_protected:
        return "its branch is protected"
    if record.source.fork:
        return "Postroom pushes only to its own fork"
    if has_second_pull(record):
        return "the earlier work for it has a pull request of its own"
    if work.todo.kind not in ASKS_FOR_PUSH:
        return "neither the label nor a mention has asked for a push"
    return ""


def has_second_pull(record: Record) -> bool:
    """Return whether the subject's branch has work that was proposed separately, and not accepted."""
    return record.forge.pull_state in ("open", "closed")


def is_watched(source: Source, pull: PullRequest) -> bool:
    """Return whether a failed check starts a repair that nobody has asked for."""
    is_listed = has_name(source.repair_authors, pull.author)
    return pull.open and not pull.fork and is_listed and not REHEARSAL.match(pull.head)


def repair(record: Record, head: str, handled: Collection[str]) -> Decline | Wait | FollowUp | Stop:
    """Decide about a head with failed checks. Nothing restarts the count, so no push of anybody can cause a loop."""
    if REPAIRED + head in handled:
        return Decline(Skip.ALREADY_REPAIRED)
    if STOPPED in handled:
        return Decline(Skip.ALREADY_STOPPED)
    if record.is_publishing or any(work.todo.trusted for work in record.live):
        return Wait()  # the head is about to change
    rounds = sum(key.startswith(REPAIRED) for key in handled)
    return Stop() if rounds >= MAX_AUTOMATIC_REPAIRS else FollowUp()
