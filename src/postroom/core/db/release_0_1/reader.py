"""Recognizes and reads the tables of release 0.1."""

from collections.abc import Iterator
from dataclasses import dataclass, field
from itertools import count
from typing import Any

from postroom.core.db.copy import Side
from postroom.core.db.schema import TABLES
from postroom.errors import Unavailable

Record = dict[str, Any]

RELEASED_VERSION = 10
BATCH = 200
END_OF_TIME = 253_370_764_800_000
"""The year 9999, which today's tables use for a wait without a deadline."""
OLD_TABLES = (
    *("todos", "attempts", "queues", "tokens", "requests", "events", "event_todos", "rule_sets"),
    *("messages", "deliveries", "admissions", "mailboxes", "endpoints", "attachments"),
    # Not imported:
    *("handovers", "dead_letters", "assignments"),  # unsent notices, which are now derived from the todos
    *("rings", "targets"),  # the dispatcher's working state
    *("steps", "schema_migrations"),
)

_cursors = count()


def is_old(side: Side) -> bool:
    """Return whether release 0.1 wrote this database. Raise Unavailable for a prerelease schema."""
    names = {name for name, _ in side.connection.execute(TABLES[side.dialect]).fetchall()}
    if "clock" in names or not names >= {"schema_migrations", "todos", "event_todos", "requests"}:
        return False
    if (version := Reader(side).value("select max(version) from schema_migrations")) != RELEASED_VERSION:
        raise Unavailable(f"the database has the prerelease schema {version}", hint="start Postroom 0.1 on it once")
    return True


@dataclass
class Reader:
    """Runs queries on the old tables, whose names are written as `old.todos`."""

    side: Side
    schema: str | None = None
    """The quoted PostgreSQL schema that the tables were moved to."""
    warnings: list[str] = field(default_factory=list)
    """What the user must know about this import."""

    def value(self, sql: str) -> Any:
        """Return the result of a query for a single value."""
        [(value,)] = self.side.connection.execute(self._qualify(sql)).fetchall()
        return value

    def rows(self, sql: str, batch: int = BATCH) -> Iterator[Record]:
        """Stream a query. The connection is free for other statements between two rows."""
        if self.side.dialect == "sqlite":
            yield from _records(self.side.connection.execute(self._qualify(sql)))
            return
        name = f"import_{next(_cursors)}"
        self.side.connection.execute(f"declare {name} no scroll cursor for {self._qualify(sql)}")
        while rows := list(_records(self.side.connection.execute(f"fetch {batch} from {name}"))):
            yield from rows
        self.side.connection.execute(f"close {name}")

    def _qualify(self, sql: str) -> str:
        return sql.replace(" old.", f" {self.schema}." if self.schema else " ")


def pick(row: Record, columns: str) -> Record:
    """Return the space-separated columns that are copied unchanged."""
    return {name: row[name] for name in columns.split()}


def _records(cursor: Any) -> Iterator[Record]:
    names: list[str] = []
    for row in cursor:
        names = names or [column[0] for column in cursor.description]
        yield dict(zip(names, row, strict=True))
