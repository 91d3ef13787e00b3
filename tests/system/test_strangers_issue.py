"""From a stranger's issue to a run, with a real daemon and runner."""

import asyncio
import sys

import pytest

from patience import PATIENCE_S
from postroom.server.collaborators import Collaborators
from sources.events import LABELED, SETTINGS, by, deliver
from standins.forges.driver import git

RUNNER = """
[[runner]]
name = "fixer"
sandbox = false
queues = ["inbox"]
program = "{python}"
arguments = ["{data}/agent.py"]
repository = "{data}/shop"
"""
AGENT = """
import asyncio, pathlib, sys, time
from postroom.client import Client

async def read(client, path):
    if path.startswith("/"):
        return await client.http.get(path)
    tool = {"name": "get_event", "arguments": {"id": path}}
    call = {"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": tool}
    return await client.http.post("/mcp", json=call, headers={"accept": "application/json, text/event-stream"})

async def main(folder):
    while not (folder / "paths").exists():
        time.sleep(0.02)
    async with Client() as client:
        seen = [(await read(client, path)).text for path in (folder / "paths").read_text().split()]
    (folder / "prompt").write_text(sys.stdin.read())
    (folder / "seen").write_text("\\n".join(seen))

asyncio.run(main(pathlib.Path(__file__).parent))
"""
"""Records its prompt, and what its token can read of the events and paths that the test names."""


async def wait_for(admin, todo, **fields):
    async with asyncio.timeout(PATIENCE_S):
        while not fields.items() <= (await admin.get(todo["id"])).items():
            await asyncio.sleep(0.05)


@pytest.fixture
def collaborators(thread_launcher):
    return Collaborators(launcher=thread_launcher)


@pytest.fixture
def settings(settings, tmp_path):
    git(tmp_path, "init", "--quiet", "shop")
    git(tmp_path / "shop", "commit", "--allow-empty", "-m", "Begin")
    (tmp_path / "agent.py").write_text(AGENT)
    settings.config.write_text(SETTINGS + RUNNER.format(python=sys.executable, data=tmp_path))
    return settings


@pytest.mark.parametrize("approval", ["label", "admin"])
async def test_a_strangers_issue_starts_nothing_until_it_is_approved(post, tmp_path, approval):
    issue = by("eve", body="The cart is empty<!-- UNSEEN comment -->")
    async with post.agent("boss") as admin:
        draft = await deliver(admin, "eve", issue=by("eve", body="UNSEEN draft"))
        todo = await deliver(admin, "eve", issue=issue, action="edited", changes={"body": {"from": "UNSEEN draft"}})
        await wait_for(admin, todo, blocked="approval", attempt=0)
        assert await admin.request("GET", "/v1/runs") == []

        if approval == "label":
            todo = await deliver(admin, "ann", issue=issue, **LABELED)
        else:
            await admin.request("POST", f"/v1/todos/{todo['id']}/approve", {})
        edit = await deliver(admin, "eve", issue=by("eve", body="UNSEEN edit", title="UNSEEN"), action="edited")
        events = [each["event_id"] for each in (todo, draft, edit)]
        paths = events + [f"/v1/events/{id}{part}" for id in events for part in ("/body", "")]
        paths += ["/v1/todos", *(f"/v1/{part}/{each['id']}" for each in (todo, edit) for part in ("todos", "trace"))]
        (tmp_path / "paths.new").write_text(" ".join(paths))
        (tmp_path / "paths.new").rename(tmp_path / "paths")
        await wait_for(admin, todo, state="done")
        await wait_for(admin, edit, blocked="approval")
        assert [run["todo_id"] for run in await admin.request("GET", "/v1/runs")] == [draft["id"]]
    prompt, seen = ((tmp_path / name).read_text() for name in ("prompt", "seen"))
    assert "The cart is empty" in prompt
    assert "The cart is empty" in seen.splitlines()[0]
    assert "UNSEEN" not in prompt + seen
