"""Translates a forge's activities into events, named as in that forge's webhooks so that the same rules match."""

import asyncio
from collections.abc import Collection
from contextlib import suppress
from dataclasses import replace
from datetime import timedelta

from postroom.forges.accounts import has_name
from postroom.forges.errors import Missing, Permanent
from postroom.forges.model import Action, Activity, PullRequest, Verdict
from postroom.sources.arrival import Arrival
from postroom.sources.model import Code, Facts, IssueState, Provenance
from postroom.sources.polling.model import Poll
from postroom.sources.providers.provider import MAX_PROSE, first_line

TIMESTAMP_STEP = timedelta(seconds=1)
COMMENTS = (Action.COMMENT, Action.COMMENT_EDITED)

GITHUB_ACTIONS = {
    Action.LABELLED: "labeled",
    Action.UNLABELLED: "unlabeled",
    Action.MERGED: "closed",
    Action.COMMENT: "created",
    Action.COMMENT_EDITED: "edited",
}
GITEA_REVIEWS: dict[Verdict | None, str] = {Verdict.APPROVED: "approved", Verdict.CHANGES_REQUESTED: "rejected"}
GITLAB_ACTIONS = {
    Action.OPENED: "open",
    Action.CLOSED: "close",
    Action.REOPENED: "reopen",
    Action.MERGED: "merge",
    Action.COMMENT: "create",
    Action.REVIEW: "create",
}
LINEAR_FIELDS = {Action.LABELLED: ["labels"], Action.ASSIGNED: ["assignee"]}
GITLAB_LISTS = {Action.LABELLED: ["labels"], Action.ASSIGNED: ["assignees"], Action.REVIEW_REQUESTED: ["reviewers"]}


async def read_events(poll: Poll, *, handled: Collection[str]) -> list[Arrival]:
    """Return an event for each activity. The `handled` ones skip the rules."""
    pulls = {}
    for ref in {each.issue.ref for each in poll.activities if each.issue.ref.pull and each.id not in handled}:
        with suppress(Missing):
            pulls[ref] = await poll.forge.pull_request(ref.number)
    arrivals = []
    for activity in poll.activities:
        pull = pulls.get(activity.issue.ref)
        facts = NAMING.get(poll.source.provider, _as_linear)(activity, _facts(poll.repository, activity, pull))
        facts = replace(facts, provenance=await _provenance(poll, activity, pull))
        arrival = await asyncio.to_thread(Arrival.polled, poll.source, poll.repository.lower() + activity.id, facts)
        reason = "handled as feedback" if activity.issue.ref.pull else "handled as part of the conversation"
        arrivals.append(arrival.skip(reason) if activity.id in handled else arrival)
    return arrivals


def _facts(repository: str, activity: Activity, pull: PullRequest | None) -> Facts:
    issue, action = activity.issue, activity.action
    is_comment = action in (*COMMENTS, Action.REVIEW)
    text = (activity.full_text if is_comment else issue.body)[:MAX_PROSE]
    targets = {Action.ASSIGNED: activity.target, Action.REVIEW_REQUESTED: activity.target, Action.REVIEW: issue.author}
    return Facts(
        repository=repository,
        number=f"#{issue.ref.number}",
        title=first_line(issue.title),
        text=text,
        url=activity.url or issue.url,
        author=activity.actor,
        branch=pull.head if pull and action == Action.REVIEW else pull.base if pull else "",
        ref=pull.head_sha if pull else "",
        outcome=activity.verdict or "",
        item=str(activity.comment_id or activity.key) if is_comment else str(issue.ref),
        labels=[activity.target] if action == Action.LABELLED else list(issue.labels),
        targets=[targets[action]] if action in targets else [],
        new_text=text if is_comment or action in (Action.OPENED, Action.EDITED) else "",
        issue=IssueState(
            actions=[action],
            is_closed=not issue.open,
            labels=list(issue.labels),
            priority=issue.priority,
            assignees=list(issue.assignees),
            added=[activity.target] if action in (Action.LABELLED, Action.ASSIGNED) else [],
            removed=[activity.target] if action in (Action.UNLABELLED, Action.UNASSIGNED) else [],
            at=int(1000 * (activity.at + TIMESTAMP_STEP).timestamp()),
        ),
    )


async def _provenance(poll: Poll, activity: Activity, pull: PullRequest | None) -> Provenance:
    issue = activity.issue
    code: Code = "own" if not issue.ref.pull else "unknown" if pull is None else "fork" if pull.fork else "own"
    authors = [issue.author, *issue.earlier_authors]
    return Provenance(
        is_public=True,
        actor=activity.actor,
        authors=authors,
        writers=[name for name in sorted({activity.actor, *authors}) if await poll.trusts(name)],
        code=code,
        is_for_writer=bool(activity.on_behalf_of) and await poll.trusts(activity.on_behalf_of),
        added_labels=[activity.target] if await _approves(poll, activity, code) else [],
    )


async def _approves(poll: Poll, activity: Activity, code: Code) -> bool:
    """A poll reads the current text and commit. The trigger label covers a stranger's only if they predate it."""
    issue = activity.issue
    if activity.action != Action.LABELLED or not has_name([activity.target], poll.source.trust.label):
        return False
    with suppress(Permanent):
        if code != "own" and (await poll.tracker.issue(issue.ref)).updated_at > activity.at:
            return False
        return await poll.trusts_text(issue) or not await poll.tracker.edited_since(issue.ref, activity.at)
    return False


def _as_github(activity: Activity, facts: Facts) -> Facts:
    if activity.action == Action.REVIEW:
        return replace(facts, kind="pull_request_review", action="submitted")
    kind = "issue_comment" if activity.action in COMMENTS else "pull_request" if activity.issue.ref.pull else "issues"
    return replace(facts, kind=kind, action=GITHUB_ACTIONS.get(activity.action, activity.action))


def _as_gitea(activity: Activity, facts: Facts) -> Facts:
    if activity.action == Action.REVIEW:
        return replace(facts, kind=f"pull_request_{GITEA_REVIEWS.get(activity.verdict, 'comment')}", action="reviewed")
    facts = _as_github(activity, facts)
    if activity.action in (Action.LABELLED, Action.UNLABELLED):
        return replace(facts, action="label_updated", changed=["labels"] if facts.issue.added else [])
    return facts


def _as_gitlab(activity: Activity, facts: Facts) -> Facts:
    facts = replace(facts, number=str(activity.issue.ref), changed=GITLAB_LISTS.get(activity.action, []))
    if activity.verdict == Verdict.APPROVED:
        return replace(facts, kind="merge_request", action="approved", targets=list(activity.issue.assignees))
    is_note = activity.action in (*COMMENTS, Action.REVIEW)
    kind = "note" if is_note else "merge_request" if activity.issue.ref.pull else "issue"
    return replace(facts, kind=kind, action=GITLAB_ACTIONS.get(activity.action, "update"))


def _as_linear(activity: Activity, facts: Facts) -> Facts:
    is_comment = activity.action in COMMENTS
    return replace(
        facts,
        kind="Comment" if is_comment else "Issue",
        action="create" if activity.action in (Action.OPENED, Action.COMMENT) else "update",
        number=f"-{activity.issue.ref.number}",
        item=facts.item if is_comment else activity.issue.id or facts.item,
        changed=LINEAR_FIELDS.get(activity.action, []),
    )


NAMING = {"github": _as_github, "gitea": _as_gitea, "gitlab": _as_gitlab}
"""All other trackers share Linear's names."""
