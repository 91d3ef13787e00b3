"""Where the work on a todo goes that no forge's issue has asked for, and whether it may go there."""

import asyncio
from contextlib import suppress
from dataclasses import dataclass

from postroom.core.db import Database
from postroom.core.settings import Runner
from postroom.errors import NotFound
from postroom.forges.errors import Permanent
from postroom.forges.forge import Forge
from postroom.forges.model import Repository
from postroom.queue.todos.model import Todo
from postroom.queue.todos.rows import read_todo
from postroom.sources.connections import Connections
from postroom.sources.registry import Sources
from postroom.unattended.issues.destinations import fetching
from postroom.unattended.issues.origin import Origin, facts_of, open_tracker, origin_of, parse_origin


@dataclass(frozen=True, kw_only=True)
class Lineage:
    """A todo and those that it builds on: its predecessors, its subject's others, and the one whose run made it."""

    sourced: list[Todo]
    """Those of them that came from a source."""
    subjects: set[str]
    """The subjects of all of them."""
    is_whole: bool
    """False if a run has made one of them, and that run is past its retention."""

    def objection(self, connections: Connections) -> str:
        """Return why the work may not be published at all."""
        if any(facts_of(todo).get("sample") for todo in self.sourced):
            return "it comes from a sample webhook, not a real one"
        for name in sorted({str(todo.source) for todo in self.sourced}):
            with suppress(NotFound):
                if connections.source(name).publish:
                    continue
            return f"the source {name} does not have publish = true"
        return ""


async def read_lineage(db: Database, todo: Todo) -> Lineage:
    known = {todo.id: todo}
    generation = [todo]
    is_whole = True
    while generation:
        ids = [member.id for member in generation]
        threads = sorted({member.thread for member in generation})
        parents = [read_todo(row) for row in await db.run("issues.parents", ids=ids, threads=threads)]
        if is_whole and await db.run("issues.orphans", ids=ids):
            is_whole = False
        generation = [parent for parent in parents if parent.id not in known]
        known |= {parent.id: parent for parent in generation}
    return Lineage(
        sourced=[member for member in known.values() if member.source],
        subjects={member.thread for member in known.values()},
        is_whole=is_whole,
    )


async def find_host(db: Database, sources: Sources, runner: Runner, todo: Todo) -> Origin | str:
    """Return the origin under which a runner's `publish_to` gets the work, or else why the work stays local."""
    host = sources.all.get(runner.publish_to)
    if not host:
        return "the runner has no publish_to"
    if not host.publish:
        return f"the source {host.name} does not have publish = true"
    if reason := (await read_lineage(db, todo)).objection(sources.forges):
        return reason
    repository = await asyncio.to_thread(fetching.repository_of, runner, host)
    origin = parse_origin(host, todo.thread, repository)
    if not (origin and origin.repository.lower() == repository.lower()):
        return f"the runner's clone has no remote for it on {host.base_url}"
    return origin


async def find_disclosure(connections: Connections, lineage: Lineage, origin: Origin, target: Repository) -> str:
    """Return why a person has to release the work first: it would disclose a private request."""
    if target.private:
        return ""
    if not lineage.is_whole:
        return f"{target.name} is public, and Postroom can no longer tell whether the request for this work was private"
    by_subject = {(todo.source, todo.thread): todo for todo in lineage.sourced}
    for todo in by_subject.values():
        is_same_subject = (todo.source, todo.thread) == (origin.source, origin.subject)
        if not is_same_subject and not await _is_public(connections, todo):
            return f"{target.name} is public, and the request for this work is private"
    return ""


async def _is_public(connections: Connections, todo: Todo) -> bool:
    with suppress(NotFound, Permanent):
        source = connections.source(todo.source or "")
        origin = origin_of(source, todo) if source.is_tracker and source.token else None
        if not origin:
            return source.disclose
        tracker = await open_tracker(connections, origin)
        is_open = source.disclose or (isinstance(tracker, Forge) and not (await tracker.repository()).private)
        return is_open and not (origin.item and (await tracker.issue(origin.ref)).confidential)
    return False
