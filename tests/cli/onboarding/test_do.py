"""`postroom do`, after `init` with and without a forge."""

import os
import re
import signal
import subprocess
import sys
import tomllib

import pytest

from patience import PATIENCE_S
from processes import serve, until
from standins.forges.driver import git

FLAGS = ("--yes", "--no-service", "--no-sandbox", "--program", "../bin/fixer")


@pytest.fixture
def local(tmp_path):
    git(tmp_path, "init", "--quiet", shop := tmp_path / "shop")
    (shop / "total.py").write_text("total = 0\n")
    git(shop, "add", ".")
    git(shop, "commit", "--quiet", "-m", "Begin")
    return shop


def act(tmp_path, script):
    (tmp_path / "bin/fixer").write_text(f"#!/bin/sh\ncat > {tmp_path}/task; {script}\n")


def test_a_task_becomes_a_pull_request(github, init, tmp_path):
    shop = github.clone(tmp_path / "shop")
    assert init(shop, *FLAGS, "--no-trial", GH_ENTERPRISE_TOKEN=github.tokens["bot"])[0] == 0
    act(tmp_path, "echo fixed > cart")
    with serve(tmp_path / "d", PATH=os.environ["PATH"]):
        code, said = init(shop, "-", name="do", typed="\ufeff# Fix the cart\r\n\r\nIt is `empty`.\r\n")
        [pull] = github.pulls()
        assert (code, pull.title, said.count(f"/pull/{pull.ref.number}")) == (0, "Fix the cart", 1), said
        assert '"text": "# Fix the cart\\n\\nIt is `empty`."' in (tmp_path / "task").read_text()
        assert "ready for review" in init(shop, name="issues")[1]
        id = re.search(r"(\w+) is queued", said)[1]
        assert f"branch {pull.head} pull request http" in init(shop, "show", id, name="todo")[1]


async def test_without_a_remote_the_work_is_on_a_branch(local, init, tmp_path):
    code, said = init(local, *FLAGS, "--setup", "", "--check", f"{sys.executable} -B -c 'import total'", "--strict")
    assert (code, "postroom do" in said) == (0, True), said
    assert "Already set up" in init(local, *FLAGS)[1]
    assert init(local, "Fix it", name="do")[0] == 3
    with serve(tmp_path / "d", PATH=os.environ["PATH"]):
        code, said = init(local, "Fix", "the", "cart", name="do")
        [branch] = git(local, "branch", "--list", "postroom/*").split()
        assert (code, branch in said, git(local, "show", f"{branch}:cart")) == (0, True, "fixed\n"), said

        act(tmp_path, f"{sys.executable} -m postroom todo ask $(grep -o 'td_[^ ]*' {tmp_path}/task | head -1) Why")
        code, said = init(local, "Paint it", name="do")
        assert (code, "The agent asks: Why" in said, "postroom todo answer" in said) == (1, True, True), said

        act(tmp_path, f"touch {tmp_path}/started; until test -e {tmp_path}/go; do sleep 0.1; done; echo late > cart")
        variables = os.environ | {"POSTROOM_DATA": str(tmp_path / "d")}
        assert init(local, "set", "shop", "--pause", name="queue")[0] == 0
        command = [sys.executable, "-m", "postroom", "do", "Wait"]
        with subprocess.Popen(command, cwd=local, env=variables, stderr=subprocess.PIPE, text=True) as watching:
            advice = next(line for line in watching.stderr if " s  " in line).partition(": postroom queue ")[2]
            assert init(local, *advice.split(), name="queue")[0] == 0
            await until((tmp_path / "started").exists)
            watching.send_signal(signal.SIGINT)
            assert watching.wait(PATIENCE_S) == 130
        (tmp_path / "go").touch()
        await until(lambda: "Wait" in git(local, "log", "--all", "--format=%s"))
        await until(lambda: not any(tmp_path.glob("d/runs/*.json")))
        assert init(local, "--remove", "--yes")[0] == 0
    assert not tomllib.loads((tmp_path / "d/postroom.toml").read_text()).get("runner")


def test_bad_input_is_refused_with_its_cause(local, init, tmp_path):
    with serve(tmp_path / "d"):
        refusals = {
            "the task is empty": init(local, "-", name="do", typed=" \n"),
            "longer than 60,000 characters": init(local, "-", name="do", typed="x" * 10**7),
            "is not in a git repository": init(tmp_path, "Fix it", name="do"),
            "no runner works on": init(local, "Fix it", name="do"),
        }
    assert [(cause, code > 0, cause in said) for cause, (code, said) in refusals.items()] == [
        (cause, True, True) for cause in refusals
    ]
