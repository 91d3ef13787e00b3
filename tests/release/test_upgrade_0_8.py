"""Today's wheel replaces the real release 0.8, whose checker, supervisor and daemon are still running."""

import json
import os
import shlex
import subprocess
import sys
from contextlib import ExitStack, closing

import httpx2
import pytest

from patience import PATIENCE_S
from processes import wait_until
from release.upgrading import Installation, daemon
from releases import ROOT
from terminal.checker.support import BREAK, CHECK, COMMIT, Agent, append_feature, do_step, feature, make_shop
from unattended.runners.repositories import sh

pytestmark = [pytest.mark.journey, pytest.mark.matrix, pytest.mark.no_tables]
with_either_daemon = pytest.mark.parametrize("is_restarted", [False, True], ids=["old_daemon", "restarted_daemon"])
WORKFLOW = """\
on: pull_request
jobs:
  test:
    steps:
      - run: python -m unittest
"""
AGENT = """#!/bin/sh
cat > /dev/null
touch "$0.started"
until test -e "$0.may_end"; do sleep 0.05; done
echo apples >> cart
"""


@pytest.fixture(scope="module")
def wheel(tmp_path_factory):
    folder = tmp_path_factory.mktemp("wheel")
    command = [sys.executable, "-m", "hatchling", "build", "--target", "wheel", "--directory", folder]
    subprocess.run(command, cwd=ROOT, check=True, timeout=PATIENCE_S)
    [file] = folder.glob("*.whl")
    return file


@pytest.fixture
def installation(tmp_path):
    return Installation(tmp_path / "venv", "0.8.0")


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
    """Return a function that gives the output of a command that has to succeed."""

    def run(command, input=""):
        process = subprocess.run(
            command,
            shell=True,
            cwd=shop,
            env=variables,
            input=input,
            capture_output=True,
            text=True,
            timeout=PATIENCE_S,
        )
        assert process.returncode == 0, process.stdout + process.stderr
        return process.stdout

    return run


@pytest.fixture
def start_daemon(installation, data, variables):
    """Return a function that stops the last daemon, starts the installed one, and gives its client."""
    with ExitStack() as running:

        def start_daemon(database_url=""):
            running.close()
            return running.enter_context(daemon(data, database_url, python=installation.python, **variables))

        yield start_daemon


@pytest.fixture
def start_agent(installation, shop, variables, start_daemon):
    with ExitStack() as agents:

        def start_agent(*options, name="ann"):
            agent = Agent(name, options, folder=shop, variables=variables, python=installation.python)
            return agents.enter_context(closing(agent))

        yield start_agent


@with_either_daemon
def test_a_checker_still_refuses_bad_work_and_passes_good_work(
    installation, wheel, start_daemon, start_agent, is_restarted
):
    admin = start_daemon()
    ann = start_agent("--worktree", "--check", CHECK)
    todo = admin.create("inbox", "Tax")
    ann.claim(todo.id)

    installation.install(wheel)
    if is_restarted:
        admin = start_daemon()

    ann.do(f"{BREAK}; {COMMIT}")
    assert "test_total" in ann.is_sent_back(todo.id)
    assert admin.get(todo.id).state == "claimed"
    ann.do(f"git revert --no-edit HEAD; {feature('tax')}")
    assert "2 tests pass" in ann.do(f"postroom todo complete {todo.id}")  # only the hooks can count them
    assert admin.get(todo.id).state == "done"


@pytest.mark.parametrize("is_lead_restarted", [False, True], ids=["old_lead", "restarted_lead"])
def test_a_half_done_plan_goes_on_with_its_worktrees_its_running_check_and_its_mail(
    installation, wheel, database_url, start_daemon, start_agent, run, tmp_path, is_lead_restarted
):
    hold = tmp_path / "hold"
    started = tmp_path / "started"
    script = tmp_path / "check"
    script.write_text(f"while test -e {hold}; do touch {started}; sleep 0.05; done; {CHECK}")
    options = ["--worktree", "--check", f"sh {script}"]
    admin = start_daemon(database_url)
    lead, ann, bob = (start_agent(*options, name=name) for name in ("lead", "ann", "bob"))
    steps = {
        "tax": {"queue": "inbox", "title": "Tax"},
        "tips": {"queue": "inbox", "title": "Tips"},
        "merge": {"queue": "inbox", "title": "Merge", "after": ["tax", "tips"]},
    }
    plan = admin.create_plan("Checkout", steps)
    tax, tips, merge = (step.id for step in plan.steps)
    assert do_step(ann, tax, append_feature("tax"))["verdict"] == "passed"
    bob.claim(tips)
    bob.do(append_feature("tips"))
    hold.touch()
    bob.begin(f"postroom todo complete {tips}")
    wait_until(started.exists)
    run("postroom send lead 'Amounts are in cents'")

    installation.install(wheel)
    admin = start_daemon(database_url)

    hold.unlink()
    output = bob.finish()
    assert output.code == 0, output.text
    assert admin.get(tips)["work"]["verdict"] == "passed"
    if is_lead_restarted:
        lead.kill()
        lead = start_agent(*options, name="lead")
    assert "Amounts are in cents" in lead.do("postroom inbox")
    assert "CONFLICT" in lead.attempt(lead.claim(merge)["merge_command"]).text
    lead.do(f"git checkout --ours .; {COMMIT}")
    if is_lead_restarted:
        assert "test_tips is gone" in lead.is_sent_back(merge)
        lead.do(append_feature("tips"))
        lead.complete(merge)
        assert "has the work of all 3 steps. 3 tests pass" in run(f"postroom plan show {plan.id}")
    else:
        lead.complete(merge)
        result = run(f"postroom plan show {plan.id}")
        assert "merge: Its check has not looked for the earlier steps' work" in result
        assert "has the work of" not in result
    assert admin.request("GET", "/v1/status")["problems"] == []


def test_a_checker_without_its_hooks_finishes_no_todo_after_a_restart(installation, start_daemon, start_agent):
    """An editable installation has no files at the old paths."""
    admin = start_daemon()
    ann = start_agent("--worktree", "--check", CHECK)
    todo = admin.create("inbox", "Tax")
    ann.claim(todo.id)

    installation.upgrade()
    admin = start_daemon()

    ann.do(f"{BREAK}; {COMMIT}")
    assert "Nothing was checked" in ann.is_sent_back(todo.id)
    assert admin.get(todo.id).state == "pending"


@with_either_daemon
def test_an_active_run_and_the_next_one_succeed_in_a_repository_with_ci(
    installation, wheel, start_daemon, run, shop, tmp_path, is_restarted
):
    (shop / ".github/workflows").mkdir(parents=True)
    program = tmp_path / "agent"
    program.write_text(AGENT)
    program.chmod(0o700)
    check = shlex.quote("PYTHONPATH=src python3 -m unittest")
    run(f"postroom init --yes --no-service --no-trial --no-sandbox --program={program} --check={check}")
    (shop / ".github/workflows/ci.yml").write_text(WORKFLOW)
    sh(shop, COMMIT)
    admin = start_daemon()

    def await_outcomes(todo):
        wait_until(lambda: admin.get(todo.id).state in ("done", "failed"))
        return [(run["outcome"], run["note"]) for run in admin.request("GET", f"/v1/runs?todo_id={todo.id}")]

    active = admin.create("shop", "Add apples")
    wait_until(program.with_suffix(".started").exists)

    installation.install(wheel)
    if is_restarted:
        admin = start_daemon()

    program.with_suffix(".may_end").touch()
    assert await_outcomes(active) == [("done", "")]
    assert await_outcomes(admin.create("shop", "Add more apples")) == [("done", "")]


def test_a_daemon_that_has_been_idle_answers_commands_and_reads_a_plan(installation, wheel, start_daemon, run, data):
    """No command has called it before the upgrade, so it has not loaded what it loads at first use."""
    admin = start_daemon()
    admin.create("inbox", "Before")
    link = httpx2.URL(admin.request("POST", "/v1/invitations", {"name": "ann", "role": "admin"})["url"])

    installation.install(wheel)

    run("postroom todo create inbox After")
    with httpx2.Client(
        transport=httpx2.HTTPTransport(uds=str(data / "postroom.sock")),
        base_url="http://postroom.localhost",
        headers={"sec-fetch-site": "same-origin"},
        timeout=PATIENCE_S,
    ) as browser:
        assert browser.post(link.raw_path.decode()).is_redirect
        form = {"steps": "- title: From YAML", "title": "Plan", "queue": "inbox", "key": ""}
        response = browser.post("/plans/new", data=form)
        assert response.is_redirect, response.text

    admin = start_daemon()
    assert {todo.title for todo in admin.list_todos().todos} == {"Before", "After", "From YAML"}


@with_either_daemon
def test_the_hooks_and_the_server_of_a_plugin_still_work(
    installation, wheel, start_daemon, run, data, variables, is_restarted
):
    claude = installation.bin / "claude"
    claude.write_text("#!/bin/sh\n")
    claude.chmod(0o700)
    run("postroom setup claude")
    [hooks] = (data / "plugins").rglob("hooks.json")
    [about] = (data / "plugins").rglob("plugin.json")
    hook = json.loads(hooks.read_text())["hooks"]["SessionStart"][0]["hooks"][0]["command"]
    server = json.loads(about.read_text())["mcpServers"]["postroom"]
    start_daemon()
    assert "claim_next" in list_tools(server, variables)  # the daemon loads them in its first second

    installation.install(wheel)
    if is_restarted:
        start_daemon()

    wait_until(lambda: "On Postroom you are" in run(hook, '{"session_id": "s1"}'))  # a slow hook gives up
    assert "claim_next" in list_tools(server, variables)


def list_tools(server, variables):
    command = [server["command"], *server["args"]]
    with subprocess.Popen(command, env=variables, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as bridge:
        print('{"jsonrpc": "2.0", "id": 1, "method": "tools/list"}', file=bridge.stdin, flush=True)
        return [tool["name"] for tool in json.loads(bridge.stdout.readline())["result"]["tools"]]
