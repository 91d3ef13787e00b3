"""`postroom backup`, `restore` and `move`."""

import asyncio
import os
import shutil
import signal
import subprocess
import sys
from pathlib import Path
from unittest.mock import patch

import apsw
import psycopg
import pytest

from cli.in_process import postroom, refuse, run
from conftest import Post, create_database
from patience import PATIENCE_S
from postroom import connect
from postroom.client import Client
from processes import serve, until


def read(file: Path) -> dict[object, list[str]]:
    """Return all rows of a SQLite file."""
    connection = apsw.Connection(str(file))
    tables = connection.execute("select name from sqlite_schema where type = 'table' order by 1").fetchall()
    return {name: sorted(map(repr, connection.execute(f"select * from {name}"))) for (name,) in tables}


async def test_a_backup_under_load_has_all_that_was_acknowledged(post: Post, anna: Client, tmp_path: Path) -> None:
    created: list[str] = []

    async def create() -> None:
        while True:
            created.append((await anna.create("builds", "x"))["id"])

    load = [asyncio.create_task(create()) for _ in range(8)]
    await until(lambda: len(created) > 50)
    acknowledged = set(created)
    database = post.settings.database
    await asyncio.to_thread(postroom, tmp_path, "backup", tmp_path / "backup", POSTROOM_DATABASE=database)
    for task in load:
        task.cancel()
    assert acknowledged <= {id for (id,) in apsw.Connection(str(tmp_path / "backup")).execute("select id from todos")}
    assert len(created) > len(acknowledged)
    assert (tmp_path / "backup").stat().st_mode & 0o777 == 0o600


def test_everything_moves_to_postgresql_and_back(postgres: str, tmp_path: Path) -> None:
    url = create_database(postgres)
    with serve(tmp_path) as daemon:
        for words in [
            "source add github",
            "source test github",
            "todo create builds Release",
            "queue set builds --pause",
            "send bob hello",
        ]:
            postroom(tmp_path, *words.split())
        daemon.terminate()
        daemon.wait(PATIENCE_S)
    postroom(tmp_path, "move", url)
    assert f'database = "{url}"' in (tmp_path / "postroom.toml").read_text()
    postroom(tmp_path, "move", tmp_path / "back.db")
    before, after = read(tmp_path / "postroom.db"), read(tmp_path / "back.db")
    assert before == after
    assert all(before[table] for table in ("events", "todos", "queues", "messages"))
    with serve(tmp_path, "--database", url):  # messages are numbered by the database
        assert "queued" in postroom(tmp_path, "send", "bob", "hello again")


def test_a_lost_disk_is_restored(database_url: str, tmp_path: Path) -> None:
    old, new, backup = tmp_path / "old", tmp_path / "new", tmp_path / "backup"
    with serve(old):
        postroom(old, "source", "add", "github")
        postroom(old, "todo", "create", "builds", "Release")
        postroom(old, "backup", backup)
        assert "exists already" in refuse(old, "backup", backup)
    settings = {"POSTROOM_DATABASE": database_url}
    with serve(new, **settings):
        assert "in use by" in refuse(new, "restore", backup, **settings)
    postroom(new, "restore", backup, **settings)
    assert "there are settings" in refuse(new, "restore", backup, **settings)
    with serve(new):  # the settings name the database now
        assert "Release" in postroom(new, "todo", "list")
        assert "github" in postroom(new, "source", "list")
    (new / "postroom.toml").unlink()
    assert "has queues, todos" in refuse(new, "restore", backup, **settings)
    postroom(new, "restore", backup, "--replace", **settings)


def test_what_is_no_backup_of_this_version_is_refused(backup: Path, tmp_path: Path) -> None:
    (tmp_path / "text").write_text("hello")
    shutil.copy(backup, tmp_path / "newer")
    shutil.copy(backup.with_name("postroom.db"), tmp_path)
    apsw.Connection(str(tmp_path / "newer")).execute("insert into schema_version values (999)")
    for file, problem in {"text": "not a backup", "postroom.db": "not a backup", "newer": "version 999"}.items():
        assert problem in refuse(tmp_path / "new", "restore", tmp_path / file)
    assert (tmp_path / "new/postroom.db").stat().st_size == 0


async def test_ctrl_c_leaves_nothing_half_done(postgres: str, tmp_path: Path) -> None:
    url = create_database(postgres)
    with serve(tmp_path, "--database", url), psycopg.connect(url) as connection:
        connection.execute("lock table refusals")  # the last one to be copied
        command = [sys.executable, "-m", "postroom", "backup", str(tmp_path / "backup")]
        copying = subprocess.Popen(command, env=os.environ | {"POSTROOM_DATABASE": url})
        waiting = "select 1 from pg_locks where not granted"
        await until(lambda: connection.execute(waiting).fetchall())
        copying.send_signal(signal.SIGINT)
        assert copying.wait(PATIENCE_S) == 130
    assert not (tmp_path / "backup").exists()


@pytest.fixture(scope="module")
def backup(tmp_path_factory):
    """Return a backup with one todo and no settings file."""
    data = tmp_path_factory.mktemp("data")
    with serve(data):
        postroom(data, "todo", "create", "builds", "Release")
        postroom(data, "backup", data / "backup")
    return data / "backup"


@pytest.mark.parametrize(
    "damage",
    [lambda data: data[:10_000], lambda data: b"garbage" + data, lambda data: data[:8192] + bytes(8192) + data[16384:]],
    ids=["truncated", "header", "pages"],
)
def test_restore_sets_a_damaged_database_aside(backup, damage, tmp_path):
    database, damaged = tmp_path / "postroom.db", damage(backup.read_bytes())
    database.write_bytes(damaged)
    assert "--replace" in refuse(tmp_path, "restore", backup)
    ran = run(tmp_path, "restore", backup, "--replace")
    [kept] = tmp_path.glob("damaged-*/postroom.db")
    assert kept.read_bytes() == damaged
    assert str(kept) in ran.stderr
    assert read(database)["todos"] == read(backup)["todos"] != []


@pytest.mark.parametrize("mistake", [b"[[source", b"prot = 1", b"\xff\x00\x00"])
def test_restore_sets_damaged_settings_aside_and_keeps_their_database(backup, mistake, tmp_path):
    damaged = f'database = "sqlite:///{tmp_path}/other.db"\n'.encode() + mistake
    (tmp_path / "postroom.toml").write_bytes(damaged)
    postroom(tmp_path, "restore", backup, "--replace")
    assert [file.read_bytes() for file in tmp_path.glob("damaged-*/postroom.toml")] == [damaged]
    assert read(tmp_path / "other.db")["todos"]
    assert "other.db" in postroom(tmp_path, "config", "--json")


def test_restore_does_not_guess_a_damaged_database_url(backup, tmp_path):
    (tmp_path / "postroom.toml").write_text('database = "postgresql://')
    assert "POSTROOM_DATABASE" in refuse(tmp_path, "restore", backup, "--replace")
    postroom(tmp_path, "restore", backup, "--replace", POSTROOM_DATABASE=f"sqlite:///{tmp_path}/other.db")
    assert read(tmp_path / "other.db")["todos"]


def test_a_damaged_backup_changes_nothing(backup, tmp_path):
    data = backup.read_bytes()
    files = {"postroom.db": b"garbage", "postroom.toml": b"[[", "backup": data[:8192] + bytes(8192) + data[16384:]}
    for name, content in files.items():
        (tmp_path / name).write_bytes(content)
    assert "not a backup" in refuse(tmp_path, "restore", tmp_path / "backup", "--replace")
    assert {file.name: file.read_bytes() for file in tmp_path.iterdir()} == files


def test_a_move_copies_everything_and_switches_the_settings(backup, tmp_path):
    postroom(tmp_path, "restore", backup)
    postroom(tmp_path, "move", tmp_path / "other.db")
    assert read(tmp_path / "other.db") == read(tmp_path / "postroom.db")
    assert "everything is in" in refuse(tmp_path, "move", tmp_path / "other.db")
    assert "has queues, todos" in refuse(tmp_path, "move", tmp_path / "postroom.db")


def test_an_interrupted_backup_is_deleted(backup, tmp_path):
    with patch("postroom.core.db.release_0_1.backup.copy", side_effect=KeyboardInterrupt):
        assert run(backup.parent, "backup", tmp_path / "backup").returncode == 130
    assert not (tmp_path / "backup").exists()


def test_saved_tokens_move_with_a_backup_and_other_files_are_named(tmp_path):
    old, new = tmp_path / "old", tmp_path / "new"
    (old / "tokens").mkdir(parents=True)
    (old / "tokens/shop").write_text("forge-token")
    (tmp_path / "hook").write_text("a-webhook-secret")
    source = f'name = "shop"\nprovider = "github"\ntoken = "file:{old}/tokens/shop"\nsecrets = ["file:{tmp_path}/hook"]'
    (old / "postroom.toml").write_text(f"format = 2\n[[source]]\n{source}\n")
    asyncio.run(connect(f"sqlite:///{old}/postroom.db").list_queues())
    assert f"{tmp_path}/hook, which is not in the backup" in run(old, "backup", tmp_path / "backup").stderr
    shutil.rmtree(old)
    (tmp_path / "hook").unlink()
    warnings = run(new, "restore", tmp_path / "backup").stderr
    assert f"{tmp_path}/hook, which is missing" in warnings
    assert "tokens/shop" not in warnings
    assert f'"file:{new}/tokens/shop"' in (new / "postroom.toml").read_text()
    assert (new / "tokens/shop").read_text() == "forge-token"
