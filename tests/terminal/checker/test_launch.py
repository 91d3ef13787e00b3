"""A daemon that could not read a checker's answers must refuse it at the launch, and not at its first verdict."""

import subprocess
import sys

import pytest

from patience import PATIENCE_S
from postroom.core.check_requests import PROTOCOL
from postroom.errors import Unavailable
from postroom.terminal.checker import launch


def test_a_daemon_that_is_too_old_is_named_at_the_launch(team, monkeypatch):
    monkeypatch.setenv("POSTROOM_DATA", str(team.data))
    monkeypatch.setattr(launch, "PROTOCOL", PROTOCOL + 1)
    newer = launch.Launch(
        command="pytest", timeout_s=None, checks_turns=False, id="ck_1", program="pid:elsewhere:1:1", root="",
        subfolder="", head="", time=0, sandbox=None, secrets={}, at_once=1,
    )  # fmt: skip
    with pytest.raises(Unavailable, match="the daemon is too old for --check"):
        launch._register(newer, "pid:elsewhere:2:1")


@pytest.mark.journey
def test_a_launch_loads_no_large_library(team):
    command = [sys.executable, "-X", "importtime", "-m", "postroom", "run", "--name", "ann", "--worktree"]
    command += ["--check", "true", "--", "true"]
    result = subprocess.run(
        command, cwd=team.clone, env=team.variables, capture_output=True, text=True, timeout=PATIENCE_S
    )
    assert result.returncode == 0, result.stderr
    assert not {"pydantic", "httpx2", "yaml"} & set(result.stderr.split())
