"""Adds to a webhook's facts what its payload leaves out."""

import asyncio
import logging
import re
from dataclasses import replace

from postroom.forges.errors import ForgeError
from postroom.forges.model import Action, Ref
from postroom.sources.access import is_repository
from postroom.sources.connections import Connections
from postroom.sources.model import Facts
from postroom.sources.providers.provider import MAX_PROSE
from postroom.sources.settings import Source
from postroom.sources.store import WebhookStore

PERMISSION_TIMEOUT_S = 3
"""Gitea waits 5 seconds for a webhook's response, GitHub and GitLab 10."""
REVIEW_TIMEOUT_S = {"github": 5, "gitea": 1.5}
"""What remains of that time. GitLab sends each line comment as a webhook of its own."""

logger = logging.getLogger(__name__)


async def find_difference(store: WebhookStore, source: Source, facts: Facts) -> Facts:
    """Work out which labels or assignees changed, by comparing with the issue's previous event.

    Without one, all count as added, but approve nothing: the text may have been edited since the label was set.
    """
    labels, assignees = await store.previous_lists(source.name, facts.subject)
    is_label = facts.issue.did(Action.LABELLED, Action.UNLABELLED)
    before, now = (labels, facts.issue.labels) if is_label else (assignees, facts.issue.assignees)
    added = [name for name in now if name not in (before or ())]
    issue = replace(facts.issue, added=added, removed=[name for name in before or () if name not in now])
    if not is_label:
        return replace(facts, issue=issue, targets=added if issue.did(Action.ASSIGNED) else facts.targets)
    return replace(
        facts,
        issue=replace(issue, actions=[Action.LABELLED, Action.UNLABELLED]),
        labels=added or facts.labels,
        changed=["labels"] if added else [],
        provenance=replace(facts.provenance, added_labels=[] if before is None else added),
    )


async def find_line_comments(forges: Connections, source: Source, facts: Facts) -> Facts:
    """Add a review's line comments to its text. Gitea names no id, so its latest review with the same text counts."""
    if facts.action not in ("submitted", "reviewed") or source.provider not in REVIEW_TIMEOUT_S:
        return facts
    history = []
    if source.token and is_repository(facts.repository) and re.fullmatch(r"#\d{1,15}", facts.number):
        try:
            async with asyncio.timeout(REVIEW_TIMEOUT_S[source.provider]):
                forge = await forges.get(source.name, facts.repository)
                history = await forge.activities(Ref(number=int(facts.number[1:]), pull=True))
        except (ForgeError, TimeoutError) as error:
            logger.warning("cannot read the reviews of %s: %s", facts.subject, str(error) or "timeout")
    for review in reversed(history):
        is_same = review.text == facts.text if source.provider == "gitea" else review.key == facts.item
        if is_same and (review.action, review.actor) == (Action.REVIEW, facts.provenance.actor):
            return replace(facts, text=review.model_copy(update={"text": facts.text}).full_text[:MAX_PROSE])
    if facts.text or facts.outcome == "approved":
        return facts
    return replace(facts, text=f"The review has only line comments. Read them at {facts.url}")


async def find_writers(forges: Connections, source: Source, facts: Facts) -> Facts:
    """Ask the forge who has write access. Without a timely answer, people stay untrusted."""
    event = facts.provenance
    if not (source.is_forge and source.token and is_repository(facts.repository)) or event.is_check:
        return facts
    writers = list(event.writers)
    try:
        async with asyncio.timeout(PERMISSION_TIMEOUT_S):
            forge = await forges.get(source.name, facts.repository)
            for name in dict.fromkeys([event.actor, *event.authors]):
                is_known = source.trust.trusts_actor(replace(event, actor=name))
                if not is_known and re.fullmatch(r"\w[\w.-]*", name) and await forge.can_write(name):
                    writers.append(name)
    except (ForgeError, TimeoutError) as error:
        logger.warning("cannot look up permissions in %s: %s", facts.repository, str(error) or "timeout")
    return replace(facts, provenance=replace(event, writers=writers))
