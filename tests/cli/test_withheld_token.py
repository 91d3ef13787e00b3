"""An agent program that keeps POSTROOM_TOKEN from its tools and commands, as Gemini CLI does."""

import json
import subprocess
import sys

import pytest

from patience import PATIENCE_S
from postroom.core import caller
from postroom.core.address import find_daemon

PROGRAM = """import os, subprocess, sys
kept = {name: value for name, value in os.environ.items() if not name.startswith("POSTROOM_")}
subprocess.run(sys.argv[1:], env=kept, check=True)
"""
SHOW = "import json; from postroom.core.address import find_daemon; print(json.dumps(find_daemon()[:2]))"


@pytest.fixture
def data(tmp_path):
    for name in ("data", "other"):
        (tmp_path / name).mkdir()
        (tmp_path / name / "admin-token").write_text(f"tk_admin_of_{name}")
    return tmp_path / "data"


@pytest.mark.parametrize(
    ("program", "variables", "passed_on", "url", "token"),
    [
        ("gemini", {"POSTROOM_TOKEN": "tk_own"}, ["POSTROOM_DATA=data"], "data/postroom.sock", "tk_own"),
        ("codex", {"POSTROOM_TOKEN": "tk_own", "POSTROOM_URL": "https://team"}, [], "https://team", "tk_own"),
        ("gemini", {"POSTROOM_TOKEN": "tk_own"}, ["POSTROOM_DATA=other"], "other/postroom.sock", "tk_admin_of_other"),
        ("gemini", {}, ["POSTROOM_DATA=data"], "data/postroom.sock", "tk_admin_of_data"),
        ("no-agent", {"POSTROOM_TOKEN": "tk_own"}, ["POSTROOM_DATA=data"], "data/postroom.sock", "tk_admin_of_data"),
    ],
)
def test_a_command_gets_its_programs_token(data, program, variables, passed_on, url, token):
    data.with_name(program).write_text(PROGRAM)
    command = [sys.executable, f"./{program}", "/usr/bin/env", *passed_on, sys.executable, "-c", SHOW]
    variables = variables | {"POSTROOM_DATA": str(data)}
    output = subprocess.check_output(command, cwd=data.parent, env=variables, timeout=PATIENCE_S)
    found_url, found_token = json.loads(output)
    assert found_url.endswith(url)
    assert found_token == token


def test_without_sight_of_its_program_a_command_gets_no_token(data, monkeypatch):
    monkeypatch.setattr(caller, "find_program_environment", dict)
    monkeypatch.delenv("POSTROOM_TOKEN", raising=False)
    monkeypatch.setenv("POSTROOM_DATA", str(data))
    monkeypatch.setenv(caller.HAS_OWN_LOGIN, "1")
    assert find_daemon().token == ""
