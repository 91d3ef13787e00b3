"""Ask the forge about one of our pull requests. Nothing is written here."""

import asyncio
from dataclasses import replace

from postroom.core.db import Database
from postroom.forges.errors import Denied, Missing, Moved
from postroom.forges.forge import Forge
from postroom.forges.model import Action, Activity, Ref
from postroom.issues.feedback.model import Condition, Findings
from postroom.issues.feedback.store import FeedbackStore
from postroom.issues.publishing.model import OwnPull
from postroom.issues.publishing.origin import parse_origin
from postroom.sources.hidden import remove_comments
from postroom.sources.polling.model import Poll
from postroom.sources.trust import has_name

REMARKS = (Action.COMMENT, Action.REVIEW)
MAX_LOGS = 5
LOG_BYTES = 8_000


async def read_condition(forge: Forge, own: OwnPull) -> Condition:
    """A deleted pull request counts as closed. A token that may not read checks sees none."""
    try:
        pull = await forge.pull_request(own.number)
    except Missing:
        await forge.repository()  # raises if it is the repository that has become invisible
        return Condition(state="closed", head=own.head, base=own.base)
    head = pull.head_sha or own.head
    if not pull.open:
        return Condition(state="merged" if pull.merged else "closed", head=head, base=pull.base)
    try:
        checks = await forge.checks(head)
    except (Denied, Missing):
        checks = []
    return Condition(state="open", head=head, base=pull.base, conflict=pull.conflict, checks=checks)


async def inspect(db: Database, poll: Poll, pull: OwnPull) -> Findings:
    """Combine a poll's activities with the pull request's current condition."""
    store, ref = FeedbackStore(db, pull), Ref(number=pull.number, pull=True)
    is_busy = any(not todo.is_waiting_repair for todo in await store.live())  # the head is about to change
    seen, condition = await store.seen(), await read_condition(poll.forge, pull)
    new = [each for each in poll.activities if each.issue.ref == ref and each.action in REMARKS and each.id not in seen]
    trusted = [each for each in new if await _is_heard(poll, each.actor)]
    needs_repair = bool(condition.defects - seen) and not (is_busy or pull.stopped_at)
    findings = Findings(pull=pull, condition=condition, ignored=[each.id for each in new])
    if condition.state != "open" or not (trusted or needs_repair) or await _is_withdrawn(poll, pull):
        return findings
    logged = condition.failures[:MAX_LOGS] if needs_repair else []
    return replace(
        findings,
        remarks=[await asyncio.to_thread(_visible, each) for each in trusted],
        ignored=[each.id for each in new if each not in trusted],
        needs_repair=needs_repair,
        logs={check.id: await poll.forge.log_tail(check, size=LOG_BYTES) for check in logged},
    )


async def _is_heard(poll: Poll, account: str) -> bool:
    return not (poll.source.ignores(account) or poll.source.issues.is_agent(account)) and await poll.trusts(account)


async def _is_withdrawn(poll: Poll, pull: OwnPull) -> bool:
    """Return whether the pull request's issue is closed or gone, or has lost the trigger label."""
    origin, label = parse_origin(poll.source, pull.subject), poll.source.trust.label
    if not origin:
        return False
    try:
        issue = await poll.forge.issue(origin.ref)
        if not issue.open or has_name(issue.labels, label):
            return not issue.open
        history = await poll.forge.activities(issue.ref)
    except (Missing, Moved):
        return True
    return has_name([each.target for each in history if each.action == Action.UNLABELLED], label)


def _visible(remark: Activity) -> Activity:
    lines = tuple(each.model_copy(update={"body": remove_comments(each.body)}) for each in remark.line_comments)
    return remark.model_copy(update={"text": remove_comments(remark.text).strip(), "line_comments": lines})
