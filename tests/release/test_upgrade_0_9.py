"""Today's code replaces the real release 0.9, whose checker, supervisor, daemon or worker is still running."""

import os
import subprocess
from contextlib import ExitStack, closing

import pytest

from patience import PATIENCE_S
from postroom.core.version import VERSION
from processes import wait_until
from release.upgrading import Installation, daemon
from releases import released_python
from terminal.checker.support import CHECK, Agent, feature, make_shop

pytestmark = [pytest.mark.journey, pytest.mark.matrix, pytest.mark.no_tables]
AGENT = """#!/bin/sh
cat > /dev/null
if test -e "$0.started"; then echo pears >> cart; exit; fi
echo apples >> cart
touch "$0.started"
until test -e "$0.may_end"; do sleep 0.05; done
"""
WORKER = """
import asyncio
import postroom

def double(todo):
    return 2 * todo.payload

async def main():
    async with postroom.Client() as client:
        await postroom.Worker(client, "numbers", double).run()

asyncio.run(main())
"""


@pytest.fixture
def installation(tmp_path):
    return Installation(tmp_path / "venv", "0.9.0")


@pytest.fixture
def data(tmp_path):
    return tmp_path / "data"


@pytest.fixture
def shop(tmp_path):
    return make_shop(tmp_path / "shop")


@pytest.fixture
def variables(installation, data, shop, tmp_path):
    path = f"{shop}/.venv/bin:{installation.bin}:{os.environ['PATH']}"
    return {"PATH": path, "HOME": str(tmp_path), "POSTROOM_DATA": str(data)}


@pytest.fixture
def run(shop, variables):
    """Return a function that gives the output and the errors of a command."""

    def run(command, *, code=0):
        process = subprocess.run(
            command, shell=True, cwd=shop, env=variables, capture_output=True, text=True, timeout=PATIENCE_S
        )
        assert process.returncode == code, process.stdout + process.stderr
        return process.stdout + process.stderr

    return run


@pytest.fixture
def start_daemon(installation, data, variables, run):
    """Return a function that stops the last daemon, starts the installed one, and gives its client."""
    with ExitStack() as running:

        def start_daemon(*, after=""):
            running.close()
            if after:
                run(after)
            return running.enter_context(daemon(data, "", python=installation.python, **variables))

        yield start_daemon


@pytest.fixture
def start_ann(installation, shop, variables, start_daemon):
    with ExitStack() as agents:

        def start_ann():
            options = ["--worktree", "--check", CHECK]
            agent = Agent("ann", options, folder=shop, variables=variables, python=installation.python)
            return agents.enter_context(closing(agent))

        yield start_ann


@pytest.fixture
def program(run, tmp_path):
    """The agent of the runner `shop`, as that release has set it up. Its first turn waits for a file."""
    program = tmp_path / "agent"
    program.write_text(AGENT)
    program.chmod(0o700)
    run(f"postroom init --yes --no-service --no-trial --no-sandbox --program={program} --check='test -f .gitignore'")
    return program


def list_problems(admin):
    return "\n".join(" ".join(map(str, problem.values())) for problem in admin.request("GET", "/v1/status")["problems"])


def await_runs(admin, todo):
    """Return the runs of a todo that gets done, oldest first."""
    wait_until(lambda: admin.get(todo.id).state == "done")
    wait_until(lambda: all(run["ended_at"] for run in admin.request("GET", "/v1/runs")))
    return admin.request("GET", f"/v1/runs?todo_id={todo.id}")[::-1]


def test_its_checker_finishes_no_todo_and_the_restarted_agent_keeps_the_work(
    installation, start_daemon, start_ann, run
):
    admin = start_daemon()
    ann = start_ann()
    todo = admin.create("inbox", "Tax")
    ann.claim(todo.id)
    ann.do(feature("tax"))

    installation.upgrade()
    admin = start_daemon()

    wait_until(lambda: "the checker of ann has died" in list_problems(admin))
    assert f"runs an earlier Postroom, but the daemon is Postroom {VERSION}" in list_problems(admin)
    assert "quit ann, and start it again" in list_problems(admin)
    assert "Nothing was checked" in ann.is_sent_back(todo.id)
    assert "runs an earlier Postroom" in admin.get(todo.id).questions[0].question
    old_launch = f"{released_python('0.9.0')} -m postroom run --name bob --check true -- true"
    assert "start it again with the daemon's version" in run(old_launch, code=1)

    ann.kill()
    ann = start_ann()
    run(f"postroom todo answer {todo.id} 'Go on'")
    ann.claim(todo.id)
    assert "2 tests pass" in ann.do(f"postroom todo complete {todo.id}")
    assert admin.get(todo.id).state == "done"


def test_its_supervisor_saves_the_work_and_a_new_run_finishes_it(installation, start_daemon, program, run):
    admin = start_daemon()
    todo = admin.create("shop", "Add fruit", max_attempts=1)
    wait_until(program.with_suffix(".started").exists)

    installation.upgrade()
    admin = start_daemon(after="postroom init --update --yes --no-service")

    old, new = await_runs(admin, todo)
    assert old["outcome"] == "released"
    assert "supervisor runs an earlier Postroom" in old["note"]
    assert run(f"git show {old['commit']}:cart") == "apples\n"
    assert new["check_exit_code"] == 0
    assert run(f"git show {new['commit']}:cart") == "apples\npears\n"
    assert list_problems(admin) == ""


def test_its_daemon_gets_no_launch_and_no_run_until_it_is_restarted(installation, start_daemon, program, run, tmp_path):
    program.with_suffix(".may_end").touch()
    admin = start_daemon()

    installation.upgrade()

    for command in (
        "run --name ann --worktree --check true -- true",
        "run -- true",
        "plan publish",
        "serve --background",
    ):
        refusal = run(f"postroom {command}", code=1)
        assert f"the daemon runs Postroom 0.9.0, but this command is Postroom {VERSION}; restart the daemon" in refusal
    assert "agent/ann" not in run("git branch")
    todo = admin.create("shop", "Add fruit", max_attempts=1)
    wait_until(lambda: "Restart the daemon" in list_problems(admin))
    assert not program.with_suffix(".started").exists()

    admin = start_daemon()
    run("postroom runner resume shop")
    assert [each["outcome"] for each in await_runs(admin, todo)] == ["released", "done"]


def test_its_worker_goes_on_with_todays_daemon(data):
    python = released_python("0.9.0")
    with ExitStack() as stack:
        with daemon(data, "", python=python) as admin:
            worker = stack.enter_context(subprocess.Popen([python, "-c", WORKER], env={"POSTROOM_DATA": str(data)}))
            stack.callback(worker.kill)
            before = admin.create("numbers", "Double", payload=1)
            wait_until(lambda: admin.get(before.id).state == "done")

        with daemon(data, "") as admin:
            after = admin.create("numbers", "Double", payload=21)
            wait_until(lambda: admin.get(after.id).state == "done")
            assert admin.get(after.id).result == 42
