"""PostgreSQL connections with TCP keepalives and a client-side deadline on every call.

Keepalives detect a peer that has vanished. Only a deadline detects a proxy or a frozen server that still acknowledges
packets. psycopg sends every round trip through `wait`, including commits, COPY and the pool's own calls.
"""

import time
from functools import cached_property
from typing import Any, TypeVar

import psycopg
from psycopg.abc import PQGen
from psycopg.conninfo import conninfo_to_dict
from psycopg.errors import _WaitTimeout

from postroom.core.db.engine import Row
from postroom.errors import Unavailable

T = TypeVar("T")

STATEMENT_TIMEOUT_S = 15
REPLY_MARGIN_S = 2
"""How much longer the client waits than the server, whose timeout keeps the connection usable."""
PING_TIMEOUT_S = 5
POLL_INTERVAL_S = 0.1
LARGE_VALUE = 100_000
"""A statement with a longer value is always planned anew, since a scan for each of its items would be quadratic."""
SLOW_S = 0.01
REPLAN_INTERVAL_S = 5.0
"""A slow statement discards its connection's plans, at most this often."""

TCP_DEFAULTS = {
    "connect_timeout": 5,
    "keepalives": 1,
    "keepalives_idle": 5,
    "keepalives_interval": 2,
    "keepalives_count": 3,
    "tcp_user_timeout": 15_000,
}
SERVER_KEEPALIVES = {"tcp_keepalives_idle": 10, "tcp_keepalives_interval": 5, "tcp_keepalives_count": 3}
"""Settings that let the server free the connection slots and locks of a client that has vanished."""


def connect_options(url: str) -> dict[str, Any]:
    """Return the libpq parameters to use with a URL. The URL's own TCP parameters take precedence."""
    try:
        given = conninfo_to_dict(url)
    except psycopg.ProgrammingError:  # its message may show the password
        hint = "write postgresql://USER:PASSWORD@HOST/NAME or sqlite:///FILE"
        raise Unavailable("the URL of the database cannot be read", hint=hint) from None
    return {"client_encoding": "UTF8", **{name: given.get(name, value) for name, value in TCP_DEFAULTS.items()}}


def set_sql(settings: dict[str, Any], *, local: bool) -> str:
    """Return SQL that applies settings. Only `local` ones are safe behind a pooler: they end with the transaction."""
    return ";".join(f"set {'local' if local else 'session'} {name} = '{value}'" for name, value in settings.items())


class Connection(psycopg.AsyncConnection[Row]):
    """A daemon's connection. It closes and raises OperationalError if a reply takes longer than `timeout_s`."""

    timeout_s: float = STATEMENT_TIMEOUT_S + REPLY_MARGIN_S
    used_at = 0.0
    planned_at = 0.0
    was_slow = False

    @cached_property
    def _cursor(self) -> psycopg.AsyncCursor[Row]:
        """A cursor keeps its type adapters for as long as it runs the same statement."""
        return self.cursor(binary=True)

    async def run(self, sql: str, values: dict[str, Any]) -> tuple[list[Row], int]:
        """Return the rows of a statement, and how many it has affected.

        A plan that was cached for a nearly empty table scans all of it. After a burst, PostgreSQL would keep that plan
        for up to a minute, until autovacuum analyzes the table.
        """
        started = time.monotonic()
        if self.was_slow and self.prepare_threshold is not None and started - self.planned_at > REPLAN_INTERVAL_S:
            await self.execute("discard plans", prepare=False)
            self.planned_at = started
        if any(type(value) is str and len(value) > LARGE_VALUE for value in values.values()):
            cursor = await self.cursor(binary=True).execute(sql, values, prepare=False)
        else:
            cursor = await self._cursor.execute(sql, values)
        self.used_at = time.monotonic()
        self.was_slow = self.used_at - started > SLOW_S
        rows = [] if cursor.rownumber is None else await cursor.fetchall()  # `description` is slow to build
        if cursor.pgresult:
            cursor.pgresult.clear()  # or a large result would stay in memory until the next statement
        return rows, cursor.rowcount

    async def wait(self, gen: PQGen[T], interval: float = POLL_INTERVAL_S, timeout: float | None = None) -> T:
        if timeout is not None:  # `notifies` handles its own timeout
            return await super().wait(gen, interval, timeout)
        try:
            return await super().wait(gen, interval, self.timeout_s)
        except _WaitTimeout:
            raise _abandon(self) from None

    async def ping(self) -> None:
        """Raise OperationalError unless the server answers promptly."""
        before, self.timeout_s = self.timeout_s, PING_TIMEOUT_S
        try:
            await self.execute("", prepare=False)
        finally:
            self.timeout_s = before


class BlockingConnection(psycopg.Connection[Row]):
    """The synchronous counterpart, for backup, restore and move."""

    timeout_s: float = Connection.timeout_s

    def wait(self, gen: PQGen[T], interval: float = POLL_INTERVAL_S, timeout: float | None = None) -> T:
        try:
            return super().wait(gen, interval, timeout or self.timeout_s)
        except _WaitTimeout:
            raise _abandon(self) from None


def _abandon(connection: Connection | BlockingConnection) -> psycopg.OperationalError:
    connection.pgconn.finish()
    return psycopg.OperationalError(f"PostgreSQL did not answer within {connection.timeout_s:g} s")


def is_pooled(connection: Connection | BlockingConnection, backend_pid: int) -> bool:
    """Detect a pooler from the result of `pg_backend_pid()`: it announces an invented process id to its clients."""
    return connection.info.backend_pid != backend_pid
