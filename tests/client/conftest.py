"""Clients of each form on each engine. Tests share a database, and each uses a queue name of its own."""

import asyncio
from uuid import uuid4

import pytest

from conftest import create_database
from postroom import Client, SyncClient, connect
from processes import serve


class Awaited:
    """Lets the tests of `Client` drive a `SyncClient`."""

    def __init__(self, client):
        self.client = client

    def __getattr__(self, verb):
        return lambda *args, **kwargs: asyncio.to_thread(getattr(self.client, verb), *args, **kwargs)


@pytest.fixture(scope="module")
def daemon(tmp_path_factory):
    """The data folder of a running daemon."""
    data = tmp_path_factory.mktemp("daemon")
    with serve(data):
        yield data


@pytest.fixture
async def remote(daemon, name):
    async with Client(socket=daemon / "postroom.sock", token=(daemon / "admin-token").read_text(), name=name) as client:
        yield client


@pytest.fixture(scope="session")
def shared_postgresql(postgres):
    return create_database(postgres)


@pytest.fixture(scope="session")
def shared_sqlite(tmp_path_factory):
    return f"sqlite:///{tmp_path_factory.mktemp('embedded')}/queue.db"


@pytest.fixture(params=["daemon", "sqlite", "postgresql", "sync-daemon", "sync-sqlite"])
def form(request):
    return request.param


@pytest.fixture
def target(request, form, name):
    kind = form.removeprefix("sync-")
    if kind == "daemon":
        return request.getfixturevalue("remote")
    return connect(request.getfixturevalue(f"shared_{kind}"), name=name)


@pytest.fixture
async def client(form, target):
    if form.startswith("sync-"):
        with SyncClient(target) as blocking:
            yield Awaited(blocking)
    else:
        async with target:
            yield target


@pytest.fixture
def name():
    """The name of this test's queue and agent."""
    return f"n{uuid4().hex[:12]}"
