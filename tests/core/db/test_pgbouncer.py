"""The daemon, backup and restore behind a real PgBouncer in transaction mode."""

import asyncio
import subprocess
from pathlib import Path

import psycopg
import pytest
from psycopg.conninfo import conninfo_to_dict

from commands import postroom, refuse
from conftest import create_database
from leftovers import temporary_folder
from postgres import USER
from postroom.core.db import connect
from processes import client, serve, until
from requirements import require

CONFIG = """
[databases]
postroom = host={host} dbname={dbname} user=postgres
[pgbouncer]
unix_socket_dir = {folder}
auth_type = any
pool_mode = transaction
default_pool_size = {size}
"""


@pytest.fixture
async def pooled(postgres, request):
    """Give the URL of an empty database behind PgBouncer. The parameter is the size of its pool."""
    program, server = require("pgbouncer"), conninfo_to_dict(create_database(postgres))
    with temporary_folder() as name:
        folder = Path(name)
        folder.chmod(0o777)
        (folder / "ini").write_text(CONFIG.format(folder=folder, size=getattr(request, "param", 4), **server))
        with subprocess.Popen([program, "--quiet", folder / "ini"], user=USER) as process:
            try:
                await until((folder / ".s.PGSQL.6432").exists)
                yield f"postgresql://postgres@/postroom?host={folder}&port=6432"
            finally:
                process.kill()


@pytest.mark.parametrize("pooler", ["true", "false"])
async def test_the_daemon_works_and_names_the_missing_setting(pooled, pooler, tmp_path, capfd):
    with serve(tmp_path, "--database", pooled, POSTROOM_POOLER=pooler):
        async with client(tmp_path, "anna") as anna:
            await asyncio.gather(*[anna.create(f"queue-{number}", "Release") for number in range(20)])
            assert len((await anna.request("GET", "/v1/todos"))["todos"]) == 20
    log = capfd.readouterr().err
    assert "Traceback" not in log
    assert ("pooler = true" in log) == (pooler == "false")


@pytest.mark.parametrize("pooled", [1], indirect=True)
async def test_no_setting_leaks_into_the_pool(pooled, tmp_path):
    database = await connect(pooled)
    await database.transaction(lambda tx: tx.execute("select 1"))
    await database.close()
    postroom(tmp_path, "backup", tmp_path / "backup", POSTROOM_DATABASE=pooled)
    with psycopg.connect(pooled) as other:
        assert (
            other.execute("select name from pg_settings where source = 'session' and name ~ 'timeout'").fetchall() == []
        )


async def test_restore_is_refused_only_while_a_daemon_runs(pooled, tmp_path):
    settings, backup = {"POSTROOM_DATABASE": pooled, "POSTROOM_POOLER": "true"}, tmp_path / "backup"
    with serve(tmp_path, **settings) as daemon:
        async with client(tmp_path, "anna") as anna:
            await asyncio.gather(*[anna.create(f"queue-{number}", "Release") for number in range(20)])
        postroom(tmp_path, "backup", backup, **settings)
        assert f"kill {daemon.pid}" in refuse(tmp_path, "restore", backup, "--replace", **settings)
    assert "20 todos" in postroom(tmp_path, "restore", backup, "--replace", **settings)
