"""`postroom doctor` finds what is wrong with a real daemon, and what would help."""

import asyncio
import json
import os
import re
import shutil
import socket
import sys
import threading
from pathlib import Path
from typing import Any

import pytest

from cli.in_process import run
from postroom.cli import doctor
from processes import client, serve

POSTROOM = Path(sys.executable).with_name("postroom")
SETTINGS = """
[[source]]
name = "forge"
provider = "gitea"
secrets = ["secret"]

[[source]]
name = "slack"
provider = "slack"
secrets = ["secret"]
"""


@pytest.fixture
def home(tmp_path: Path) -> Path:
    """Return the home of somebody whose Cursor knows Postroom. It is the data folder too."""
    (tmp_path / ".cursor").mkdir()
    (tmp_path / "bin").mkdir()
    (tmp_path / "bin/tmux").symlink_to(shutil.which("true"))
    connect(tmp_path, str(POSTROOM))
    return tmp_path


def connect(home: Path, command: str) -> None:
    (home / ".cursor/mcp.json").write_text(
        json.dumps({"mcpServers": {"postroom": {"command": command, "args": ["mcp"]}}})
    )


def examine(home: Path, path: str = os.environ["PATH"]) -> tuple[int, list[dict[str, Any]]]:
    """Return the exit code of the doctor, and what it finds."""
    result = run(home, "doctor", "--json", HOME=home, PATH=f"{home}/bin:{path}")
    return result.returncode, json.loads(result.stdout)


async def test_nothing_is_wrong(home: Path) -> None:
    with serve(home):
        code, found = examine(home)
        async with client(home, "boss") as boss:
            agents: Any = await boss.request("GET", "/v1/agents")
    assert [agent["name"] for agent in agents] == ["boss"]  # looking has made no agent
    assert code == 0
    assert [finding for finding in found if not finding["ok"]] == []
    checks = "daemon version database clock work mcp disk privacy agents tmux"
    assert [finding["check"] for finding in found] == checks.split()


async def test_each_fault_has_a_fix(home: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (home / "postroom.toml").write_text(SETTINGS)
    with serve(home):
        async with client(home, "boss") as boss:
            old = {"x-slack-request-timestamp": "1000000000"}
            assert (await boss.http.post("/hooks/slack", content=b"{}", headers=old)).status_code == 401
            (home / "postroom.toml").write_text(SETTINGS.replace("gitea", "gitee"))
            while "settings" not in str((await boss.request("GET", "/v1/status"))["problems"]):
                await asyncio.sleep(0.1)
        home.chmod(0o755)
        connect(home, "/old/postroom")
        (home / "bin/tmux").unlink()
        monkeypatch.setattr("postroom.core.version.VERSION", "9")
        monkeypatch.setattr(doctor, "server", lambda: ["/old/postroom", "mcp"])
        code, found = examine(home, path="/nowhere")
    assert code == 1
    wrong = "\n".join(f"{finding['check']}: {finding['what']} > {finding['fix']}" for finding in found)
    for fault in (
        "version: the daemon runs .*, but this command is Postroom 9 > postroom serve",
        "work: webhooks from slack are refused: it was signed .* > postroom event list --refused",
        "work: the newest settings are not used: .*gitee.* > correct postroom.toml",
        "sources: forge has never sent anything > postroom source test forge .*ALLOWED_HOST_LIST",
        "sources: slack .* clock right.* > timedatectl",
        "mcp: .*No such file",
        "privacy: other users can read .* > chmod 700",
        "agents: Cursor is connected to a postroom that is gone > postroom setup cursor",
        "tmux: it is not installed.* > .* install tmux",
    ):
        assert re.search(f"^{fault}", wrong, re.MULTILINE), f"{fault}\n{wrong}"


def test_a_daemon_that_hangs_or_is_away_stops_no_other_check(home: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    with socket.create_server(str(home / "postroom.sock"), family=socket.AF_UNIX), monkeypatch.context() as patch:
        patch.setattr(doctor, "HANGS_AFTER_S", 0.1)
        hanging = examine(home)
    away = examine(home)
    for (code, found), what in ((hanging, "no answer in 0 s"), (away, "the daemon does not answer")):
        assert code == 3
        assert found[0]["check"] == "daemon"
        assert what in found[0]["what"]
        assert [finding["ok"] for finding in found[1:]] == [True] * 4


def test_invalid_settings_are_found_with_and_without_a_daemon(home):
    def check_settings():
        return [(each["ok"], each["what"]) for each in examine(home)[1] if each["check"] == "settings"]

    file = home / "postroom.toml"
    file.write_text(SETTINGS.replace('"secret"', '"env:ONLY_THE_DAEMON_HAS_THIS"'))
    with serve(home, ONLY_THE_DAEMON_HAS_THIS="secret"):
        assert check_settings() == [(True, f"{file} is valid")]
        file.write_text(SETTINGS.replace("[source]", "[sources]"))
        [(ok, what)] = check_settings()
    assert not ok
    assert what.startswith(f"{file}:2: sources: ")
    assert check_settings() == [(ok, what)]


def test_no_check_fails_without_a_reason(monkeypatch):
    def broken():
        raise ExceptionGroup("tasks", [TimeoutError(), OSError("no room")])

    monkeypatch.setattr(doctor, "server", lambda: ["true"])
    silent, raised = doctor.examine(doctor.mcp, broken)
    assert not silent.ok
    assert "exit code 0 and no answer" in silent.what
    assert raised.what == "TimeoutError; no room"


def test_a_slow_check_is_not_blamed_on_the_daemon():
    def sandbox():
        released.wait()
        return []

    released = threading.Event()
    [late] = doctor.examine(sandbox, limit_s=0)
    released.set()
    assert late == doctor.Finding("sandbox", False, "no answer in 0 s", "postroom doctor")
