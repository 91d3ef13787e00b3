"""What the recipes of docs/queue/frameworks.md leave out: failures, and the less usual objects."""

import os
import signal
import subprocess
import sys
import threading
from unittest.mock import Mock

import pytest
import sqlalchemy
from sqlalchemy.ext.asyncio import AsyncSession, create_async_engine
from sqlalchemy.orm import Session

from patience import PATIENCE_S
from postroom import Invalid, Misconfigured, SyncClient, connect
from postroom.core.db import signals
from postroom.server.embedded.sqlite import SharedSQLite
from processes import wait_until

DJANGO = """
import os, psycopg.conninfo
given = psycopg.conninfo.conninfo_to_dict(os.environ["URL"])
name, user = given.pop("dbname"), given.pop("user", "")
DATABASES = {"default": {"ENGINE": "django.db.backends.postgresql", "NAME": name, "USER": user, "OPTIONS": given}}
DATABASES["default"]["CONN_MAX_AGE"] = None
INSTALLED_APPS = ["django.contrib.contenttypes"]
"""
TASKS = """
from asgiref.sync import sync_to_async
from django.contrib.contenttypes.models import ContentType
from django.db import connection

def blocking(todo):
    with connection.cursor() as cursor:
        cursor.execute(todo.payload)

async def awaiting(todo):
    await sync_to_async(blocking)(todo)
"""
SERVER = """
import asyncio, contextlib, sys, fastapi, uvicorn, postroom

@contextlib.asynccontextmanager
async def lifespan(app):
    async with postroom.connect("sqlite:///jobs.db") as client:
        await client.create("q", "t")
        workers = [postroom.Worker(client, "q", lambda todo: print("working", flush=True)) for _ in range(2)]
        running = asyncio.gather(*(each.run() for each in workers))
        yield
        await running
        print("stopped", flush=True)

uvicorn.run(fastapi.FastAPI(lifespan=lifespan), port=0, log_level="error")
"""
GEVENT = """
from gevent import monkey; monkey.patch_all()
import gevent, postroom
with postroom.SyncClient(postroom.connect("sqlite:///jobs.db")) as client:
    gevent.joinall([gevent.spawn(client.create, "q", "t", subject=str(each)) for each in range(5)], raise_error=True)
    client.create_plan("Plan", {"a": {"queue": "q", "title": "t"}})
    print(len([client.complete(each) for each in client.claim_next(limit=9, wait_s=5)]))
"""


def titles(client, queue):
    return [each.title for each in client.list_todos(queue=queue).todos]


@pytest.mark.parametrize("handler", ["blocking", "awaiting"])
def test_a_django_worker_outlives_its_database_connection(shared_postgresql, tmp_path, name, handler):
    (tmp_path / "settings.py").write_text(DJANGO)
    (tmp_path / "tasks.py").write_text(TASKS)
    with SyncClient(connect(shared_postgresql)) as client:
        for sql in ("select 1", "select pg_terminate_backend(pg_backend_pid())", "select 1", "select 1"):
            client.create(name, "t", payload=sql, max_attempts=1)
    command = ["worker", f"tasks:{handler}", "-q", name, "--until-empty", "--database", shared_postgresql]
    variables = os.environ | {"DJANGO_SETTINGS_MODULE": "settings", "URL": shared_postgresql}
    said = subprocess.check_output(
        [sys.executable, "-m", "postroom", *command], cwd=tmp_path, env=variables, timeout=PATIENCE_S
    )
    assert said.startswith(b"3 done, 1 failed")


@pytest.mark.parametrize("pick", [lambda s: s, lambda s: s.connection(), lambda s: s.connection().connection])
def test_each_object_of_a_session_joins_its_transaction(shared_postgresql, name, pick):
    engine = sqlalchemy.create_engine(shared_postgresql.replace("://", "+psycopg://"))
    with SyncClient(connect(engine.url)) as client, Session(engine) as session:
        client.create(name, "undone", connection=pick(session))
        session.rollback()
        client.create(name, "kept", connection=pick(session))
        session.commit()
        with engine.connect() as connection:
            client.create(name, "also kept", connection=connection)
            connection.commit()
        assert titles(client, name) == ["also kept", "kept"]
    engine.dispose()


async def test_an_asynchronous_session_joins_too(shared_postgresql, name):
    engine = create_async_engine(shared_postgresql.replace("://", "+psycopg://"))
    async with connect(engine.url) as client, AsyncSession(engine) as session:
        await client.create(name, "undone", connection=session)
        await session.rollback()
        await client.create(name, "kept", connection=await session.connection())
        await session.commit()
        assert [each.title for each in (await client.list_todos(queue=name)).todos] == ["kept"]
    await engine.dispose()


def test_workers_in_a_lifespan_pass_sigterm_on_to_the_server(tmp_path):
    with subprocess.Popen([sys.executable, "-c", SERVER], cwd=tmp_path, stdout=subprocess.PIPE, text=True) as server:
        try:
            assert server.stdout.readline() == "working\n"
            server.send_signal(signal.SIGTERM)
            assert server.communicate(timeout=PATIENCE_S)[0] == "stopped\n"
        finally:
            server.kill()


def test_embedded_sqlite_works_under_gevent(tmp_path):
    assert subprocess.check_output([sys.executable, "-c", GEVENT], cwd=tmp_path, timeout=PATIENCE_S) == b"6\n"


def test_a_lone_call_stays_on_its_thread_and_still_wakes_a_claim(tmp_path, monkeypatch, only_signals):
    threads, commit = [], SharedSQLite._commit_one
    monkeypatch.setattr(
        SharedSQLite, "_commit_one", lambda *given: threads.append(threading.get_ident()) or commit(*given)
    )
    wait = Mock(wraps=signals.wait_until_set)
    monkeypatch.setattr(signals, "wait_until_set", wait)
    with SyncClient(connect(tmp_path / "jobs.db")) as client:
        claimed = []
        claiming = threading.Thread(target=lambda: claimed.extend(client.claim_next("q", wait_s=50)))
        claiming.start()
        wait_until(lambda: wait.called)
        todo = client.create("q", "t")
        claiming.join()
        assert (set(threads), claimed[0].id) == ({threading.get_ident()}, todo.id)
        with pytest.raises(Invalid, match="the second argument is the lease_id"):
            client.fail(claimed[0], "timeout")


def test_parameters_do_not_become_part_of_a_file_name(tmp_path):
    with pytest.raises(Misconfigured, match="takes no parameters"):
        connect(f"sqlite:///{tmp_path}/j.db?timeout=5")
    (tmp_path / "old.db?timeout=5").touch()
    with SyncClient(connect(f"sqlite:///{tmp_path}/old.db?timeout=5")) as client:
        assert client.list_queues() == []
