"""Fills a new database from the tables of 0.1, and checks the row counts."""

import logging
from collections import Counter
from collections.abc import Iterator
from itertools import islice
from typing import NamedTuple

from postroom.core.db.copy import Side, create_tables, write
from postroom.core.db.release_0_1 import events, messages, todos, tokens
from postroom.core.db.release_0_1.agents import Directory
from postroom.core.db.release_0_1.reader import BATCH, Reader, Record
from postroom.errors import Unavailable

VERSION = 19
"""The schema that is written. Later migrations apply as usual, so they need no change here."""

logger = logging.getLogger(__name__)


class Step(NamedTuple):
    """Rows for one table."""

    table: str
    rows: Iterator[Record]
    origin: str | None = None
    """A FROM clause with the same number of old rows. None for rows that have no single origin."""
    batch: int = BATCH


def convert(old: Reader, target: Side) -> dict[str, int]:
    """Create and fill the tables in the target's transaction, and return their row counts."""
    create_tables(target, VERSION)
    counts: Counter[str] = Counter()
    for step in _steps(old):
        written = 0
        while rows := list(islice(step.rows, step.batch)):
            write(target, step.table, rows[0].keys(), [tuple(row.values()) for row in rows])
            written += len(rows)
        counts[step.table] += old.value(f"select count(*) from {step.origin}") if step.origin else written
        if (found := Reader(target).value(f"select count(*) from {step.table}")) != counts[step.table]:
            raise Unavailable(f"only {found} of {counts[step.table]} {step.table} could be imported; nothing changed")
        if target.dialect == "postgresql" and found > BATCH:
            target.connection.execute(f"analyze {step.table}")
    for warning in old.warnings:
        logger.warning("%s", warning)
    return dict(counts)


def _steps(old: Reader) -> list[Step]:
    directory = Directory(old)
    return [
        Step("tokens", tokens.tokens(old), tokens.VALID),
        Step("queues", todos.queues(old), todos.QUEUE_NAMES),
        Step("todos", todos.todos(old, directory), "old.todos"),
        Step("attempts", todos.attempts(old, directory), todos.ATTEMPTS),
        Step("events", events.events(old), "old.events", batch=events.BATCH),
        Step("event_todos", old.rows("select event_id, todo_id, rule from old.event_todos"), "old.event_todos"),
        Step("rule_sets", old.rows("select * from old.rule_sets"), "old.rule_sets"),
        Step("agents", map(vars, directory.agents.values())),
        Step("agent_ids", ({"id": id, "agent": agent} for id, agent in directory.ids.items())),
        Step("subscriptions", directory.subscriptions()),
        Step("messages", messages.messages(old), "old.messages"),
        Step("messages", messages.purged_messages(old), messages.PURGED),
        Step("deliveries", messages.deliveries(old, directory), "old.deliveries"),
    ]
