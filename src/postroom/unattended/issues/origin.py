"""Where a todo came from: its source, and the issue or thread that its subject names."""

import re
from typing import Any

from pydantic_core import from_json

from postroom.forges.forge import Forge
from postroom.forges.model import Record, Ref, Repository
from postroom.forges.tracker import Tracker
from postroom.queue.todos.model import Todo
from postroom.sources.access import FORGE_KINDS, TRACKER_KINDS
from postroom.sources.connections import Connections
from postroom.sources.settings import Source
from postroom.unattended.issues.writeback import Writeback

_REPOSITORY = r"\w[\w.+-]*(?:/\.*[\w+-][\w.+-]*)+"
_THREADS = {
    **dict.fromkeys(FORGE_KINDS, rf"({_REPOSITORY})([#!]\d{{1,15}})"),
    "slack": r"(\w+)/(\d+\.\d+)",
    **dict.fromkeys(TRACKER_KINDS, r"(\w+)(-\d{1,15})"),
}


class Origin(Record):
    """The issue, pull request or thread of a subject at one source."""

    source: str
    subject: str
    repository: str
    """The repository, the Slack channel, or the key of a tracker's project."""
    item: str
    """`#7`, `!7`, the `-7` of a key, or a Slack timestamp. Empty for work without an issue, such as a failed build."""

    @property
    def thread(self) -> str:
        """Identifies the issue or thread, which several subjects can share."""
        return self.repository + self.item

    @property
    def name(self) -> str:
        """What people call it, as in `acme/shop#7`. A task has its todo's short id."""
        if self.subject.startswith("todo:td_") and len(self.subject) > len("todo:td_123456"):
            return f"td_{self.subject[-6:]}"
        provider, _, name = self.subject.partition(":")
        return name if self.item or provider in TRACKER_KINDS else self.subject

    @property
    def key(self) -> str:
        """What an issue is called within its project: `#7` or `ENG-7`."""
        return self.thread if self.item.startswith("-") else self.item

    @property
    def ref(self) -> Ref:
        return Ref(number=int(self.item[1:]), pull=self.item.startswith("!"))

    def at_pull(self, number: int) -> "Origin":
        return self.model_copy(update={"item": f"!{number}"})


def parse_origin(source: Source | Writeback, subject: str, repository: str = "") -> Origin | None:
    """Return the origin that a subject names, or else that of a repository."""
    if source.provider not in _THREADS:
        return None
    if match := re.fullmatch(f"{source.provider}:{_THREADS[source.provider]}(?:@.+)?", subject):
        return Origin(source=source.name, subject=subject, repository=match[1], item=match[2])
    if source.provider in FORGE_KINDS and re.fullmatch(_REPOSITORY, repository):
        return Origin(source=source.name, subject=subject, repository=repository, item="")
    return None


def subject_origin(source: Source, subject: str, repository: str) -> Origin:
    """Return the origin of a subject that a source follows in a repository, with or without an issue there."""
    return parse_origin(source, subject) or Origin(source=source.name, subject=subject, repository=repository, item="")


def origin_of(source: Source | Writeback, todo: Todo) -> Origin | None:
    """Return a todo's origin. The sample of `source test` has none, since its repository and issue are made up."""
    facts = facts_of(todo)
    return None if facts.get("sample") else parse_origin(source, todo.thread, str(facts.get("repository", "")))


def facts_of(todo: Todo) -> dict[str, Any]:
    """Return a todo's payload, or an empty dict if that is not an object."""
    payload = from_json(todo.payload or "null")
    return payload if isinstance(payload, dict) else {}


async def open_forge(connections: Connections, origin: Origin) -> tuple[Forge, Repository]:
    """Connect to a repository under its current name. After this, Missing is about an item, not the repository."""
    forge = await connections.get(origin.source, origin.repository)
    repository = await forge.repository()
    if repository.name.lower() != origin.repository.lower():
        forge = await connections.get(origin.source, repository.name)
    return forge, repository


async def open_tracker(connections: Connections, origin: Origin) -> Tracker:
    """Connect to a forge or another tracker. After this, Missing is about an issue, not its project."""
    if connections.source(origin.source).is_forge:
        return (await open_forge(connections, origin))[0]
    tracker = await connections.tracker(origin.source, origin.repository)
    await tracker.require_visible()
    return tracker
