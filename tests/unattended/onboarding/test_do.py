"""`postroom do`, after `init` with and without a forge."""

import re
import signal
import subprocess
import sys
import tomllib
from contextlib import ExitStack
from pathlib import Path

import pytest

from cli.in_process import environment
from patience import PATIENCE_S
from postroom.core import request
from postroom.core.address import ADMIN_TOKEN
from processes import wait_until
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


def test_a_task_becomes_a_pull_request(github, init, daemon, tmp_path):
    shop = github.clone(tmp_path / "shop")
    assert init(shop, *FLAGS, "--no-trial", GH_ENTERPRISE_TOKEN=github.tokens["bot"])[0] == 0
    act(tmp_path, "echo fixed > cart")
    with daemon():
        code, said = init(shop, "-", name="do", typed="\ufeff# Fix the cart\r\n\r\nIt is `empty`.\r\n")
        [pull] = github.pulls()
        assert code == 0, said
        assert pull.title == "Fix the cart"
        assert said.count(f"/pull/{pull.ref.number}") == 1
        assert '"text": "# Fix the cart\\n\\nIt is `empty`."' in (tmp_path / "task").read_text()
        assert "ready for review" in init(shop, name="issues")[1]
        id = re.search(r"(\w+) is queued", said)[1]
        assert f"branch {pull.head} pull request http" in init(shop, "show", id, name="todo")[1]


def test_a_remote_that_is_no_forge_counts_as_none(local, init, tmp_path):
    git(tmp_path, "clone", "--quiet", "--bare", local, "backup.git")
    git(local, "remote", "add", "origin", tmp_path / "backup.git")
    code, said = init(local, *FLAGS, "--no-trial", "--forge", "gitea")
    assert code == 1, said
    assert "the forge of the remote origin was not found" in said
    code, said = init(local, *FLAGS, "--no-trial")
    assert code == 0, said
    assert "The remote origin is on no known forge" in said
    [runner] = tomllib.loads((tmp_path / "d/postroom.toml").read_text())["runner"]
    assert runner["repository"] == str(local)
    assert "base" not in runner


def test_without_a_remote_the_work_is_on_a_branch(local, init, daemon, tmp_path):
    code, said = init(local, *FLAGS, "--setup", "", "--check", f"{sys.executable} -SB -c 'import total'", "--strict")
    assert code == 0, said
    assert "postroom do" in said
    assert "Already set up" in init(local, *FLAGS)[1]
    (local / "CLAUDE.md").write_text("mine\n")
    settings = tmp_path / "d/postroom.toml"
    settings.write_text(settings.read_text().replace("[[runner]]", '[[runner]]\ncopy = ["CLAUDE.md"]'))
    assert init(local, "Fix it", name="do")[0] == 3
    with daemon():
        act(tmp_path, "echo fixed > cart; echo rule >> CLAUDE.md")
        code, said = init(local, "Fix", "the", "cart", name="do")
        [branch] = git(local, "branch", "--list", "postroom/*").split()
        assert code == 0, said
        assert branch in said
        assert git(local, "show", f"{branch}:cart") == "fixed\n"
        kept = re.search(r"The changes to 'CLAUDE.md' are kept in (\S+)\.", said)[1]
        assert Path(kept, "CLAUDE.md").read_text() == "mine\nrule\n"
        assert "To read the run's log: postroom runner log" in said

        act(tmp_path, f"{sys.executable} -m postroom todo ask $(grep -o 'td_[^ ]*' {tmp_path}/task | head -1) Why")
        code, said = init(local, "Paint it", name="do")
        assert code == 1, said
        assert "The agent asks: Why" in said
        assert "postroom todo answer" in said

        act(tmp_path, f"touch {tmp_path}/started; until test -e {tmp_path}/go; do sleep 0.1; done; echo late > cart")
        assert init(local, "set", "shop", "--pause", name="queue")[0] == 0
        command = [sys.executable, "-m", "postroom", "do", "Wait"]
        with subprocess.Popen(command, cwd=local, stderr=subprocess.PIPE, text=True) as watching:
            advice = next(line for line in watching.stderr if " s  " in line).partition(": postroom queue ")[2]
            assert init(local, *advice.split(), name="queue")[0] == 0
            wait_until((tmp_path / "started").exists)
            watching.send_signal(signal.SIGINT)
            assert watching.wait(PATIENCE_S) == 130
        (tmp_path / "go").touch()
        wait_until(lambda: "Wait" in git(local, "log", "--all", "--format=%s"))
        wait_until(lambda: not any(tmp_path.glob("d/runs/*.json")))
        assert init(local, "--remove", "--yes")[0] == 0
    assert not tomllib.loads((tmp_path / "d/postroom.toml").read_text()).get("runner")


def test_a_plan_comes_first_and_a_wait_for_the_machine_is_named(local, init, daemon, tmp_path):
    assert init(local, *FLAGS, "--no-trial")[0] == 0
    with (tmp_path / "d/postroom.toml").open("a") as settings:
        settings.write(
            f'[[runner]]\nname = "other"\nqueues = ["other"]\nrepository = "{local}"\nprogram = "sh"\nsandbox = false\n'
        )
        settings.write(f'arguments = ["-c", "until test -e {tmp_path}/go; do sleep 0.1; done"]\n')
    act(tmp_path, "echo fixed > cart; echo Use cents.")
    with daemon():
        assert init(local, "--runner=other", "--no-wait", "Wait", name="do")[0] == 0
        command = [sys.executable, "-m", "postroom", "do", "--runner=shop", "--plan", "Fix it"]
        with subprocess.Popen(command, cwd=local, stdin=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True) as do:
            assert any("because of at_once" in line for line in do.stderr)
            (tmp_path / "go").touch()
            output = " ".join(do.stderr.read().split())
    assert "Postroom needs your approval of plan 1: Use cents." in output
    assert "postroom todo answer" in output


def test_bad_input_is_refused_with_its_cause(local, init, daemon, tmp_path):
    with daemon():
        refusals = {
            "the task is empty": init(local, "-", name="do", typed=" \n"),
            "longer than 60,000 characters": init(local, "-", name="do", typed="x" * 10**6),
            "is not in a git repository": init(tmp_path, "Fix it", name="do"),
            "no runner works on": init(local, "Fix it", name="do"),
        }
    assert [(cause, code > 0, cause in said) for cause, (code, said) in refusals.items()] == [
        (cause, True, True) for cause in refusals
    ]


def test_a_task_waits_for_the_first_start_of_the_daemon(local, init, daemon, variables, tmp_path, monkeypatch):
    """A daemon listens before it writes the admin token, and answers only after that."""
    assert init(local, *FLAGS, "--no-trial")[0] == 0
    send = request.send
    with ExitStack() as stack:

        def send_during_start(*arguments):
            if not (tmp_path / "d" / ADMIN_TOKEN).exists():
                stack.enter_context(daemon())
            return send(*arguments)

        monkeypatch.setattr(request, "send", send_during_start)
        stack.enter_context(environment(variables))
        code, said = init(local, "--no-wait", "Fix it", name="do")
    assert code == 0, said
    assert "is queued for shop" in said
