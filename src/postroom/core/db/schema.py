"""Recognizes a Postroom database, and migrates its schema."""

import asyncio
import re
from collections.abc import Callable
from contextlib import closing, suppress
from pathlib import Path
from typing import Any

from postroom.core.db.engine import Dialect, Marks, Row, Transaction
from postroom.errors import Unavailable

Importer = Callable[[str], None]
"""Called in a thread with the URL of an unrecognized database. Converts a format that it knows, in place."""

MIGRATIONS = Path(__file__).parent / "migrations"
VERSIONS = "create table if not exists schema_version (version integer not null)"
VERSION = "select coalesce(max(version), 0) from schema_version"
LOCK = "select pg_advisory_xact_lock(7373)"
"""Serializes schema changes on PostgreSQL, where several daemons may start at once."""
CORE_TABLES = {"tokens", "queues", "todos", "clock"}
"""Present in every version."""
TABLES = {
    "sqlite": r"""
        select name, case name when 'schema_version' then (
          select group_concat(name || ' ' || lower(type)) from pragma_table_info('schema_version')
        ) end
        from sqlite_schema where type in ('table', 'view') and name not like 'sqlite\_%' escape '\'
    """,
    "postgresql": """
        select relname, case relname when 'schema_version' then (
          select string_agg(attname || ' ' || format_type(atttypid, null), ',') from pg_attribute
          where attrelid = pg_class.oid and attnum > 0
        ) end
        from pg_class join pg_namespace on pg_namespace.oid = relnamespace
        where nspname = current_schema() and relkind in ('r', 'p', 'v', 'm', 'f')
    """,
}
"""Lists tables and views. `schema_version` comes with its columns, since other programs use that name too."""
VERSION_TABLE = ("schema_version", "version integer")


class ForeignDatabase(Unavailable):
    """The database belongs to another program, or has a format that no migration starts from."""


def load_migrations(dialect: Dialect, marks: Marks) -> dict[int, str]:
    """Return the SQL that leads to each version from the one before, the oldest first.

    `002_mail.sql` is for both engines, `004_vacuum.postgresql.sql` only for one.
    """
    endings = ([".sql"], [f".{dialect}", ".sql"])
    files = {int(file.name[:3]): file for file in sorted(MIGRATIONS.glob("*.sql")) if file.suffixes in endings}
    return {
        number: f"{file.read_text().replace('{serial}', marks.serial)}\ninsert into schema_version values ({number})"
        for number, file in files.items()
    }


def check_file(path: Path, importer: Importer | None) -> None:
    """Refuse a foreign or newer SQLite file before the engine changes its journal mode, unless it can be imported."""
    import apsw

    try:
        # The engine creates a missing file, and reports an unreadable one.
        with suppress(apsw.Error), closing(apsw.Connection(str(path), apsw.SQLITE_OPEN_READWRITE)) as file, file:
            file.set_busy_timeout(10_000)
            read_version_blocking(file, "sqlite")
    except ForeignDatabase:
        if not importer:
            raise
        importer(f"sqlite:///{path}")
        check_file(path, None)


async def import_if_foreign(tx: Transaction, url: str, importer: Importer | None) -> None:
    """Offer an unrecognized PostgreSQL database to the importer. The migration refuses one that stays foreign."""
    if importer:
        try:
            await read_version(tx, "postgresql")
        except ForeignDatabase:
            await asyncio.to_thread(importer, url)


async def migrate(tx: Transaction, dialect: Dialect, marks: Marks) -> None:
    """Bring the tables up to date, all in this transaction."""
    for sql in await pending_migrations(tx, dialect, marks):
        await tx.execute(sql)


async def pending_migrations(tx: Transaction, dialect: Dialect, marks: Marks) -> list[str]:
    """Lock the schema for this transaction, and return the SQL of the migrations that it lacks."""
    if dialect == "postgresql":
        await tx.execute(LOCK)
    version = await read_version(tx, dialect)
    await tx.execute(VERSIONS)
    return [sql for number, sql in load_migrations(dialect, marks).items() if number > version]


async def read_version(tx: Transaction, dialect: Dialect) -> int:
    """Return the schema version, 0 for a new database. Raise Unavailable for a foreign or newer one. Only reads."""
    tables = await tx.execute(TABLES[dialect])
    [(version,)] = await tx.execute(VERSION) if VERSION_TABLE in tables else [(0,)]
    return _check(dialect, tables, version)


def read_version_blocking(connection: Any, dialect: Dialect) -> int:
    """Like `read_version`, on a connection of apsw or psycopg."""
    tables = connection.execute(TABLES[dialect]).fetchall()
    [(version,)] = connection.execute(VERSION).fetchall() if VERSION_TABLE in tables else [(0,)]
    return _check(dialect, tables, version)


def _check(dialect: Dialect, tables: list[Row], version: int) -> int:
    files = list(MIGRATIONS.glob("*.sql"))
    names = {table[0] for table in tables if version or table != VERSION_TABLE}
    if version and names >= CORE_TABLES:
        if version > (newest := max(int(file.name[:3]) for file in files)):
            raise Unavailable(f"the database has version {version}, this program knows only {newest}: update Postroom")
        return version
    if names and dialect == "postgresql":  # may be shared with an application, so only clashing names count
        sql = "".join(file.read_text() for file in files)
        names &= {"schema_version", *re.findall(r"create (?:table|view) (\w+)", sql)}
    if names:
        raise ForeignDatabase(
            f'the database is not Postroom\'s: a foreign table "{min(names)}" already exists',
            hint="choose another file" if dialect == "sqlite" else "use an empty database: createdb -E UTF8 postroom",
        )
    return 0
