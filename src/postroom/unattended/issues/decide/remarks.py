"""What becomes of a comment or review?"""

from collections.abc import Collection

from postroom.forges.accounts import has_name
from postroom.forges.feedback import MAX_AUTOMATIC_REPAIRS, REMARKS, asks_for_changes, commands_in
from postroom.forges.model import Action, Activity, Verdict
from postroom.sources.mentions import NAME, is_review_command
from postroom.sources.settings import Source
from postroom.unattended.issues.decide import external_pulls, reviews
from postroom.unattended.issues.decide.ending import describe_ending, is_after_pull, issue_withdrawal
from postroom.unattended.issues.decide.starts import is_over_daily_limit
from postroom.unattended.issues.decisions import Answer, Decline, FollowUp, Join, Mail, Review, Skip, Stop
from postroom.unattended.issues.forge_view import Remark
from postroom.unattended.issues.model import FEEDBACK, REPAIR, SECOND_MS, milliseconds
from postroom.unattended.issues.record import Record

_WELL_KNOWN = frozenset(["approve", "assign", "cc", "hold", "lgtm", "ok-to-test", "retest", "unassign", "unhold"])
"""Any other command may as well be a path, which can answer a question."""


def _conversation_start(record: Record) -> int:
    """Return from when comments on the issue are requests. A late poll finds the label already on the opening."""
    if record.source.require_label:
        for activity in record.forge.history:
            if activity.action == Action.LABELLED and has_name([activity.target], record.source.trust.label):
                return max(record.since, milliseconds(activity.at))
    return record.since


def possible_requests(record: Record) -> list[Activity]:
    """Return the comments, reviews and review requests of a subject's conversation, including Postroom's own."""
    if record.external_pull and record.forge.is_about_our_pull:  # they belong to the subject that has opened it
        return []
    on_pull = [activity for activity in record.forge.pull_history if activity.id not in record.handled]
    remarks = [activity for activity in _issue_conversation(record) + on_pull if activity.action in REMARKS]
    if record.forge.is_about_our_pull:
        return remarks
    recent = [activity for activity in record.forge.history if milliseconds(activity.at) >= record.since]
    for activity in recent + on_pull:
        if reviews.requested_reviewer(record.source, activity, record.forge.account) and activity not in remarks:
            remarks.append(activity)
    return remarks


def _issue_conversation(record: Record) -> list[Activity]:
    """Return what may be a request in the issue's history. An issue that has never had work has no conversation."""
    history = record.forge.history
    if record.external_pull:
        return [activity for activity in history if milliseconds(activity.at) >= record.since]
    has_work = record.work or record.pull or any(request.todo_id for request in record.requests.values())
    has_only_reviews = record.work and not record.pull and all(map(record.reviewed_by, record.work))
    if has_only_reviews or not has_work:
        return []
    since = _conversation_start(record)
    return [
        activity for activity in history if activity.action == Action.COMMENT and milliseconds(activity.at) >= since
    ]


def approved_commit(record: Record, remark: Remark) -> str | None:
    """Return the commit that a remark asks to work on, if Postroom did not make it."""
    return record.external_pull.head_sha if record.external_pull and not remark.on_pull else None


def is_feedback(source: Source, actions: Collection[Action], targets: Collection[str]) -> bool:
    """Return whether something that happened on our pull request is left to the reconciler, and so skips the rules.

    Postroom itself asks people for reviews. Without `accounts`, the presets would take that for a request to it.
    """
    asks_person = Action.REVIEW_REQUESTED in actions and not any(map(source.issues.is_agent, targets))
    return asks_person or any(action in actions for action in (Action.COMMENT, Action.COMMENT_EDITED, Action.REVIEW))


def answer(record: Record, remark: Remark) -> Answer | None:
    """Return the oldest question that a remark answers."""
    source = record.source
    comment = remark.activity
    if not (source.replies and comment.action == Action.COMMENT and comment.text):
        return None
    if remark.is_bot or screen(record, remark):
        return None
    if source.reviews_pulls and is_review_command(comment.text):
        return None
    is_command = bool(commands_in(comment.text) & _WELL_KNOWN)
    if source.is_tracker and (is_command or addresses_other(source, comment.text, record.forge.account)):
        return None
    written_by = milliseconds(comment.at) + SECOND_MS
    asking = [work for work in record.live if work.asked_at and work.asked_at <= written_by]
    if not asking:
        return None
    return Answer(min(asking, key=lambda work: work.asked_at or 0))


def addresses_other(source: Source, text: str, account: str) -> bool:
    """Return whether a text begins by mentioning somebody, and mentions us nowhere."""
    return bool(NAME.match(text)) and not _mentions_us(source, text, account)


def is_muted(record: Record, account: str) -> bool:
    """Return whether the settings have an account's remarks ignored.

    With a person's own token, that account's comments without our marker are the person's.
    """
    source = record.source
    view = record.forge
    owns_token = not view.is_complete or (source.responds and has_name([view.account], account))
    return source.ignores(account) or (source.issues.is_agent(account) and not owns_token)


def screen(record: Record, remark: Remark) -> Decline | None:
    """Decline a remark whose author is ignored, untrusted or an integration, or that comes when no work is wanted."""
    actor = remark.activity.actor
    view = record.forge
    if is_muted(record, actor):
        return Decline(Skip.MUTED_AUTHOR, f"{actor} is in accounts or ignore_authors")
    if not remark.is_trusted:
        return Decline(
            Skip.UNTRUSTED_AUTHOR, f"{actor or 'the author'} has no write access, and is not in trusted_authors"
        )
    if remark.is_linkback:
        return Decline(Skip.LINKBACK, f"an integration has written it in the name of {actor}")
    has_ended = view.pull_state not in (None, "open")
    is_late = not remark.on_pull and is_after_pull(record, milliseconds(remark.activity.at))
    if has_ended and not is_late and (remark.on_pull or not record.live):
        return Decline(Skip.NO_OPEN_PULL, describe_ending(record))
    if reason := issue_withdrawal(record):
        return Decline(Skip.ISSUE_WITHDRAWN, reason)
    return None


def remark(record: Record, remark: Remark) -> Decline | Answer | Join | Mail | FollowUp | Review | Stop:
    """Decide about a comment or review that is new, or has not yet reached an agent."""
    source = record.source
    activity = remark.activity
    if declined := screen(record, remark):
        return declined
    if review := reviews.review(record, remark):
        return review
    if not (activity.text or activity.line_comments):
        return Decline(Skip.NO_TEXT, "it has no text")
    if answered := answer(record, remark):
        return answered
    if declined := _not_for_us(record, remark):
        return declined
    if remark.is_bot:
        return _follow_up(record, takes_round=True)
    delivery = _deliver_to_live_work(record, remark) if source.responds else None
    if delivery:
        return delivery
    earlier = record.requests.get(remark.key)
    joined = record.find_work(earlier.todo_id) if earlier else None
    if joined and joined.todo.reason == "cancelled" and joined.todo.kind != REPAIR:
        return Decline(Skip.TODO_CANCELLED, "its todo was cancelled")
    if record.work and not record.pull and not any(work.todo.trusted for work in record.work):
        return Decline(Skip.WORK_NOT_APPROVED, f"the work on {record.origin.key} is not approved")
    return _follow_up(record, takes_round=False)


def _not_for_us(record: Record, remark: Remark) -> Decline | None:
    """Decline a trusted remark that is not addressed to Postroom."""
    source = record.source
    activity = remark.activity
    view = record.forge
    if commands_in(activity.text) and not asks_for_changes(activity):
        return Decline(Skip.ONLY_COMMANDS, "it has only commands for other bots")
    if record.external_pull and not remark.on_pull:
        return external_pulls.screen_request(record, remark)
    if not source.responds:
        is_praise = activity.verdict == Verdict.APPROVED and not activity.line_comments
        if is_praise or not remark.on_pull:
            return Decline(Skip.RESPOND_TO_UNSET, 'the source has respond_to = "none"')
        return None
    if remark.is_bot and not remark.on_pull:
        return Decline(Skip.BOT_OUTSIDE_OUR_PULL, "comments by bots count only on the pull request")
    if asks_for_changes(activity) or _mentions_us(source, activity.text, view.account):
        return None
    if source.respond_to == "mentions":
        return Decline(Skip.NOT_MENTIONED, "it does not mention Postroom")
    if addresses_other(source, activity.text, view.account):
        return Decline(Skip.ADDRESSED_TO_OTHER, "it is addressed to somebody else")
    is_ours = view.issue and (
        has_name(view.issue.labels, source.trust.label) or any(map(source.issues.is_agent, view.issue.assignees))
    )
    if not (is_ours or record.live or view.pull_state == "open"):
        return Decline(Skip.ISSUE_INACTIVE, f"{record.origin.key} has neither the label nor unfinished work")
    return None


def _deliver_to_live_work(record: Record, remark: Remark) -> Join | Mail | None:
    """Return the unfinished todo that can take a remark along. A waiting repair may yet be cancelled."""
    for work in reversed(record.live):
        if record.forge.pull_state == "open" and not work.todo.trusted:  # it may never be approved
            continue
        if record.reviewed_by(work):  # it could not make the change that a remark may ask for
            continue
        if work.todo.state == "claimed" and not remark.has_attachment:
            return Mail(work)
        takes_text = work.is_waiting(FEEDBACK) and work.todo.source == record.source.name
        if work.todo.state != "claimed" and work.todo.kind != REPAIR and not takes_text:
            return Join(work)
    return None


def _follow_up(record: Record, *, takes_round: bool) -> FollowUp | Stop:
    if takes_round and record.pull and record.pull.rounds >= MAX_AUTOMATIC_REPAIRS:
        return Stop()
    joins = any(work.is_waiting(FEEDBACK) and work.todo.trusted for work in record.work)
    return FollowUp(
        takes_round=takes_round, needs_approval=not joins and is_over_daily_limit(record.source, record.work)
    )


def _mentions_us(source: Source, text: str, account: str) -> bool:
    return bool(external_pulls.mentioned(source, text, account))
