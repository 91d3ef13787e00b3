"""Mail and tools of a run, with a scripted program in the place of Claude Code."""

import asyncio
import json
import os
import re
from pathlib import Path

import pytest

from engines import on_sqlite
from postroom.core.auth.model import Caller
from postroom.mail.messages.model import NewMessage
from postroom.programs import mail
from postroom.sandbox.isolation import Area
from postroom.sandbox.wrapper import expand
from postroom.server.hooks.model import MailRequest
from unattended.runners.rig import say


@pytest.fixture
async def agent(rig):
    """The client of a run that waits in its first turn."""
    await rig.configure("hold" + say("Done."), acts_as="claude")
    id = await rig.create()
    async with await rig.held() as client:
        yield client
    rig.let_go()
    await rig.finish(id)


async def send(rig, body):
    return (await rig.boss.request("POST", "/v1/messages", {"recipient": "fixer", "body": body}))["message"]["id"]


async def state(rig, id):
    return (await rig.boss.request("GET", f"/v1/messages/{id}"))["deliveries"][0]["state"]


async def hook(rig, proposals=0, socket="postroom.sock", **said):
    """Run the hook as a program does, and return the text for the model."""
    variables = {
        "POSTROOM_URL": f"unix:{rig.folder / socket}",
        "POSTROOM_TOKEN": (rig.folder / "token").read_text().strip(),
        "POSTROOM_PROPOSALS": str(proposals),
    }
    pipe = asyncio.subprocess.PIPE
    process = await asyncio.create_subprocess_exec(
        *mail.HOOK_COMMAND, "9500", stdin=pipe, stdout=pipe, env=os.environ | variables
    )
    output, _ = await process.communicate(json.dumps({"hook_event_name": "PostToolBatch", **said}).encode())
    assert process.returncode == 0
    return json.loads(output)["hookSpecificOutput"]["additionalContext"] if output else ""


async def test_the_longest_message_is_delivered_with_its_last_part(rig, agent):
    body = "€" * (65_536 // 3)
    id = await send(rig, body)
    parts = [await hook(rig)]
    assert await state(rig, id) == "pending"
    [group] = json.loads((mail.CLAUDE_PLUGIN / "hooks/hooks.json").read_text())["hooks"]["PostToolBatch"]
    parts += filter(None, await asyncio.gather(*(hook(rig) for _ in group["hooks"][1:])))
    assert max(len(part.encode()) for part in parts) <= 9500
    assert "".join(part.partition("]\n")[2] for part in sorted(parts)) == body
    assert await state(rig, id) == "delivered"
    assert (await hook(rig, tool_use_id="next"), await state(rig, id)) == ("", "acknowledged")


@on_sqlite
async def test_mail_stays_queued_unless_the_main_agent_will_read_it(rig, agent):
    id = await send(rig, "Use a mutex")
    assert await hook(rig, agent_id="subagent") == await hook(rig, socket="absent.sock") == ""
    assert (await agent.http.post("/v1/hooks/claude/PostToolUse", json={"session_id": "nested"})).text == ""
    assert [each["id"] for each in (await agent.request("GET", "/v1/inbox"))["messages"]] == [id]

    async def has_left():
        return True

    caller = await rig.post.app.state.services.auth.identify((rig.folder / "token").read_text().strip())
    assert (
        await rig.post.app.state.services.run_mail.take(caller, MailRequest(call="", proposals=0, room=9500), has_left)
        == ""
    )
    [run] = await rig.runners.list_runs()
    await agent.request("POST", f"/v1/todos/{run.todo_id}/complete", {"lease_id": run.lease_id})
    assert (await hook(rig), await state(rig, id)) == ("", "pending")
    await send(rig, "And a test")
    assert re.findall(r"]\n(.*)", await hook(rig, proposals=1)) == ["Use a mutex", "And a test"]


@on_sqlite
async def test_the_plugin_brings_a_custom_program_no_mail_after_its_outcome(rig):
    await rig.configure("propose complete result built; hold")
    id = await rig.create()
    async with await rig.held() as agent:
        await send(rig, "Use a mutex")
        for proposals in (0, 1):
            headers = {"postroom-environment": f"POSTROOM_PROPOSALS={proposals}"}
            answer = await agent.http.post("/v1/hooks/claude/PostToolUse", json={"session_id": "s"}, headers=headers)
            assert ("Use a mutex" in answer.text) == bool(proposals)
    rig.let_go()
    await rig.finish(id)


@on_sqlite
async def test_only_a_run_may_use_the_hook(anna):
    assert (await anna.http.post("/v1/hooks/mail", json={"call": "", "proposals": 0, "room": 9500})).status_code == 403


async def ask_mcp(client, method, version, **params):
    headers = {"accept": "application/json, text/event-stream", "mcp-protocol-version": version, "mcp-method": method}
    if version >= "2026":
        meta = {"protocolVersion": version, "clientCapabilities": {}}
        params["_meta"] = {f"io.modelcontextprotocol/{key}": value for key, value in meta.items()}
    request = {"jsonrpc": "2.0", "id": 1, "method": method, "params": params}
    return (await client.http.post("/mcp", json=request, headers=headers)).json()["result"]


@on_sqlite
async def test_a_run_is_offered_only_its_tools_and_instructions(rig, agent):
    hello = {"protocolVersion": "2025-06-18", "capabilities": {}, "clientInfo": {"name": "test", "version": "1"}}
    for version, method, params in [("2025-06-18", "initialize", hello), ("2026-07-28", "server/discover", {})]:
        told, offered = [], []
        for client in (rig.boss, agent):
            told.append("claim_next" in (await ask_mcp(client, method, version, **params))["instructions"])
            offered.append({tool["name"] for tool in (await ask_mcp(client, "tools/list", version))["tools"]})
        assert told == [True, False]
        assert offered[0] - offered[1] == {"claim_next", "claim", "heartbeat", "schedule"}


@on_sqlite
async def test_complete_takes_a_title_and_shows_the_new_files(rig):
    await rig.configure("touch repro_tmp.py; hold; rm repro_tmp.py; touch fix" + say("Done."), acts_as="claude")
    id = await rig.create()
    async with await rig.held() as agent:
        [run] = await rig.runners.list_runs()
        arguments = {"id": id, "lease_id": run.lease_id, "result": "Why", "title": "Fix it"}
        reply = await ask_mcp(agent, "tools/call", "2025-06-18", name="complete", arguments=arguments)
    assert all("adds 'repro_tmp.py'" in str(reply[part]) for part in ("content", "structuredContent"))
    rig.let_go()
    todo, run = await rig.finish(id)
    assert (todo["result"], run.rounds) == ({"summary": "Why", "title": "Fix it"}, 1)


def test_a_wrapper_mounts_the_attachments_read_only(tmp_path):
    area = Area(Path("/shop"), read_only=[Path("/the images")])
    wrapper = ["--rw={writable}", "--ro={read_only}"]
    words = expand(wrapper, area=area, data=tmp_path, state=tmp_path)
    assert [word for word in words if "images" in word] == ["--ro=/the images"]


@on_sqlite
async def test_only_a_person_with_an_admin_token_is_introduced_as_the_owner(rig, agent):
    await rig.boss.request("POST", "/v1/tokens", {"name": "carl", "role": "admin"})
    await rig.boss.request("POST", "/v1/tokens", {"name": "dora"})
    for caller, sender, is_owner in [
        (Caller("admin", "admin", token="admin"), None, True),
        (Caller("carl", "admin", token="carl"), None, True),
        (Caller("dora", "agent", token="dora"), None, False),
        (Caller("shop", "admin", token="admin"), None, False),
        (Caller("shop", "admin", token="admin"), "admin", False),
    ]:
        await rig.post.app.state.services.messages.send(
            caller, NewMessage(recipient="fixer", sender=sender, body="Stop")
        )
        assert ("for whom you work" if is_owner else "grants no rights") in await hook(rig)
