"""The state that one event shows, for the rules of `decide/`. A source without a token has no other."""

from collections.abc import Sequence
from datetime import UTC, datetime

from postroom.forges.accounts import has_bot_name, has_name
from postroom.forges.model import Action, Activity, Issue, Ref
from postroom.sources.model import Facts
from postroom.sources.settings import Source
from postroom.unattended.issues.forge_view import Remark, View
from postroom.unattended.issues.model import SECOND_MS, Work
from postroom.unattended.issues.origin import Origin
from postroom.unattended.issues.record import Record

_NOW = datetime(9999, 1, 1, tzinfo=UTC)
"""An event that arrives is later than all that is stored."""


def record_of(source: Source, event: Facts, work: Sequence[Work]) -> Record:
    """Return the record just after an event, given the subject's earlier todos."""
    state = event.issue
    issue = _issue(event)
    changes = [(Action.UNLABELLED, name) for name in state.removed] + [(Action.UNASSIGNED, "")]
    history = [
        Activity(key="", action=action, issue=issue, actor=event.author, at=_NOW, target=target)
        for action, target in changes
        if state.did(action)
    ]
    item = event.number or event.subject
    return Record(
        source=source,
        origin=Origin(source=source.name, subject=event.subject, repository=event.repository, item=item),
        forge=View(issue=None if state.is_deleted else issue, history=history, is_complete=False),
        work=work,
    )


def remark_of(source: Source, event: Facts) -> Remark:
    """Return the comment that an event has brought."""
    at = datetime.fromtimestamp((event.issue.at - SECOND_MS) / 1000, UTC) if event.issue.at else _NOW
    comment = Activity(
        key=event.item, action=Action.COMMENT, issue=_issue(event), actor=event.author, at=at, text=event.text.strip()
    )
    return Remark(
        key=event.item,
        activity=comment,
        is_trusted=source.trust.trusts_actor(event.provenance),
        is_bot=source.is_tracker and (has_name(source.bots, event.author) or has_bot_name(event.author)),
        is_linkback=comment.is_linkback,
    )


def _issue(event: Facts) -> Issue:
    """Return the issue as an event shows it.

    A poll's event has the labels of a later moment, when a removed one may be back. That starts the work anew.
    """
    state = event.issue
    removed = state.removed if state.did(Action.UNLABELLED) else ()
    return Issue(
        ref=Ref(number=0),
        title="",
        body="",
        author="",
        url="",
        open=not state.did(Action.CLOSED, Action.MERGED),
        locked=False,
        labels=tuple(name for name in state.labels if not has_name(removed, name)),
        assignees=tuple(state.assignees),
        created_at=_NOW,
        updated_at=_NOW,
    )
