"""An event between its verification and its commit."""

import json
from dataclasses import asdict, dataclass, replace
from typing import Self

from postroom.core.ids import new_id
from postroom.sources.model import Facts, IssueState
from postroom.sources.rules import Decision
from postroom.sources.settings import Genuine, Source
from postroom.sources.signatures import WebhookRequest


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

    @property
    def concerns_issue(self) -> bool:
        """Whether the event may change the existing work on an issue or thread."""
        facts = self.genuine.facts
        is_change = facts.issue.actions or facts.issue.is_deleted or facts.provenance.added_labels
        return bool(facts.subject and is_change and not self.request.is_sample)

    @property
    def queues(self) -> list[str]:
        """The queues that must exist before the event is stored."""
        return [new.queue for _, new in self.genuine.decision.todos]

    def skip(self, reason: str) -> Self:
        """Return the event without any effect on todos."""
        facts = self.genuine.facts
        facts = replace(facts, issue=IssueState(), provenance=replace(facts.provenance, added_labels=()))
        return replace(self, genuine=self.genuine._replace(facts=facts, decision=Decision([], [reason])))

    def with_key(self, key: str) -> Self:
        """Return the event under another key, from which those of its todos may follow."""
        decision = self.source.decide(self.genuine.facts, key, is_sample=self.request.is_sample)
        return replace(self, genuine=self.genuine._replace(key=key, decision=decision))

    def with_facts(self, facts: Facts) -> Self:
        """Return the event, decided again with better facts."""
        decision = self.source.decide(facts, self.genuine.key)
        return replace(self, genuine=self.genuine._replace(facts=facts, decision=decision))
