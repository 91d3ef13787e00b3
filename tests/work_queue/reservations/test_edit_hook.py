"""The edit hook warns once, and otherwise says nothing."""

import json
import subprocess

from engines import on_sqlite
from patience import PATIENCE_S
from postroom.cli import doctor, hook
from postroom.core.auth.model import Caller
from postroom.server.hooks.edits import check_edit
from postroom.server.hooks.model import Said
from postroom.terminal.setup import agent_programs as setup
from postroom.terminal.setup import plugin


async def test_each_session_is_stopped_once_for_each_file(anna, shop):
    async def edit(tool_input, agent="bob", **more):
        said = {"session_id": agent, "cwd": f"{shop}/src", "tool_input": tool_input, **more}
        headers = {"postroom-environment": f"POSTROOM_AGENT={agent}"}
        response = (await anna.http.post("/v1/hooks/claude/PreToolUse", json=said, headers=headers)).raise_for_status()
        if not response.content:
            return ""
        assert response.json()["hookSpecificOutput"]["permissionDecision"] == "deny"
        return response.json()["hookSpecificOutput"]["permissionDecisionReason"]

    await anna.reserve_files(["src", "caf\xe9"], reason="New login")
    file = {"file_path": f"{shop}/src/a.py"}
    assert await edit(file, "anna") == ""
    assert 'reserved by anna for another 60 min ("New login")' in await edit(file)
    assert await edit(file) == ""
    assert await edit(file, agent_id="subagent")
    assert await edit({"notebook_path": "../cafe\u0301"})
    patch = "*** Add File: ../../outside\r\n*** Update File: ../free\r\n*** Move to: b c.py\r\n+*** Add File: text"
    warning = await edit({"command": patch})
    assert "src/b c.py overlaps" in warning
    assert warning.count("reserved by") == 1
    for harmless in ({"file_path": "../README.md"}, {"file_path": ""}, {"command": ["ls"]}, "text", None):
        assert await edit(harmless) == ""
    await anna.release_files()
    await anna.reserve_files("src", reason="New logout")
    assert "New logout" in await edit(file)


@on_sqlite
async def test_a_warning_that_came_too_late_is_repeated(post, anna, shop):
    async def has_left():
        return True

    await anna.reserve_files("a", reason="Login")
    said = Said(session_id="s1", cwd=str(shop), tool_input={"file_path": "a"})
    for _ in range(2):
        assert await check_edit(
            post.app.state.services.reservations, Caller("bob", "agent"), said, own=(), has_left=has_left
        )


def test_the_installed_command_fails_open(tmp_path, monkeypatch):
    monkeypatch.setenv("POSTROOM_DATA", str(tmp_path))
    monkeypatch.setenv("POSTROOM_TOKEN", "unused")
    hooks = json.loads(plugin.build("claude", ["postroom"])[plugin.find_folder("claude") / plugin.HOOKS])
    command = hooks["hooks"]["PreToolUse"][0]["hooks"][0]["command"]
    for line in (command, command.replace(hook.__file__, f"{tmp_path}/uninstalled.py")):
        assert subprocess.check_output(line, shell=True, input=b"{}", timeout=PATIENCE_S) == b""


def test_doctor_reports_an_installation_without_the_hook_and_setup_replaces_it(tmp_path, monkeypatch):
    def install():
        for file, data in plugin.build("claude", setup.server()).items():
            setup.write_file(file, data)

    program = setup.PROGRAMS["claude"]
    monkeypatch.setenv("CLAUDE_CONFIG_DIR", str(tmp_path))
    (tmp_path / "settings.json").write_text('{"enabledPlugins": {"postroom@postroom": true}}')
    monkeypatch.setenv("POSTROOM_DATA", str(tmp_path))
    monkeypatch.setattr(doctor, "PROGRAMS", {"claude": program})
    monkeypatch.setattr(setup, "server", lambda: ["true"])
    with monkeypatch.context() as older:
        older.setitem(plugin.PLUGINS, "claude", plugin.PLUGINS["claude"]._replace(edit_tools=""))
        install()
    assert [(each.check, each.fix) for each in doctor.agents() if not each.ok] == [("hooks", "postroom setup claude")]
    assert [step.split()[0] for step in setup.plan(program, remove=False)] == ["remove", "install"]
    install()
    assert all(each.ok for each in doctor.agents())
