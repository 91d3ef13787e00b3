"""Which databases Postroom opens."""

from contextlib import closing

import apsw
import psycopg
import pytest

from engines import on_postgresql
from postroom.core.db import connect
from postroom.core.db.release_0_1 import import_database
from postroom.core.db.schema import CORE_TABLES, TABLES, VERSIONS
from postroom.errors import Unavailable

APPLICATION = "create table orders (id integer); create table schema_migrations (version text)"
REFUSED = {
    "create table todos (task text)": 'foreign table "todos"',
    "create table schema_version (version text, script text)": 'foreign table "schema_version"',
    f"{VERSIONS}; insert into schema_version values (3)": 'foreign table "schema_version"',
    f"{VERSIONS}; insert into schema_version values (999);"
    + "".join(f"create table {name} (id text);" for name in sorted(CORE_TABLES)): "version 999",
}


async def assert_refused(url, message):
    with pytest.raises(Unavailable, match=message) as refused:
        await connect(url, importer=import_database)
    assert "\n" not in str(refused.value)


@pytest.mark.parametrize(("sql", "message"), [*REFUSED.items(), (APPLICATION, "orders"), (None, "not a database")])
async def test_a_foreign_file_is_refused_untouched(tmp_path, sql, message):
    file = tmp_path / "other.db"
    if sql:
        with closing(apsw.Connection(str(file))) as connection:
            connection.execute(sql)
    else:
        file.write_text("Notes, not a database\n" * 20)
    before = file.read_bytes()
    await assert_refused(f"sqlite:///{file}", message)
    assert file.read_bytes() == before


@on_postgresql
async def test_postgresql_may_be_shared_unless_names_clash(database_url):
    with psycopg.connect(database_url, autocommit=True) as connection:
        for sql, message in REFUSED.items():
            connection.execute(sql)
            before = set(connection.execute(TABLES["postgresql"]))
            await assert_refused(database_url, message)
            assert set(connection.execute(TABLES["postgresql"])) == before
            connection.execute("drop schema public cascade; create schema public")
        connection.execute(f"{APPLICATION}; create schema shop; create table shop.todos (task text)")
        await (await connect(database_url, importer=import_database)).close()
        assert connection.execute("select id from todos").fetchall() == []


async def test_a_file_with_added_tables_still_opens(tmp_path):
    for sql in (APPLICATION, "select id from orders union select id from todos"):
        database = await connect(f"sqlite:///{tmp_path}/test.db")
        assert await database.transaction(lambda tx, sql=sql: tx.execute(sql)) == []
        await database.close()
