"""SQLite for a process that shares the file with others, and that may block its event loop or fork."""

import asyncio
import os
import threading
import time
from collections.abc import Awaitable, Callable, Iterable, Sequence
from contextlib import closing, suppress
from pathlib import Path
from typing import Any, TypeVar

import apsw

from postroom.core.db import Change, Row, Signals, Transaction
from postroom.core.db.engine import LIMIT_S, bind, do, refuse_nesting
from postroom.core.db.sqlite import READERS, Request, SQLite, SQLiteTransaction, lock_shared
from postroom.core.inline import drive, is_inline
from postroom.errors import Unavailable

T = TypeVar("T")

WATCH_INTERVAL_S = 0.05


class SharedSQLite(SQLite):
    """Runs each transaction wholly in one thread, so a blocked event loop never holds the file's write lock.

    That is the writer thread or, for an inline call, the caller's.
    """

    hint_if_damaged = hint_if_unusable = "check the file that the URL names"

    def __init__(self, path: Path) -> None:
        path.parent.mkdir(0o700, parents=True, exist_ok=True)
        with _forking:
            if not path.exists():
                path.touch(0o600)
            _enable_wal(path)
            super().__init__(path)
            self.writing = threading.Lock()
            _open[self] = []
        self.signals = _InlineSignals()
        self.watching = asyncio.create_task(self._watch())

    def _lock(self) -> Any:
        return lock_shared(self.path)

    async def run(self, name: str, /, **values: Any) -> list[Row]:
        if not is_inline.get():
            return await super().run(name, **values)
        refuse_nesting()
        sql, values = self.statements[name], bind(values, self.clock_offset_ms)
        if sql.startswith("select"):
            return self._read(sql, values)
        with self.writing:
            return self._commit_one(sql, values)

    async def transaction(self, work: Callable[[Transaction], Awaitable[T]], limit_s: float = LIMIT_S) -> T:
        def transact() -> T:
            with self.writing:
                try:
                    self._begin()
                    result = drive(do(work, _InlineTransaction(self, limit_s), limit_s))
                    self._end()
                    return result
                finally:
                    self._roll_back()

        refuse_nesting()
        if is_inline.get():
            return transact()
        async with self.turn:
            return await asyncio.get_running_loop().run_in_executor(self.writer_thread, transact)

    async def close(self) -> None:
        self.watching.cancel()
        with _forking:
            _open.pop(self, None)
        await super().close()

    def _commit(self, requests: Sequence[Request]) -> list[list[Row] | Exception]:
        with self.writing:
            return super()._commit(requests)

    async def _watch(self) -> None:
        """Wake the long polls when another connection has committed. SQLite has no notifications."""

        def read_version() -> list[Row]:
            with self.writing:
                return self.rows(self.writer, "pragma data_version")

        seen = None
        while True:
            await asyncio.sleep(WATCH_INTERVAL_S)
            if self.signals.waiting:
                with suppress(Unavailable):
                    version = await asyncio.get_running_loop().run_in_executor(self.writer_thread, read_version)
                    if version != seen:
                        seen = version
                        self.signals.publish(list(map(Change, self.signals.waiting)))


def _enable_wal(path: Path) -> None:
    """SQLite ignores the busy timeout when several processes switch a new file to WAL at once."""
    deadline = time.monotonic() + LIMIT_S
    with closing(apsw.Connection(str(path))) as connection:
        while time.monotonic() < deadline:
            with suppress(apsw.BusyError):
                connection.pragma("journal_mode", "wal")
                return
            time.sleep(0.01)


class _InlineTransaction(SQLiteTransaction):
    def __init__(self, database: SQLite, limit_s: float) -> None:
        super().__init__(database)
        self.deadline = time.monotonic() + limit_s

    async def execute(self, sql: str, values: dict[str, Any] | None = None) -> list[Row]:
        if time.monotonic() > self.deadline:
            raise TimeoutError
        return self.database.rows(self.database.writer, sql, values)


class _InlineSignals(Signals):
    """Lets inline calls wake those who wait in the event loop."""

    def __init__(self) -> None:
        super().__init__()
        self.loop = asyncio.get_running_loop()

    def publish(self, changes: Iterable[Change]) -> None:
        if not is_inline.get():
            super().publish(changes)
        elif self.waiting:
            self.loop.call_soon_threadsafe(super().publish, list(changes))


_forking = threading.Lock()
_open: dict[SharedSQLite, list[apsw.Connection]] = {}
"""The open databases, each with the readers that a fork has taken out of use."""


def _pause() -> None:
    _forking.acquire()
    for database in _open:
        database.writing.acquire()
        _open[database] = [database.readers.get() for _ in range(READERS)]


def _resume() -> None:
    for database, readers in _open.items():
        while readers:
            database.readers.put(readers.pop())
        database.writing.release()
    _forking.release()


def _close_inherited() -> None:
    """A child inherits SQLite's record of its file locks but not the locks, so its new connections would take none."""
    for database, readers in _open.items():
        for connection in (database.writer, *readers):
            connection.config(apsw.SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1)
            connection.close()
        database.lock.close()
    _open.clear()
    _forking.release()


os.register_at_fork(before=_pause, after_in_parent=_resume, after_in_child=_close_inherited)
