"""The synchronous client under threads, forks and a running event loop."""

import subprocess
import sys
import threading
from concurrent.futures import ThreadPoolExecutor

import pytest

from patience import PATIENCE_S
from postroom import SyncClient, Unavailable
from processes import until

pytestmark = pytest.mark.parametrize("form", ["daemon", "sqlite", "postgresql"])

FORKING = """
import os, sys
from postroom import SyncClient, connect

queue, url = sys.argv[1:]
client = SyncClient(connect(url) if url else None)
client.create(queue, "before")
opened, closed = os.pipe(), os.pipe()
if not os.fork():
    client.create(queue, "child")
    os.write(opened[1], b".")
    os.read(closed[0], 1)
    client.create(queue, "child alone")
    os._exit(0)
if not os.fork():
    sys.exit()
os.wait()
os.close(opened[1])
os.read(opened[0], 1)
client.create(queue, "parent")
client.close()
os.write(closed[1], b".")
os.wait()
"""
OUTLIVING = """
import sys, threading
from postroom import SyncClient, connect

queue, url = sys.argv[1:]
used, unused = (SyncClient(connect(url) if url else None) for _ in range(2))
used.create(queue, "before")

def work():
    threading.main_thread().join()
    print(used.create(queue, "after").title, len(unused.claim_next(queue, limit=5)))

threading.Thread(target=work).start()
"""


@pytest.fixture
def run_program(form, name, daemon, request, monkeypatch):
    def run(program):
        command = [sys.executable, "-W", "ignore::DeprecationWarning", "-c", program, name, url]
        done = subprocess.run(command, capture_output=True, text=True, timeout=PATIENCE_S)
        assert (done.returncode, done.stderr) == (0, "")
        return done.stdout

    monkeypatch.setenv("POSTROOM_DATA", str(daemon))
    url = "" if form == "daemon" else request.getfixturevalue(f"shared_{form}")
    return run


async def test_threads_share_a_client_while_a_loop_runs(target, name):
    with ThreadPoolExecutor(8) as threads, SyncClient(target) as client:
        waiting = threads.submit(client.wait, client.create(name, "never done"))
        titles = [str(n) for n in range(40)]
        assert list(threads.map(lambda title: client.create(name, title).title, titles)) == titles
    for call in (waiting.result, client.list_queues):
        with pytest.raises(Unavailable, match="closed"):
            call()


async def test_a_forgotten_client_ends_its_threads(target):
    before = set(threading.enumerate())
    SyncClient(target).list_queues()
    await until(lambda: set(threading.enumerate()) <= before)


@pytest.mark.matrix
def test_parent_and_child_work_after_a_fork(run_program, target, name):
    run_program(FORKING)
    with SyncClient(target) as client:
        titles = {todo.title for todo in client.list_todos(queue=name).todos}
    assert titles == {"before", "child", "parent", "child alone"}


@pytest.mark.matrix
def test_a_thread_works_on_after_the_main_thread_has_ended(run_program):
    assert run_program(OUTLIVING) == "after 2\n"


def test_a_view_works_as_another_agent_and_keeps_its_client_alive(target, name):
    with SyncClient(target).as_agent(name) as view:
        assert view.claim(view.create(name, "T")).owner == name
    assert view.list_todos(queue=name).todos[0].created_by == name
