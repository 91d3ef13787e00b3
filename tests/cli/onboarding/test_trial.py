"""`init` proves its guess, and `runner try` repeats that."""

import os
import pty
import signal
import subprocess
import sys
import tomllib
from urllib.parse import urlsplit

import psutil
import pytest

from patience import PATIENCE_S
from processes import client, serve, until
from requirements import require
from standins.forges.web import Reply
from standins.forges.web import serve as serve_web

TESTS = f"{sys.executable} -B -c 'import cart'"
SHOP = {"cart.py": "total = 0\n", "Makefile": f"test:\n\t{TESTS}\n"}


def test_a_project_in_a_subfolder_gets_a_check_that_can_fail(begin, tmp_path):
    files = {f"apps/web/{name}": text for name, text in SHOP.items()} | {"apps/web/src/notes": ""}
    said, runner = begin(files, folder="apps/web/src", COLUMNS="0")
    assert "passes, and fails on broken code: make test" in said
    assert (runner["directory"], runner["check"], runner["reuse_workspace"]) == ("apps/web", "make test", True)
    text = (tmp_path / "d/postroom.toml").read_text()
    assert all(each in text for each in ("\n\n[[source]]\n", "# at_once = ", "# daily_budget_usd = ")), text
    assert ("[[runner]]" in said, "Add the label" in said) == (False, True), said


def test_make_gets_a_report_and_a_base_with_a_failing_test_is_accepted(begin, tmp_path):
    tests = "import cart\ndef test_total(): pass\ndef test_printer(): assert False\n"
    files = SHOP | {"Makefile": f"test:\n\t{sys.executable} -m pytest\n", "test_cart.py": tests}
    said, runner = begin(files, "--setup", "", "--check", "make test", PYTEST_DISABLE_PLUGIN_AUTOLOAD="1")
    assert "failing on the base, as pull requests will say: test_printer" in said
    assert (runner["clean_check"], "{report}" in runner["check"], "{files}" in runner["only"]) == (True, True, True)
    assert any(tmp_path.glob("d/results/*"))


def test_a_trial_names_an_only_that_does_not_work(begin):
    check = f"{sys.executable} -m pytest --junitxml={{report}}"
    files = SHOP | {"test_cart.py": "import cart\ndef test_total(): pass\n"}
    files[".postroom.toml"] = f'setup = ""\ncheck = "{check}"\nonly = "pytst {{files}}"'
    said, _ = begin(files, PYTEST_DISABLE_PLUGIN_AUTOLOAD="1")
    assert "it reports no test for test_cart.py" in " ".join(said.split())


def test_a_linter_that_quotes_the_broken_line_proves_nothing(begin):
    said, _ = begin(SHOP, "--check", "! grep raise cart.py")
    assert ("was not seen to run it" in said, "✓" in said) == (True, False), said


async def test_a_check_that_cannot_fail_is_a_problem_until_a_trial_passes(begin, github, init, tmp_path):
    said, runner = begin(SHOP | {"Makefile": "test:\n\ttrue\n"}, "--check", "make test")
    assert "passes although" in said.partition("The trial failed")[2]
    assert ("Add the label" in said, "init --update" in said) == (False, True), said
    assert init(tmp_path / "shop", "--yes", "--no-service", "--strict")[0] == 1
    with serve(tmp_path / "d", PATH=f"{tmp_path}/bin:{os.environ['PATH']}"):
        async with client(tmp_path / "d", "anna") as anna:
            problems = (await anna.request("GET", "/v1/status"))["problems"]
    assert f"postroom runner try {runner['name']}" in [each["fix"] for each in problems], problems
    github.commit("main", SHOP)
    assert init(tmp_path, "try", runner["name"], name="runner")[0] == 0
    await until(lambda: not any(tmp_path.glob("d/trials/*")))


def test_the_sandbox_learns_a_local_mirror_and_doctor_proves_the_boundary(begin, init, tmp_path):
    require("bwrap")
    with serve_web(lambda _: Reply(200, b"")) as mirror:
        setup = f"""{sys.executable} -c 'import urllib.request as web; web.urlopen("{mirror}")'"""
        files = SHOP | {".postroom.toml": f'setup = """{setup}"""\ncheck = "make test"'}
        said, runner = begin(files, ANTHROPIC_API_KEY="made-up", PIP_INDEX_URL=f"{mirror}/simple")
    assert "fails on broken code" in said
    assert (runner["sandbox"], runner["allow_hosts"]) == (True, [urlsplit(mirror).netloc])
    assert not {"setup", "check", "arguments"} & runner.keys()
    assert init(tmp_path, "allow", runner["name"], "https://pypi.org", name="runner")[0] != 0
    assert "127.0.0.1" in init(tmp_path, "allow", runner["name"], "pypi.org", name="runner")[1]
    said = init(tmp_path, name="doctor")[1]
    assert ("cannot reach your files" in said, "none, which runners do not need" in said) == (True, True), said


def test_update_replaces_a_check_that_fails_its_trial_and_keeps_the_users_settings(begin, tmp_path):
    _, runner = begin(SHOP, "--no-trial", "--check", "true")
    file = tmp_path / "d/postroom.toml"
    newer = ("reuse_workspace", "respond_to", "poll_interval_s", "accounts")
    lines = [line for line in file.read_text().splitlines() if not line.startswith(newer)]
    file.write_text("\n".join(lines).replace("# at_once = 2", "at_once = 3  # mine"))
    _, runner = begin({}, "--update")
    [source] = tomllib.loads(file.read_text())["source"]
    assert (runner["check"], runner["reuse_workspace"], source["respond_to"]) == ("make test", True, "comments")
    assert "at_once = 3  # mine" in file.read_text()


@pytest.fixture
def start(github, tmp_path):
    """Start `init` with a program of the user's own."""

    def run(*flags, program="true", **options):
        github.commit("main", {"cart.py": "total = 0\n"})
        (agent := tmp_path / "agent").write_text(f"#!/bin/sh\n{program}\n")
        agent.chmod(0o700)
        variables = {"PATH": os.environ["PATH"], "HOME": str(tmp_path), "POSTROOM_DATA": f"{tmp_path}/d"}
        variables["GH_ENTERPRISE_TOKEN"] = github.tokens["bot"]
        command = [sys.executable, "-m", "postroom", "init", "--no-service", "--no-sandbox", "--program", agent, *flags]
        return subprocess.Popen(command, cwd=github.clone(tmp_path / "shop"), env=variables, **options)

    return run


@pytest.mark.parametrize("ending", [signal.SIGINT, signal.SIGKILL])
async def test_an_interrupted_trial_leaves_nothing_behind(start, github, tmp_path, ending):
    with start("--yes", "--setup", f"trap '' TERM; read answer; sleep 600 & echo $! > {tmp_path}/pid; wait") as process:
        await until(lambda: (tmp_path / "pid").exists() and (tmp_path / "pid").read_text())
        process.send_signal(ending)
    await until(lambda: not (tmp_path / "d").exists())
    await until(lambda: not psutil.pid_exists(int((tmp_path / "pid").read_text())))
    assert github.labels() == []


def test_on_a_terminal_the_agent_may_find_the_commands(start, tmp_path):
    keyboard, terminal = pty.openpty()
    with open(keyboard, "wb", buffering=0) as typed, open(terminal) as stdin:
        typed.write(b"y\ny\n\n\n")
        program = f'echo "check = \\"{TESTS}\\"" > .postroom.toml'
        said, _ = start(program=program, stdin=stdin, stdout=subprocess.PIPE, text=True).communicate(timeout=PATIENCE_S)
    [runner] = tomllib.loads((tmp_path / "d/postroom.toml").read_text())["runner"]
    assert (runner["check"], "fails on broken code" in " ".join(said.split())) == (TESTS, True)
