"""The import of 0.1's databases under adverse conditions. tests/release/test_data_0_1.py checks the content."""

import asyncio
import json
import shutil
import subprocess
import sys
from itertools import islice
from pathlib import Path

import psycopg
import pytest
from click.testing import CliRunner

import postroom
from conftest import create_database
from engines import on_sqlite
from postroom.cli.backup import backup, move, restore
from postroom.core.db import connect, schema, sqlite
from postroom.core.db.copy import open_side
from postroom.core.db.release_0_1 import import_database, todos
from postroom.core.db.release_0_1.agents import old_local_reach
from postroom.core.db.release_0_1.reader import OLD_TABLES
from postroom.core.db.schema import TABLES, VERSIONS
from postroom.errors import Conflict, Unavailable
from postroom.mail.delivery.tmux import locate
from postroom.mail.messages.model import NewMessage
from postroom.mail.messages.store import MessageStore
from release.data_0_1 import execute, install
from standins.simulated_tmux import also_simulated


@pytest.fixture
def expected(database_url, tmp_path):
    return install(tmp_path, database_url)


@pytest.fixture
def url(database_url, expected):
    return database_url


@pytest.fixture
def command(url, tmp_path):
    def run(command, *arguments, database=url):
        environment = {"POSTROOM_DATA": str(tmp_path), "POSTROOM_DATABASE": database}
        return CliRunner().invoke(command, list(map(str, arguments)), env=environment)

    return run


def snapshot(url):
    with open_side(url, shared=True) as side:
        names = [name for name, _ in side.connection.execute(TABLES[side.dialect]).fetchall()]
        return {name: sorted(map(repr, side.connection.execute(f"select * from {name}"))) for name in names}


def archive(url):
    return url.replace(".db", "-0.1.db") if url.startswith("sqlite") else f"{url}&options=-csearch_path%3Dpostroom_0_1"


async def start(url):
    database = await connect(url, importer=import_database)
    await database.close()
    assert not database.fault


async def assert_imported(url, expected):
    await start(url)
    for table in ("todos", "events", "messages"):
        assert {id for (id,) in execute(url, f"select id from {table}")} >= {e["id"] for e in expected[table].values()}


async def test_a_kill_at_any_step_loses_nothing(url, expected):
    before = snapshot(url)
    assert before.keys() == {*OLD_TABLES, "swarm_messages"}
    killer = [sys.executable, "-P", Path(__file__).with_name("kill_import.py"), url]
    assert int(await asyncio.to_thread(subprocess.check_output, killer, timeout=300)) > 25
    await assert_imported(url, expected)
    assert snapshot(archive(url)) == before


async def test_a_missing_row_undoes_the_import(url, monkeypatch):
    before, attempts = snapshot(url), todos.attempts
    monkeypatch.setattr(todos, "attempts", lambda *arguments: islice(attempts(*arguments), 1, None))
    with pytest.raises(Unavailable, match="only 6 of 7 attempts"):
        await start(url)
    assert snapshot(url) == before


async def test_programs_that_start_together_import_once(url, expected, caplog):
    async def read():
        async with postroom.connect(url) as client:
            return (await client.get(expected["todos"]["done"]["id"])).result

    assert await asyncio.gather(read(), read(), read()) == 3 * [expected["todos"]["done"]["result"]]
    assert caplog.text.count("imported 17 todos") == 1


async def test_a_running_0_1_is_noticed(url, tmp_path, command):
    before, is_file = snapshot(url), url.startswith("sqlite")
    with sqlite.lock(tmp_path / "test.db") if is_file else psycopg.connect(url, application_name="postroom"):
        with pytest.raises(Conflict, match=r"in use by process|0\.1 is still using"):
            await start(url)
        assert command(move, tmp_path / "moved.db").exit_code
        assert not command(backup, tmp_path / "backup").exit_code
    assert snapshot(url) == before


async def test_leftovers_of_0_2_and_an_applications_tables_do_no_harm(url, expected):
    execute(url, f"{VERSIONS}; create table orders (id integer); insert into orders values (7)")
    await assert_imported(url, expected)
    assert execute(url, "select id from orders") == [(7,)]


async def test_backup_and_move_convert_without_changing_the_source(url, expected, command, postgres, tmp_path):
    before = snapshot(url)
    other = create_database(postgres) if url.startswith("sqlite") else f"sqlite:///{tmp_path}/other.db"
    (secret := tmp_path / "secrets/github").parent.mkdir()
    secret.write_text("from source add")
    assert not command(backup, tmp_path / "backup").exit_code
    assert not command(move, other).exit_code
    await assert_imported(other, expected)
    assert command(move, url, database=other).exit_code
    assert snapshot(url) == before

    secret.unlink()
    assert not command(restore, tmp_path / "backup", "--replace").exit_code
    assert secret.read_text() == "from source add"
    await assert_imported(url, expected)
    assert snapshot(archive(url)) == before


@on_sqlite
async def test_later_migrations_see_the_imported_rows(url, tmp_path, monkeypatch):
    monkeypatch.setattr(schema, "MIGRATIONS", shutil.copytree(schema.MIGRATIONS, tmp_path / "migrations"))
    (schema.MIGRATIONS / "900_later.sql").write_text(
        "alter table todos rename title to name; update todos set name = 'x';"
    )
    await start(url)
    assert execute(url, "select distinct name from todos") == [("x",)]


async def test_the_key_of_a_purged_message_still_prevents_a_duplicate(url, expected):
    id = expected["messages"]["read"]["id"]
    execute(url, f"delete from deliveries where message_id = '{id}'; delete from messages where id = '{id}'")
    database = await connect(url, importer=import_database)
    repeat = NewMessage(recipient="bob", body="again", client_id="script", idempotency_key="read")
    try:
        assert await MessageStore(database).send(repeat) == []
    finally:
        await database.close()


@on_sqlite
@also_simulated
async def test_only_local_panes_stay_attached(url, expected, terminal):
    numbers = terminal.tmux("display-message", "-p", "#{pid} #{start_time} #{pane_pid}").split()
    pane = dict(zip(("server_pid", "server_start", "pane_pid"), map(int, numbers), strict=True))
    address = json.dumps({"socket": terminal.socket, "pane": terminal.pane, **pane})
    for name, reach in {"bob": old_local_reach(), "twin": "host:elsewhere:1"}.items():
        change = f"carrier = 'tmux', address = '{address}', reach = '{reach}'"
        execute(url, f"update endpoints set {change} where name = '{name}'")
    await start(url)
    [(name, stored, reach)] = execute(url, "select name, address, reach from agents where adapter = 'tmux'")
    located = await locate(terminal.socket, terminal.pane)
    assert (name, json.loads(stored), reach) == ("bob", located.data, located.reach)
    assert located.ids in execute(url, "select id from agent_ids where agent = 'bob'")
