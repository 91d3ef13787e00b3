"""The launch of a checked agent is quick."""

import subprocess
import sys

import pytest

from patience import PATIENCE_S
from processes import wait_until
from terminal.checker.support import choose_sandbox


@pytest.mark.journey
def test_a_launch_loads_no_large_library(team):
    command = [sys.executable, "-X", "importtime", "-m", "postroom", "run", "--name", "ann", "--worktree"]
    command += ["--check", "true", *choose_sandbox(), "--", "true"]
    result = subprocess.run(
        command, cwd=team.clone, env=team.variables, capture_output=True, text=True, timeout=PATIENCE_S
    )
    assert result.returncode == 0, result.stderr
    assert not {"pydantic", "httpx2", "yaml"} & set(result.stderr.split())


def test_an_agent_has_an_ordinary_token_and_may_have_a_name_that_the_admin_has_used(team):
    team.variables["POSTROOM_TOKEN"] = (team.data / "admin-token").read_text().strip()
    earlier = team.start("ann", check=None)
    earlier.do("postroom token list")
    earlier.close()
    wait_until(lambda: not any(agent["alive"] for agent in team.ask("agents")))
    team.run("send", "ann", "Amounts are in cents")

    del team.variables["POSTROOM_TOKEN"]
    ann = team.start("ann", check=None)
    assert "only admins may do this\n  fix: ask your user" in ann.attempt("postroom token create mine").text
    assert "only admins may do this" in ann.attempt("env -u POSTROOM_TOKEN postroom token create mine").text
    assert "belongs to another token" in ann.attempt("POSTROOM_AGENT=postroom postroom inbox").text
    assert ann.await_mail() == ["Amounts are in cents"]
