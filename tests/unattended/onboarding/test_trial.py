"""`init` proves its guess, and `runner try` repeats that."""

import signal
import subprocess
import sys
import tomllib
from urllib.parse import urlsplit

import psutil
import pytest

from checking.detect.projects import IMPORT_CART, NODE, SHOP, under, workflow
from cli.in_process import Keyboard
from postroom.core.request import call
from postroom.unattended.onboarding.trial_process import run_trial
from processes import wait_until
from requirements import require
from sandbox.support import write_script
from standins.forges.web import Reply
from standins.forges.web import serve as serve_web

RUNNER_DEFAULTS = {"reuse_workspace", "ci", "check_merge", "pause_on_broken_base", "memory_limit_gb", "process_limit"}


def test_a_project_in_a_subfolder_gets_a_check_that_can_fail(begin, tmp_path):
    files = {f"apps/web/{name}": text for name, text in SHOP.items()} | {"apps/web/src/notes": ""}
    said, runner = begin(files, folder="apps/web/src", COLUMNS="0")
    assert "passes, and fails on broken code: make test" in said
    assert runner["directory"] == "apps/web"
    assert runner["check"] == "make test"
    text = (tmp_path / "d/postroom.toml").read_text()
    assert "\n\n[[source]]\n" in text
    written = tomllib.loads(text)
    assert written.keys() == {"format", "source", "runner"}
    assert not runner.keys() & RUNNER_DEFAULTS
    [source] = written["source"]
    connection = {"name", "provider", "url", "repositories", "token", "queue", "accounts"}
    assert source.keys() - connection == {"require_label", "poll", "publish", "replies"}
    assert "[[runner]]" not in said
    assert "Add the label" in said


def test_a_linter_that_quotes_the_broken_line_proves_nothing(begin):
    said, _ = begin(SHOP | {".postroom.toml": 'only = "true {files}"\ncheck = "! grep raise cart.py"\nsetup = ""'})
    assert "warning: `only` does not work" in said
    assert "was not seen to run it" in said
    assert "✓" not in said


def test_a_check_that_cannot_fail_is_a_problem_until_a_trial_passes(begin, github, init, daemon, tmp_path):
    said, runner = begin(SHOP | {"Makefile": "test:\n\ttrue\n"}, "--check", "make test")
    assert "passes although" in said.partition("could not make the checks work")[2]
    assert "Add the label" not in said
    assert "init --update" in said
    assert init(tmp_path / "shop", "--yes", "--no-service", "--strict")[0] == 1
    with daemon():
        problems = call("GET", "/v1/status")["problems"]
    assert f"postroom runner try {runner['name']}" in [each["fix"] for each in problems], problems
    code, said = init(tmp_path, "try", runner["name"], name="runner")
    assert code == 1
    assert "passes although" in said
    github.commit("main", SHOP)
    assert init(tmp_path, "try", runner["name"], name="runner")[0] == 0
    assert not any(tmp_path.glob("d/trials/*"))


@pytest.mark.parametrize("trial_runner", [run_trial])
def test_the_sandbox_learns_a_local_mirror_and_doctor_proves_the_boundary(begin, init, tmp_path):
    require("bwrap")
    with serve_web(lambda _: Reply(200, b"")) as mirror:
        setup = f"""{sys.executable} -c 'import urllib.request as web; web.urlopen("{mirror}")'"""
        files = SHOP | {".postroom.toml": f'setup = """{setup}"""\ncheck = "make test"'}
        said, runner = begin(files, "--sandbox", ANTHROPIC_API_KEY="made-up", PIP_INDEX_URL=f"{mirror}/simple")
    assert "fails on broken code" in said
    assert runner["sandbox"]
    assert runner["allow_hosts"] == [urlsplit(mirror).netloc]
    assert not {"setup", "check", "arguments"} & runner.keys()
    assert init(tmp_path, "allow", runner["name"], "https://pypi.org", name="runner")[0] != 0
    assert "127.0.0.1" in init(tmp_path, "allow", runner["name"], "pypi.org", name="runner")[1]
    said = init(tmp_path, name="doctor")[1]
    assert "cannot reach your files" in said
    assert "none is connected, and runners do not need one" in said


def test_update_replaces_a_check_that_fails_its_trial_and_keeps_the_users_settings(begin, tmp_path):
    _, runner = begin(SHOP, "--no-trial", "--check", "true")
    file = tmp_path / "d/postroom.toml"
    lines = [line for line in file.read_text().splitlines() if not line.startswith(("accounts", "publish_to"))]
    file.write_text("\n".join(lines).replace("[[runner]]", "[[runner]]\nat_once = 3  # mine"))
    _, runner = begin({}, "--update")
    [source] = tomllib.loads(file.read_text())["source"]
    assert runner["check"] == "make test"
    assert runner["publish_to"] == source["name"]
    assert source["accounts"] == ["bot"]
    assert not runner.keys() & RUNNER_DEFAULTS
    assert "respond_to" not in source
    assert "at_once = 3  # mine" in file.read_text()


def test_the_flags_replace_a_guess_that_has_failed(begin, github, init, tmp_path):
    require("node")
    write_script(tmp_path / "bin/npm", 'case "$*" in *test*) exit 1;; esac')
    github.commit("main", under("web", NODE) | {"README.md": ""})
    clone = github.clone(tmp_path / "shop")
    _, said = init(clone, "--yes", "--no-service", GH_ENTERPRISE_TOKEN=github.tokens["bot"])
    [runner] = tomllib.loads((tmp_path / "d/postroom.toml").read_text())["runner"]
    assert "init --update --setup COMMAND --check COMMAND" in said
    assert len(runner["checks"]) == 1

    said, runner = begin({}, "--update", "--setup", "true", "--check", "node --test web/cart.test.js")
    assert "The flags replace this check" in said
    assert "checks" not in runner
    assert runner["setup"] == "true"
    assert "passes, and fails on broken code" in said


@pytest.mark.matrix
@pytest.mark.parametrize("ending", [signal.SIGINT, pytest.param(signal.SIGKILL, marks=pytest.mark.matrix)])
def test_an_interrupted_trial_leaves_nothing_behind(variables, github, tmp_path, ending):
    setup = f"trap '' TERM; read answer; sleep 600 & echo $! > {tmp_path}/pid; wait"
    command = [sys.executable, "-m", "postroom", "init", "--yes", "--no-service", "--no-sandbox", "--setup", setup]
    variables["GH_ENTERPRISE_TOKEN"] = github.tokens["bot"]
    with subprocess.Popen(command, cwd=github.clone(tmp_path / "shop"), env=variables) as process:
        wait_until(lambda: (tmp_path / "pid").exists() and (tmp_path / "pid").read_text())
        process.send_signal(ending)
    wait_until(lambda: not (tmp_path / "d").exists())
    wait_until(lambda: not psutil.pid_exists(int((tmp_path / "pid").read_text())))
    assert github.labels() == []


@pytest.mark.parametrize("trial_runner", [run_trial])
def test_on_a_terminal_the_commands_of_ci_may_run_and_the_agent_may_find_others(github, init, tmp_path):
    github.commit("main", {"cart.py": "total = 0\n", "Makefile": "test:\n\tfalse\n"} | ci_that_leaves_a_trace(tmp_path))
    (tmp_path / "bin/fixer").write_text(f'#!/bin/sh\necho "check = \\"{IMPORT_CART}\\"" > .postroom.toml\n')
    flags = ["--no-service", "--no-sandbox", "--program", "../bin/fixer"]
    answers = Keyboard("y\ny\ny\n\n\n\n")
    code, said = init(github.clone(tmp_path / "shop"), *flags, typed=answers, GH_LOGIN=github.tokens["bot"])
    assert code == 0, said
    assert (tmp_path / "ran").exists()
    assert "fails on broken code" in said
    [runner] = tomllib.loads((tmp_path / "d/postroom.toml").read_text())["runner"]
    assert runner["check"] == IMPORT_CART
    wait_until(lambda: not any(tmp_path.glob("d/trials/*")))


@pytest.mark.parametrize("trial_runner", [run_trial])
def test_yes_does_not_cover_the_commands_of_ci(begin, tmp_path):
    said, _ = begin(SHOP | ci_that_leaves_a_trace(tmp_path), "--no-sandbox")
    assert "CI's commands are not used" in said
    assert not (tmp_path / "ran").exists()


def ci_that_leaves_a_trace(folder):
    return workflow(f"touch {folder}/ran", "sh rspec")


@pytest.mark.matrix
def test_a_failed_guess_is_explained_before_the_agent_is_asked(variables, github, tmp_path):
    github.commit("main", SHOP | {"Makefile": "test:\n\techo no printer; false\n"})
    (tmp_path / "bin/fixer").write_text(f"#!/bin/sh\ntouch {tmp_path}/asked; sleep 600")
    flags = ["--yes", "--ask-agent", "--no-service", "--no-sandbox", "--program", "fixer"]
    variables["GH_ENTERPRISE_TOKEN"] = github.tokens["bot"]
    command = [sys.executable, "-m", "postroom", "init", *flags]
    clone = github.clone(tmp_path / "shop")
    streams = {"stdout": subprocess.PIPE, "stderr": subprocess.STDOUT}
    with subprocess.Popen(command, cwd=clone, env=variables, text=True, **streams) as process:
        wait_until((tmp_path / "asked").exists)
        process.send_signal(signal.SIGINT)
        output = process.stdout.read()
    assert "no printer" in output
    assert "make test" in output
    assert "--update" not in output
    wait_until(lambda: not (tmp_path / "d").exists())


def test_yes_alone_asks_no_agent_and_ask_agent_prints_its_recipe_and_caveat(begin, tmp_path):
    script = f'touch {tmp_path}/asked; echo "check = \\"{IMPORT_CART}\\"" > .postroom.toml; echo It only imports.'
    (tmp_path / "bin/fixer").write_text(f"#!/bin/sh\n{script}")
    output, _ = begin(SHOP | {"Makefile": "test:\n\tfalse\n"}, "--no-sandbox", "--program", "fixer")
    assert not (tmp_path / "asked").exists()
    assert "postroom init --update --ask-agent" in output

    output, runner = begin({}, "--update", "--ask-agent", "--agent-usd", "2")
    assert "$2." in output
    assert "at least as long as" in output
    assert "The agent proposes these settings: check =" in output
    assert "It only imports." in output
    assert runner["check"] == IMPORT_CART


def test_an_accepted_gap_is_listed_and_is_no_problem(github, init, tmp_path):
    github.commit("main", SHOP | workflow("lefthook run gate"))
    answers = Keyboard("y\nn\ny\nn\n\n\n")
    clone = github.clone(tmp_path / "shop")
    code, said = init(clone, "--no-service", "--no-sandbox", typed=answers, GH_LOGIN=github.tokens["bot"])
    assert code == 0, said
    assert "lefthook run gate" in said.partition("The checks work, but note this")[2]
    assert not any(tmp_path.glob("d/trials/*"))


def test_a_preview_is_added_after_the_checks_are_saved_and_repeats_none(begin, tmp_path):
    require("bwrap")
    require("chromium")
    command = "python3 -m http.server --bind 127.0.0.1 8000"
    preview = f'[preview]\ncommand = "{command}"\nport = 8000\nstart_page = "/templates/board.html"'
    (tmp_path / "bin/fixer").write_text(f"#!/bin/sh\necho '{preview}' >> .postroom.toml")
    files = SHOP | {"templates/board.html": "Board"}
    said, runner = begin(files, "--sandbox", "--program", "fixer", "--ask-agent", "--write-recipe")
    later = said.partition("The checks are saved")[2]
    assert "can try to find a way to start the application" in later
    assert "The preview works: /templates/board.html" in later
    assert "check: make test" not in later
    assert runner["check"] == "make test"
    assert runner["provisional"]
    assert tomllib.loads((tmp_path / "shop/.postroom.toml").read_text())["preview"] == runner["preview"]
