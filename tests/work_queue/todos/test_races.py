"""Many processes at once, and processes that are killed."""

import asyncio
import os
import random
import signal
import subprocess
import sys
from contextlib import ExitStack, suppress
from pathlib import Path

import psycopg
import pytest

from conftest import Post
from patience import PATIENCE_S
from postroom.client import Client
from postroom.errors import Unavailable
from processes import client, serve, until

RACERS = """
import os, sys
from postroom.core.request import call

for number in range(64):
    if not os.fork():
        os.environ |= {"POSTROOM_AGENT": f"agent-{number}", "POSTROOM_DATA": sys.argv[1 + number % len(sys.argv[1:])]}
        while todos := call("POST", "/v1/todos/claim", {"limit": 1 + number % 3})["todos"]:
            os.write(1, "".join(f"{todo['id']} agent-{number}\\n" for todo in todos).encode())
        os._exit(0)
for _ in range(64):
    assert os.wait()[1] == 0
"""

AGENT = """
import os, time
from postroom.core.request import call
from postroom.errors import PostroomError

while True:
    try:
        for todo in call("POST", "/v1/todos/claim", {"lease_s": 2, "wait_s": 1})["todos"]:
            lease = todo["lease_id"]
            call("POST", f"/v1/todos/{todo['id']}/complete", {"lease_id": lease, "result": lease})
            os.write(1, f"{todo['id']} {lease}\\n".encode())
    except PostroomError:
        time.sleep(0.05)
"""


async def test_each_todo_has_one_owner_among_64_processes(post: Post, anna: Client, database_url: str) -> None:
    """On PostgreSQL they claim from two daemons."""
    todos = [{"queue": f"q{number % 3}", "title": "x"} for number in range(400)]
    await anna.request("POST", "/v1/todos/batch", {"todos": todos})
    folders, second = [post.settings.data], post.settings.data / "second"
    with ExitStack() as stack:
        if database_url.startswith("postgresql"):
            await asyncio.to_thread(stack.enter_context, serve(second, POSTROOM_DATABASE=database_url))
            folders.append(second)
        command = [sys.executable, "-c", RACERS, *map(str, folders)]
        racing = await asyncio.create_subprocess_exec(*command, stdout=subprocess.PIPE)
        output, _ = await racing.communicate()
    assert racing.returncode == 0
    owners = [line.split() for line in output.decode().splitlines()]
    assert (len(owners), len(dict(owners))) == (400, 400)
    stored = await post.app.state.services.database.transaction(
        lambda tx: tx.execute("select id, owner, attempt from todos")
    )
    assert {(id, owner, 1) for id, owner in owners} == set(stored)


async def test_who_waits_is_answered_when_the_daemon_ends(tmp_path: Path) -> None:
    before, data = os.umask(0), tmp_path / "data"
    with serve(data) as daemon:
        os.umask(before)
        async with client(data, "anna") as anna:
            await anna.create("builds", "x", delay_s=60)
            waiting = asyncio.create_task(anna.claim_next(wait_s=50))
            await asyncio.sleep(0.3)
            daemon.send_signal(signal.SIGTERM)
            assert await asyncio.wait_for(waiting, 2) == []
        assert daemon.wait(5) == 0
    assert {path.stat().st_mode & 0o077 for path in (data, *data.iterdir())} == {0}


async def test_a_command_waits_through_a_restart(tmp_path: Path) -> None:
    words = [sys.executable, "-m", "postroom", "todo", "next", "builds", "--wait", "60"]
    with serve(tmp_path) as daemon:
        async with client(tmp_path, "anna") as anna:
            await anna.create("builds", "Build it", delay_s=0.5)
        waiting = subprocess.Popen(words, env={**os.environ, "POSTROOM_DATA": str(tmp_path)}, stdout=subprocess.PIPE)
        daemon.send_signal(signal.SIGTERM)
        daemon.wait(PATIENCE_S)
    with serve(tmp_path):
        output, _ = await asyncio.to_thread(waiting.communicate, timeout=PATIENCE_S)
    assert b"Build it" in output


@pytest.mark.matrix
async def test_what_was_answered_survives_25_kills(database_url: str, tmp_path: Path) -> None:
    """Agents, the daemon and PostgreSQL are killed while todos are created and finished."""
    on_postgres = database_url.startswith("postgresql")
    kills = ["daemon"] * 2 + ["database"] * 2 * on_postgres
    kills += ["agent"] * (25 - len(kills))
    random.shuffle(kills)
    created: list[str] = []
    log, stop = tmp_path / "log", asyncio.Event()
    environment = {**os.environ, "POSTROOM_DATA": str(tmp_path)}

    def hire() -> subprocess.Popen[bytes]:
        return subprocess.Popen([sys.executable, "-c", AGENT], env=environment, stdout=log.open("ab"))

    async def create() -> None:
        while not stop.is_set():
            with suppress(Unavailable):
                async with client(tmp_path, "anna") as anna:
                    while not stop.is_set():
                        created.append((await anna.create("builds", "x", max_attempts=100))["id"])
                        await asyncio.sleep(0.01)

    with ExitStack() as stack:
        daemon = await asyncio.to_thread(stack.enter_context, serve(tmp_path, POSTROOM_DATABASE=database_url))
        agents = [hire() for _ in range(3)]
        creating = asyncio.create_task(create())
        try:
            for kill in kills:
                before = len(created)
                await until(lambda before=before: len(created) >= before + 5)  # type: ignore[misc]
                if kill == "daemon":
                    daemon.kill()
                    daemon.wait()
                    daemon = await asyncio.to_thread(
                        stack.enter_context, serve(tmp_path, POSTROOM_DATABASE=database_url)
                    )
                elif kill == "database":
                    with psycopg.connect(database_url) as connection:
                        os.kill(connection.info.backend_pid, signal.SIGKILL)  # all others end with it
                else:
                    agents[0].kill()
                    agents.pop(0).wait()
                    agents.append(hire())
            stop.set()
            await creating
            async with client(tmp_path, "judge") as judge, asyncio.timeout(PATIENCE_S):
                open_todos = 1
                while open_todos:
                    await asyncio.sleep(0.1)
                    with suppress(Unavailable):  # while PostgreSQL recovers from the last kill
                        queues = (await judge.request("GET", "/v1/status"))["queues"]  # all states in one snapshot
                        open_todos = sum(queue["waiting"] + queue["running"] for queue in queues)
                results = {id: (await judge.get(id))["result"] for id in created}
        finally:
            for agent in agents:
                agent.kill()
                agent.wait()
    finished = [line.split() for line in log.read_text().splitlines()]
    assert all(results.values())
    assert len(finished) == len(dict(finished))
    assert [(id, lease) for id, lease in finished if results.get(id, lease) != lease] == []
