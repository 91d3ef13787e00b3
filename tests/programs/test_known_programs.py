"""One record is all that an ordinary agent program needs."""

import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

import postroom
from patience import PATIENCE_S
from postroom.known_programs.record import Headless
from postroom.programs import KNOWN, program_for

HERE = Path(__file__).parent


def test_one_new_file_adds_a_program_everywhere(tmp_path):
    package = tmp_path / "source/postroom"
    package.mkdir(parents=True)
    for entry in Path(postroom.__file__).parent.iterdir():
        if entry.name == "known_programs":
            shutil.copytree(entry, package / entry.name)
        else:
            (package / entry.name).symlink_to(entry)
    shutil.copy(HERE / "robot.py", package / "known_programs")

    variables = {"PATH": os.defpath, "HOME": str(tmp_path), "PYTHONPATH": str(package.parent)}
    command = [sys.executable, "-P", HERE / "robot_checks.py"]
    result = subprocess.run(command, cwd=tmp_path, env=variables, capture_output=True, text=True, timeout=PATIENCE_S)
    assert result.returncode == 0, result.stderr


def test_a_record_can_start_a_program_that_prints_plain_text(monkeypatch):
    headless = Headless(adapter="custom.CustomProgram", options=("--print",), environment={"ROBOT_COLOR": "off"})
    monkeypatch.setitem(KNOWN, "robot", headless)
    invocation = program_for("/opt/robot", ["--fast"]).invocation(environment={})
    assert invocation.command == ["/opt/robot", "--print", "--fast"]
    assert invocation.environment == {"ROBOT_COLOR": "off"}


@pytest.mark.parametrize("name", ["claude", "gemini"])
def test_a_runner_with_another_protocol_gets_nothing_from_the_record(name):
    program = program_for(name, ["--fast"], protocol="stdin")
    assert program.invocation(environment={}).command == [name, "--fast"]
    assert program.state_folder() is None


def test_the_default_programs_keep_their_order():
    assert list(KNOWN)[:5] == ["claude", "codex", "opencode", "gemini", "copilot"]


def test_the_records_load_nothing_slow():
    script = "import sys, postroom.known_programs; print(*sys.modules)"
    modules = subprocess.check_output([sys.executable, "-c", script], text=True, timeout=PATIENCE_S).split()
    assert not {"dataclasses", "inspect", "tomllib", "postroom.core"} & set(modules)
