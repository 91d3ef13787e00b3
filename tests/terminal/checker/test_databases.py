"""Agents and their checks get copies of the user's database, on a real PostgreSQL server."""

import sysconfig
import uuid
from urllib.parse import urlsplit

import psycopg
import pytest

from postroom.provisioning.databases.addresses import Server
from postroom.provisioning.databases.copies import CheckDatabases, Database, Entry, Ledger, provide_copy
from postroom.provisioning.databases.postgresql import Session
from postroom.sandbox import bubblewrap
from terminal.checker.support import COMMIT, do_step, feature
from unattended.runners.repositories import sh

CONNECT = """import pathlib, psycopg
def connect(name=None):
    url = pathlib.Path(".env").read_text().partition("=")[2].strip().strip("'")
    return psycopg.connect(url, autocommit=True, **({"dbname": name} if name else {}))
"""
EMPTIES = """import unittest, database
class Orders(unittest.TestCase):
    def test_empties(self): self.assertEqual(database.connect().execute("delete from orders").rowcount, 3)
"""
USES_COLUMN = """import unittest, database
class Notes(unittest.TestCase):
    def test_note(self): database.connect().execute("select note from orders")
"""
needs_sandbox = pytest.mark.skipif(bubblewrap.find_obstacle() is not None, reason="there is no sandbox")


class Original:
    """The user's database, with three orders."""

    def __init__(self, server):
        self.name = f"shop_{uuid.uuid4().hex[:8]}"
        self._server = server
        self.url = urlsplit(server)._replace(path=f"/{self.name}").geturl()
        self.execute(f"create database {self.name}", database="postgres")
        self.execute("create table orders as select generate_series(1, 3) as id")

    @property
    def server(self):
        values = psycopg.conninfo.conninfo_to_dict(self.url)
        return Server(host=values["host"], port=int(values.get("port", 5432)), user=values["user"])

    def execute(self, statement, database=None):
        with psycopg.connect(self._server, dbname=database or self.name, autocommit=True) as connection:
            cursor = connection.execute(statement)
            return cursor.fetchall() if cursor.description else None

    def list_names(self, part):
        return sorted(name for (name,) in self.execute("select datname from pg_database") if part in name)

    def is_intact(self):
        return self.execute("select * from orders order by id") == [(1,), (2,), (3,)]


@pytest.fixture
def original(postgres):
    return Original(postgres)


@pytest.fixture
def application(team, original):
    (team.clone / ".env").write_text(f"DATABASE_URL={original.url}\n")
    (team.clone / "database.py").write_text(CONNECT)
    (team.clone / "test_orders.py").write_text(EMPTIES)
    [packages] = team.clone.glob(".venv/lib/*/site-packages")
    (packages / "psycopg.pth").write_text(sysconfig.get_path("platlib"))
    sh(team.clone, COMMIT)


def execute(statement, name=None):
    """Return a shell command that runs a statement in the database of `.env`, or in another one of its server."""
    return f"""python -c 'import database; database.connect("{name or ""}").execute("{statement}")'"""


def launch(team, *options):
    return team.attempt("run", "--name", "ann", "--worktree", *options, "--", "true")


@pytest.mark.usefixtures("application")
@pytest.mark.parametrize("options", [[], ["--no-sandbox"]])
def test_a_test_empties_a_table_and_an_agent_adds_a_column(team, original, options):
    ann = team.start("ann", "--worktree", *options)
    assert f"In place of your database {original.name}, the agent has {original.name}_ann_" in ann.greeting
    id = team.create("Add notes")
    ann.claim(id)
    (ann.folder / "test_notes.py").write_text(USES_COLUMN)
    ann.do(f"{execute('alter table orders add note text')}; {COMMIT}")
    assert ann.complete(id)["verdict"] == "passed"
    assert original.is_intact()
    assert (team.clone / ".env").read_text() == f"DATABASE_URL={original.url}\n"

    _, own = original.list_names(original.name)
    original.execute(f"create database {own}_kept")
    ann.close()
    sh(team.clone, "git merge -q agent/ann")
    assert f"database {own}" in team.run("team", "clean", "--yes")
    assert original.list_names(original.name) == [original.name, f"{own}_kept"]


@pytest.mark.usefixtures("application")
def test_the_checks_of_an_agent_in_the_users_folder_get_a_copy_of_a_database_in_use(team, original):
    with psycopg.connect(original.url) as connection:
        ann = team.start("ann")
        assert do_step(ann, team.create("Add a tax"), feature("tax"))["verdict"] == "passed"
        assert connection.execute("select count(*) from orders").fetchone() == (3,)
    assert original.list_names(original.name) == [original.name]


@needs_sandbox
@pytest.mark.usefixtures("application")
@pytest.mark.parametrize(
    ("statement", "name"), [("delete from orders", "{name}"), ("DROP /* it */ database if exists {name}", "postgres")]
)
def test_an_address_that_postroom_cannot_see_fails_with_that_cause(team, original, statement, name):
    failed = launch(team, "--prepare", execute(statement, name).replace("{name}", original.name))
    assert f"Postroom does not let this command use the database {original.name}" in failed.stderr
    assert f"The sandbox has refused your database {original.name}" in failed.stderr
    assert original.is_intact()


@needs_sandbox
@pytest.mark.usefixtures("application")
def test_a_command_may_create_and_drop_databases_of_its_own(team, original):
    own = f"{original.name}_{{name}}"
    statements = [f"drop database if exists {own}", f"create database {own}", "create table planted (id int)"]
    commands = [execute(statement, "postgres") for statement in statements]
    commands.append(execute("create table orders as select generate_series(1, 3)"))
    address = f"DATABASE_URL={original.url.replace(original.name, own)}"
    ann = team.start("ann", "--worktree", "--env", address, "--prepare", " && ".join(commands))
    assert do_step(ann, team.create("Add a tax"), feature("tax"))["verdict"] == "passed"
    assert original.execute("select to_regclass('planted')", database="postgres") == [(None,)]
    assert len(original.list_names(original.name)) == 2


@pytest.mark.usefixtures("application")
def test_without_a_sandbox_prepare_must_be_seen_to_use_the_copy(team, original):
    refused = launch(team, "--no-sandbox", "--prepare", execute("select 1", original.name))
    assert "so it may have used your database" in refused.stderr
    assert launch(team, "--no-sandbox", "--prepare", execute("select 1")).returncode == 0


def test_an_address_without_a_copy_leads_nowhere_until_it_is_allowed(team):
    settings = "CACHE_URL=redis://localhost:6379/2\n"
    (team.clone / ".env").write_text(settings)
    ann = team.start("ann", "--worktree")
    assert "their checks cannot use the database of CACHE_URL in .env" in ann.greeting
    assert "--allow 6379" in ann.greeting
    assert "127.0.0.1:1/" in (ann.folder / ".env").read_text()
    ann.close()
    assert (team.start("ann", "--worktree", "--allow", "6379").folder / ".env").read_text() == settings


def test_a_verdict_says_that_a_test_has_used_an_address_that_leads_nowhere(team):
    (team.clone / ".env").write_text("CACHE_URL=redis://localhost:6379/2\n")
    test = "import unittest\nclass Cache(unittest.TestCase):\n"
    test += "    def test_cache(self): assert '6379' in open('.env').read(), open('.env').read()\n"
    (team.clone / "test_cache.py").write_text(test)
    sh(team.clone, COMMIT)
    work = do_step(team.start("ann", "--worktree"), team.create("Add a tax"), feature("tax"))
    assert any("a database that Postroom cannot copy" in warning for warning in work["warnings"])


def test_a_database_in_use_is_dumped_or_else_empty(original, tmp_path, monkeypatch):
    database = Database(server=original.server, template="", source=original.name)
    ledger = Ledger(tmp_path, "ann")
    with psycopg.connect(original.url):
        assert provide_copy(ledger, database, f"{original.name}_dump") == "copied with pg_dump"
        monkeypatch.setattr(Session, "_find_programs", lambda self: None)
        assert provide_copy(ledger, database, f"{original.name}_none").startswith("empty, since the database is in use")
    assert original.execute("select count(*) from orders", database=f"{original.name}_dump") == [(3,)]


def test_a_copy_that_was_interrupted_is_made_again_and_no_other_is_dropped(original, tmp_path):
    database = Database(server=original.server, template=f"{original.name}_{{name}}", source=original.name)
    ledger = Ledger(tmp_path, "ann")
    name = database.name_for("ann")
    ledger.record(Entry(original.server, name), is_whole=False)
    original.execute(f"create database {name}")
    assert provide_copy(ledger, database, name) == "copied as a template"
    assert original.execute("select count(*) from orders", database=name) == [(3,)]

    original.execute(f"create database {name}_of_the_user")
    CheckDatabases(ledger, [database]).close()
    assert original.list_names(original.name) == [original.name, f"{name}_of_the_user"]


@pytest.mark.matrix
@pytest.mark.usefixtures("application")
def test_another_plan_renews_a_members_database(team, original):
    ann = team.start_member("ann")
    _, first, second = team.plan("--key", "1", tax=[], fee=["tax"])
    _, other = team.plan("--key", "2", gift=[])
    add_column = execute("alter table orders add note text")
    do_step(ann, first, f"{add_column}; {feature('tax')}")
    do_step(ann, second, f"{execute('select note from orders')}; {feature('fee')}")
    assert ann.claim(other)["warnings"] == ["Your database was reset, since this step belongs to another plan"]
    ann.do(add_column)
    assert original.is_intact()
