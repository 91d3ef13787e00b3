"""Stores events from webhooks and polls, with everything that they do to todos, in the caller's transaction."""

import json
from collections.abc import Sequence
from dataclasses import asdict, dataclass, replace
from typing import Self

from postroom.ids import new_id
from postroom.todos.service import Todos
from postroom.todos.transitions import TodoTransaction
from postroom.webhooks import checks
from postroom.webhooks.intake import Intake, Planned, plan
from postroom.webhooks.lifecycle import Lifecycle
from postroom.webhooks.model import EventTodo, Facts, IssueState
from postroom.webhooks.rules import Decision
from postroom.webhooks.signatures import WebhookRequest
from postroom.webhooks.sources import Genuine, Source
from postroom.webhooks.store import WebhookStore

Stored = tuple[str, list[EventTodo]]
"""An event's id, which for a duplicate is the first one's, and the todos that it has just created or changed."""


@dataclass(frozen=True, kw_only=True)
class Arrival:
    """An event that has been read, but not yet stored."""

    id: str
    source: Source
    request: WebhookRequest
    genuine: Genuine

    @classmethod
    def polled(cls, source: Source, key: str, facts: Facts) -> Self:
        """Return an event whose body is its facts, so that it can be explained and replayed like any other."""
        request = WebhookRequest({}, json.dumps(asdict(facts)).encode(), is_polled=True)
        _, facts = source.read(request)
        decision = source.decide(facts, key)
        genuine = Genuine(key=key, facts=facts, decision=decision, secret="", may_be_copied=False, answer=None)
        return cls(id=new_id("ev"), source=source, request=request, genuine=genuine)

    def skip(self, reason: str) -> Self:
        """Return the event without any effect on todos."""
        facts = self.genuine.facts
        facts = replace(facts, issue=IssueState(), provenance=replace(facts.provenance, added_labels=()))
        return replace(self, genuine=self.genuine._replace(facts=facts, decision=Decision([], [reason])))

    def with_facts(self, facts: Facts) -> Self:
        """Return the event, decided again with better facts."""
        decision = self.source.decide(facts, self.genuine.key)
        return replace(self, genuine=self.genuine._replace(facts=facts, decision=decision))


async def record(todos: Todos, tx: TodoTransaction, arrivals: Sequence[Arrival]) -> list[Stored]:
    """Store events in order. Those about issues and checks depend on each other; the rest are handled together."""
    store, ids = WebhookStore(tx), []
    links: list[EventTodo] = []
    batch: list[Planned] = []
    for each in arrivals:
        facts, decision = each.genuine.facts, each.genuine.decision
        ids.append(await store.record(each.id, each.source.name, each.request, each.genuine))
        if ids[-1] != each.id:
            continue
        concerns_issue = facts.issue.actions or facts.issue.is_deleted or facts.provenance.added_labels
        if facts.subject and concerns_issue and not each.request.is_sample:
            links += await Lifecycle(todos, tx, source=each.source, event_id=each.id, facts=facts).apply(decision)
        elif facts.provenance.is_check and each.source.is_preset(checks.RULE):
            commit = checks.CommitChecks(Intake(todos, tx), each.source, facts)
            links += await commit.apply(plan(decision, event_id=each.id, source=each.source.name))
        else:
            batch += plan(decision, event_id=each.id, source=each.source.name)
    links += await Intake(todos, tx).receive(batch)
    return [(id, [link for link in links if link.event_id == id]) for id in ids]
