"""The launch of a checked agent is quick."""

import subprocess
import sys

import pytest

from patience import PATIENCE_S


@pytest.mark.journey
def test_a_launch_loads_no_large_library(team):
    command = [sys.executable, "-X", "importtime", "-m", "postroom", "run", "--name", "ann", "--worktree"]
    command += ["--check", "true", "--", "true"]
    result = subprocess.run(
        command, cwd=team.clone, env=team.variables, capture_output=True, text=True, timeout=PATIENCE_S
    )
    assert result.returncode == 0, result.stderr
    assert not {"pydantic", "httpx2", "yaml"} & set(result.stderr.split())
