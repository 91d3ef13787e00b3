"""What people are told, and how a burst becomes one message."""

import json
from collections import Counter
from dataclasses import dataclass
from typing import Literal

from pydantic import BaseModel

from postroom.core.redaction import redact_message
from postroom.core.settings import NotifyEvent
from postroom.core.text import printable, truncate

MAX_LISTED = 10
MAX_ESCAPED_BYTES = 3000
"""ntfy refuses more than 4,096 bytes of JSON, title included, in which an emoji takes 12."""
Topic = NotifyEvent | Literal["plan"]
"""A plan goes to the targets that want the event `question`."""
NOUNS: dict[Topic, str] = {
    "question": "question",
    "plan": "plan",
    "approval": "approval request",
    "runner": "paused runner",
    "dead": "dead letter",
    "stuck": "problem",
    "pull_request": "pull request update",
    "done": "finished todo",
}
"""Most urgent first, which is the order in a message."""


@dataclass(frozen=True, kw_only=True)
class Item:
    """One event."""

    event: Topic
    headline: str
    detail: str
    path: str
    """The page that shows it."""
    queue: str | None = None


class Digest(BaseModel):
    """The payload of a notification: the most urgent events, and the count of all."""

    target: str
    items: list[Item]
    counts: Counter[Topic]

    @classmethod
    def of(cls, target: str, items: list[Item]) -> "Digest":
        """Summarize events for a target."""
        listed = sorted(items, key=lambda item: list(NOUNS).index(item.event))[:MAX_LISTED]
        return cls(target=target, items=listed, counts=Counter(item.event for item in items))

    def join(self, later: "Digest") -> "Digest":
        """Return one digest of both."""
        joined = Digest.of(self.target, self.items + later.items)
        joined.counts = self.counts + later.counts
        return joined

    def title(self) -> str:
        """Return a line such as `Postroom: 1 question, 3 dead letters`."""
        counts = [f"{n} {noun}{'s' * (n > 1)}" for event, noun in NOUNS.items() if (n := self.counts[event])]
        return f"Postroom: {', '.join(counts)}"

    def body(self, base_url: str, max_length: int) -> str:
        """List as many events as fit, each with its link, and count the rest."""
        for count in range(len(self.items), 0, -1):
            blocks = [
                "\n".join(filter(None, (item.headline, item.detail, base_url + item.path)))
                for item in self.items[:count]
            ]
            if rest := self.counts.total() - count:
                blocks.append(f"and {rest} more: {base_url}/")
            text = "\n\n".join(blocks)
            if len(text) <= max_length and len(json.dumps(text)) <= MAX_ESCAPED_BYTES:
                return text
        return base_url + (self.items[0].path if self.counts.total() == 1 else "/")


@dataclass(kw_only=True)
class NotifyResult:
    """The outcome of a test notification."""

    name: str
    error: str | None


def excerpt(text: str, length: int) -> str:
    """Return untrusted text as one short, redacted line. A zero-width space keeps `@everyone` from being a mention."""
    line = printable(" ".join(redact_message(text).split()))
    return truncate(line, length).replace("@", "@\u200b")
