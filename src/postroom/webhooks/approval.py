"""Applies the trigger label to the todos that already wait."""

import asyncio
from contextlib import suppress
from dataclasses import replace

from postroom.auth.model import Caller
from postroom.errors import Conflict
from postroom.todos.blocking import Blocking
from postroom.webhooks.model import Facts
from postroom.webhooks.providers.provider import prose, text, texts
from postroom.webhooks.sources import Genuine, Source
from postroom.webhooks.store import WebhookStore
from postroom.webhooks.trust import has_name

COVERED = ("item", "title", "text", "ref")
"""A label approves this issue or pull request with its current text and commit, and none of its comments."""


class LabelApproval:
    """Approves todos on behalf of the trusted person who set the trigger label."""

    def __init__(self, store: WebhookStore, blocking: Blocking) -> None:
        self.store = store
        self.blocking = blocking

    async def find_added_labels(self, source: Source, genuine: Genuine) -> Genuine:
        """Compare with the waiting todo where the payload does not say which label is new.

        A label that is merely present approves nothing: the text may have been edited since it was set.
        """
        facts = genuine.facts
        if not facts.provenance.relabelled:
            return genuine
        waiting = await self.store.unapproved(source.name, facts.subject)
        earlier = [todo.payload for todo in waiting if text(todo.payload, "item") == facts.item]
        if not earlier:
            return genuine
        before = [label for payload in earlier for label in texts(payload, "labels")]
        added = [label for label in facts.labels if not has_name(before, label)]
        facts = replace(facts, provenance=replace(facts.provenance, added_labels=added))
        return genuine._replace(facts=facts, decision=await asyncio.to_thread(source.decide, facts, genuine.key))

    async def approve_waiting(self, source: Source, facts: Facts) -> None:
        """Approve the todos that have the labelled text, whichever rules created them."""
        if not source.trust.approves(facts.provenance):
            return
        seen = await asyncio.to_thread(source.visible, facts)
        caller = Caller(name=f"{source.name}:{facts.provenance.actor}", role="admin")
        for todo in await self.store.unapproved(source.name, facts.subject):
            if all(prose(todo.payload, name) == getattr(seen, name) for name in COVERED):
                with suppress(Conflict):  # another event has just replaced the text
                    await self.blocking.approve(caller, todo.id, todo.event_id)
