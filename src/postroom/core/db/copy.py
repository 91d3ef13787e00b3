"""Copy a whole database into another one of either engine."""

import json
import time
from collections.abc import Callable, Collection, Iterable, Iterator
from contextlib import closing, contextmanager, nullcontext
from pathlib import Path
from typing import Any, NamedTuple

import apsw
import psycopg

from postroom.core.db import postgres, sqlite
from postroom.core.db.connections import SERVER_KEEPALIVES, BlockingConnection, connect_options, is_pooled, set_sql
from postroom.core.db.engine import Dialect, Marks, Row
from postroom.core.db.schema import LOCK, VERSIONS, load_migrations, read_version_blocking
from postroom.errors import Conflict, Invalid, Unavailable

READ_TIMEOUT_S = 60
"""How long a backup waits for the next row or reply. The whole copy has no time limit."""
WRITE_TIMEOUT_S = 600
"""The same for restore and move, where the server checks all foreign keys of a table before it replies."""
HEARTBEATS = ("clock", "dispatchers", "machines")
"""Tables that a daemon writes even if it has no data."""
OBSERVE_S = 5
"""How long to watch for a daemon behind a pooler. A daemon queries the database each second."""
SETTINGS = {
    "statement_timeout": 0,
    "lock_timeout": "10s",
    "idle_in_transaction_session_timeout": f"{WRITE_TIMEOUT_S}s",
    **SERVER_KEEPALIVES,
}
DAEMONS = """
    select application_name, query_start from pg_stat_activity
    where datname = current_database() and application_name like %s and pid <> pg_backend_pid()
"""


class Side(NamedTuple):
    """One of the two databases, in a transaction."""

    connection: Any
    """Of apsw or psycopg, whose `execute` are alike."""
    dialect: Dialect = "sqlite"
    marks: Marks = sqlite.MARKS


def copy(source: Side, target: Side, replace: bool = False) -> dict[str, int]:
    """Copy all tables, and return how many rows each one has.

    Raise Conflict if the target has rows, unless they may be replaced.
    """
    version = read_version_blocking(source.connection, source.dialect)
    clear(target, replace)
    create_tables(target, version)
    counts = {}
    for table, columns in _list_tables(_make_sample(version)).items():
        write(target, table, columns, _read(source, table, columns))
        count = f"select count(*) from {table}"
        [(counts[table],)], [(expected,)] = [side.connection.execute(count).fetchall() for side in (target, source)]
        if counts[table] != expected:
            raise Unavailable(f"only {counts[table]} of {expected} {table} could be copied")
    return counts


def note_restore(side: Side) -> None:
    """Record that the data is from a backup. One of an earlier release is first migrated, as a daemon would do."""
    version = read_version_blocking(side.connection, side.dialect)
    for number, sql in load_migrations(side.dialect, side.marks).items():
        if number > version:
            side.connection.execute(sql)
    write(side, "restores", ["restored_at"], [(int(1000 * time.time()),)])


def _read(side: Side, table: str, columns: dict[str, str]) -> Iterator[Row]:
    """Return the rows of a table, of which only a few are in memory at a time."""
    if side.dialect == "sqlite":
        yield from side.connection.execute(f"select {', '.join(columns)} from {table}")
    else:
        with side.connection.cursor().copy(f"copy {table} ({', '.join(columns)}) to stdout") as rows:
            rows.set_types(list(columns.values()))
            yield from rows.rows()


def write(side: Side, table: str, columns: Collection[str], rows: Iterable[Row]) -> None:
    """Add rows to a table."""
    names = ", ".join(columns)
    if side.dialect == "sqlite":
        sql = f"insert into {table} ({names}) values ({', '.join('?' * len(columns))})"
        side.connection.executemany(sql, (row for row in rows))  # Ctrl-C is noticed between two rows of a generator
        return
    with side.connection.cursor().copy(f"copy {table} ({names}) from stdin") as copy:
        for row in rows:
            copy.write_row(row)
    counted = f"select attname from pg_attribute where attrelid = '{table}'::regclass and attidentity <> ''"
    for (name,) in side.connection.execute(counted).fetchall():  # the next row must get the number after the last one
        last = f"select setval(pg_get_serial_sequence('{table}', '{name}'), max({name})) from {table}"
        side.connection.execute(last)


def clear(side: Side, replace: bool) -> None:
    """Remove the tables of an earlier daemon, which may be of another version."""
    sample = _make_sample(read_version_blocking(side.connection, side.dialect))
    tables = [table for table in _list_tables(sample) if table not in HEARTBEATS]
    used = [table for table in tables if side.connection.execute(f"select 1 from {table} limit 1").fetchall()]
    if used and not replace:
        raise Conflict(f"the database has {', '.join(used)} already", hint="add --replace to delete what it has")
    side.connection.execute(VERSIONS)
    made = "select type, name from sqlite_schema where type in ('table', 'view') order by rowid desc"
    for kind, name in sample.connection.execute(made):
        side.connection.execute(f"drop {kind} {name}")


def _make_sample(version: int) -> Side:
    """Return an empty database that shows what a version has."""
    sample = Side(apsw.Connection(":memory:"))
    create_tables(sample, version)
    return sample


def create_tables(side: Side, version: int) -> None:
    """Run the migrations up to a version on an empty database."""
    side.connection.execute(VERSIONS)
    for number, sql in load_migrations(side.dialect, side.marks).items():
        if number <= version:
            side.connection.execute(sql)


def _list_tables(sample: Side) -> dict[str, dict[str, str]]:
    """Return the tables in the order of their creation, with the type of each column that is not computed."""
    rows = sample.connection.execute("""
        select tables.name, json_group_object(columns.name, lower(columns.type))
        from sqlite_schema as tables, pragma_table_info(tables.name) as columns
        where tables.type = 'table' and tables.name <> 'schema_version'
        group by tables.rowid
    """)
    return {table: json.loads(columns) for table, columns in rows}


def read_files(backup: Path) -> dict[str, str]:
    """Verify a backup, and return the files that it holds besides the database."""
    if damage := sqlite.find_damage(backup):
        raise Invalid(f"{backup} is damaged, or is not a backup of Postroom: {damage}")
    with open_side(f"sqlite:///{backup}", shared=True) as source:
        try:
            return dict(source.connection.execute("select name, content from files"))
        except apsw.Error:
            raise Invalid(f"{backup} is not a backup of Postroom") from None


def clear_damaged_database(url: str, *, replace: bool, set_aside: Callable[[Path], None]) -> None:
    """Set a damaged SQLite file aside. Raise Conflict without `replace`, or if a daemon has the file open."""
    path = Path(url.removeprefix("sqlite:///"))
    if not url.startswith("sqlite:///") or not path.exists():
        return
    with sqlite.lock(path):
        if damage := sqlite.find_damage(path):
            if not replace:
                raise Conflict(f"{path} is damaged: {damage}", hint="add --replace to set it aside")
            set_aside(path)


@contextmanager
def open_side(url: str, shared: bool = False) -> Iterator[Side]:
    """Open a database for a copy. After an error it is as it was before.

    Raise Conflict if a daemon uses it, unless it may be `shared`.
    """
    try:
        if url.startswith("sqlite:///"):
            path = Path(url.removeprefix("sqlite:///"))
            if not shared:
                path.parent.mkdir(0o700, parents=True, exist_ok=True)
                path.touch(0o600)
            lock = nullcontext() if shared else sqlite.lock(path)
            with lock, closing(apsw.Connection(str(path), apsw.SQLITE_OPEN_READWRITE)) as file, file:
                file.set_busy_timeout(10_000)
                file.execute("pragma fullfsync = on")
                yield Side(file)
        else:
            with BlockingConnection.connect(url, prepare_threshold=None, **connect_options(url)) as server:
                server.isolation_level = psycopg.IsolationLevel.REPEATABLE_READ
                server.execute(set_sql(SETTINGS, local=True))
                if not shared:
                    _keep_daemons_away(server)
                server.timeout_s = READ_TIMEOUT_S if shared else WRITE_TIMEOUT_S
                yield Side(server, "postgresql", postgres.MARKS)
    except (OSError, apsw.Error, psycopg.Error) as error:
        raise Unavailable(f"the database cannot be used: {error}") from error


def _keep_daemons_away(server: BlockingConnection) -> None:
    """Let daemons that start wait for the end of the transaction; raise Conflict if one runs already."""
    server.execute(LOCK)
    if name := find_daemon(server):
        pid, _, host = name.removeprefix("postroom ").partition(" on ")
        raise Conflict(f"the database is in use by {name}", hint=f"kill {pid}  # on {host}")


def find_daemon(server: BlockingConnection, pattern: str = "postroom %") -> str | None:
    """Return the application name of a running daemon, which matches the LIKE pattern.

    A pooler's idle connections keep the name of their last client, so behind a pooler only new queries count.
    """
    [(pid, started)] = server.execute("select pg_backend_pid(), now()").fetchall()
    pooled, deadline = is_pooled(server, pid), time.monotonic() + OBSERVE_S
    while True:
        for name, queried_at in server.execute(DAEMONS, [pattern]).fetchall():
            if not pooled or queried_at is None or queried_at > started:  # the times of other roles are hidden
                return str(name)
        if not pooled or time.monotonic() > deadline:
            return None
        time.sleep(0.1)
        server.execute("select pg_stat_clear_snapshot()")
