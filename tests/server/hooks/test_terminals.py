"""What the hooks conclude from the process in a session's terminal."""

import subprocess

import pytest

from engines import on_sqlite
from patience import PATIENCE_S
from postroom.core.caller import ASKS_PERMISSION

pytestmark = on_sqlite


async def hook(client, path, **variables):
    header = "\t".join(f"{name}={value}" for name, value in {"POSTROOM_AGENT": "anna", **variables}.items())
    body = {"session_id": "s1", "cwd": "/home/u/shop"}
    response = await client.http.post(f"/v1/hooks/{path}", json=body, headers={"postroom-environment": header})
    return response.raise_for_status().text


@pytest.mark.parametrize("has_todo", [True, False])
async def test_a_codex_without_its_terminal_gets_no_mail_and_may_not_work_on_its_todo(anna, bob, has_todo):
    with subprocess.Popen(["codex"], executable="cat", stdin=subprocess.PIPE) as codex:
        if has_todo:
            await bob.create("builds", "Build")
            await anna.claim_next()
        await hook(anna, "codex/PostToolUse", PPID=codex.pid)
        assert await hook(anna, "codex/PreToolUse") == ""
        codex.communicate(timeout=PATIENCE_S)
    await bob.request("POST", "/v1/messages", {"recipient": "anna", "body": "Hello"})
    assert await hook(anna, "codex/PostToolUse") == ""
    assert ("terminal has closed" in await hook(anna, "codex/PreToolUse")) == has_todo
    assert "Hello" in await hook(anna, "codex/UserPromptSubmit")
    assert await hook(anna, "codex/PreToolUse") == ""


@pytest.mark.parametrize(("asks", "adapter"), [("1", "session"), ("", None)])
async def test_claude_can_be_woken_before_a_prompt_if_it_asks_for_permissions(anna, tmp_path, asks, adapter):
    await hook(anna, "claude/SessionStart", CLAUDE_CODE_MESSAGING_SOCKET=tmp_path / "inbox", **{ASKS_PERMISSION: asks})
    assert [agent["adapter"] for agent in await anna.request("GET", "/v1/agents")] == [adapter]
