"""What asks Postroom for a review, and what becomes of such a request?"""

from postroom.forges.accounts import has_bot_name, has_name
from postroom.forges.feedback import REMARKS
from postroom.forges.model import Action, Activity
from postroom.forges.tokens import is_gh
from postroom.sources.mentions import is_review_command
from postroom.sources.settings import Source
from postroom.unattended.issues.decide import external_pulls
from postroom.unattended.issues.decide.starts import is_over_daily_limit
from postroom.unattended.issues.decisions import Decline, Review, Skip
from postroom.unattended.issues.forge_view import Remark
from postroom.unattended.issues.record import Record


def requested_reviewer(source: Source, activity: Activity, account: str) -> str:
    """Return the name by which an activity asks us for a review, or an empty string. `account` is the token's."""
    if not (source.reviews_pulls and activity.issue.ref.pull):
        return ""
    if activity.action == Action.REVIEW_REQUESTED and _is_our_bot(source, activity.target, account):
        return activity.target
    if activity.action in REMARKS and is_review_command(activity.full_text):
        return next(iter(external_pulls.mentioned(source, activity.text, account)), "")
    return ""


def review(record: Record, remark: Remark) -> Review | Decline | None:
    """Decide about a trusted request for a review. Return None for any other remark."""
    reviewer = requested_reviewer(record.source, remark.activity, record.forge.account)
    pull = record.forge.pull if remark.on_pull else record.forge.external_pull
    if not (reviewer and pull):
        return None
    if remark.is_bot:
        return Decline(Skip.REVIEW_FOR_BOT, "only people can ask for a review")
    if not remark.on_pull:
        screen = external_pulls.screen_request if remark.activity.action in REMARKS else external_pulls.screen_commit
        if declined := screen(record, remark):
            return declined
    return Review(pull, reviewer, needs_approval=is_over_daily_limit(record.source, record.work))


def _is_our_bot(source: Source, name: str, account: str) -> bool:
    """The token may be a person's, whose colleagues want that person's own review."""
    if not has_name([account], name):
        return source.issues.is_agent(name)
    return has_bot_name(name) or (source.issues.is_agent(name) and not is_gh(source.token))
