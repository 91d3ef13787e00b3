"""SQLite: one connection writes, a few others read."""

import asyncio
import fcntl
import os
import shlex
from collections.abc import Awaitable, Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, suppress
from pathlib import Path
from queue import SimpleQueue
from typing import Any, NamedTuple, Self, TypeVar

import apsw

from postroom.core.db.batch import Batch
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
from postroom.core.db.schema import migrate
from postroom.core.db.signals import Signals
from postroom.core.file_locks import acquire_lock
from postroom.errors import Conflict, Invalid, Unavailable

T = TypeVar("T")

LOCK_TIMEOUT_S = 10
READERS = 4
DURABLE = "pragma synchronous = full; pragma fullfsync = on"
"""On macOS a plain fsync leaves the data in the drive's cache. Other systems ignore `fullfsync`."""
FAULTS = (apsw.FullError, apsw.IOError, apsw.BusyError, apsw.CantOpenError, apsw.ReadOnlyError, apsw.CorruptError)


class Request(NamedTuple):
    """A statement that waits for the next commit."""

    sql: str
    values: dict[str, Any]


class SQLite:
    """A SQLite file with at most one daemon. Statements that wait at the same moment share one commit."""

    dialect: Dialect = "sqlite"
    hint_if_damaged = "postroom restore BACKUP --replace"
    hint_if_unusable = "set POSTROOM_DATA to another folder"

    def __init__(self, path: Path) -> None:
        self.marks = MARKS
        self.path = path
        self.fault: str | None = None
        self.signals = Signals()
        self.clock_offset_ms = 0
        self.statements = load_statements("sqlite", MARKS)
        self.lock = self._lock()
        self.writer = _open(path)
        self.file = path.stat().st_ino
        self.changes = 0
        """How many rows had been changed at the last commit."""
        self.writer_thread = ThreadPoolExecutor(1, "sqlite-writer")
        self.readers: SimpleQueue[apsw.Connection] = SimpleQueue()
        for _ in range(READERS):
            reader = _open(path)
            reader.pragma("mmap_size", 2**31)  # each commit empties its cache; with this, long reads take half the time
            self.readers.put(reader)
        self.reader_threads = ThreadPoolExecutor(READERS, "sqlite-reader")
        self.turn = asyncio.Lock()
        """Held by the transaction or the shared commit that is under way."""
        self.write = Batch(self._write)

    @classmethod
    async def connect(cls, path: Path) -> Self:
        """Open the file; raise Unavailable if it cannot be used, or another process uses it."""
        try:
            database = cls(path)
        except (apsw.CorruptError, apsw.NotADBError) as error:
            raise Unavailable(f"{path} cannot be opened: {error}", hint=cls.hint_if_damaged) from None
        except (OSError, apsw.Error) as error:
            raise Unavailable(f"{path} cannot be opened: {error}", hint=cls.hint_if_unusable) from None
        try:
            await database.transaction(lambda tx: migrate(tx, cls.dialect, MARKS), limit_s=600)
        except BaseException:
            await database.close()
            raise
        return database

    async def run(self, name: str, /, **values: Any) -> list[Row]:
        refuse_nesting()
        sql = self.statements[name]
        values = bind(values, self.clock_offset_ms)
        if sql.startswith("select"):
            return await asyncio.get_running_loop().run_in_executor(self.reader_threads, self._read, sql, values)
        return await self.write(Request(sql, values))

    async def transaction(self, work: Callable[[Transaction], Awaitable[T]], limit_s: float = LIMIT_S) -> T:
        refuse_nesting()
        loop = asyncio.get_running_loop()
        async with self.turn:
            try:
                await loop.run_in_executor(self.writer_thread, self._begin)
                answer = await do(work, SQLiteTransaction(self), limit_s)
                await loop.run_in_executor(self.writer_thread, self._end)
                return answer
            except BaseException:
                # Not awaited, since the caller may be cancelled. The thread does it before anything else.
                self.writer_thread.submit(self._roll_back)
                raise

    async def close(self) -> None:
        async with self.turn:
            await asyncio.to_thread(self.reader_threads.shutdown)
            await asyncio.to_thread(self.writer_thread.shutdown)
            for connection in (self.writer, *(self.readers.get() for _ in range(READERS))):
                connection.close()
            self.lock.close()

    def rows(self, connection: apsw.Connection, sql: str, values: dict[str, Any] | None = None) -> list[Row]:
        """Run a statement to its end; raise Unavailable if the file cannot be used now."""
        try:
            return connection.execute(sql, values).fetchall()
        except FAULTS as error:
            self.fault = str(error)
            raise Unavailable(f"the database cannot be used now: {error}") from error
        except apsw.ConstraintError as error:
            code = error.extendedresult  # type: ignore[attr-defined]
            if code in (apsw.SQLITE_CONSTRAINT_UNIQUE, apsw.SQLITE_CONSTRAINT_PRIMARYKEY):
                raise UniqueViolation(str(error)) from error
            raise
        except OverflowError as error:
            raise Invalid(f"the database cannot hold this: {error}") from error

    def _lock(self) -> Any:
        return lock(self.path, allow_embedded=True)

    async def _write(self, requests: Sequence[Request]) -> list[list[Row] | Exception]:
        async with self.turn:
            return await asyncio.get_running_loop().run_in_executor(self.writer_thread, self._commit, requests)

    def _commit(self, requests: Sequence[Request]) -> list[list[Row] | Exception]:
        """Run the statements in one transaction. One that fails changes nothing and does not harm the others."""
        answers: list[list[Row] | Exception] = []
        try:
            self._begin()
            for request in requests:
                try:
                    answers.append(self.rows(self.writer, request.sql, request.values))
                except Exception as error:
                    if not self.writer.in_transaction:  # a full disk ends the whole transaction
                        raise
                    answers.append(error)
            self._end()
        except Exception as error:
            self._roll_back()
            return [error] * len(requests)
        return answers

    def _commit_one(self, sql: str, values: dict[str, Any]) -> list[Row]:
        """A lone statement is its own transaction."""
        self._check_file()
        rows = self.rows(self.writer, sql, values)
        self._note_commit()
        return rows

    def _begin(self) -> None:
        self._check_file()
        self.rows(self.writer, "begin immediate")

    def _check_file(self) -> None:
        """Refuse to write if somebody has moved the data folder: a new daemon would not find what is written."""
        with suppress(OSError):
            if os.stat(self.path).st_ino == self.file:
                return
        self.fault = f"{self.path} has been moved or removed"
        raise Unavailable(self.fault, hint="move it back, or start the daemon again")

    def _end(self) -> None:
        self.rows(self.writer, "commit")
        self._note_commit()

    def _note_commit(self) -> None:
        if self.changes < (changes := self.writer.total_changes()):
            self.changes, self.fault = changes, None

    def _roll_back(self) -> None:
        if self.writer.in_transaction:
            self.writer.execute("rollback")

    def _read(self, sql: str, values: dict[str, Any]) -> list[Row]:
        connection = self.readers.get()
        try:
            return self.rows(connection, sql, values)
        finally:
            self.readers.put(connection)


class SQLiteTransaction:
    """Statements on the writing connection, which nobody else uses meanwhile."""

    def __init__(self, database: SQLite) -> None:
        self.database = database

    async def run(self, name: str, /, **values: Any) -> list[Row]:
        return await self.execute(self.database.statements[name], bind(values, self.database.clock_offset_ms))

    async def execute(self, sql: str, values: dict[str, Any] | None = None) -> list[Row]:
        database, loop = self.database, asyncio.get_running_loop()
        return await loop.run_in_executor(database.writer_thread, database.rows, database.writer, sql, values)


def _open(path: Path) -> apsw.Connection:
    connection = apsw.Connection(str(path))
    connection.set_busy_timeout(10_000)
    if connection.execute("pragma journal_mode = wal").get != "wal":
        raise OSError("its file system cannot share memory, which SQLite needs")
    connection.execute(f"{DURABLE}; pragma foreign_keys = on")
    return connection


def find_damage(path: Path) -> str | None:
    """Return the first corruption that SQLite finds in a file, which is only read."""
    try:
        with closing(apsw.Connection(str(path), apsw.SQLITE_OPEN_READONLY)) as connection:
            connection.set_busy_timeout(10_000)
            verdict: str = connection.execute("pragma quick_check(1)").get
    except (apsw.CorruptError, apsw.NotADBError) as error:
        return str(error)
    except apsw.ReadOnlyError:  # the journal of an interrupted restore, which the next writer rolls back
        return None
    except apsw.Error as error:
        raise Unavailable(f"{path} cannot be read: {error}") from error
    return None if verdict == "ok" else verdict.splitlines()[-1]


def lock_shared(path: Path) -> Any:
    """Mark the file as used by an embedded client for as long as the returned file is open."""
    file = path.with_name(f"{path.name}.clients").open("a")
    try:
        acquire_lock(file.fileno(), timeout_s=LOCK_TIMEOUT_S, shared=True)  # `lock` holds it only for an instant
    except TimeoutError as error:
        file.close()
        raise Unavailable(f"{path} cannot be opened: {error}", hint=shlex.join(["lsof", file.name])) from None
    return file


def lock(path: Path, *, allow_embedded: bool = False) -> Any:
    """Keep other daemons away from the file for as long as the returned file is open."""
    if not allow_embedded and (clients := path.with_name(f"{path.name}.clients")).exists():
        with clients.open("a") as probe:
            try:
                fcntl.flock(probe, fcntl.LOCK_EX | fcntl.LOCK_NB)
            except BlockingIOError:
                raise Conflict(f"{path} is in use by an embedded client", hint=f"lsof {clients}") from None
    file = path.with_name(f"{path.name}.lock").open("a+")
    try:
        fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        file.seek(0)
        process = file.read().strip()
        raise Conflict(f"{path} is in use by process {process}", hint=f"kill {process}") from None
    file.truncate(0)
    file.write(str(os.getpid()))
    file.flush()
    return file


def _table(columns: list[list[str]]) -> str:
    values = [f"value {'->' if type == 'json' else '->>'} '{name}' as {name}" for name, type in columns]
    return f"(select {', '.join(values)} from json_each(:rows)) as rows"


MARKS = Marks(
    serial="integer primary key",
    now="(cast(unixepoch('subsec') * 1000 as integer) + :clock_offset_ms)",
    ilike=r"\1 like :\2 escape '\\'",
    for_update="",  # a transaction has the whole database for itself
    in_list=r"in (select value from json_each(:\1))",
    rows=_table,
)
