"""PostgreSQL: a pool of connections that recovers from outages."""

import asyncio
import logging
import os
import random
import re
import shlex
import time
from collections.abc import Awaitable, Callable
from contextlib import suppress
from typing import Any, Self, TypeVar

import psycopg
from psycopg import errors
from psycopg_pool import PoolTimeout

from postroom.core.database_locks import is_joined
from postroom.core.db.connections import (
    REPLY_MARGIN_S,
    SERVER_KEEPALIVES,
    STATEMENT_TIMEOUT_S,
    Connection,
    connect_options,
    is_pooled,
    set_sql,
)
from postroom.core.db.engine import (
    LIMIT_S,
    Dialect,
    Marks,
    Row,
    Transaction,
    UniqueViolation,
    bind,
    do,
    load_statements,
    refuse_nesting,
)
from postroom.core.db.notify import PostgresSignals
from postroom.core.db.pool import Pool, is_idle
from postroom.core.db.schema import Importer, import_if_foreign, pending_migrations
from postroom.core.db.tasks import stop_tasks
from postroom.errors import Contended, Invalid, PostroomError, Unavailable

T = TypeVar("T")

SESSION = {
    "timezone": "UTC",
    "default_transaction_isolation": "read committed",
    "statement_timeout": f"{STATEMENT_TIMEOUT_S}s",
    # An application may hold a lock for minutes. `_connected` waits for it without holding a connection.
    "lock_timeout": "100ms",
    # Frees the locks of a transaction whose connection was dropped.
    "idle_in_transaction_session_timeout": f"{2 * LIMIT_S:g}s",
    # All statements are short: to compile one, or to start processes for it, takes longer than to run it.
    "jit": "off",
    "max_parallel_workers_per_gather": 0,
    # The live rows are in memory. The default cost favours scans, which never prune a queue's dead index entries.
    "random_page_cost": 1.1,
    **SERVER_KEEPALIVES,
}
NAME = f"postroom {os.getpid()} on {os.uname().nodename}"
"""How the server lists the connections of this daemon."""
CONNECTIONS = 8
WAITING_CONNECTIONS = 3
"""How many of them may try again for a lock."""
MIGRATION_TIMEOUT_S = 3600
PREFER_LZ4 = """
    select set_config(name, 'lz4', false) from pg_settings
    where name = 'default_toast_compression' and source = 'default' and 'lz4' = any (enumvals)
"""
"""The default, pglz, takes longer to compress a webhook's body than the rest of its insert takes."""
PROBE = "select from schema_version limit 1 for update"
"""A row lock is written to the WAL, so this succeeds only if the server accepts writes."""
OUTAGES = (
    psycopg.OperationalError,
    errors.ReadOnlySqlTransaction,
    errors.IdleInTransactionSessionTimeout,
    errors.InternalError_,
)

logger = logging.getLogger(__name__)
logging.getLogger("psycopg.pool").setLevel(logging.ERROR)  # it would say each second that the database is away


class PostgreSQL:
    """A database that several daemons may share. Each statement is prepared once a connection.

    Behind a pooler every statement may come to another session, so that none is prepared and nobody listens there.
    """

    dialect: Dialect = "postgresql"

    def __init__(self, url: str, pooler: bool = False, importer: Importer | None = None) -> None:
        self.url = url
        self.importer = importer
        self.marks = MARKS
        self.fault: str | None = None
        self.options = {**connect_options(url), "autocommit": True, "prepare_threshold": None}
        self.pool = Pool(
            url,
            min_size=2,
            max_size=CONNECTIONS,
            timeout=LIMIT_S,
            open=False,
            configure=self._configure,
            check=self._check,
            reconnect_timeout=1,  # after that, the next request for a connection tries again
            connection_class=Connection,
            kwargs={**self.options, "application_name": NAME},
        )
        self.signals = PostgresSignals(url, self.pool)
        self.pooler = pooler
        """Whether a pooler was configured or detected."""
        self.listens = not pooler
        self.clock_offset_ms = 0
        statements = load_statements("postgresql", MARKS)
        self.statements = {
            name: re.sub(r"(?<!:):(\w+)", r"%(\1)s", sql.replace("%", "%%")) for name, sql in statements.items()
        }
        self.retrying = asyncio.Semaphore(WAITING_CONNECTIONS)
        self.recovery: asyncio.Task[None] | None = None

    @classmethod
    async def connect(cls, url: str, pooler: bool = False, importer: Importer | None = None) -> Self:
        """Open the database, as soon as its server answers; raise Unavailable if that will not be enough."""
        database = cls(url, pooler, importer)
        try:
            await database._open()
        except OUTAGES as error:
            if "does not exist" in str(error):
                raise Unavailable(str(error), hint="create it: createdb -E UTF8 NAME, or createuser NAME") from None
            database.fault = str(error)
        database.recovery = asyncio.create_task(database._recover())
        return database

    async def _open(self) -> None:
        async with await Connection.connect(self.url, **self.options) as connection:
            if (encoding := connection.info.parameter_status("server_encoding")) != "UTF8":
                hint = f"create another one: createdb -E UTF8 -T template0 {connection.info.dbname}-utf8"
                raise Unavailable(
                    f"the database cannot hold all characters, since its encoding is {encoding}", hint=hint
                )
            tx = PostgresTransaction(self, connection)
            await self._detect_pooler(tx)
            await connection.set_isolation_level(psycopg.IsolationLevel.READ_COMMITTED)
            try:
                await import_if_foreign(tx, self.url, self.importer)
                async with connection.transaction():
                    await tx.limit(STATEMENT_TIMEOUT_S, lock_timeout=0)
                    for sql in await pending_migrations(tx, self.dialect, self.marks):
                        await tx.limit(MIGRATION_TIMEOUT_S, lock_timeout=0)
                        await tx.execute(sql)
                    connection.timeout_s = Connection.timeout_s
            except errors.InsufficientPrivilege as error:
                role = connection.info.user
                grant = f'grant create on schema public to "{role}"'
                hint = f"let its owner run: {shlex.join(['psql', connection.info.dbname, '-c', grant])}"
                raise Unavailable(f"{role} may not create tables: {error.diag.message_primary}", hint=hint) from None
            except psycopg.ProgrammingError as error:  # another program has a table of the same name, say
                hint = "use an empty database of PostgreSQL 14 or newer: createdb -E UTF8 postroom"
                raise Unavailable(f"the tables cannot be created: {error.diag.message_primary}", hint=hint) from None
        await self.pool.open()
        self.signals.start(listens=self.listens)

    async def _detect_pooler(self, tx: "PostgresTransaction") -> None:
        """Stop relying on session state behind a pooler. LISTEN stays on, since it works in session mode."""
        [(pid,)] = await tx.execute("select pg_backend_pid()")
        if not self.pooler and is_pooled(tx.connection, pid):
            self.pooler = True
            logger.warning(
                "PostgreSQL is behind a connection pooler, so prepared statements are off; "
                "if it runs in transaction mode, set `pooler = true` in postroom.toml"
            )

    async def _configure(self, connection: Connection) -> None:
        if not self.pooler:
            await connection.execute(set_sql(SESSION, local=False))
            await connection.execute(PREFER_LZ4)
            connection.prepare_threshold = 0

    async def _check(self, connection: Connection) -> None:
        """Ping a connection that has been idle, before the pool hands it out."""
        if is_idle(connection):
            try:
                await connection.ping()
            finally:
                await self._drain_if_closed(connection)

    async def _drain_if_closed(self, connection: Connection) -> None:
        """Replace all connections after losing one: they fail together, and each would cost a full timeout."""
        if connection.closed:
            await self.pool.drain()

    async def _recover(self) -> None:
        """Probe a faulty database each second, so that `fault` clears even if this daemon has nothing to write."""
        while True:
            await asyncio.sleep(1)
            try:
                if self.pool.closed:
                    await self._open()
                if self.fault:
                    with suppress(Unavailable):  # which has updated `fault`
                        await self._connected(lambda tx: tx.execute(PROBE))
                        self.fault = None
            except (psycopg.Error, PostroomError) as error:
                self.fault = str(error)

    async def run(self, name: str, /, **values: Any) -> list[Row]:
        if self.pooler and is_joined.get() and not self.statements[name].startswith("select"):
            return await self.transaction(lambda tx: tx.run(name, **values))  # only there has it a lock timeout
        return await self._connected(lambda tx: tx.run(name, **values))

    async def transaction(self, work: Callable[[Transaction], Awaitable[T]], limit_s: float = LIMIT_S) -> T:
        async def transact(tx: PostgresTransaction) -> T:
            async with tx.connection.transaction():
                if self.pooler or limit_s > STATEMENT_TIMEOUT_S:
                    await tx.limit(max(limit_s, STATEMENT_TIMEOUT_S))
                return await do(work, tx, limit_s)

        return await self._connected(transact, limit_s)

    async def close(self) -> None:
        if self.recovery:
            await stop_tasks([self.recovery])
        await self.signals.close()
        await self.pool.close()

    async def _connected(
        self, work: Callable[["PostgresTransaction"], Awaitable[T]], limit_s: float = STATEMENT_TIMEOUT_S
    ) -> T:
        """Do some work on a connection of the pool. `limit_s` bounds the wait for locks."""
        refuse_nesting()
        if self.pool.closed:
            raise Unavailable(f"the database cannot be used now: {self.fault}")
        deadline = None
        while True:
            try:
                if deadline is None:
                    return await self._borrow(work)
                await asyncio.sleep(random.uniform(0, 0.05))  # or two that wait for each other would meet again
                async with self.retrying:
                    return await self._borrow(work)
            except errors.LockNotAvailable as error:
                deadline = deadline or time.monotonic() + limit_s
                if is_joined.get() or time.monotonic() > deadline:
                    raise Contended("another transaction holds a lock that this call needs") from error
            except (errors.DeadlockDetected, errors.SerializationFailure):
                continue  # the server has undone this work and let the other one's pass
            except OUTAGES as error:
                if not self.fault or not isinstance(error, PoolTimeout):  # which does not say why
                    self.fault = str(error)
                raise Unavailable(f"the database cannot be used now: {self.fault}") from error
            except errors.UniqueViolation as error:
                raise UniqueViolation(str(error)) from error
            except psycopg.DataError as error:
                raise Invalid(f"the database cannot hold this: {error}") from error

    async def _borrow(self, work: Callable[["PostgresTransaction"], Awaitable[T]]) -> T:
        connection = await self.pool.getconn(0.5 if self.fault else LIMIT_S)
        try:
            return await work(PostgresTransaction(self, connection))
        except errors.ReadOnlySqlTransaction:
            await connection.close()  # this server follows another one now
            raise
        finally:
            connection.timeout_s = Connection.timeout_s
            try:
                await self._drain_if_closed(connection)
            finally:
                await self.pool.putconn(connection)


class PostgresTransaction:
    """Statements on one connection."""

    def __init__(self, database: PostgreSQL, connection: Connection) -> None:
        self.database = database
        self.connection = connection

    async def run(self, name: str, /, **values: Any) -> list[Row]:
        values = bind(values, self.database.clock_offset_ms)
        sql = self.database.statements[name]
        rows, count = await self.connection.run(sql, values)
        if self.database.fault and count > 0 and not sql.startswith("select"):
            self.database.fault = None
        return rows

    async def execute(self, sql: str) -> list[Row]:
        cursor = await self.connection.execute(sql, prepare=False)
        return await cursor.fetchall() if cursor.description else []

    async def limit(self, seconds: float, **settings: object) -> None:
        """Apply the session settings to this transaction alone, and allow each statement this long."""
        await self.execute(set_sql(SESSION | {"statement_timeout": f"{seconds:g}s"} | settings, local=True))
        self.connection.timeout_s = seconds + REPLY_MARGIN_S


def _table(columns: list[list[str]]) -> str:
    """The planner expects 100 rows and would scan a mid-sized table to join them. An opaque limit makes that 10."""
    rows = f"json_to_recordset(:rows) as given ({', '.join(map(' '.join, columns))})"
    return f"(select * from {rows} limit (select null::bigint)) as rows"


MARKS = Marks(
    serial="bigint generated always as identity primary key",
    now="(cast(extract(epoch from statement_timestamp()) * 1000 as bigint) + :clock_offset_ms)",
    ilike=r'lower(\1 collate "C") like :\2',  # other alphabets take much longer
    for_update="for update",
    in_list=r"= any (array(select json_array_elements_text(:\1)))",
    rows=_table,
)
