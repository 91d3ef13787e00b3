"""Replaces the tables of 0.1 with today's in one transaction, and keeps the old ones in an archive."""

import logging
import os
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from pathlib import Path

import apsw
from psycopg.errors import InsufficientPrivilege

from postroom.core.db.copy import Side, find_daemon, open_side
from postroom.core.db.postgres import MIGRATION_TIMEOUT_S
from postroom.core.db.release_0_1.convert import convert
from postroom.core.db.release_0_1.reader import OLD_TABLES, Reader, is_old
from postroom.core.db.schema import LOCK
from postroom.core.file_locks import acquire_lock
from postroom.errors import Conflict, Unavailable

ARCHIVE_SCHEMA = "select quote_ident(coalesce(nullif(current_schema(), 'public'), 'postroom') || '_0_1')"
OLD_LOCK = "select pg_advisory_xact_lock(727006)"
"""0.1 takes this lock when it starts."""
OLD_FUNCTIONS = ("todo_handed_over", "todo_died", "todo_assigned", "delivery_revived")

logger = logging.getLogger(__name__)


def convert_in_place(url: str) -> None:
    """Convert the database if 0.1 wrote it. Raise Conflict while 0.1 is running."""
    if url.startswith("sqlite:///"):
        path = Path(url.removeprefix("sqlite:///")).resolve()
        with _import_lock(path.parent):
            _convert_file(path)
    else:
        _convert_schema(url)


def refuse_running(side: Side) -> None:
    """Raise Conflict if 0.1 is connected to PostgreSQL. On SQLite, both releases take the same file lock."""
    if side.dialect == "postgresql" and is_old(side):
        side.connection.execute(OLD_LOCK)
        if find_daemon(side.connection, pattern="postroom"):
            raise Conflict("Postroom 0.1 is still using the database", hint="stop its daemons and embedded programs")


@contextmanager
def _import_lock(folder: Path) -> Iterator[None]:
    """Let embedded clients that start together wait for the first one. The database's own lock would refuse them."""
    descriptor = os.open(folder, os.O_RDONLY)
    try:
        with suppress(TimeoutError):
            acquire_lock(descriptor, timeout_s=MIGRATION_TIMEOUT_S)
        yield
    finally:
        os.close(descriptor)


def _convert_file(path: Path) -> None:
    with open_side(f"sqlite:///{path}", shared=True) as side:  # leaves no lock file beside a foreign database
        if not is_old(side):
            return
    with open_side(f"sqlite:///{path}") as side:
        if not is_old(side):
            return
        logger.warning("importing the data of Postroom 0.1")
        _copy_durably(path, archive := path.with_stem(f"{path.stem}-0.1"))
        side.connection.execute("drop view swarm_messages")
        for table in OLD_TABLES:
            side.connection.execute(f"drop table {table}")
        with open_side(f"sqlite:///{archive}", shared=True) as source:
            counts = convert(Reader(source), side)
    _report(counts, str(archive))


def _copy_durably(path: Path, archive: Path) -> None:
    partial = archive.with_name(f"{archive.name}.partial")
    partial.unlink(missing_ok=True)
    partial.touch(0o600)
    try:
        with closing(apsw.Connection(str(path), apsw.SQLITE_OPEN_READWRITE | apsw.SQLITE_OPEN_CREATE)) as file:
            file.execute("vacuum into ?", [str(partial)])
        _sync(partial)
        _sync(partial.replace(archive).parent)
    finally:
        partial.unlink(missing_ok=True)


def _sync(path: Path) -> None:
    descriptor = os.open(path, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)


def _convert_schema(url: str) -> None:
    with open_side(url, shared=True) as side:
        server = side.connection
        server.timeout_s = MIGRATION_TIMEOUT_S
        # Wait for another daemon's import, and then see its result.
        server.execute("set transaction isolation level read committed")
        server.execute(f"set local lock_timeout = '{MIGRATION_TIMEOUT_S}s'; {LOCK}; set local lock_timeout = '10s'")
        if not is_old(side):
            return
        refuse_running(side)
        logger.warning("importing the data of Postroom 0.1")
        archive = Reader(side).value(ARCHIVE_SCHEMA)
        try:
            server.execute(f"create schema {archive}")
        except InsufficientPrivilege:
            role, database = server.info.user, server.info.dbname
            hint = f'let the owner run: grant create on database "{database}" to "{role}"'
            raise Unavailable(f"{role} may not create the schema {archive} for the old data", hint=hint) from None
        for table in (*OLD_TABLES, "swarm_messages"):
            server.execute(f"alter table {table} set schema {archive}")
        for function in OLD_FUNCTIONS:
            server.execute(f"alter function {function}() set schema {archive}")
        counts = convert(Reader(side, archive), side)
    _report(counts, f"the schema {archive}")


def _report(counts: dict[str, int], archive: str) -> None:
    imported = ", ".join(f"{counts[table]:,} {table}" for table in ("todos", "events", "messages", "agents", "tokens"))
    logger.warning("imported %s; the old data is kept in %s", imported, archive)
