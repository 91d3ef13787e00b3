"""`status` and `doctor` for a user who has a runner and no interactive agent."""

import os
import shutil
import subprocess
import sys

import pytest

from cli.in_process import invoke
from postroom.checking.detect.model import Commands, FailedTrial, TrialOutcome
from processes import serve
from standins.forges.driver import git


def test_nobody_is_asked_to_connect_an_agent_or_install_tmux(tmp_path):
    (tmp_path / "claude").symlink_to(shutil.which("true"))
    subprocess.run(["git", "init", "--quiet", tmp_path], check=True)
    runner = f'name = "fixer"\nqueues = ["q"]\nprogram = "{tmp_path}/claude"\nrepository = "{tmp_path}"'
    (tmp_path / "postroom.toml").write_text(f"[[runner]]\n{runner}")
    environment = dict.fromkeys(("PATH", "HOME", "POSTROOM_DATA"), str(tmp_path))
    with serve(tmp_path):
        status, doctor = (invoke(name, variables=environment) for name in ("status", "doctor"))
    assert "waits for work" in status.stdout
    assert "No agent yet" not in status.stdout
    assert "✓ agents" in doctor.stdout
    assert "✓ tmux" in doctor.stdout


def run(home, *words):
    result = invoke(*words, variables={"PATH": f"{home}:{os.environ['PATH']}", "HOME": home, "POSTROOM_DATA": home})
    return result.stdout + result.stderr


def test_a_new_user_is_sent_to_init(tmp_path):
    (tmp_path / "claude").symlink_to(shutil.which("true"))
    for name in ("doctor", "status", "issues"):
        said = run(tmp_path, name)
        assert "fix: postroom init" in said
        assert "postroom setup" not in said
    (tmp_path / "postroom.toml").write_text("prot = 1")
    assert "fix: postroom serve" in run(tmp_path, "status")
    said = run(tmp_path, "config")
    assert "did you mean port?" in said
    assert "--help" not in said


def test_work_that_no_check_tests_is_named(tmp_path):
    git(tmp_path, "init", "--quiet")
    git(tmp_path, "commit", "--allow-empty", "-m", "Begin")
    git(tmp_path, "branch", "empty")
    (tmp_path / ".postroom.toml").write_text("chekc = 1")
    git(tmp_path, "add", ".postroom.toml")
    git(tmp_path, "commit", "-m", "Name the check")
    own = {"bare": 'base = "empty"', "half": 'base = "empty"\ncheck = "true"', "typo": ""}
    shared = f'queues = ["q"]\nprogram = "true"\nrepository = "{tmp_path}"'
    tables = [f'[[runner]]\nname = "{name}"\n{shared}\n{text}\n' for name, text in own.items()]
    (tmp_path / "postroom.toml").write_text("".join(tables))
    FailedTrial(tmp_path, "half").store(TrialOutcome(verdict="partial", reason="web: no Node"), Commands(check="true"))
    with serve(tmp_path):
        screens = run(tmp_path, "status"), run(tmp_path, "doctor")
    expected = (
        "bare has no check",
        "the checks of half leave something out: web: no Node",
        "typo cannot read .postroom",
    )
    for said in screens:
        assert [each in said for each in (*expected, "failed its trial")] == [True, True, True, False], said


@pytest.mark.matrix
def test_missing_tools_and_services_are_named_and_not_installed(tmp_path):
    git(tmp_path, "init", "--quiet")
    git(tmp_path, "commit", "--allow-empty", "-m", "Begin")
    (tmp_path / "uv").write_text(f"#!/bin/sh\n: > {tmp_path}/installed\n")
    (tmp_path / "uv").chmod(0o755)
    (tmp_path / "python3").symlink_to(sys.executable)
    own = "{}.{}".format(*sys.version_info)
    (tmp_path / "postroom.toml").write_text(f"""[[runner]]
        name = "shop"
        queues = ["q"]
        program = "/bin/true"
        repository = "{tmp_path}"
        sandbox = false
        environment = {{ PATH = "{tmp_path}" }}
        checks = [
            {{ command = "a", services = ["redis"], tools = {{ python = "3.99", node = "999" }} }},
            {{ command = "b {{reprot}}", tools = {{ python = "{own}" }} }},
        ]""")
    with serve(tmp_path):
        screens = run(tmp_path, "status"), run(tmp_path, "doctor")
    expected = (
        "need the sandbox",
        "sudo apt install redis-server",
        "needs Python 3.99",
        "nvm install 999",
        "{report}?",
    )
    for said in screens:
        assert [each in said for each in (*expected, f"Python {own},")] == [True] * 5 + [False], said
    assert "✗ checks    shop needs Node" in screens[1]
    assert not (tmp_path / "installed").exists()
