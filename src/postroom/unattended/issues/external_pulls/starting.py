"""What is different about a run on a person's pull request."""

import asyncio
from dataclasses import replace

from postroom.core.db import Database
from postroom.core.settings import Runner
from postroom.forges.code_host import CodeHost
from postroom.forges.model import PullRequest
from postroom.unattended.issues import decide
from postroom.unattended.issues.decide import external_pulls as rules
from postroom.unattended.issues.destinations import fetching
from postroom.unattended.issues.external_pulls import reading
from postroom.unattended.issues.ledger.store import Ledger
from postroom.unattended.issues.model import FEEDBACK, ISSUE, MENTION, REPAIR, Work
from postroom.unattended.issues.record import Record
from postroom.unattended.runners.start_decision import StartDecision

ASKED_IN_WORDS = (FEEDBACK, MENTION)
"""The kinds of todo whose text alone says whether failed checks are to be fixed."""
FIX_TASK = (
    "Get this pull request ready for its merge. Below are its failed checks, conflicts and reviews, if it has any: "
    "fix those, and address the reviews that are still open. Change nothing else. If nothing is left to do, say so."
)


def find_obstacle(runner: Runner, record: Record, work: Work) -> str:
    """Return why this runner must not work on the pull request, for the person who has asked."""
    is_review = bool(record.reviewed_by(work))
    pull = record.forge.external_pull if is_review else record.external_pull
    if not pull:
        return ""
    if record.forge.is_about_our_pull and not is_review:
        return "it opened this pull request itself, and repairs it without a label"
    if pull.fork and not (runner.sandbox or runner.wrapper):
        return "code from a fork runs only in a sandbox, and the runner has neither `sandbox` nor a `wrapper`"
    if not (pull.fork or runner.fetch):
        return "it has to fetch this branch, and the runner has `fetch = false`"
    return ""


async def begin(db: Database, host: CodeHost, record: Record, work: Work) -> Record:
    """List the work under the pull request's title, which a follow-up lacks, and add where it goes."""
    pull = record.forge.external_pull
    if pull and (record.external_pull or record.reviewed_by(work)):
        await Ledger(db).describe(record.origin.subject, title=pull.title, url=pull.url)
    return await reading.with_destination(host, record, work)


def requested_commit(pull: PullRequest, work: Work) -> str:
    """Return the commit that a todo works on. Of a fork, that is the one which the person has seen."""
    return str(work.facts.get("ref", "")) if pull.fork else pull.head_sha


async def adapt(decision: StartDecision, runner: Runner, host: CodeHost, record: Record, work: Work) -> StartDecision:
    """Start from the forge's head of the branch, and give a label its task. A fork's commit is merged by its id."""
    pull = record.external_pull
    kind = work.todo.kind
    if not pull:
        return decision
    fixes_defects = kind == ISSUE or (kind == REPAIR and "branch" not in work.facts)
    if fixes_defects:
        checked = await reading.as_ours(host, record, pull)
        is_approved_head = pull.head_sha == work.facts.get("ref")
        if reason := decide.outdated(checked, work):
            return StartDecision(veto=reason)
        if kind == ISSUE:
            defects = await reading.describe_defects(host, checked) if is_approved_head or not pull.fork else ""
            decision = replace(decision, task=f"{FIX_TASK}\n\n{defects}".strip(), may_decline=True)
    if pull.fork or rules.has_second_pull(record):
        return decision
    remote = await asyncio.to_thread(fetching.remote_of, runner, record.source, record.origin)
    request = (record.overtaken_by(work.todo) or [work])[-1]
    return replace(
        decision,
        their_commit=pull.head_sha,
        must_pass=request.todo.kind not in ASKED_IN_WORDS,
        counterpart=pull.head,
        merge=[f"{remote}/{pull.base}"] if fixes_defects and pull.conflict else [],
        published=[*decision.published, pull.head_sha],
        is_merged=False,
    )
