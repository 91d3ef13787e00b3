"""PostgreSQL: a pool of connections, and signals between the daemons that share a database."""

import asyncio
import logging
import os
import re
import time
from collections import defaultdict
from collections.abc import Awaitable, Callable, Iterable
from typing import Any, Self, TypeVar

import psycopg
from psycopg import errors
from psycopg.conninfo import conninfo_to_dict
from psycopg_pool import AsyncConnectionPool, PoolTimeout
from pydantic_core import from_json, to_json

from postroom.db.engine import (
    LIMIT_S,
    Dialect,
    Marks,
    Row,
    Transaction,
    UniqueViolation,
    bind,
    do,
    load_statements,
    migrate,
    refuse_nesting,
)
from postroom.db.signals import MOST_CHANGES, Change, Signals
from postroom.errors import Invalid, Unavailable
from postroom.ids import new_id

T = TypeVar("T")

SESSION = """
    set timezone = 'UTC';
    set default_transaction_isolation = 'read committed';
    set statement_timeout = '30s';
    set idle_in_transaction_session_timeout = '30s';
    -- All statements are short: to compile one, or to start processes for it, takes longer than to run it.
    set jit = off;
    set max_parallel_workers_per_gather = 0;
"""
NAME = f"postroom {os.getpid()} on {os.uname().nodename}"
"""How the server lists the connections of this daemon."""
CONNECTION: dict[str, Any] = {"autocommit": True, "connect_timeout": 5, "client_encoding": "UTF8"}
CONNECTIONS = 8
NOTIFY_PAUSE_S = 0.01
"""How long the signals of a busy moment are gathered, so that a topic is sent once."""

logger = logging.getLogger(__name__)
logging.getLogger("psycopg.pool").setLevel(logging.ERROR)  # it would say each second that the database is away


class Connection(psycopg.AsyncConnection[Row]):
    """A connection that knows when it was used."""

    used_at = 0.0


class PostgreSQL:
    """A database that several daemons may share. Each statement is prepared once a connection.

    Behind a pooler every statement may come to another session, so that none is prepared and nobody listens there.
    """

    dialect: Dialect = "postgresql"

    def __init__(self, url: str, pooler: bool = False) -> None:
        self.url = url
        self.marks = MARKS
        self.fault: str | None = None
        self.pool = AsyncConnectionPool(
            url,
            min_size=2,
            max_size=CONNECTIONS,
            timeout=LIMIT_S,
            open=False,
            configure=None if pooler else _configure,
            check=_check,
            reconnect_timeout=1,  # after that, the next request for a connection tries again
            connection_class=Connection,
            kwargs={**CONNECTION, "prepare_threshold": None if pooler else 0, "application_name": NAME},
        )
        self.signals = PostgresSignals(url, self.pool)
        self.pooler = pooler
        self.clock_offset_ms = 0
        statements = load_statements("postgresql", MARKS)
        self.statements = {
            name: re.sub(r"(?<!:):(\w+)", r"%(\1)s", sql.replace("%", "%%")) for name, sql in statements.items()
        }
        self.opening: asyncio.Task[None] | None = None

    @classmethod
    async def connect(cls, url: str, pooler: bool = False) -> Self:
        """Open the database, as soon as its server answers; raise Unavailable if that will not be enough."""
        try:
            conninfo_to_dict(url)
        except psycopg.ProgrammingError:  # which may show the password
            hint = "write postgresql://USER:PASSWORD@HOST/NAME or sqlite:///FILE"
            raise Unavailable("the URL of the database cannot be read", hint=hint) from None
        database = cls(url, pooler)
        try:
            await database._open()
        except (psycopg.OperationalError, errors.ReadOnlySqlTransaction) as error:
            if "does not exist" in str(error):
                raise Unavailable(str(error), hint="create it: createdb -E UTF8 NAME, or createuser NAME") from None
            database.fault = str(error)
            database.opening = asyncio.create_task(database._open_later())
        return database

    async def _open(self) -> None:
        async with await Connection.connect(self.url, **CONNECTION) as connection:
            if (encoding := connection.info.parameter_status("server_encoding")) != "UTF8":
                hint = f"create another one: createdb -E UTF8 -T template0 {connection.info.dbname}-utf8"
                raise Unavailable(
                    f"the database cannot hold all characters, since its encoding is {encoding}", hint=hint
                )
            await connection.set_isolation_level(psycopg.IsolationLevel.READ_COMMITTED)
            try:
                async with connection.transaction():
                    await migrate(PostgresTransaction(self, connection), self.dialect, self.marks)
            except errors.InsufficientPrivilege as error:
                role = connection.info.user
                hint = f'let its owner run: psql {connection.info.dbname} -c "grant create on schema public to {role}"'
                raise Unavailable(f"{role} may not create tables: {error.diag.message_primary}", hint=hint) from None
            except psycopg.ProgrammingError as error:  # another program has a table of the same name, say
                hint = "use an empty database of PostgreSQL 14 or newer: createdb -E UTF8 postroom"
                raise Unavailable(f"the tables cannot be created: {error.diag.message_primary}", hint=hint) from None
        await self.pool.open()
        self.signals.start(listens=not self.pooler)

    async def _open_later(self) -> None:
        """Try again each second. Until then every request is refused."""
        while self.pool.closed:
            await asyncio.sleep(1)
            try:
                await self._open()
            except (psycopg.Error, Unavailable) as error:
                self.fault = str(error)

    async def run(self, name: str, /, **values: Any) -> list[Row]:
        return await self._connected(lambda tx: tx.run(name, **values))

    async def transaction(self, work: Callable[[Transaction], Awaitable[T]], limit_s: float = LIMIT_S) -> T:
        async def transact(tx: PostgresTransaction) -> T:
            async with tx.connection.transaction():
                return await do(work, tx, limit_s)

        return await self._connected(transact)

    async def close(self) -> None:
        if self.opening:
            self.opening.cancel()
        await self.signals.close()
        await self.pool.close()

    async def _connected(self, work: Callable[["PostgresTransaction"], Awaitable[T]]) -> T:
        """Do some work on a connection of the pool."""
        refuse_nesting()
        if self.pool.closed:
            raise Unavailable(f"the database cannot be used now: {self.fault}")
        while True:
            try:
                async with self.pool.connection(0.5 if self.fault else LIMIT_S) as connection:
                    try:
                        return await work(PostgresTransaction(self, connection))
                    except errors.ReadOnlySqlTransaction:
                        await connection.close()  # this server follows another one now
                        raise
            except (errors.DeadlockDetected, errors.SerializationFailure):
                continue  # the server has undone this work and let the other one's pass
            except (psycopg.OperationalError, errors.ReadOnlySqlTransaction, errors.InternalError_) as error:
                if not self.fault or not isinstance(error, PoolTimeout):  # which does not say why
                    self.fault = str(error)
                raise Unavailable(f"the database cannot be used now: {self.fault}") from error
            except errors.UniqueViolation as error:
                raise UniqueViolation(str(error)) from error
            except psycopg.DataError as error:
                raise Invalid(f"the database cannot hold this: {error}") from error


class PostgresTransaction:
    """Statements on one connection."""

    def __init__(self, database: PostgreSQL, connection: Connection) -> None:
        self.database = database
        self.connection = connection

    async def run(self, name: str, /, **values: Any) -> list[Row]:
        values = bind(values, self.database.clock_offset_ms)
        sql = self.database.statements[name]
        cursor = await self.connection.execute(sql, values, binary=True)
        self.connection.used_at = time.monotonic()
        if self.database.fault and cursor.rowcount > 0 and not sql.startswith("select"):
            self.database.fault = None
        return [] if cursor.rownumber is None else await cursor.fetchall()  # to make `description` takes long

    async def execute(self, sql: str) -> list[Row]:
        cursor = await self.connection.execute(sql, prepare=False)
        return await cursor.fetchall() if cursor.description else []


class PostgresSignals(Signals):
    """Signals that reach the waiting in every daemon on this database."""

    def __init__(self, url: str, pool: AsyncConnectionPool[Connection]) -> None:
        super().__init__()
        self.url = url
        self.pool = pool
        self.name = new_id("db")
        """By which this process knows its own notifications."""
        self.unsent: defaultdict[str, list[Change]] = defaultdict(list)
        self.has_unsent = asyncio.Event()
        self.tasks: list[asyncio.Task[None]] = []

    def start(self, listens: bool) -> None:
        """Begin to exchange signals with other daemons."""
        self.tasks = [asyncio.create_task(work()) for work in (self._send, self._receive)[: 1 + listens]]

    def publish(self, changes: Iterable[Change]) -> None:
        changes = list(changes)
        super().publish(changes)
        for change in changes:
            self.unsent[change.topic].append(change)
        if changes:
            self.has_unsent.set()

    async def close(self) -> None:
        for task in self.tasks:
            task.cancel()
        await asyncio.gather(*self.tasks, return_exceptions=True)

    async def _send(self) -> None:
        while True:
            await self.has_unsent.wait()
            await asyncio.sleep(NOTIFY_PAUSE_S)
            unsent, self.unsent = self.unsent, defaultdict(list)
            self.has_unsent.clear()
            few = [changes if len(changes) <= MOST_CHANGES else [Change(topic)] for topic, changes in unsent.items()]
            try:
                async with self.pool.connection() as connection:
                    await connection.execute(
                        "select pg_notify('postroom', payload) from unnest(%s::text[]) payload",
                        [[to_json([self.name, *changes]).decode() for changes in few]],
                    )
            except psycopg.Error as error:
                logger.info("could not signal other daemons: %s", error)

    async def _receive(self) -> None:
        while True:
            try:
                async with await psycopg.AsyncConnection.connect(self.url, autocommit=True) as connection:
                    await connection.execute("listen postroom")
                    async for notification in connection.notifies():
                        sender, *changes = from_json(notification.payload)
                        if sender != self.name:
                            super().publish(Change(*change) for change in changes)
            except psycopg.Error as error:
                logger.info("cannot hear other daemons, trying again: %s", error)
            await asyncio.sleep(1)


async def _configure(connection: Connection) -> None:
    await connection.execute(SESSION, prepare=False)


async def _check(connection: Connection) -> None:
    """Let the pool replace a connection that the server has dropped. Those in constant use need no such question."""
    if time.monotonic() - connection.used_at > 1:
        await AsyncConnectionPool.check_connection(connection)


def _table(columns: list[list[str]]) -> str:
    return f"json_to_recordset(:rows) as rows ({', '.join(map(' '.join, columns))})"


MARKS = Marks(
    serial="bigint generated always as identity primary key",
    now="(cast(extract(epoch from statement_timestamp()) * 1000 as bigint) + :clock_offset_ms)",
    ilike=r'lower(\1 collate "C") like :\2',  # other alphabets take much longer
    for_update="for update",
    in_list=r"= any (array(select json_array_elements_text(:\1)))",
    rows=_table,
)
