"""Record what decides whether readers may see a subject's work: its issue, and the work that it builds on."""

from postroom.core.db import Database, Transaction
from postroom.queue.todos.model import Todo
from postroom.sources.access import FORGE_KINDS, TRACKER_KINDS
from postroom.sources.registry import Sources
from postroom.sources.settings import Source
from postroom.unattended.issues.destinations.routing import read_lineage
from postroom.unattended.issues.record import Record
from postroom.unattended.issues.writeback import Writeback
from postroom.unattended.runners.status.visibility import (
    CONFIDENTIAL_ISSUE,
    CONFIDENTIAL_PROVIDERS,
    UNKNOWN_ORIGIN,
    Visibility,
    may_be_confidential,
)


async def note_issue(db: Database, record: Record) -> None:
    """Record whether an issue that was just read is confidential. One that the token no longer finds may be."""
    subject = record.origin.subject
    if may_be_confidential(subject):
        issue = record.at_issue.forge.issue
        await Visibility(db).restrict(subject, CONFIDENTIAL_ISSUE, applies=issue is None or issue.confidential)


async def note_lineage(db: Database, sources: Sources, todo: Todo) -> None:
    """Record what a todo builds on. Call this before its run exists."""
    lineage = await read_lineage(db, todo)
    if ancestors := lineage.subjects - {todo.thread}:
        await Visibility(db).add_ancestors(todo.thread, ancestors)
    if not lineage.is_whole or any(
        _has_unknown_origin(sources.all.get(member.source or ""), member) for member in lineage.sourced
    ):
        await Visibility(db).restrict(todo.thread, UNKNOWN_ORIGIN)


async def note_event(tx: Transaction, writeback: Writeback, todo: Todo) -> None:
    """Hide a source's todo that may be confidential. Such a todo is in the ledger before it starts."""
    if todo.source == writeback.name and _has_unknown_origin(writeback, todo):
        await Visibility(tx).restrict(todo.thread, UNKNOWN_ORIGIN)


def _has_unknown_origin(source: Source | Writeback | None, todo: Todo) -> bool:
    """Return whether a todo may quote a confidential issue that its subject does not name."""
    if source and source.provider not in CONFIDENTIAL_PROVIDERS:
        return False
    return todo.thread.partition(":")[0] not in (*FORGE_KINDS, *TRACKER_KINDS)
